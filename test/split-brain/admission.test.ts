// Whether a second process with a member's ID is admitted.
import { admit, type Claim, NO_ADMISSIONS } from '../../src/split-brain/admission.js'
import { identityOf } from '../raft/ws-transport/link-support.js'
import { t } from '../support/tap.js'

t.test('a new process is refused if the probe finds another one alive', async t => {
  const member = identityOf(2, { runId: 'member' })
  const state = { ...NO_ADMISSIONS, members: new Map([[2, member]]) }
  const claim: Claim = {
    peer: { ...member, runId: 'newcomer' },
    way: { direction: 'accepted', address: '192.0.2.9' },
    recordedAddress: member.raftAddress,
    nowMs: 0,
  }
  const probe = { type: 'probe', askAt: member.raftAddress, member } as const
  t.same(admit(state, claim).effect, probe)

  const clone = admit(state, { ...claim, probed: { probe, isAnotherAlive: true } })
  t.equal(clone.effect.type, 'refuse')
  t.equal(clone.state.members.get(2), member)

  const restart = admit(state, { ...claim, probed: { probe, isAnotherAlive: false } })
  t.same(restart.effect, { type: 'admit', isNewProcess: true })
})
