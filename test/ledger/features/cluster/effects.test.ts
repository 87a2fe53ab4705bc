// The replicated switch for automatic effects (expiry, pruning, mail and webhooks).

import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { World } from '../../world.js'

const switchEffects = (on: boolean): Command => ({ type: 'effects.switch', on })

t.test('effects are on by default; switching is recorded and survives member changes', async t => {
  const world = new World()
  world.result(switchEffects(true))
  t.strictSame(world.lastChanges(), [], 'already on')
  world.result(switchEffects(false))
  t.equal(world.ledger.cluster()?.effects, 'off')
  t.match(world.lastChanges(), [
    { action: 'effects.switched', before: { effects: 'on' }, after: { effects: 'off' } },
  ])
  world.result(switchEffects(false))
  t.strictSame(world.lastChanges(), [], 'already off')
  const [nodeId, raftAddress] = [2, 'n2:5001']
  world.result({ type: 'member.add', nodeId, raftAddress, apiAddress: '', replaces: null })
  t.match(world.ledger.cluster(), { effects: 'off', members: [{ nodeId: 1 }, { nodeId: 2 }] })
  world.result(switchEffects(true))
  t.notOk('effects' in (world.ledger.cluster() ?? {}))
})
