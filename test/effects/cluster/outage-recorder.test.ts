// An outage is recorded once, although every reading from the Raft thread describes it with a new object.

import { OutageRecorder } from '../../../src/effects/cluster/outage-recorder.js'
import type { GatewayView } from '../../../src/gateway/index.js'
import type { Command } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'

t.test('a copy of a recorded outage neither pauses expiry again nor suspends it', async t => {
  const commands: Command[] = []
  const submit = async (command: Command) => {
    commands.push(command)
    return { ok: true }
  }
  const recorder = new OutageRecorder({
    gateway: { submit } as unknown as GatewayView,
    nextDueMs: () => 0,
    log: { warn: () => {} },
  })
  const first = { sinceMs: 0, untilMs: 600_000 }
  const second = { sinceMs: 610_000, untilMs: 700_000 }
  const now = { timeMs: 700_000, addedMs: 0 }
  for (const outages of [[first], [first], [], [first, second], [first, second]])
    await recorder.record(structuredClone(outages), now)
  t.same(
    commands,
    [first, second].map(outage => ({ type: 'clock.pause', ...outage })),
  )
  t.notOk(recorder.suspendsExpiry(structuredClone([first, second]), now))
})
