// Counts the prefixes and addresses of VRFs from the same counters that give the totals of their lists.

import type { Network } from '../../../../ledger/index.js'
import { GroupSummaries, hasGroups, type Reads, visitInSlices } from '../../../../service/index.js'
import { networksOf } from '../addresses/address-walk.js'
import type { Context } from '../context.js'

type CountsByVrf = Map<number, number>

const addressesOfGroups = new GroupSummaries<CountsByVrf>('usage', (group, { view }) => {
  const counts: CountsByVrf = new Map()
  for (const network of group) addAddresses(counts, network, view.reads)
  return counts
})

export async function countPrefixes(
  vrfIds: readonly number[],
  { call, reads }: Context,
): Promise<CountsByVrf> {
  if (hasGroups(call.access)) return new Map(vrfIds.map(id => [id, reads.plan.networkCount(id)]))
  const counts: CountsByVrf = new Map()
  const networks = networksIn(vrfIds, id => reads.networksInTreeOrder(id))
  await visitInSlices(call.access, networks, network => {
    if (network !== null) add(counts, network.vrfId, 1)
  })
  return counts
}

export async function countAddresses(
  vrfIds: readonly number[],
  { call, reads }: Context,
): Promise<CountsByVrf> {
  const counts: CountsByVrf = new Map()
  const usesGroups = hasGroups(call.access)
  // The groups lack the hidden networks, which hold the addresses outside every prefix.
  const walked = networksIn(vrfIds, id =>
    usesGroups ? reads.plan.outsideNetworks(id) : networksOf(reads, id, null),
  )
  await visitInSlices(call.access, walked, network => {
    if (network !== null) addAddresses(counts, network, reads)
  })
  if (usesGroups)
    await addressesOfGroups.visit(call.access, ofGroup => {
      for (const [vrfId, count] of ofGroup) add(counts, vrfId, count)
    })
  return counts
}

/** Yields null for each VRF, so that the walk can pause even when many are empty. */
function* networksIn(
  vrfIds: readonly number[],
  networksOfVrf: (id: number) => Iterable<Network>,
): Generator<Network | null> {
  // A bulk update may name a VRF twice.
  for (const id of new Set(vrfIds)) {
    yield null
    yield* networksOfVrf(id)
  }
}

function addAddresses(counts: CountsByVrf, { id, vrfId }: Network, reads: Reads): void {
  add(counts, vrfId, reads.claimCount(id, 'address'))
}

function add(counts: CountsByVrf, vrfId: number, count: number): void {
  counts.set(vrfId, (counts.get(vrfId) ?? 0) + count)
}
