// What clients and operators are told when an outage has kept a scope's leases.

import { describeClock } from '../../src/cli/commands/cluster/clock.js'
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

t.test('ipam clock names it too', async t => {
  const clock = {
    ...{ time: '2027-01-01T00:00:00Z', clocks_ahead_seconds: 0, ends_moving: false },
    ...{ standstill_seconds: 0, waiting: 0, released_at: null },
  }
  t.notMatch(describeClock(clock), /DHCP/)
  t.match(
    describeClock({ ...clock, dhcp_extended_seconds: 36_000 }),
    /DHCP leases .* extended by 10 h.*ipam clock count/,
  )
})
