// What the leader's clock job does and logs when it cannot set cluster time. A "standstill" is a period in which all
// nodes were off.

import { ClockJob, mayForgetByAge } from '../../../src/effects/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { type ClusterTime, type Command, UNCORRECTED_TIME } from '../../../src/ledger/index.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const START_MS = Date.UTC(2027, 0, 1)

/**
 * A leader whose commands all fail. `differenceMs` is how far the nodes' clocks are ahead of cluster time. `reading` is
 * null while a new leader has not yet compared the clocks.
 */
async function leaderThatCannotWrite(
  reading: {
    differenceMs: number
    standstillMs: number
    outages?: { sinceMs: number; untilMs: number }[]
  } | null,
) {
  const clock = new SimClock()
  const node = clock.node()
  const submitted: Command[] = []
  const warnings: string[] = []
  const job = new ClockJob(
    // Check every second, and act on a difference above ten minutes once it has been steady for a minute.
    { everyMs: 1_000, steadyMs: 60_000, stepMs: 600_000 },
    {
      gateway: {
        submit: async command => {
          submitted.push(command)
          throw new GatewayError('no-leader', 'known', 'no quorum')
        },
      },
      leadingTerm: () => 3,
      onStatus: () => () => {},
      reading: () =>
        reading && {
          isStart: false,
          briefStandstillMs: 0,
          outages: [],
          isSettled: true,
          ...reading,
        },
      nextDueMs: () => START_MS,
      keepsDhcpLeases: () => false,
      time: () => UNCORRECTED_TIME,
      timeMs: () => START_MS + clock.nowMs,
      effectsOff: () => false,
      expiredCountAt: () => 2,
      clock: node,
      log: { warn: (_, message) => warnings.push(message) },
    },
  )
  t.teardown(() => job.close())
  // Let the first check run, which schedules the next.
  await clock.runUntil(() => true)
  return { clock, job, submitted, warnings }
}

t.test('a clock difference that cannot be applied yet is logged once, and retried', async t => {
  const { clock, submitted, warnings } = await leaderThatCannotWrite({
    differenceMs: 30 * DAY_MS,
    standstillMs: 0,
  })
  await clock.run(50_000)
  t.strictSame(submitted, [], 'not until the difference has been steady for a minute')
  t.match(warnings, [/^the clocks say 2027-01-31T00:00:0\dZ, 30 d ahead of this cluster; /])
  await clock.run(60_000)
  t.ok(submitted.length > 1)
  t.match(submitted[0], { type: 'clock.set', how: 'clocks', byMs: 30 * DAY_MS })
})

t.test('expiry is suspended for an hour after a standstill that could not be recorded', async t => {
  const { clock, job, submitted } = await leaderThatCannotWrite({
    differenceMs: 0,
    standstillMs: 10 * HOUR_MS,
  })
  await clock.run(HOUR_MS - 10_000)
  t.ok(job.isExpirySuspended)
  t.match(submitted[0], { type: 'clock.set', how: 'standstill', byMs: 10 * HOUR_MS })
  await clock.run(20_000)
  t.notOk(job.isExpirySuspended)
})

t.test('a leader pauses expiry by itself while it cannot record the outage', async t => {
  const outage = { sinceMs: START_MS - 10_000, untilMs: START_MS }
  const reading = { differenceMs: 0, standstillMs: 0, outages: [outage] }
  const { clock, job, submitted } = await leaderThatCannotWrite(reading)
  await clock.run(55_000)
  t.ok(job.isExpirySuspended)
  await clock.run(10_000)
  t.notOk(job.isExpirySuspended)
  t.match(submitted[0], { type: 'clock.pause', ...outage })
})

t.test('nothing expires before a new leader knows whether there was a standstill', async t => {
  const { job } = await leaderThatCannotWrite(null)
  t.ok(job.isExpirySuspended)
})

t.test('history is not pruned by age for a week after expiry dates were shifted', async t => {
  const time = (set: Partial<ClusterTime>): ClusterTime => ({ ...UNCORRECTED_TIME, ...set })
  t.ok(mayForgetByAge(null, START_MS))
  t.ok(mayForgetByAge(time({ setMs: START_MS }), START_MS), 'after a standstill')
  // `movedMs` is when expiry times were shifted, and `addedMs` how far cluster time is ahead of that uncorrected clock.
  const moved = time({ movedMs: START_MS, addedMs: 3650 * DAY_MS })
  t.notOk(mayForgetByAge(moved, START_MS + 3650 * DAY_MS + 7 * DAY_MS - 1))
  t.ok(mayForgetByAge(moved, START_MS + 3650 * DAY_MS + 7 * DAY_MS))
})
