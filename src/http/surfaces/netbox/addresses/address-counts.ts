// Counts a network's addresses with a status or tag from the ledger's counters, so that a list's total needs no rows.
import type { Network } from '../../../../ledger/index.js'
import { DEFAULT_STATUS } from '../../../../lib/index.js'
import { type Access, type Reads, tagCountsIn } from '../../../../service/index.js'
import type { Context } from '../context.js'
import type { ListQuery } from '../lists/query.js'
import { requestedTags, UNTAGGED_STATUSES } from './address-search.js'

const STATUS_PREFIX = 'status='
const COUNTED_FILTERS = ['status', 'tag', 'tag_id', 'tenant', 'tenant_id']
/** The caller applies these, by its choice of networks. */
const SCOPE_FILTERS = ['vrf_id', 'parent']

/** The conditions that counters can answer. */
export type CountedFilter = {
  /** A match has one tag of each group. */
  readonly tagGroups: readonly (readonly string[])[]
  readonly statuses: readonly string[] | undefined
}

export type MatchCounter = {
  readonly filter: CountedFilter
  /** How many candidates the search index would give instead; infinite if it cannot narrow the list. */
  readonly indexedCount: number
}

type NetworkCounters = {
  readonly id: number
  readonly addressCount: number
  readonly tagCounts: ReadonlyMap<string, number>
  /** If not, `tagCounts` also includes runs or blocks. */
  readonly hasOnlyAddresses: boolean
}

/** @returns null if a filter has no counter */
export async function matchCounterOf(
  filters: ListQuery['filters'],
  context: Context,
): Promise<MatchCounter | null> {
  const counted = [...filters].filter(([name]) => !SCOPE_FILTERS.includes(name))
  if (counted.some(([name, values]) => !COUNTED_FILTERS.includes(name) || values.includes('null')))
    return null
  const { reads } = context
  const statuses = filters.get('status')?.map(status => status.normalize('NFC'))
  const tagGroups = [
    ...(await requestedTags(null, filters, context)),
    ...(await requestedTags('tenant', filters, context)),
  ]
  const isStatusTagged = statuses?.every(status => !UNTAGGED_STATUSES.includes(status))
  const indexed =
    statuses && isStatusTagged
      ? [...tagGroups, statuses.map(status => `status=${status}`)]
      : tagGroups
  const usesOf = (tags: readonly string[]) =>
    tags.reduce((sum, tag) => sum + reads.tagUses().count(tag, 'allocation'), 0)
  return { filter: { tagGroups, statuses }, indexedCount: Math.min(...indexed.map(usesOf)) }
}

/** @returns null if the counters cannot tell, so that the network's rows must be read */
export function countMatchesIn(
  { id, isOutside }: Network,
  { tagGroups, statuses }: CountedFilter,
  access: Access,
): number | null {
  const { reads } = access.view
  const addressCount = reads.claimCount(id, 'address')
  const isUnfiltered = tagGroups.length === 0 && statuses === undefined
  if (addressCount === 0 || isUnfiltered) return addressCount
  // A confined caller may see only a part of what lies outside every network.
  const tagCounts = isOutside ? null : tagCountsIn(access, id)
  if (tagCounts === null) return null
  const hasOnlyAddresses = reads.claimCount(id, 'run') + reads.claimCount(id, 'block') === 0
  const counters = { id, addressCount, tagCounts, hasOnlyAddresses }
  const counts = tagGroups.map(tags => countWithAnyTag(counters, tags))
  if (statuses !== undefined) counts.push(countWithStatus(counters, statuses, reads))
  return intersectionOf(counts, addressCount)
}

function countWithAnyTag(
  { tagCounts, hasOnlyAddresses }: NetworkCounters,
  tags: readonly string[],
): number | null {
  const [tag, another] = tags.filter(name => tagCounts.has(name))
  if (tag === undefined) return 0
  return hasOnlyAddresses && another === undefined ? (tagCounts.get(tag) ?? 0) : null
}

function countWithStatus(
  { id, addressCount, tagCounts, hasOnlyAddresses }: NetworkCounters,
  statuses: readonly string[],
  reads: Reads,
): number | null {
  let taggedCount = 0
  let count = 0
  for (const [tag, uses] of tagCounts) {
    if (!tag.startsWith(STATUS_PREFIX)) continue
    taggedCount += uses
    if (statuses.includes(tag.slice(STATUS_PREFIX.length).normalize('NFC'))) count += uses
  }
  const leaseCount = reads.plan.dhcpLeaseCount(id)
  // A lease has the status `dhcp` whatever its tags say, and the counters do not tell who has a tag.
  if (taggedCount > 0 && (leaseCount > 0 || !hasOnlyAddresses)) return null
  if (statuses.includes('dhcp')) count += leaseCount
  if (statuses.includes(DEFAULT_STATUS)) count += addressCount - taggedCount - leaseCount
  return count
}

/** How many addresses pass all filters, given how many pass each; null if that does not follow. */
function intersectionOf(counts: readonly (number | null)[], addressCount: number): number | null {
  if (counts.includes(0)) return 0
  const [count = addressCount, ...others] = counts.filter(each => each !== addressCount)
  return others.length === 0 ? count : null
}
