// Whether a scope has anything for the clients that none of its rules matches.
import type { Rule } from './rules'

export type Division = {
  readonly ranges: readonly string[]
  /** The form of a new scope has none. */
  readonly rules?: readonly Pick<Rule, 'match' | 'ranges' | 'deny'>[]
}

/** A rule that decides for everybody leaves no such clients, and a scope without ranges is meant to lease nothing. */
export function leavesOthersOut({ ranges, rules = [] }: Division): boolean {
  const decidesForAll = rules.some(
    rule => Object.keys(rule.match).length === 0 && (rule.deny || rule.ranges.length > 0),
  )
  const isRuled = (id: string): boolean => rules.some(rule => rule.ranges.includes(id))
  return ranges.length > 0 && !decidesForAll && ranges.every(isRuled)
}
