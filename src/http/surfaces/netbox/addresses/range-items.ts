// What NetBox calls an IP range is stored in one of two ways, with ids from one sequence: as a range, which hands out
// addresses, or as a run, which is one allocation of all its addresses until it is opened.

import {
  type Address,
  type Allocation,
  type Cidr,
  type Command,
  formatAddress,
  type Network,
  networkRange,
  RANGES_MAX,
  type Range,
} from '../../../../ledger/index.js'
import { isMarkedRange } from '../../../../lib/index.js'
import {
  allocationAt,
  GroupSummaries,
  hasGroups,
  sortInSlices,
  visitInSlices,
} from '../../../../service/index.js'
import type { Context } from '../context.js'
import { allocationsIn, claimsIn, networksOf } from './address-walk.js'
import { maskOf, storedFieldsIn } from './claims.js'

export type IpRange = Range | Allocation

export function isRun(range: IpRange): range is Allocation {
  return 'kind' in range
}

export function findRange(id: number, { reads }: Context): IpRange | null {
  const found = reads.allocation(id)
  return found?.status === 'allocated' && found.kind === 'run' ? found : reads.plan.range(id)
}

export function rangeAround(vrfId: number, address: Address, { reads }: Context): IpRange | null {
  const found = allocationAt(reads, vrfId, address)
  return found?.kind === 'run' ? found : reads.plan.rangeAt(vrfId, address)
}

/** By the list of all ranges, which is replaced when one of them changes. */
const sortedRanges = new WeakMap<readonly Range[], readonly Range[]>()

const networksWithRuns = new GroupSummaries<readonly Network[]>('usage', (group, { view }) =>
  group.filter(({ id }) => view.reads.claimCount(id, 'run') > 0),
)

/** The candidates for a list: at least the ranges that overlap one of the CIDRs. @param cidrs null for all */
export async function rangesIn(
  context: Context,
  vrfIds: readonly number[],
  cidrs: readonly Cidr[] | null,
): Promise<Iterable<IpRange>> {
  const { call, reads } = context
  if (cidrs === null && hasGroups(call.access)) return allRangesInOrder(context, new Set(vrfIds))
  function* walk(): Generator<IpRange | null> {
    yield* claimsIn(context, vrfIds, cidrs, 'run')
    for (const vrfId of vrfIds)
      for (const cidr of cidrs ?? [null]) {
        yield null
        for (const { id } of networksOf(reads, vrfId, cidr))
          yield* [null, ...reads.plan.rangesOf(id)]
      }
  }
  // By id, because several CIDRs may find one range, and a run may be opened during the walk.
  const found = new Map<number, IpRange>()
  await visitInSlices(call.access, walk(), range => {
    if (range !== null) found.set(range.id, range)
  })
  return [...found.values()]
}

/** Visits only the networks that have a run. It returns an iterator, which tells the list that they are in order. */
async function allRangesInOrder(
  { call: { access }, reads }: Context,
  vrfIds: ReadonlySet<number>,
): Promise<Iterable<IpRange>> {
  const networks = [...vrfIds].flatMap(id => reads.plan.outsideNetworks(id))
  await networksWithRuns.visit(access, found => {
    networks.push(...found.filter(({ vrfId }) => vrfIds.has(vrfId)))
  })
  function* walk(): Generator<Allocation> {
    for (const network of networks)
      if (reads.claimCount(network.id, 'run') > 0)
        yield* allocationsIn(reads, network.id, 'run', networkRange(network))
  }
  const runs: Allocation[] = []
  await visitInSlices(access, walk(), run => runs.push(run))
  const all = reads.plan.allRanges()
  // A run may have been opened during the walk.
  const closedRuns = runs.filter(({ id }) => reads.plan.range(id) === null)
  const sorted = sortedRanges.get(all) ?? (await sortInSlices(access, all, byAddress))
  sortedRanges.set(all, sorted)
  const open = sorted.filter(({ vrfId }) => vrfIds.has(vrfId))
  if (closedRuns.length === 0) return open.values()
  return (await sortInSlices(access, [...open, ...closedRuns], byAddress)).values()
}

/** The order of `claimSortKey`, and then of the ids. */
function byAddress(a: IpRange, b: IpRange): number {
  return (
    a.vrfId - b.vrfId ||
    a.family - b.family ||
    Number(a.first > b.first) - Number(a.first < b.first) ||
    a.id - b.id
  )
}

export function isPopulated(range: IpRange): boolean {
  return storedFieldsIn(range).mark_populated === true
}

/** Why this API does not open the run, as a message for the user; null if it does, or the range is open. */
export function whyClosed(range: IpRange, context: Context): string | null {
  if (!isRun(range)) return null
  const { id, networkId, expiresMs } = range
  const { reads } = context
  const because = (reason: string) =>
    `Unlike in NetBox, range ${displayName(range, context)} occupies its addresses, because ${reason}.`
  if ((reads.network(networkId) as Network).pool !== null) return because('it lies in a pool')
  if (expiresMs !== null) return because('it expires')
  if (isPopulated(range)) return because('it has mark_populated')
  if (reads.plan.rangesOf(networkId).length >= RANGES_MAX)
    return because(`its prefix has ${RANGES_MAX} open ranges, which is the limit`)
  if (isMarkedRange(storedFieldsIn(range))) return null
  return because(`they may be in use. If not, open it: POST /api/v1/allocations/alloc-${id}/open`)
}

/** The commands that come before an allocation in the range. */
export function openingOf(range: IpRange): readonly Command[] {
  return isRun(range) ? [{ type: 'range.open', id: range.id, ifRevision: range.revision }] : []
}

/** Writes the shared leading part only once, as in 10.20.0.100-199/24; for one address, both ends in full. */
export function displayName(range: IpRange, context: Context): string {
  const { family, first, last } = range
  const separator = family === 4 ? '.' : ':'
  const [start, end] = [first, last].map(value => formatAddress(family, value).split(separator))
  const firstDifference = (start ?? []).findIndex((part, index) => part !== end?.[index])
  const endSuffix = end?.slice(Math.max(0, firstDifference)).join(separator)
  return `${start?.join(separator)}-${endSuffix}/${maskOf(range, context)}`
}
