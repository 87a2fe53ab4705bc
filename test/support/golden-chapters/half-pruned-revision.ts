// Part of the script for the golden log. From command version 9, ended rows stay while history keeps a part of the
// revision that ended them. It prunes nearly all history, so it comes after the chapters that need theirs.
import { allocate, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function halfPrunedRevision(script: GoldenScript): void {
  const networkId = script.runAndGetId(network('172.27.2.0/24'))
  const ids = [1, 2].map(() => script.runAndGetId(allocate(networkId)))
  const { revision } = script.tryRun({ type: 'bulk', steps: ids.map(id => release(id)) })
  script.run({
    type: 'prune',
    changesBeforeMs: 0,
    changesMax: 1,
    idempotencyBeforeMs: 0,
    idempotencyMax: null,
    rowsMax: 1000,
    past: { fromRevision: revision, fromId: 0, beforeRevision: revision + 1 },
  })
  for (const id of ids) script.expectRefusal('allocation-ended', release(id))
}
