// The leader ends invitations on time, and otherwise adds nothing to the log. Real ledger, virtual time.

import { startInvitationJob } from '../../../src/effects/index.js'
import { INVITATION_TTL_MS } from '../../../src/ledger/index.js'
import { SimClock } from '../../support/sim-clock.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'

t.test('an invitee that never connects is cancelled when its hour is over', async t => {
  const [gateway, clock] = [await openGateway(t), new SimClock()]
  const startMs = gateway.timeMs
  const job = startInvitationJob({
    gateway,
    isLeader: () => true,
    invitations: () => gateway.store.reads.cluster()?.invitations ?? [],
    entryTimeMs: () => (gateway.timeMs = startMs + clock.nowMs),
    onWake: listener => gateway.store.onApplied(listener),
    clock: clock.node(),
    log: { warn: (_, message) => t.fail(message) },
  })
  t.teardown(() => job.close())
  const addresses = { raftAddress: 'n2:5001', apiAddress: 'n2:8080' }
  gateway.apply({ type: 'invitation.create', hashes: ['a'], replaces: null })
  gateway.apply({ type: 'invitation.use', hash: 'a', nonceHash: 'n', ...addresses })
  await clock.run(INVITATION_TTL_MS - 1)
  t.equal(gateway.submitsAsked.length, 0)
  await clock.run(1)
  t.has(gateway.store.reads.cluster()?.members[1], { nodeId: 2, leaving: true })
  await clock.run(100 * INVITATION_TTL_MS)
  t.equal(gateway.store.reads.cluster()?.invitations, undefined)
  t.equal(gateway.submitsAsked.length, 2, 'one command ends it, and one forgets it')
})
