// The checks of a membership change give each new leader time to hear from its followers.
import type { LeaderView } from '../../../src/gateway/index.js'
import type { Access } from '../../../src/service/access.js'
import { leaderViewAfterContact } from '../../../src/service/cluster/leader-views.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const TIMEOUT_MS = 10_000

/**
 * @param termAt the leader's term at a time; 0 during an election, when a question waits for its answer
 * @returns the time at which the wait ends
 */
async function endOfWait(termAt: (nowMs: number) => number, heardAtMs: number): Promise<number> {
  const time = new SimClock()
  const clock = time.node()
  const leaderView = async () => {
    while (termAt(time.nowMs) === 0) await new Promise<void>(resolve => clock.after(100, resolve))
    return { term: termAt(time.nowMs) } as LeaderView
  }
  const service = { leaderView, internal: { clock, gateway: {} } }
  const access = { service, timeoutMs: TIMEOUT_MS } as unknown as Access
  const ended = leaderViewAfterContact(access, () => time.nowMs >= heardAtMs).then(() => time.nowMs)
  await new Promise(setImmediate)
  await time.run(2 * TIMEOUT_MS)
  return ended
}

t.test('the time of an election does not count against the new leader', async t => {
  const firstElection = (nowMs: number) => (nowMs < 3_000 ? 0 : 2)
  const laterElection = (nowMs: number) => (nowMs < 500 ? 1 : firstElection(nowMs))
  for (const termAt of [firstElection, laterElection]) {
    t.equal(await endOfWait(termAt, 3_200), 3_200)
    t.equal(await endOfWait(termAt, Number.POSITIVE_INFINITY), 4_000)
  }
})

t.test("the request's timeout ends the wait although the leader keeps changing", async t => {
  const termAt = (nowMs: number) => 1 + Math.floor(nowMs / 500)
  t.equal(await endOfWait(termAt, Number.POSITIVE_INFINITY), TIMEOUT_MS)
})
