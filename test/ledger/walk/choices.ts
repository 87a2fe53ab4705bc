// Lists and filters in place of one network, and the check of the index that serves them.
import { deepStrictEqual } from 'node:assert'
import {
  ANY_NETWORK,
  CHOICE_VERSION,
  cidrContains,
  formatCidr,
  type Ledger,
  type Network,
  type NetworkChoice,
  type NetworkFilter,
  type TransactionStep,
} from '../../../src/ledger/index.js'
import { dualStack } from '../dual-stack-commands.js'
import { offeredBy, offeredWithHeirs } from '../slow-choice.js'
import type { Draw } from './draw.js'

/** Now and then, for a place that leaves a choice. @param network is often among those offered */
export function among(
  draw: Draw,
  network: Pick<Network, 'id' | 'family' | 'first' | 'prefixLength'>,
  place: object,
): { among?: NetworkChoice } {
  const isOpen = 'count' in place || 'prefixLength' in place
  if (
    (draw.reads.cluster()?.commandVersion ?? 1) < CHOICE_VERSION ||
    !draw.chance(isOpen ? 0.25 : 0.005)
  )
    return {}
  if (draw.chance(0.4)) return { among: { ids: [draw.network().id, network.id], filter: null } }
  const conditions = {
    ...{
      vrf: draw.vrf(),
      family: network.family,
      cidr: formatCidr(network),
      site: 'a',
      tags: [draw.tag()],
      status: 'active',
    },
    ...draw.oneOf({ parentId: network.id }, { parentCidr: draw.cidr() }),
  }
  return { among: { ids: [], filter: { ...ANY_NETWORK, ...draw.some(conditions, 0.15) } } }
}

/** For a step that allocates by filter, the two steps of a dual-stack host with the same filter and holder. */
export function dualStackLike(step: TransactionStep): readonly TransactionStep[] {
  if (step.type !== 'allocation.create' || !step.among?.filter) return []
  const { holder, ttlMs } = step
  return dualStack(step.among.filter, { ttlMs, ...(holder !== undefined && { holder }) }).steps
}

/** @throws unless the index finds what a look at every network finds */
export function checkNetworkIndex(ledger: Ledger): void {
  const idsOf = (networks: readonly Network[]) => networks.map(({ id }) => id).sort()
  for (const { id, name: vrf } of ledger.vrfs()) {
    const all = [...ledger.networksInTreeOrder(id)]
    for (const outer of all) {
      const inner = all.filter(other => other !== outer && cidrContains(outer, other))
      deepStrictEqual(ledger.nesting(outer.id)?.below, inner.length, 'the count of inner networks')
    }
    const conditions: Partial<NetworkFilter>[] = [
      ...[{ site: 'a' }, { tags: ['red', 'site'] }, { status: 'deprecated' }],
      ...all.flatMap(({ subnet }) => (subnet?.vlanId ? { vlanId: subnet.vlanId } : [])),
      ...all.slice(0, 1).map(({ id: parentId }) => ({ parentId })),
    ]
    for (const condition of conditions) {
      const filter = { ...ANY_NETWORK, vrf, ...condition }
      const expected = offeredBy({ ids: [], filter }, all, id)
      deepStrictEqual(
        idsOf(ledger.plan.networksMatching(filter)),
        idsOf(expected),
        `the networks with ${Object.keys(condition)}`,
      )
      deepStrictEqual(
        idsOf(ledger.plan.networksMatching(filter, { inherited: true })),
        idsOf(offeredWithHeirs({ ids: [], filter }, all, id)),
        `the networks that have or inherit ${Object.keys(condition)}`,
      )
    }
  }
}
