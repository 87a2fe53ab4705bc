// Commands and results with holders survive their encodings.

import type { Command } from '../../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../../src/store/codec/command-codec.js'
import { decodeOutcome, encodeOutcome } from '../../../src/store/codec/outcome-codec.js'
import { keep, letGo, take, takeNetwork } from '../../ledger/holder-commands.js'
import { block, network, number, numberPool, pool, World } from '../../ledger/world.js'
import { t } from '../../support/tap.js'

const takes = [
  take('a', 1),
  take('a', 1, { count: 1 }, { permanent: true }),
  take('p', 1, { ip: '10.0.0.8' }, { permanent: true, force: true }),
  take('b', 1, { ip: '10.0.0.9' }, { facts: { shared: true } }),
  take('c', 1, { ip: '10.0.0.9' }),
  takeNetwork('a', 1, 24),
  block('links', 30, { holder: 'a' }),
  { ...number('rts'), holder: 'a' },
]
const commands: readonly Command[] = [
  ...[network('10.0.0.0/16'), pool('links', '10.1.0.0/24'), numberPool('rts')],
  ...takes,
  ...takes,
  { type: 'allocation.update', id: 1, ifRevision: null, set: { shared: true } },
  { type: 'transaction', steps: [...takes, letGo('a', { networkId: 1, ip: '10.0.0.1' })] },
  keep('a', 1, { keep: ['a'], networkIds: [1], after: 'number.1.1.a' }),
  keep('b', 9),
  take('d', 1, { ip: '10.0.0.9' }),
  take('e', 1, { ip: '10.0.0.9' }),
  { type: 'allocation.release', id: 3, ifRevision: null, holder: 'd' },
  { type: 'allocation.release', id: 3, ifRevision: null, holder: 'e', hold: false, reason: 'r' },
  letGo('a', { pool: 'rts' }),
]

for (const caller of [{}, { userId: 7 }])
  t.test(`by ${'userId' in caller ? 'a user' : 'nobody'}`, async t => {
    const world = new World()
    const origin = { actor: 'ann', clientAddress: null, userAgent: null, ...caller }
    for (const command of commands) {
      t.strictSame(decodeCommand(encodeCommand(command)), command)
      const outcome = world.apply(world.request(command, { origin }))
      t.ok(outcome.ok, command.type)
      t.strictSame(decodeOutcome(encodeOutcome(outcome)), outcome)
    }
  })
