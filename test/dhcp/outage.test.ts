// What clients and operators are told when an outage has kept a scope's leases.

import { describeClock } from '../../src/cli/commands/cluster/clock.js'
import { client } from '../ledger/dhcp-commands.js'
import { t } from '../support/tap.js'
import { openDesk } from './desk.js'

const DAY_MS = 86_400_000

t.test('a full scope names the cure, which works after the grace period', async t => {
  const desk = await openDesk(t)
  const ip = '10.1.0.50'
  desk.setScope({ rangeIds: [desk.addRange(1, ip, ip)] })
  t.has(await desk.take(ip), { type: 'ack' })
  const catchUp = (): void => {
    desk.apply({ type: 'clock.move', rowsMax: 100 })
    desk.apply({ type: 'expire', rowsMax: 100 })
  }
  desk.gateway.timeMs += DAY_MS
  desk.apply({ type: 'clock.set', how: 'standstill', byMs: DAY_MS, corrections: 0 })
  catchUp()
  desk.apply({ type: 'clock.settle', keep: false })
  catchUp()
  t.same([await desk.offer(2), desk.reason()], [undefined, 'full-after-outage'])
  desk.apply({ type: 'clock.settle', keep: false, isConfirmed: true })
  catchUp()
  t.equal(await desk.offer(2), ip)
})

t.test('a static address that ran out during an outage is served while expiry pauses', async t => {
  const desk = await openDesk(t)
  const ip = '10.1.0.50'
  desk.allocate(ip, { mac: client(1).mac }, 60_000)
  const sinceMs = desk.gateway.timeMs
  desk.gateway.timeMs += 120_000
  desk.apply({ type: 'clock.pause', sinceMs, untilMs: desk.gateway.timeMs })
  desk.apply({ type: 'expire', rowsMax: 100 })
  t.equal(await desk.offer(1), ip)
  t.has(await desk.take(ip), { type: 'ack' })
  desk.gateway.timeMs += 6 * 120_000
  t.not(await desk.offer(1), ip, 'and no longer')
})

t.test('ipam clock names it too', async t => {
  const clock = {
    ...{ time: '2027-01-01T00:00:00Z', clocks_ahead_seconds: 0, ends_moving: false },
    ...{ standstill_seconds: 0, waiting: 0, released_at: null },
  }
  t.notMatch(describeClock(clock), /DHCP/)
  const paused = describeClock({ ...clock, waiting: 2, released_at: '2027-01-01T00:06:00Z' })
  t.match(paused, /paused until 2027-01-01T00:06:00Z.* 2 leases .*ipam clock count/)
  t.match(
    describeClock({ ...clock, dhcp_extended_seconds: 36_000 }),
    /DHCP leases .* extended by 10 h.*ipam clock count/,
  )
})
