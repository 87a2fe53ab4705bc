// Tests Ticker, which turns elapsed time into Raft ticks, and EntryClock, which derives an entry's timestamp from the
// voters' clocks.
import * as fc from 'fast-check'
import { EntryClock } from '../../src/raft/entry-clock.js'
import type { Membership } from '../../src/raft/index.js'
import { Ticker } from '../../src/raft/ticker.js'
import { runs } from '../support/depth.js'
import { SIM_EPOCH_MS, SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

function createTicker() {
  const clock = new SimClock()
  const process = clock.node()
  const ticks: number[] = []
  const stalls: number[] = []
  const ticker = new Ticker(
    { tickMs: 10, stallTicksMax: 5 },
    {
      clock: process,
      onStall: stallMs => stalls.push(stallMs / 1000),
      onTicks: count => ticks.push(count),
    },
  )
  const total = () => ticks.reduce((sum, count) => sum + count, 0)
  return { clock, process, ticker, ticks, stalls, total }
}

t.test('ticks keep up with elapsed time even if timers fire late', async t => {
  const { clock, process, ticker, total, stalls } = createTicker()
  ticker.start()
  for (let pause = 0; pause < 100; pause++) {
    process.pause()
    await clock.run(37)
    process.resume()
    await clock.run(3)
  }
  t.equal(total(), 400)
  t.same(stalls, [])
})

t.test('a stall yields only a few ticks, after pending messages are handled', async t => {
  const { clock, process, ticker, ticks, stalls, total } = createTicker()
  ticker.start()
  await clock.run(100)
  t.equal(total(), 10)
  ticks.length = 0
  process.pause()
  let ticksBeforeMessage = -1
  process.scheduleIo(5, () => {
    ticksBeforeMessage = total()
  })
  await clock.run(3_600_000)
  process.resume()
  await clock.run(5)
  t.equal(ticksBeforeMessage, 0, 'messages come before ticks')
  t.same(ticks, [5])
  t.equal(stalls.length, 1)
  t.ok(Math.abs((stalls[0] ?? 0) - 3_600) < 1)
  await clock.run(100)
  t.equal(total(), 15, 'and then time goes on as before')
})

t.test('a stopped ticker ticks no more, even if it was about to', async t => {
  const { clock, process, ticker, ticks } = createTicker()
  ticker.start()
  process.pause()
  await clock.run(1_000)
  process.resume()
  process.scheduleIo(0, () => ticker.stop())
  await clock.run(1_000)
  t.same(ticks, [])
})

/** Node 9 is always a learner. */
function members(voters: number[], votersOutgoing: number[] = []): Membership {
  return { voters, votersOutgoing, learners: [9], learnersNext: [], autoLeave: false }
}

t.test('entry time is the lower median of the voters, learners not counted', async t => {
  const clock = new SimClock()
  // Node 1, whose wall clock is 500 ms ahead. `recordPeerClock` reports another node's clock to it.
  const entryClock = new EntryClock(1, clock.node(500))
  entryClock.recordPeerClock(2, SIM_EPOCH_MS + 9_000)
  entryClock.recordPeerClock(3, SIM_EPOCH_MS + 100)
  entryClock.recordPeerClock(9, SIM_EPOCH_MS + 50)
  t.equal(entryClock.timeMs(members([1, 2, 3])), SIM_EPOCH_MS + 500)
  t.equal(entryClock.timeMs(members([1, 2])), SIM_EPOCH_MS + 500, 'the lower of two')
  t.equal(
    entryClock.timeMs(members([1], [2, 3])),
    SIM_EPOCH_MS + 500,
    'a joint configuration counts old and new voters',
  )
  t.equal(entryClock.skewMs(members([1, 2, 3])), 8_900)
  await clock.run(1_000)
  t.equal(
    entryClock.timeMs(members([1, 2, 3])),
    SIM_EPOCH_MS + 1_500,
    'estimates advance with time',
  )
})

t.test('voters with unknown clocks are left out once a majority is known', async t => {
  const entryClock = new EntryClock(1, new SimClock().node(500))
  t.equal(
    entryClock.timeMs(members([1, 2, 3])),
    SIM_EPOCH_MS + 500,
    'only the node’s own clock is known',
  )
  entryClock.recordPeerClock(2, SIM_EPOCH_MS + 100)
  t.equal(entryClock.timeMs(members([1, 2, 3])), SIM_EPOCH_MS + 100, 'two of three are known')
  t.equal(
    entryClock.timeMs(members([1, 2, 3, 4, 5])),
    SIM_EPOCH_MS + 100,
    'only two of five are known, so the slowest is used',
  )
  entryClock.recordPeerClock(3, 0)
  entryClock.recordPeerClock(3, undefined)
  entryClock.recordPeerClock(3, Number.NaN)
  t.equal(
    entryClock.timeMs(members([1, 2, 3, 4, 5])),
    SIM_EPOCH_MS + 100,
    'invalid clock readings are ignored',
  )
  // Drops the clocks of all nodes outside this membership.
  entryClock.retain(members([1]))
  t.equal(entryClock.timeMs(members([1, 2, 3])), SIM_EPOCH_MS + 500, 'former members are forgotten')
})

t.test(
  'a former member’s clock counts until a majority of the remaining ones is known',
  async t => {
    const clock = new SimClock()
    const entryClock = new EntryClock(4, clock.node(3_600_000))
    entryClock.recordPeerClock(3, SIM_EPOCH_MS + 100)
    entryClock.retain(members([2, 4]))
    t.equal(
      entryClock.timeMs(members([2, 4])),
      SIM_EPOCH_MS + 100,
      'the node’s own clock is not used alone',
    )
    await clock.run(1_000)
    t.equal(entryClock.timeMs(members([2, 4])), SIM_EPOCH_MS + 1_100, 'and time goes on')
    entryClock.recordPeerClock(2, SIM_EPOCH_MS + 1_200)
    t.equal(
      entryClock.timeMs(members([2, 4])),
      SIM_EPOCH_MS + 1_200,
      'now the former member no longer counts',
    )
  },
)

t.test('a leader that is no longer a voter does not rely on its own clock alone', async t => {
  const entryClock = new EntryClock(1, new SimClock().node(4_000))
  for (const id of [2, 3, 9]) entryClock.recordPeerClock(id, SIM_EPOCH_MS + 10 * id)
  entryClock.retain(members([9, 7, 8]))
  const timeMs = entryClock.timeMs(members([9, 7, 8]))
  t.equal(timeMs, SIM_EPOCH_MS + 20, 'without a majority, the slowest known clock is used')
})

t.test('a learner’s clock counts as soon as it becomes a voter', async t => {
  const entryClock = new EntryClock(1, new SimClock().node(4_000))
  entryClock.recordPeerClock(9, SIM_EPOCH_MS + 50)
  entryClock.retain(members([1, 2]))
  t.equal(entryClock.timeMs(members([1, 9, 2])), SIM_EPOCH_MS + 50, 'it is not forgotten')
})

t.test('if a majority of clocks is right, entry time lies within their range', async t => {
  const clocks = fc.array(fc.integer({ min: -1_000, max: 1_000 }), { minLength: 3, maxLength: 7 })
  await fc.assert(
    fc.property(clocks, fc.integer({ min: -1e9, max: 1e9 }), (offsets, wrongOffset) => {
      const voters = offsets.map((_, position) => position + 1)
      const wrongCount = Math.floor((offsets.length - 1) / 2)
      const all = offsets.map((offset, position) =>
        position < wrongCount ? wrongOffset + position : offset,
      )
      const entryClock = new EntryClock(1, new SimClock().node(all[0] ?? 0))
      for (const id of voters.slice(1))
        entryClock.recordPeerClock(id, SIM_EPOCH_MS + (all[id - 1] ?? 0))
      const offsetMs = entryClock.timeMs(members(voters)) - SIM_EPOCH_MS
      return offsetMs >= -1_000 && offsetMs <= 1_000
    }),
    runs(),
  )
  t.pass('a minority of wrong clocks has no effect, even if it includes the node’s own')
})
