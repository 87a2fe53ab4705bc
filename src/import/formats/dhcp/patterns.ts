// Compares the patterns of conditions: bytes in hex, with a `*` at each end where more may stand.

export const ANYTHING = '*'

export const isExact = (pattern: string): boolean => !pattern.includes('*')

type Parts = {
  readonly hex: string
  readonly hasMoreBefore: boolean
  readonly hasMoreAfter: boolean
}

export function partsOf(pattern: string): Parts {
  const [hasMoreBefore, hasMoreAfter] = [pattern.startsWith('*'), pattern.endsWith('*')]
  return { hex: pattern.replaceAll('*', ''), hasMoreBefore, hasMoreAfter }
}

/** Whether all that fits `inner` also fits `outer`. */
export function covers(outer: string, inner: string): boolean {
  const [one, other] = [partsOf(outer), partsOf(inner)]
  if (one.hasMoreBefore && one.hasMoreAfter)
    return Buffer.from(other.hex, 'hex').includes(one.hex, 0, 'hex')
  if (one.hasMoreAfter) return !other.hasMoreBefore && other.hex.startsWith(one.hex)
  if (one.hasMoreBefore) return !other.hasMoreAfter && other.hex.endsWith(one.hex)
  return outer === inner
}

/** Whether something fits both, although neither covers the other. No single pattern says what. */
export function cross(one: string, other: string): boolean {
  if (isExact(one) || isExact(other) || covers(one, other) || covers(other, one)) return false
  const areBoth = (has: (pattern: string) => boolean) => has(one) && has(other)
  return !areBoth(each => !each.startsWith('*')) && !areBoth(each => !each.endsWith('*'))
}

const wildOnes = new WeakMap<ReadonlySet<string>, readonly string[]>()

/** Those with a `*`. Long lists have few of them. */
export function wildIn(patterns: ReadonlySet<string>): readonly string[] {
  const wild = wildOnes.get(patterns) ?? [...patterns].filter(one => !isExact(one))
  wildOnes.set(patterns, wild)
  return wild
}

/** The patterns that fix only the beginning are looked up by their length, because a list of vendors may be long. */
type WildIndex = { readonly prefixLengths: readonly number[]; readonly others: readonly string[] }

const wildIndexes = new WeakMap<ReadonlySet<string>, WildIndex>()

function indexOf(patterns: ReadonlySet<string>): WildIndex {
  const isPrefix = (pattern: string): boolean => pattern.indexOf('*') === pattern.length - 1
  const wild = wildIn(patterns)
  const prefixLengths = [...new Set(wild.filter(isPrefix).map(prefix => prefix.length - 1))]
  return { prefixLengths, others: wild.filter(pattern => !isPrefix(pattern)) }
}

export function isCovered(inner: string, patterns: ReadonlySet<string>): boolean {
  if (patterns.has(inner)) return true
  if (wildIn(patterns).length === 0) return false
  const { prefixLengths, others } = wildIndexes.getOrInsertComputed(patterns, indexOf)
  return (
    prefixLengths.some(length => patterns.has(`${inner.slice(0, length)}*`)) ||
    others.some(outer => covers(outer, inner))
  )
}
