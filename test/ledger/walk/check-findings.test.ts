// Sound states that the walk reached and `ipam check` called damaged, so that their backups did not restore.

import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { allocate, GENESIS, network, release, START_MS } from '../world.js'
import { checkEnd } from './end-checks.js'
import { Episode } from './episode.js'

async function runAndCheck(version: number, commands: readonly Command[]): Promise<void> {
  const episode = await Episode.open()
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const common = { origin, principal: null, idempotency: null, version, timeMs: START_MS }
  try {
    for (const [index, command] of [GENESIS, ...commands].entries()) {
      const step = { ...common, command, revision: index + 1, lastIds: episode.lastIds }
      if (!episode.take(step).ok) throw new Error(`${command.type} was refused`)
    }
    await checkEnd(episode, false)
  } finally {
    episode.close()
  }
}

t.test(
  'an address may be older than the block of one address that its network lies in',
  async t => {
    const commands: Command[] = [
      { type: 'vrf.create', name: 'red', description: null },
      network('10.0.0.1/32', { vrf: 'red' }),
      allocate(1),
      network('10.0.0.0/24'),
      allocate(2, { prefixLength: 32 }),
      { type: 'network.move', id: 1, ifRevision: null, vrf: 'default' },
    ]
    await t.resolves(runAndCheck(9, commands))
  },
)

t.test('version 8 may have deleted ended rows that a half-pruned revision mentions', async t => {
  const limits = { changesBeforeMs: 0, idempotencyBeforeMs: 0, idempotencyMax: null }
  const past = { fromRevision: 0, fromId: 0, beforeRevision: 5 }
  const commands: Command[] = [
    network('10.0.0.0/24'),
    { type: 'bulk', steps: [allocate(1), allocate(1)] },
    { type: 'bulk', steps: [release(1), release(2)] },
    { type: 'prune', ...limits, changesMax: 1, rowsMax: 1000, past },
  ]
  await t.resolves(runAndCheck(8, commands))
})
