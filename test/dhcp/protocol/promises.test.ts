// Static and held addresses, equipment, and networks inside a served one.

import { GatewayError } from '../../../src/gateway/index.js'
import { DEFAULT_VRF_ID } from '../../../src/ledger/index.js'
import { allocationAt } from '../../../src/service/index.js'
import { createSubnet } from '../../store/sample-commands.js'
import { t } from '../../support/tap.js'
import { openDesk, US } from '../desk.js'
import { numberOf } from '../messages.js'

const [A, STATIC] = ['10.1.0.150', '10.1.0.50']
const mac = '02:00:00:00:00:01'
type Desk = Awaited<ReturnType<typeof openDesk>>

function release({ gateway, apply }: Desk, ip: string, force = false): void {
  const address = { family: 4, value: BigInt(numberOf(ip)) } as const
  const id = allocationAt(gateway.store.reads, DEFAULT_VRF_ID, address)?.id as number
  apply({ type: 'allocation.release', id, ifRevision: null, ...(force && { force }) })
}

t.test('a static address is acknowledged only once the log has the promise', async t => {
  const desk = await openDesk(t)
  desk.allocate(STATIC, { mac })
  desk.gateway.failure = new GatewayError('timeout', 'unknown', 'no outcome')
  t.equal(await desk.take(STATIC), null)
  desk.gateway.failure = null
  t.has(await desk.take(STATIC), { type: 'ack', seconds: 3600 })
  t.has(desk.decisions.at(-1), { mac, networkId: 1, answer: 'ack', ip: STATIC, reason: 'static' })
  release(desk, STATIC)
  t.throws(() => desk.allocate(STATIC), /refused/)
  await desk.ask({ type: 'release', ciaddr: STATIC })
  t.doesNotThrow(() => desk.allocate(STATIC))
})

t.test('a client that has given up its static address leaves no hold', async t => {
  for (const type of ['release', 'decline'] as const) {
    const desk = await openDesk(t)
    desk.allocate(STATIC, { mac })
    await desk.take(STATIC)
    await desk.ask({ type, ciaddr: STATIC })
    release(desk, STATIC)
    t.doesNotThrow(() => desk.allocate(STATIC), type)
  }
})

t.test("outside the ranges, another's address and a released one get a NAK", async t => {
  for (const force of [false, true]) {
    const desk = await openDesk(t)
    desk.allocate(STATIC, { mac })
    await desk.take(STATIC)
    t.has(await desk.ask({ type: 'request', client: 2, ciaddr: STATIC }), { type: 'nak' })
    release(desk, STATIC, force)
    t.has(await desk.ask({ type: 'request', ciaddr: STATIC }), { type: 'nak' })
    t.equal(desk.reason(), 'static-ended')
  }
})

t.test('in a range, an address that is held for a client goes only to that client', async t => {
  const desk = await openDesk(t)
  desk.allocate(A, { mac })
  await desk.take(A)
  release(desk, A)
  t.has(await desk.take(A, 2), { type: 'nak' })
  t.equal(await desk.offer(1, { requested: A }), A)
  t.has(await desk.take(A), { type: 'ack' })
  release(desk, A)
  await desk.ask({ type: 'release', ciaddr: A })
  t.has(await desk.take(A, 2), { type: 'ack' })
})

t.test('the node, the relay and the routers are never leased, nor renewed', async t => {
  const desk = await openDesk(t)
  const rangeIds = [desk.addRange(1, '10.1.0.10', '10.1.0.13')]
  desk.setScope({ rangeIds })
  const [giaddr, router, free] = ['10.1.0.10', '10.1.0.12', '10.1.0.13']
  await desk.take(router)
  desk.setScope({ rangeIds, routes: [{ cidr: '10.8.0.0/16', via: router }] })
  t.has(await desk.ask({ type: 'request', ciaddr: router }), { type: 'nak' })
  t.equal(await desk.offer(1, { giaddr }), free)
  await desk.take(free)
  t.same([await desk.offer(2, { giaddr }), desk.reason()], [undefined, 'range-full'])
  for (const requested of [giaddr, US, router])
    t.has(await desk.ask({ type: 'request', client: 2, giaddr, requested }), { type: 'nak' })
  desk.allocate(US, { mac: '02:00:00:00:00:03' })
  t.has(await desk.take(US, 3), { type: 'ack' }, 'a static address is always served')
})

t.test('networks without a scope are served by the one around them', async t => {
  const desk = await openDesk(t)
  desk.allocate(STATIC, { mac })
  for (const cidr of ['10.1.0.48/28', '10.1.0.8/29']) desk.apply(createSubnet(cidr, {}))
  t.equal(await desk.offer(1), STATIC)
  t.has(await desk.ask({ type: 'request', ciaddr: STATIC }), {
    type: 'ack',
    hex: { 1: 'ffffff00' },
  })
  t.has(await desk.ask({ type: 'request', client: 2, ciaddr: STATIC }), { type: 'nak' })
  t.match(await desk.offer(2), /^10\.1\.0\.1\d\d$/)
})
