// The leader's sweep of sightings, on a real store in virtual time.

import { SightingJob } from '../../src/effects/index.js'
import { network } from '../ledger/world.js'
import { SimClock } from '../support/sim-clock.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

const DAY_MS = 86_400_000

t.test('it sweeps only when there is something to sweep, and sleeps without sightings', async t => {
  const [gateway, clock] = [await StoreGateway.openFor(t), new SimClock()]
  const node = { isLeader: true, effectsOff: false, reads: 0 }
  const job = new SightingJob({
    gateway,
    get reads() {
      node.reads++
      return gateway.store.reads
    },
    isLeader: () => node.isLeader,
    effectsOff: () => node.effectsOff,
    entryTimeMs: () => gateway.timeMs,
    clock: clock.node(),
    log: { warn: (_, message) => t.fail(message) },
  })
  t.teardown(() => job.close())
  const sweeps = async () => {
    for (let minute = 0; minute < 3; minute++) await clock.run(60_001)
    return gateway.submitsAsked.splice(0).length
  }
  const scan = (third: number, length: number) => {
    const one = (at: number) => ({ ip: `10.0.${third}.${at}`, mac: null, source: 'ping' }) as const
    const sightings = Array.from({ length }, (_, at) => one(at))
    gateway.apply({ type: 'sightings.record', vrf: 'default', sightings, scanned: ['10.0.0.0/16'] })
    job.wake()
  }
  const reserved = () => gateway.store.reads.activeReservations({ afterId: 0, limit: 999 }).length
  gateway.apply(network('10.0.0.0/16'))
  for (const third of [1, 2]) scan(third, 200)
  gateway.timeMs += 2 * DAY_MS
  t.equal(await sweeps(), 0, 'a stopped scanner silences nothing')
  scan(1, 1)
  node.effectsOff = true
  t.equal(await sweeps(), 0)
  node.effectsOff = false
  t.same([await sweeps(), reserved()], [2, 1])
  gateway.timeMs += 91 * DAY_MS
  t.same([await sweeps(), reserved()], [2, 1], 'old sightings go')
  node.reads = 0
  t.same([await sweeps(), node.reads], [0, 0])
})

t.test('a state that cannot be read is logged, and the round is repeated', async t => {
  const clock = new SimClock()
  const errors: unknown[] = []
  const job = new SightingJob({
    gateway: { submit: () => Promise.reject(new Error('nothing is submitted')) },
    get reads(): never {
      throw new Error('the disk has failed')
    },
    isLeader: () => true,
    effectsOff: () => false,
    entryTimeMs: () => 0,
    clock: clock.node(),
    log: { warn: fields => errors.push(fields) },
  })
  t.teardown(() => job.close())
  job.wake()
  for (let minute = 0; minute < 2; minute++) await clock.run(60_001)
  t.same(errors, Array(2).fill({ error: 'Error: the disk has failed' }))
})
