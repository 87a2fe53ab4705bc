// Which clients a statement holds for, in one form for all servers.

/** Without `hex`, whether the client sends the option at all. */
export type OptionTest = {
  readonly option: number
  readonly hex?: string
  /** The bytes that are compared; by default all. */
  readonly within?: readonly [from: number, count: number] | 'anywhere'
}
/** `few` holds for some special clients, but not for an ordinary one. Of `unknown` not even that is known. */
export type Condition =
  | boolean
  | 'few'
  | 'unknown'
  | OptionTest
  | { readonly all: readonly Condition[] }
  | { readonly not: Condition }
/** The options that it sends, in hex. */
export type Client = { readonly [code: number]: string }

/** Ordinary clients send these, so a test of them may hold for anybody. */
const USUAL_OPTIONS = [50, 51, 53, 54, 55, 57]
/** The same, if it is only asked whether they are there. */
const FREQUENT_OPTIONS = [12, 61, 81, 82]
const TOKENS_MAX = 2000

/** A feature that iPXE names in option 175. Most builds have it, and would otherwise be told to load iPXE again. */
export const IPXE_FEATURE: Condition = { all: [{ option: 175 }, { not: 'few' }] }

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
  return size > TOKENS_MAX / 4 ? 'unknown' : joined
}

export function anyOf(conditions: readonly Condition[]): Condition {
  return not(allOf([...new Set(conditions)].map(not)))
}

/** null if it cannot be told. */
export function holdsFor(condition: Condition, client: Client): boolean | null {
  if (typeof condition !== 'object') return condition === 'unknown' ? null : condition === true
  if ('not' in condition) {
    const holds = holdsFor(condition.not, client)
    return holds === null ? null : !holds
  }
  if ('all' in condition) {
    const each = condition.all.map(one => holdsFor(one, client))
    return each.includes(false) ? false : each.includes(null) ? null : true
  }
  const { option, hex, within = [0, Infinity] } = condition
  const sent = client[option]
  if (sent === undefined || hex === undefined) return sent !== undefined
  if (within === 'anywhere') return Buffer.from(sent, 'hex').includes(hex, 0, 'hex')
  return sent.slice(2 * within[0], 2 * (within[0] + within[1])) === hex
}

/** Whether each of its tests is met by one of these clients, so that trying them all shows what it does. */
export function isShownBy(condition: Condition, clients: readonly Client[]): boolean {
  if (typeof condition !== 'object') return typeof condition === 'boolean'
  if ('not' in condition) return isShownBy(condition.not, clients)
  if ('all' in condition) return condition.all.every(one => isShownBy(one, clients))
  return clients.some(client => holdsFor(condition, client))
}

export type Grammar = {
  /** In dhcpd, `and` binds no tighter than `or`. */
  readonly isLeftToRight: boolean
  /** @param text tokens with a space between */
  test(text: string): Condition
}

/** Reads `and`, `or`, `not` and brackets. */
export function readCondition(tokens: readonly string[], grammar: Grammar): Condition {
  if (tokens.length > TOKENS_MAX) return 'unknown'
  let depth = 0
  const outer = tokens.map(token => {
    depth += token === '(' ? 1 : token === ')' ? -1 : 0
    return depth === 0 ? token.toLowerCase() : ''
  })
  const part = (from: number, to?: number) => readCondition(tokens.slice(from, to), grammar)
  const [or, and] = [outer.lastIndexOf('or'), outer.lastIndexOf('and')]
  if (or > (grammar.isLeftToRight ? and : -1)) return anyOf([part(0, or), part(or + 1)])
  if (and >= 0) return allOf([part(0, and), part(and + 1)])
  if (outer[0] === 'not') return not(part(1))
  if (tokens[0] === '(' && outer.indexOf(')') === tokens.length - 1) return part(1, -1)
  return grammar.test(tokens.join(' '))
}
