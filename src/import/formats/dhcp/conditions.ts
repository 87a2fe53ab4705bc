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

/** Tests of one trait become one, so that a list of hosts may have any length. */
export function anyOf(conditions: readonly Condition[]): Condition {
  const groups = new Map<Condition | Trait, Condition[]>()
  for (const one of new Set(conditions)) {
    const key = typeof one === 'object' && 'trait' in one ? one.trait : one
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

/** What is left to ask of a client with this MAC and a static address. */
export function givenStatic(condition: Condition, mac: string): Condition {
  if (typeof condition !== 'object' || 'option' in condition) return condition
  if ('not' in condition) return not(givenStatic(condition.not, mac))
  if ('all' in condition) return allOf(condition.all.map(one => givenStatic(one, mac)))
  if (condition.trait === 'mac') return isCovered(mac.replaceAll(':', ''), condition.patterns)
  return [KNOWN, DECLARED, STATIC].includes(condition) || condition
}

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
  if ('trait' in condition) return false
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
