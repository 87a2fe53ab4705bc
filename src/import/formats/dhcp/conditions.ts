// Which clients a statement holds for, in one form for all servers.
import { isDeepStrictEqual } from 'node:util'
import { ANYTHING, isCovered } from './patterns.js'

/** Without `hex`, whether the client sends the option at all. */
export type OptionTest = {
  readonly option: number
  readonly hex?: string
  /** The bytes that are compared; by default all. */
  readonly within?: readonly [from: number, count: number] | 'anywhere'
}
/**
 * `known`: the file has a host for it. `declared`: that host holds on this wire. `static`: it has a static address here.
 */
export type Flag = 'known' | 'declared' | 'static'
export type Trait =
  | Flag
  | 'mac'
  | 'vendor_class'
  | 'user_class'
  | 'hostname'
  | 'circuit_id'
  | 'remote_id'
  | 'client_id'
  | 'arch'
/** One of the patterns fits. An ordinary client fits none. */
export type TraitTest = { readonly trait: Trait; readonly patterns: ReadonlySet<string> }
/** `few` holds for some special clients, but not for an ordinary one. Of `unknown` not even that is known. */
export type Condition =
  | boolean
  | 'few'
  | 'unknown'
  | OptionTest
  | TraitTest
  | { readonly all: readonly Condition[] }
  | { readonly not: Condition }
/** The options that it sends, in hex. */
export type Client = { readonly [code: number]: string }

/** Ordinary clients send these, so a test of them may hold for anybody. */
const USUAL_OPTIONS = [50, 51, 53, 54, 55, 57]
/** The same, if it is only asked whether they are there. */
const FREQUENT_OPTIONS = [12, 61, 81, 82]
const TOKENS_MAX = 2000
const SIZE_MAX = 500
/** `anyOf` leaves a longer list as it is, or a chain of `elsif` would copy it for each branch. No rule has room for it. */
const MERGED_PATTERNS_MAX = 1024
/** The results for smaller conditions are not worth keeping. */
const KEPT_SIZE_MIN = 4

/** A client that sends none of the options that a file may test. */
export const ORDINARY: Client = {}

/** A feature that iPXE names in option 175. Most builds have it, and would otherwise be told to load iPXE again. */
export const IPXE_FEATURE: Condition = { all: [{ option: 175 }, { not: 'few' }] }

export const KNOWN = traitTest('known', [ANYTHING])
export const DECLARED = traitTest('declared', [ANYTHING])
export const STATIC = traitTest('static', [ANYTHING])

export function traitTest(trait: Trait, patterns: readonly string[]): Condition {
  return patterns.length > 0 && { trait, patterns: new Set(patterns) }
}

/** @param macs with colons */
export function macTest(macs: readonly string[]): Condition {
  return traitTest(
    'mac',
    macs.map(mac => mac.replaceAll(':', '')),
  )
}

/** @returns null if no pattern says which bytes are compared */
export function patternWithin(hex: string, within?: OptionTest['within']): string | null {
  if (within === undefined) return hex
  if (within === 'anywhere') return `*${hex}*`
  const [from, count] = within
  return from > 0 || hex.length > 2 * count ? null : hex.length < 2 * count ? hex : `${hex}*`
}

export function optionTest(test: OptionTest): Condition {
  if (test.option === 175 && test.hex !== undefined) return IPXE_FEATURE
  // Every client asks for options.
  if (test.option === 55 && test.hex === undefined) return true
  const isFrequent = test.hex === undefined && FREQUENT_OPTIONS.includes(test.option)
  return isFrequent || USUAL_OPTIONS.includes(test.option) ? 'unknown' : test
}

export function not(condition: Condition): Condition {
  if (typeof condition === 'boolean') return !condition
  return typeof condition === 'object' && 'not' in condition ? condition.not : { not: condition }
}

/** Conditions that refer to each other can double in size with each line of a file. */
const sizes = new WeakMap<object, number>()
const sizeOf = (one: Condition): number =>
  typeof one !== 'object' ? 1 : 'not' in one ? sizeOf(one.not) : (sizes.get(one) ?? 1)

