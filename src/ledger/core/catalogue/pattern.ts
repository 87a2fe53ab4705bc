// Matches the regular expression of a custom field in linear time (Thompson, 1968). The built-in engine backtracks,
// so one value could stall every node that applies the log.

const STATES_MAX = 1000
/** A typical pattern visits two or three states for each character. */
const VISITS_PER_CHARACTER_MAX = 64

/** A class, an escape, a repeat, the start of a group, or any other character. */
const TOKEN = /\[\^?(?:\\.|[^\\\]])+\]|\\.|(?:[*+?]|\{\d+(?:,\d*)?\})\??|\((?:\?:)?|./gs
const REPEAT = /^(?:([*+?])|\{(\d+)(,)?(\d+)?\})/
/** What JavaScript reads differently from Python, or what needs backtracking. */
const UNSUPPORTED = /^\\[^dDwWsStnr\W]|^\{,/

/** Without `character` or `anchor`, it leads to `next` at once. It is the end if `next` is empty. */
type State = { readonly character?: RegExp; readonly anchor?: string; readonly next: State[] }
/** Builds the states for a part of the pattern, given the state that follows it. */
type Part = (next: State) => State

/** Whether a text starts with a match, like Python's `re.match`; null if finding out takes too long. */
export type Pattern = (text: string) => boolean | null

/** @returns null if the pattern is invalid or too large, or has look-arounds, back references or flags */
export function compilePattern(source: string): Pattern | null {
  const escapes = source.match(/\\.|\{,/gs) ?? []
  if (escapes.some(text => UNSUPPORTED.test(text))) return null
  try {
    const start = parse(source.match(TOKEN) ?? [])({ next: [] })
    return text => matches(start, text)
  } catch (error) {
    if (error instanceof SyntaxError) return null
    throw error
  }
}

/** @throws SyntaxError, as does the part that it returns */
function parse(tokens: string[]): Part {
  let states = 0
  const counted = (state: State): State => {
    states += 1
    if (states > STATES_MAX) throw new SyntaxError('The pattern is too large.')
    return state
  }
  const alternatives = (end: string | undefined): Part => {
    const branches: Part[][] = [[]]
    for (let token = tokens.shift(); token !== end; token = tokens.shift()) {
      if (token === undefined) throw new SyntaxError('A group is not closed.')
      if (token === '|') branches.push([])
      else branches.at(-1)?.push(repeated(atom(token)))
    }
    return next =>
      counted({ next: branches.map(parts => parts.reduceRight((rest, part) => part(rest), next)) })
  }
  const atom = (token: string): Part => {
    if (token.startsWith('(')) return alternatives(')')
    if (token === '^' || token === '$') return next => counted({ anchor: token, next: [next] })
    // Throws for a token that is out of place, such as a repeat of nothing.
    const character = new RegExp(token)
    return next => counted({ character, next: [next] })
  }
  const repeated = (part: Part): Part => {
    const [found, sign, from, comma, to] = REPEAT.exec(tokens[0] ?? '') ?? []
    if (found === undefined) return part
    tokens.shift()
    const least = Number(from ?? (sign === '+' ? 1 : 0))
    const isEndless = sign === undefined ? comma !== undefined && to === undefined : sign !== '?'
    const most = isEndless ? least : Number(to ?? from ?? 1)
    if (most < least) throw new SyntaxError('A repeat ends before it starts.')
    return next => {
      let state = isEndless ? counted({ next: [next] }) : next
      if (isEndless) state.next.push(part(state))
      for (let count = most; count > 0; count -= 1)
        state = count > least ? counted({ next: [part(state), next] }) : part(state)
      return state
    }
  }
  return alternatives(undefined)
}

function matches(start: State, text: string): boolean | null {
  const characters = [...text]
  let visitsLeft = STATES_MAX + VISITS_PER_CHARACTER_MAX * characters.length
  let current = new Set([start])
  for (let index = 0; current.size > 0; index += 1) {
    const character = characters[index]
    const following = new Set<State>()
    // The loop also visits the states that it adds.
    for (const state of current) {
      if (state.next.length === 0) return true
      if (state.anchor !== undefined && index !== (state.anchor === '^' ? 0 : characters.length))
        continue
      if (state.character === undefined) for (const next of state.next) current.add(next)
      else if (character !== undefined && state.character.test(character))
        following.add(state.next[0] as State)
    }
    visitsLeft -= current.size
    if (visitsLeft < 0) return null
    current = following
  }
  return false
}
