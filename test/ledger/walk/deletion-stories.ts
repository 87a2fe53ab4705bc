// Deletes a site or a network with its contents, undoes that at once, and checks that everything is back.
import { deepStrictEqual } from 'node:assert'
import { type Command, dhcpOf, networkRange, type Outcome } from '../../../src/ledger/index.js'
import type { Draw } from './draw.js'
import { drawCommand } from './generators.js'
import { ALL } from './plan-checks.js'

/** @throws if the undo of an accepted deletion is refused, or leaves another state than before */
export function deleteAndUndo(draw: Draw, apply: (command: Command) => Outcome | undefined): void {
  const before = stateOf(draw)
  const deletion = apply(
    drawCommand(draw, draw.oneOf('site.delete', 'network.delete-with-contents')),
  )
  if (!deletion?.ok) return
  const undo = apply({ type: 'deletion.undo', revision: deletion.revision })
  if (undo?.ok === false) throw new Error(`the undo of a deletion is refused: ${undo.refusal.code}`)
  deepStrictEqual(stateOf(draw), before, 'the undo of a deletion leaves another state')
}

/** Without revisions. A network's creator is restored only for users who depend on grants. */
function stateOf({ reads }: Draw): unknown {
  const networks = reads.vrfs().flatMap(({ id }) => [...reads.networksInTreeOrder(id)])
  const state = [
    networks.map(network => [
      { ...network, creatorId: null, dhcp: dhcpOf(network) },
      reads.plan.rangesOf(network.id),
      reads.plan.fullness(network.id),
      reads.plan
        .occupants(network.id, { ...networkRange(network), limit: ALL })
        .filter(({ kind }) => kind !== 'gateway'),
    ]),
    reads.plan
      .numberPools(['vlan'])
      .map(pool => [pool, reads.numberPage(pool.id, { afterId: 0, limit: ALL })]),
  ]
  const comparable = (key: string, value: unknown): unknown => {
    if (key === 'revision' || key === 'strategyRevision') return undefined
    return typeof value === 'bigint' ? String(value) : value
  }
  return JSON.parse(JSON.stringify(state, comparable))
}