export function allOf(conditions: readonly Condition[]): Condition {
  const all = [...new Set(conditions)].filter(one => one !== true)
  if (all.includes(false)) return false
  if (all.length < 2) return all[0] ?? true
  const [joined, size] = [{ all }, all.reduce((sum, one) => sum + sizeOf(one), 0)]
  sizes.set(joined, size)
  return size > SIZE_MAX ? 'unknown' : joined
}

/** Short tests of one trait become one, so that a list of hosts may have any length. */
export function anyOf(conditions: readonly Condition[]): Condition {
  const groups = new Map<Condition | Trait, Condition[]>()
  for (const one of new Set(conditions)) {
    const isShortList =
      typeof one === 'object' && 'trait' in one && one.patterns.size <= MERGED_PATTERNS_MAX
    const key = isShortList ? one.trait : one
    if (!groups.get(key)?.push(one)) groups.set(key, [one])
  }
  const joined = [...groups].map(([key, group]) =>
    group.length > 1
      ? traitTest(
          key as Trait,
          group.flatMap(one => [...(one as TraitTest).patterns]),
        )
      : (group[0] as Condition),
  )
  return not(allOf(joined.map(not)))
}

const names = new WeakMap<object, string>()

/** The same condition, under the name of a class, a tag or a host. */
export function named(name: string, condition: Condition): Condition {
  if (typeof condition !== 'object') return condition
  const copy = { all: [condition] }
  names.set(copy, name)
  sizes.set(copy, 1 + sizeOf(condition))
  return sizeOf(copy) > SIZE_MAX ? 'unknown' : copy
}

/** Of its named parts, each with `not` if it must not hold. */
export function namesIn(condition: Condition, isDenied = false): string[] {
  if (typeof condition !== 'object') return []
  const name = names.get(condition)
  if (name !== undefined) return [isDenied ? `not ${name}` : name]
  if (condition === KNOWN || condition === DECLARED) return [isDenied ? 'not known' : 'known']
  if ('not' in condition) return namesIn(condition.not, !isDenied)
  return 'all' in condition ? condition.all.flatMap(one => namesIn(one, isDenied)) : []
}

type Question<Subject, Answer> = (condition: Condition, subject: Subject) => Answer

/** Each branch of a chain contains the conditions of all earlier ones, and each host and subnet asks about them again. */
function keepingAnswers<Subject extends object, Answer>(
  ask: Question<Subject, Answer>,
): Question<Subject, Answer> {
  const bySubject = new WeakMap<Subject, WeakMap<object, Answer>>()
  return (condition, subject) => {
    if (typeof condition !== 'object' || sizeOf(condition) < KEPT_SIZE_MIN)
      return ask(condition, subject)
    const answers = bySubject.getOrInsertComputed(subject, () => new WeakMap())
    return answers.getOrInsertComputed(condition, () => ask(condition, subject))
  }
}

const macTesters = new WeakMap<object, boolean>()

function testsMac(condition: Condition): boolean {
  if (typeof condition !== 'object' || 'option' in condition) return false
  if ('not' in condition) return testsMac(condition.not)
  if ('trait' in condition) return condition.trait === 'mac'
  return macTesters.getOrInsertComputed(condition, () => condition.all.some(testsMac))
}

/** The MAC is in hex, without colons. */
type StaticHost = { readonly mac: string }
const ANY_HOST: StaticHost = { mac: '' }
/** Hosts are handled one after another, so the answers for one are kept until the next. */
let lastHost = ANY_HOST

/** What is left to ask of a client with this MAC and a static address. */
export function givenStatic(condition: Condition, mac: string): Condition {
  if (typeof condition !== 'object') return condition
  const hex = mac.replaceAll(':', '')
  if (lastHost.mac !== hex) lastHost = { mac: hex }
  return givenHost(condition, testsMac(condition) ? lastHost : ANY_HOST)
}

const givenHost: Question<StaticHost, Condition> = keepingAnswers((condition, host) => {
  if (typeof condition !== 'object' || 'option' in condition) return condition
  if ('not' in condition) return not(givenHost(condition.not, host))
  if ('all' in condition) return allOf(condition.all.map(one => givenHost(one, host)))
  if (condition.trait === 'mac') return isCovered(host.mac, condition.patterns)
  return [KNOWN, DECLARED, STATIC].includes(condition) || condition
})

