// DHCP and scans: who is offered a discovered address, and how ACKs become sightings.

import { AckReports } from '../../src/dhcp/ack-reports.js'
import { jobSubmitContext } from '../../src/effects/job-commands.js'
import { GatewayError } from '../../src/gateway/index.js'
import type { Command } from '../../src/ledger/index.js'
import { keep } from '../ledger/model-kept-requests.js'
import { t } from '../support/tap.js'
import { openDesk } from './desk.js'
import { numberOf } from './messages.js'

const [A, B, OUTSIDE] = ['10.1.0.150', '10.1.0.151', '10.1.0.50']
const macOf = (client: number) => `02:00:00:00:00:0${client}`

function seen(ip: string, client: number): Command {
  const sightings = [{ ip, mac: macOf(client), source: 'neighbor' }] as const
  return { type: 'sightings.record', vrf: 'default', sightings, scanned: [] }
}

t.test('a discovered address is free only for the client that was seen there', async t => {
  const desk = await openDesk(t)
  for (const command of [seen(A, 1), seen(B, 1), seen(OUTSIDE, 3)]) desk.apply(command)
  t.not(await desk.offer(2, { requested: A }), A)
  t.has(await desk.take(A, 2), { type: 'nak' })
  t.equal(await desk.offer(1), A, "another's REQUEST does not keep it away")
  t.equal(await desk.offer(1, { requested: B }), B, 'of two, the one that it asks for')
  t.has(await desk.take(A, 1), { type: 'ack', yiaddr: A })
  t.match(desk.gateway.store.reads.reservation(1), { status: 'converted' })
  t.not(await desk.offer(3, { requested: OUTSIDE }), OUTSIDE, 'in no range')
  desk.apply(seen(B, 4))
  t.has(await desk.ask({ type: 'request', client: 4, requested: B }), { type: 'ack' }, 'a reboot')
})

t.test('an import reservation in a pool goes only to a client that uses the address', async t => {
  const desk = await openDesk(t)
  for (const ip of [A, B]) desk.apply({ ...keep(1, ip), mentionedAs: 'address' })
  desk.apply(seen(B, 2))
  t.not(await desk.offer(3, { requested: A }), A)
  t.has(await desk.ask({ type: 'request', client: 3, ciaddr: B }), { type: 'nak' })
  t.has(await desk.ask({ type: 'request', client: 1, ciaddr: A }), { type: 'ack', yiaddr: A })
  t.has(await desk.ask({ type: 'request', client: 2, ciaddr: B }), { type: 'ack', yiaddr: B })
})

t.test('ACKs are reported in batches, once an hour, and reserve nothing', async t => {
  const { gateway, submitted } = await openDesk(t)
  const acks = new AckReports({
    access: { view: gateway.store, submitUnchecked: one => gateway.submit(one, jobSubmitContext) },
    now: () => gateway.timeMs,
    onBug: error => t.fail(String(error)),
  })
  t.teardown(() => acks.close())
  const report = async (client: number) => {
    for (let n = 1; n <= 254; n++) acks.note(numberOf(`10.1.0.${n}`), macOf(client))
    await acks.report()
    return submitted().length
  }
  t.same([await report(1), await report(1), await report(2)], [2, 0, 2])
  gateway.timeMs += 3_600_001
  t.equal(await report(2), 2)
  t.equal(gateway.store.reads.reservation(1), null)
  gateway.failure = new GatewayError('no-leader', 'known', 'no leader')
  t.equal(await report(3), 1, 'without a leader, it gives up')
})
