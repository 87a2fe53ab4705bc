// Which addresses are probed before they are given, and what an answer means.

import { deferred } from '../../../src/lib/index.js'
import { expire } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'
import { ROUTER_MAC } from './fake-prober.js'

const [A, B, OTHER_NODE] = ['10.1.0.150', '10.1.0.151', '10.1.0.12']
const [STRANGER, HOUR_MS] = ['02:00:00:00:ee:01', 3_600_000]
const macOf = (client: number) => `02:00:00:00:00:0${client}`
const RANGE = Array.from({ length: 100 }, (_, n) => `10.1.0.${100 + n}`)

t.test('an address that answers is not offered for an hour, nor given on request', async t => {
  const desk = await openDesk(t)
  desk.prober.devices.set(A, STRANGER)
  const offered = (await desk.offer(1, { requested: A })) as string
  t.same([desk.prober.probed, desk.reason()], [[A, offered], 'probed'])
  t.has(await desk.take(offered), { type: 'ack' })
  t.equal(desk.prober.probed.length, 2, 'the REQUEST is not probed again')
  t.has(await desk.take(A, 2), { type: 'nak' })
  t.has(await desk.ask({ type: 'request', client: 2, requested: A }), { type: 'nak' }, 'a restart')
  t.equal(desk.reason(), 'in-use')
  desk.prober.devices.clear()
  desk.gateway.timeMs += HOUR_MS - 1
  t.not(await desk.offer(3, { requested: A }), A)
  desk.gateway.timeMs += 1
  t.equal(await desk.offer(4, { requested: A }), A)
})

t.test('a REQUEST without an offer is probed, but a renewal is never stopped', async t => {
  const desk = await openDesk(t)
  desk.prober.devices.set(A, null).set(B, STRANGER)
  t.has(await desk.take(A), { type: 'nak' })
  t.has(await desk.ask({ type: 'request', requested: B }), { type: 'nak' })
  t.has(await desk.ask({ type: 'request', ciaddr: A }), { type: 'ack' })
})

t.test('answers that do not count', async t => {
  for (const mac of [macOf(1), ROUTER_MAC]) {
    const desk = await openDesk(t)
    desk.prober.devices.set(A, mac)
    t.equal(await desk.offer(1, { requested: A }), A, mac)
  }
  for (const isApplied of [true, false]) {
    const desk = await openDesk(t)
    const lease = { networkId: 1, ip: A, key: '01020000000001', mac: macOf(1), hostname: null }
    desk.prober.meanwhile = async () => {
      desk.prober.meanwhile = async () => {}
      desk.prober.devices.set(A, null)
      if (isApplied) desk.apply({ type: 'dhcp.lease', ...lease })
      else await desk.ask({ type: 'request', server: OTHER_NODE, requested: A })
    }
    await desk.offer(1, { requested: A })
    await desk.ask({ type: 'release', ciaddr: A })
    desk.prober.devices.clear()
    desk.gateway.timeMs += 10_000
    t.equal(await desk.offer(2, { requested: A }), A, 'another node had leased it meanwhile')
  }
})

t.test(
  'a former address is not probed, and a remembered device counts only if unknown',
  async t => {
    const desk = await openDesk(t)
    await desk.take(A)
    await desk.ask({ type: 'release', ciaddr: A })
    desk.gateway.timeMs += 60_000
    desk.prober.probed.length = 0
    t.equal(await desk.offer(1, { requested: A }), A)
    t.has(await desk.take(A), { type: 'ack' })
    t.same(desk.prober.probed, [])
    await desk.ask({ type: 'release', ciaddr: A })
    desk.gateway.timeMs += 10_000
    desk.prober.remembered.set(A, macOf(1)).set(B, STRANGER)
    t.equal(await desk.offer(2, { requested: A }), A)
    t.not(await desk.offer(3, { requested: B }), B)
    desk.prober.remembered.clear()
    desk.gateway.timeMs += 10_000
    t.equal(await desk.offer(4, { requested: B }), B)
  },
)

t.test('a DISCOVER has three candidates, and it is noticed if everything answers', async t => {
  const desk = await openDesk(t)
  for (const ip of RANGE) desk.prober.devices.set(ip, null)
  t.equal(await desk.offer(1), undefined)
  t.same(
    [desk.prober.probed.length, desk.reason(), desk.responder.allAnswer],
    [3, 'all-in-use', []],
  )
  for (const client of [2, 3, 4]) await desk.offer(client)
  t.same(desk.responder.allAnswer, [1])
  desk.prober.devices.clear()
  t.ok(await desk.offer(5))
  t.same(desk.responder.allAnswer, [])
})