export function isSameCondition(one: Condition, other: Condition): boolean {
  if (one === other || typeof one !== 'object' || typeof other !== 'object') return one === other
  if ('not' in one) return 'not' in other && isSameCondition(one.not, other.not)
  if ('all' in one)
    return (
      'all' in other &&
      one.all.length === other.all.length &&
      one.all.every((part, at) => isSameCondition(part, other.all[at] as Condition))
    )
  return isDeepStrictEqual(one, other)
}

/** null if it cannot be told. */
export const holdsFor: Question<Client, boolean | null> = keepingAnswers((condition, client) => {
  if (typeof condition !== 'object') return condition === 'unknown' ? null : condition === true
  if ('not' in condition) {
    const holds = holdsFor(condition.not, client)
    return holds === null ? null : !holds
  }
  if ('all' in condition) {
    const each = condition.all.map(one => holdsFor(one, client))
    return each.includes(false) ? false : each.includes(null) ? null : true
  }
  if ('trait' in condition) return false
  const { option, hex, within = [0, Infinity] } = condition
  const sent = client[option]
  if (sent === undefined || hex === undefined) return sent !== undefined
  if (within === 'anywhere') return Buffer.from(sent, 'hex').includes(hex, 0, 'hex')
  return sent.slice(2 * within[0], 2 * (within[0] + within[1])) === hex
})

/** Whether each of its tests is met by one of these clients, so that trying them all shows what it does. */
export const isShownBy: Question<readonly Client[], boolean> = keepingAnswers(
  (condition, clients) => {
    if (typeof condition !== 'object') return typeof condition === 'boolean'
    if ('not' in condition) return isShownBy(condition.not, clients)
    if ('all' in condition) return condition.all.every(one => isShownBy(one, clients))
    return clients.some(client => holdsFor(condition, client))
  },
)

export type Grammar = {
  /** In dhcpd, `and` binds no tighter than `or`. */
  readonly isLeftToRight: boolean
  /** @param text tokens with a space between */
  test(text: string): Condition
}

/** Reads `and`, `or`, `not` and brackets. */
export function readCondition(tokens: readonly string[], grammar: Grammar): Condition {
  if (tokens.length > TOKENS_MAX) return 'unknown'
  const ends = groupEndsOf(tokens)
  const isWord = (at: number, word: string): boolean => tokens[at]?.toLowerCase() === word
  const operand = (from: number, to: number): Condition => {
    if (from < to && isWord(from, 'not')) return not(operand(from + 1, to))
    if (tokens[from] === '(' && ends[from] === to - 1) return expression(from + 1, to - 1)
    return grammar.test(tokens.slice(from, to).join(' '))
  }
  const expression = (from: number, to: number): Condition => {
    const operators: number[] = []
    for (let at = from; at < to; at = (ends[at] ?? to) + 1)
      if (isWord(at, 'or') || isWord(at, 'and')) operators.push(at)
    let alternatives: Condition = false
    let current = operand(from, operators[0] ?? to)
    for (const [n, at] of operators.entries()) {
      const next = operand(at + 1, operators[n + 1] ?? to)
      if (isWord(at, 'and')) current = allOf([current, next])
      else if (grammar.isLeftToRight) current = anyOf([current, next])
      else {
        alternatives = anyOf([alternatives, current])
        current = next
      }
    }
    return alternatives === false ? current : anyOf([alternatives, current])
  }
  return expression(0, tokens.length)
}

/** For a bracket, the index of its partner, if it has one. For any other token, its own index. */
function groupEndsOf(tokens: readonly string[]): (number | undefined)[] {
  const ends: (number | undefined)[] = []
  const nextAtDepth = new Map<number, number>()
  let depth = 0
  for (let at = tokens.length - 1; at >= 0; at--) {
    nextAtDepth.set(depth, at)
    depth += tokens[at] === ')' ? 1 : tokens[at] === '(' ? -1 : 0
    ends.push(nextAtDepth.get(depth))
  }
  return ends.reverse()
}
