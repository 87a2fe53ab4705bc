// What the leader says of time, and what it does when it may not set it: a member's program is too old to know how.
import t from 'tap'
import { ClockJob, mayForgetByAge } from '../../src/effects/index.js'
import { GatewayError } from '../../src/gateway/index.js'
import { type ClusterTime, type Command, NO_TIME } from '../../src/ledger/index.js'
import { SimClock } from '../support/sim-clock.js'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const START_MS = Date.UTC(2027, 0, 1)

/** A leader of a cluster with an older member. */
async function amongOlder(reading: { differenceMs: number; standstillMs: number }) {
  const clock = new SimClock()
  const node = clock.node()
  const asked: Command[] = []
  const warnings: string[] = []
  const job = new ClockJob(
    { everyMs: 1_000, steadyMs: 60_000, stepMs: 600_000 },
    {
      gateway: {
        submit: async command => {
          asked.push(command)
          throw new GatewayError('version-gate', 'known', 'older programs')
        },
      },
      leadingTerm: () => 3,
      onStatus: () => () => {},
      reading: () => ({ ...reading, isStart: false }),
      time: () => NO_TIME,
      timeMs: () => START_MS + clock.nowMs,
      effectsOff: () => false,
      expiredCountAt: () => 2,
      clock: node,
      log: { warn: (_, message) => warnings.push(message) },
    },
  )
  t.teardown(() => job.close())
  // Its first look has scheduled the next.
  await clock.runUntil(() => true)
  return { clock, job, asked, warnings }
}

const isGate = (message: string) => message.includes('until every member runs this version')

t.test('clocks that time cannot follow yet are told once, and tried again', async t => {
  const { clock, asked, warnings } = await amongOlder({
    differenceMs: 30 * DAY_MS,
    standstillMs: 0,
  })
  await clock.run(50_000)
  t.strictSame(asked, [], 'not before they have said the same for a minute')
  t.match(warnings, [/^the clocks say 2027-01-31T00:00:0\dZ, 30 d ahead of this cluster; /])
  await clock.run(60_000)
  t.ok(asked.length > 1)
  t.match(asked[0], { type: 'clock.set', how: 'clocks', byMs: 30 * DAY_MS })
  t.match(warnings.filter(isGate), [/^time stays 30 d behind the clocks until /])
})

t.test('what ended in a standstill waits an hour though the state does not know of it', async t => {
  const { clock, job, asked, warnings } = await amongOlder({
    differenceMs: 0,
    standstillMs: 10 * HOUR_MS,
  })
  await clock.run(HOUR_MS - 10_000)
  t.ok(job.isExpirySuspended)
  t.match(asked[0], { type: 'clock.set', how: 'standstill', byMs: 10 * HOUR_MS })
  t.match(warnings.filter(isGate), [
    /^all nodes were off for 10 h, and what expired meanwhile will not be released /,
  ])
  await clock.run(20_000)
  t.notOk(job.isExpirySuspended)
})

t.test('history is not forgotten by its age for a week after ends moved', async t => {
  const time = (set: Partial<ClusterTime>): ClusterTime => ({ ...NO_TIME, ...set })
  t.ok(mayForgetByAge(null, START_MS))
  t.ok(mayForgetByAge(time({ setMs: START_MS }), START_MS), 'after a standstill')
  const moved = time({ movedMs: START_MS, addedMs: 3650 * DAY_MS })
  t.notOk(mayForgetByAge(moved, START_MS + 3650 * DAY_MS + 7 * DAY_MS - 1))
  t.ok(mayForgetByAge(moved, START_MS + 3650 * DAY_MS + 7 * DAY_MS))
})
