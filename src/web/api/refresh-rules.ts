// Decides which cached queries a change in the feed affects, and how urgently.
import type { Query, QueryKey } from '@tanstack/react-query'
import { queryClient } from './client'
import type { Change, FieldSnapshot } from './types'

/** `soon` collects the changes of a few seconds into one request. false: the answer cannot have changed. */
export type Urgency = 'now' | 'soon' | false
/** `by-size` is `now` for an answer that is small or names the changed object, and otherwise `soon`. */
type Rule<Data> = (change: Change, data: Data, key: QueryKey) => Urgency | 'by-size'

const SMALL_ANSWER_CHARS_MAX = 3_000
/** A burst of more changes, such as an import, is assumed to affect everything. */
export const EXAMINED_CHANGES_MAX = 500

/** Sets the rule for the queries whose keys begin with `key`. Without a rule, every change refreshes a live query. */
export function refreshWhen<Data>(key: QueryKey, rule: Rule<Data>): void {
  queryClient.setQueryDefaults(key, { meta: { rule } })
}

export const isAddressChange = ({ action }: Change): boolean =>
  /^(ip|reservation|range)_/.test(action)
export const isDnsChange = ({ action }: Change): boolean => /^(zone|record)_/.test(action)
export const isNumberChange = ({ action }: Change): boolean => action.startsWith('number_')
export const isNetworkChange = ({ action }: Change): boolean => action.startsWith('network_')

export const snapshotsOf = ({ before, after }: Change): FieldSnapshot[] =>
  [before, after].filter(snapshot => snapshot !== null)

/** The changed network, or the networks in which the changed address was and is. */
export const networkIdsOf = (change: Change): string[] =>
  isNetworkChange(change)
    ? [change.resource]
    : snapshotsOf(change).map(({ network_id: id }) => String(id))

export function urgencyOf({ meta, state, queryKey }: Query, changes: readonly Change[]): Urgency {
  if (state.data === undefined) return 'now'
  if (changes.length > EXAMINED_CHANGES_MAX) return 'soon'
  const rule = (meta?.rule as Rule<unknown> | undefined) ?? defaultRule
  const verdicts = new Set(changes.map(change => rule(change, state.data, queryKey)))
  if (verdicts.has('now')) return 'now'
  if (!verdicts.has('by-size')) return verdicts.has('soon') && 'soon'
  const json = JSON.stringify(state.data)
  const isUrgent =
    json.length <= SMALL_ANSWER_CHARS_MAX ||
    changes.some(({ resource }) => json.includes(`"${resource}"`))
  return isUrgent ? 'now' : 'soon'
}

const defaultRule: Rule<unknown> = ({ action }, _, [group]) => {
  if (group === 'history') return 'by-size'
  return /^(network|vrf)_/.test(action) ? 'now' : 'soon'
}
