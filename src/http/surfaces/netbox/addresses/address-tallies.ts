// Adds up what the networks' counters say about the matches of a list of addresses.
import type { Cidr, Network, NetworkGroup } from '../../../../ledger/index.js'
import { valueAt } from '../../../../lib/index.js'
import { type Access, GroupSummaries, hasGroups, visitInSlices } from '../../../../service/index.js'
import { isWithin } from '../cidr-fields.js'
import { type CountedFilter, countMatchesIn } from './address-counts.js'
import { networksOf } from './address-walk.js'

/** The tallies of the groups of networks are kept for this many filters. */
const KEPT_FILTERS_MAX = 8

export class Tally {
  /** The matches in the networks whose counters can tell. */
  total = 0
  readonly uncounted: Network[] = []
  uncountedRows = 0
  /** The most addresses that do not match in a network that has a match. */
  rejectedRowsMax = 0
  /** Whether a network with addresses is larger than the requested CIDR, so that its count may be too high. */
  hasPartialNetwork = false

  add(network: Network, filter: CountedFilter, access: Access, cidr: Cidr | null = null): void {
    const count = access.view.reads.claimCount(network.id, 'address')
    const matchCount = countMatchesIn(network, filter, access)
    if (matchCount === null) {
      this.uncounted.push(network)
      this.uncountedRows += count
    } else if (matchCount > 0) {
      this.total += matchCount
      this.rejectedRowsMax = Math.max(this.rejectedRowsMax, count - matchCount)
    }
    if (count > 0 && cidr !== null && !isWithin(network, cidr)) this.hasPartialNetwork = true
  }

  addAll(other: Tally): void {
    this.total += other.total
    this.uncounted.push(...other.uncounted)
    this.uncountedRows += other.uncountedRows
    this.rejectedRowsMax = Math.max(this.rejectedRowsMax, other.rejectedRowsMax)
  }
}

type TalliesByVrf = ReadonlyMap<number, Tally>

/** By filter, the least recently used first. */
const keptTallies = new Map<string, GroupSummaries<TalliesByVrf>>()

/** @param cidr only the networks that overlap it; null for all */
export async function tallyMatches(
  access: Access,
  filter: CountedFilter,
  vrfIds: readonly number[],
  cidr: Cidr | null,
): Promise<Tally> {
  const { reads } = access.view
  const tally = new Tally()
  const usesGroups = cidr === null && hasGroups(access)
  /** Yields null for each VRF, so that the walk can pause even when many are empty. */
  function* walkedNetworks(): Generator<Network | null> {
    for (const vrfId of vrfIds) {
      yield null
      yield* usesGroups ? reads.plan.outsideNetworks(vrfId) : networksOf(reads, vrfId, cidr)
    }
  }
  await visitInSlices(access, walkedNetworks(), network => {
    if (network !== null) tally.add(network, filter, access, cidr)
  })
  if (!usesGroups) return tally
  const wantedIds = new Set(vrfIds)
  await groupTalliesOf(filter).visit(access, byVrf => {
    for (const [vrfId, part] of byVrf) if (wantedIds.has(vrfId)) tally.addAll(part)
  })
  return tally
}

function groupTalliesOf(filter: CountedFilter): GroupSummaries<TalliesByVrf> {
  const key = JSON.stringify(filter)
  const tallies =
    keptTallies.get(key) ??
    new GroupSummaries('usage', (group, access) => tallyGroup(group, filter, access))
  keptTallies.delete(key)
  keptTallies.set(key, tallies)
  const [oldest = key] = keptTallies.keys()
  if (keptTallies.size > KEPT_FILTERS_MAX) keptTallies.delete(oldest)
  return tallies
}

function tallyGroup(group: NetworkGroup, filter: CountedFilter, access: Access): TalliesByVrf {
  const byVrf = new Map<number, Tally>()
  for (const network of group)
    valueAt(byVrf, network.vrfId, new Tally()).add(network, filter, access)
  return byVrf
}
