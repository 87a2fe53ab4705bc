// Deletes a site or a network with its contents, undoes that at once, and checks that everything is back.
import { deepStrictEqual } from 'node:assert'
import { EMPTY_DETAILS } from '../../../src/ledger/core/claims/allocation-details.js'
import {
  type Allocation,
  type Command,
  dhcpOf,
  isDhcpLease,
  type Network,
  networkRange,
  type Outcome,
} from '../../../src/ledger/index.js'
import { deleteWithContents, forced, undoDeletion } from '../deletion-commands.js'
import type { Draw } from './draw.js'
import { drawCommand } from './generators.js'
import { ALL } from './plan-checks.js'

type Apply = (command: Command) => Outcome | undefined

/** @throws if the undo of an accepted deletion is refused, or leaves another state than before */
export function deleteAndUndo(
  draw: Draw,
  apply: Apply,
  command: Command = drawCommand(draw, draw.oneOf('site.delete', 'network.delete-with-contents')),
): void {
  const before = stateOf(draw)
  const deletion = apply(command)
  if (!deletion?.ok) return
  const undo = apply({ type: 'deletion.undo', revision: deletion.revision })
  if (undo?.ok === false) throw new Error(`the undo of a deletion is refused: ${undo.refusal.code}`)
  // A name that a member chose stays unpublished if it has another owner, and the undo must then say so.
  const withholdsName = undo?.warnings?.some(({ code }) => code === 'name-not-published')
  const comparable = (state: unknown): unknown => (withholdsName ? asPublished(state) : state)
  deepStrictEqual(
    comparable(stateOf(draw)),
    comparable(before),
    'the undo of a deletion leaves another state',
  )
}

function asPublished(state: unknown): unknown {
  return JSON.parse(JSON.stringify(state), (key, value) =>
    key === 'details' ? { ...EMPTY_DETAILS, ...value, unpublished: false } : value,
  )
}

/**
 * Deletes a network by force although its devices are still on. The first undo comes at once, and the second after
 * other commands. The device judge checks that the addresses are safe again.
 */
export function forceAndUndo(newDraw: () => Draw, apply: Apply, usedIds: readonly number[]): void {
  const draw = newDraw()
  const { reads } = draw
  const networkId = reads.allocation(draw.pick(usedIds) ?? 0)?.networkId
  if (networkId === undefined) return
  const deletion = forced(deleteWithContents(networkId))
  deleteAndUndo(draw, apply, deletion)
  for (const network of reads.plan.scopes()) {
    const scope = dhcpOf(network)
    if (scope !== null)
      apply({
        type: 'dhcp.set',
        networkId: network.id,
        scope: { ...scope, enabled: false },
        takeOver: false,
      })
  }
  deleteAndUndo(draw, apply, deletion)
  const deleted = apply(deletion)
  if (!deleted?.ok) return
  const meanwhile = ['clock.set', 'expire', 'allocation.restore', 'allocation.create'] as const
  for (const type of draw.list(1, 3, () => draw.oneOf(...meanwhile)))
    apply(drawCommand(newDraw(), type))
  apply(undoDeletion(deleted.revision))
}

/** Without revisions. A network's creator is restored only for users who depend on grants. */
function stateOf({ reads }: Draw): unknown {
  const networks = reads.vrfs().flatMap(({ id }) => [...reads.networksInTreeOrder(id)])
  // An undo applies the clock correction that a lease is still owed, and stores the lease's promises anew.
  const isShifting = Boolean(reads.cluster()?.time?.movingMs)
  const asRestored = (claim: Allocation): object =>
    isDhcpLease(claim)
      ? {
          ...claim,
          expiresMs: isShifting ? null : claim.expiresMs,
          details: { ...claim.details, promises: null, promisesAtMs: null },
        }
      : claim
  const isInner = (network: Network): boolean =>
    reads.surroundings(network.vrfId, network, 0).containing.length > 0
  const state = [
    networks.map(network => [
      // An inner network is written when it gets the labels of its deleted parent, and again by the undo.
      {
        ...network,
        creatorId: null,
        dhcp: dhcpOf(network),
        ...(isInner(network) && { updatedMs: 0 }),
      },
      reads.plan.rangesOf(network.id),
      reads.plan.fullness(network.id),
      reads.plan
        .occupants(network.id, { ...networkRange(network), limit: ALL })
        .filter(({ kind }) => kind !== 'gateway')
        .map(one =>
          'allocation' in one ? { ...one, allocation: asRestored(one.allocation) } : one,
        ),
    ]),
    reads.plan
      .numberPools(['vlan'])
      .map(pool => [pool, reads.numberPage(pool.id, { afterId: 0, limit: ALL })]),
    reads.rows.grants.all().toSorted((a, b) => a.id - b.id),
  ]
  const comparable = (key: string, value: unknown): unknown => {
    if (key === 'revision' || key === 'strategyRevision') return undefined
    return typeof value === 'bigint' ? String(value) : value
  }
  return JSON.parse(JSON.stringify(state, comparable))
}