t.test('without ping_check nothing is probed; without a prober the offer is counted', async t => {
  const desk = await openDesk(t, { pingCheck: false })
  await desk.take((await desk.offer(1)) as string)
  t.same([desk.prober.probed, desk.responder.unprobedOffers(1)], [[], 0])
  desk.setScope({ pingCheck: true })
  desk.prober.canProbe = false
  const offered = (await desk.offer(2)) as string
  t.same([desk.reason(), desk.responder.unprobedOffers(1)], ['unprobed', 1])
  t.has(await desk.take(offered, 2), { type: 'ack' })
})

t.test('a flood is offered addresses unprobed, unless the scope is unsure', async t => {
  for (const isUnsure of [false, true]) {
    const desk = await openDesk(t)
    if (isUnsure) desk.loseLeases()
    const gate = deferred<void>()
    desk.prober.meanwhile = () => gate.promise
    const offers = Promise.all(Array.from({ length: 200 }, (_, client) => desk.offer(client)))
    gate.resolve()
    t.same(
      [
        (await offers).filter(Boolean).length,
        desk.prober.probed.length,
        desk.responder.unprobedOffers(1),
      ],
      isUnsure ? [128, 128, 0] : [200, 128, 72],
    )
  }
})

t.test(
  'an unsure scope gives new clients only probed addresses, and others keep theirs',
  async t => {
    const desk = await openDesk(t, { pingCheck: false })
    desk.loseLeases()
    desk.prober.devices.set(A, null).set(B, macOf(3))
    t.not(await desk.offer(1, { requested: A }), A)
    t.equal(desk.reason(), 'probed')
    t.has(await desk.ask({ type: 'request', client: 2, requested: A }), { type: 'nak' })
    desk.prober.devices.delete(A)
    t.equal(await desk.offer(2), A, 'the answer was its own, so it gets the address back')
    t.has(await desk.take(A, 2), { type: 'ack' })
    t.has(await desk.ask({ type: 'request', client: 4, requested: B }), { type: 'nak' })
    t.equal(await desk.offer(3, { requested: B }), B)
    desk.prober.canProbe = false
    t.same([await desk.offer(5), desk.reason()], [undefined, 'unsure'])
    t.same([await desk.take('10.1.0.160', 5), desk.reason()], [null, 'unsure'])
    t.has(await desk.ask({ type: 'request', client: 6, ciaddr: '10.1.0.161' }), { type: 'ack' })
    t.has(await desk.ask({ type: 'request', client: 7, requested: '10.1.0.162' }), { type: 'ack' })
    desk.gateway.timeMs += 2 * HOUR_MS
    t.ok(await desk.offer(5))
  },
)

t.test('a MAC that answers only ARP for one address after another is a proxy', async t => {
  const desk = await openDesk(t)
  for (const ip of RANGE) desk.prober.devices.set(ip, STRANGER)
  desk.prober.dropsPings.add(STRANGER)
  t.same([await desk.offer(1, { requested: A }), await desk.offer(1)], [undefined, undefined])
  t.ok(await desk.offer(1))
  t.equal(await desk.offer(2, { requested: A }), A, 'what it answered before no longer counts')
  desk.prober.dropsPings.clear()
  t.equal(await desk.offer(3), undefined, 'an answer to the ping does')
})

t.test('the neighbour entry of a lease that ran out counts until it is asked again', async t => {
  const desk = await openDesk(t)
  await desk.take(A)
  desk.gateway.timeMs += 2 * HOUR_MS
  desk.apply(expire())
  desk.prober.remembered.set(A, macOf(1))
  t.not(await desk.offer(2, { requested: A }), A)
  desk.prober.remembered.clear()
  desk.gateway.timeMs += 10_000
  t.equal(await desk.offer(3, { requested: A }), A)
})

t.test(
  "a server's last holder does not get the address if another machine answers there",
  async t => {
    const desk = await openDesk(t, { pingCheck: false })
    await desk.take(A)
    await desk.ask({ type: 'release', ciaddr: A })
    desk.setScope({ dnsServers: [A] })
    desk.prober.devices.set(A, null)
    t.has(await desk.ask({ type: 'request', requested: A }), { type: 'nak' })
    t.not(await desk.offer(1, { requested: A }), A)
  },
)
