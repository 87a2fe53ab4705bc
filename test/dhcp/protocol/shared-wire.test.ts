// Several networks on one wire, and the ways in which a relay names the client's network.
import type { Test } from 'tap'
import { type Request, readRequest } from '../../../src/dhcp/transport/message-codec.js'
import type { DhcpScope } from '../../../src/ledger/index.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { createAllocation } from '../../store/support.js'
import { t } from '../../support/tap.js'
import { BROADCAST, openDesk, US } from '../desk.js'
import { type Message, numberOf, octets, option, packet } from '../messages.js'

const phone = option(60, 'phone')
const inNetwork = (n: number) => new RegExp(`^10\\.${n}\\.0\\.1\\d\\d$`)

/** The node is in network 1. Networks 2 and 3 have scopes too. */
async function start(t: Test) {
  const desk = await openDesk(t)
  const ranges = [0, 1, desk.addNetwork(2), desk.addNetwork(3)]
  const set = (n: number, more: Partial<DhcpScope> = {}) =>
    desk.setScope({ rangeIds: ranges.slice(n, n + 1), pingCheck: false, ...more }, n)
  for (const n of [1, 2, 3]) set(n)
  const lease = async (message: Partial<Message> = {}) => {
    const requested = (await desk.ask({ type: 'discover', ...message }))?.yiaddr ?? ''
    return desk.ask({ type: 'request', server: US, requested, ...message })
  }
  return { ...desk, ranges, set, lease }
}

t.test('when the first network is full, clients get the next, with its own router', async t => {
  const desk = await start(t)
  const one = desk.addRange(1, '10.1.0.20', '10.1.0.20')
  desk.set(1, { rangeIds: [one] })
  t.has(await desk.lease(), { yiaddr: '10.1.0.20' })
  t.equal(await desk.offer(2), undefined)
  desk.set(2, { sharesWireWith: ['10.1.0.0/24'], leaseSeconds: 600 })
  const ack = await desk.lease({ client: 2 })
  t.match(ack, {
    yiaddr: inNetwork(2),
    seconds: 600,
    to: BROADCAST,
    hex: { 3: '0a020001', 54: '0a01000b' },
  })
  t.has(desk.decisions.at(-1), { networkId: 2 })
  const ciaddr = ack?.yiaddr ?? ''
  await desk.ask({ type: 'release', ciaddr: '10.1.0.20' })
  t.equal(await desk.offer(2), ciaddr, 'it keeps its lease when the first has room again')
  t.has(await desk.ask({ type: 'request', client: 2, requested: ciaddr }), { type: 'ack' })
  t.has(await desk.ask({ type: 'request', client: 2, ciaddr }), { type: 'ack', to: `${ciaddr}:68` })
  t.has(await desk.ask({ type: 'request', client: 3, requested: '10.3.0.150' }), { type: 'nak' })
  await desk.ask({ type: 'decline', client: 2, requested: ciaddr, server: US })
  t.has(desk.decisions.at(-1), { networkId: 2, reason: 'declined' })
})

t.test('a wire is joined in both directions, and through a third', async t => {
  const desk = await start(t)
  desk.set(1, { sharesWireWith: ['10.2.0.0/24'] })
  desk.set(3, { sharesWireWith: ['10.2.0.0/24'] })
  t.equal(await desk.offer(1, { requested: '10.3.0.150' }), '10.3.0.150')
  t.equal(await desk.offer(2, { giaddr: '10.3.0.1', requested: '10.1.0.150' }), '10.1.0.150')
  t.match(await desk.offer(3, { giaddr: '10.2.0.1' }), inNetwork(2), 'its own place is first')
  desk.set(3, { sharesWireWith: [] })
  t.match(await desk.offer(4, { requested: '10.3.0.151' }), inNetwork(1))
})

t.test('a wire outlasts the split of a network that is named', async t => {
  const desk = await start(t)
  desk.set(1, { sharesWireWith: ['10.2.0.0/24'] })
  const rangeIds = [desk.addRange(2, '10.2.0.200', '10.2.0.209')]
  desk.set(2, { rangeIds, enabled: false })
  desk.apply({ type: 'range.delete', id: desk.ranges[2] as number, ifRevision: null })
  desk.apply({ type: 'network.split', id: 2, ifRevision: null, prefixLength: 25 })
  const [, upper] = desk.gateway.store.reads.plan.scopes()
  desk.setScope({ rangeIds, enabled: true }, upper?.id)
  t.equal(await desk.offer(1, { requested: '10.2.0.205' }), '10.2.0.205')
})

t.test('a static address counts from everywhere on the wire', async t => {
  const desk = await start(t)
  desk.set(2, { sharesWireWith: ['10.1.0.0/24'] })
  const ciaddr = (await desk.lease())?.yiaddr ?? ''
  desk.apply(
    createAllocation(2, { place: { ip: '10.2.0.10' }, facts: { mac: '02:00:00:00:00:01' } }),
  )
  t.has(
    [await desk.ask({ type: 'request', ciaddr }), desk.reason()],
    [{ type: 'nak' }, 'has-another'],
  )
  t.has(await desk.lease(), { type: 'ack', yiaddr: '10.2.0.10' })
  desk.set(2, { rules: [rule('out', { deny: true })] })
  t.equal(await desk.offer(1), undefined, 'denied there, it gets no lease next door')
})

t.test('rules send clients to one network or the other', async t => {
  const desk = await start(t)
  const match = { vendor_class: ['phone'] }
  desk.set(2, {
    sharesWireWith: ['10.1.0.0/24'],
    rules: [rule('phones', { match, ranges: desk.ranges.slice(2, 3) })],
  })
  t.match([await desk.offer(1, { raw: phone }), await desk.offer(2)], [inNetwork(2), inNetwork(1)])
  desk.set(2, { rules: [] })
  const ciaddr = (await desk.lease({ client: 3 }))?.yiaddr ?? ''
  desk.set(1, { rules: [rule('strangers', { match: { known: false }, deny: true })] })
  t.has(await desk.ask({ type: 'request', client: 3, ciaddr }), { type: 'nak' })
  t.match(await desk.lease({ client: 3 }), { type: 'ack', yiaddr: inNetwork(2) })
  desk.set(2, { rangeIds: [] })
  t.equal(await desk.offer(4), undefined)
  t.has(desk.decisions.at(-1), { reason: 'denied', networkId: 1, rule: 'strangers' })
})

t.test('the clients of a scope that is off, or of a place without one, get no NAK', async t => {
  const desk = await start(t)
  desk.set(2, { sharesWireWith: ['10.1.0.0/24', '10.9.0.0/24'] })
  const requested = (await desk.lease())?.yiaddr ?? ''
  desk.set(1, { enabled: false })
  t.same([await desk.ask({ type: 'request', requested }), desk.reason()], [null, 'not-ours'])
  t.equal(await desk.ask({ type: 'request', client: 2, requested: '10.9.0.7' }), null)
  t.match(await desk.offer(3), inNetwork(2), 'the others go on')
  desk.set(2, { enabled: false })
  t.same([await desk.offer(3), desk.reason()], [undefined, 'scope-off'])
})

t.test("a relay's address needs neither a scope nor a network", async t => {
  const desk = await start(t)
  desk.set(2, { sharesWireWith: ['10.9.0.1'] })
  t.match(await desk.lease({ giaddr: '10.9.0.1' }), { yiaddr: inNetwork(2), to: '10.9.0.1:67' })
  t.equal(await desk.offer(2, { giaddr: '10.9.0.2' }), undefined)
  desk.set(3, { sharesWireWith: ['10.9.0.0/24'] })
  t.equal(await desk.offer(2, { giaddr: '10.2.0.1', requested: '10.3.0.150' }), '10.3.0.150')
})

t.test('a relay names the network by sub-option 5 or 150, or by option 118', async t => {
  const desk = await start(t)
  const [two, three] = [octets('10.2.0.0'), octets('10.3.0.0')]
  for (const [raw, n] of [
    [option(82, option(5, two)), 2],
    [option(82, [...option(150, two), ...option(151, '\0blue')]), 2],
    [option(118, two), 2],
    [[...option(118, two), ...option(82, option(5, three))], 3],
    [option(82, option(150, 'something else')), 1],
  ] as const)
    t.match(await desk.offer(1, { giaddr: '10.1.0.1', raw }), inNetwork(n), String(raw))
  const raw = option(118, two)
  t.match(await desk.lease({ giaddr: '10.1.0.1', raw }), { type: 'ack', hex: { 118: '0a020000' } })
  const direct = await desk.ask({ type: 'discover', client: 2, raw })
  t.match([direct?.yiaddr, direct?.order.includes(118)], [inNetwork(1), false], 'a client may not')
  t.same(desk.responder.selections, ['10.2.0.0 10.1.0.1', '10.3.0.0 10.1.0.1'])
})

t.test('a relay may stand in for the server, and have a port of its own', async t => {
  const desk = await start(t)
  const giaddr = '10.1.0.1'
  for (const [client, link, id] of [
    [1, 5, 11],
    [2, 150, 152],
  ] as const) {
    const server = '10.2.0.150'
    const raw = option(82, [...option(link, octets('10.2.0.0')), ...option(id, octets(server))])
    const offer = await desk.ask({ type: 'discover', client, giaddr, raw, requested: server })
    t.same([offer?.hex[54], offer?.yiaddr === server], ['0a020096', false])
    const ciaddr = offer?.yiaddr ?? ''
    const ack = await desk.ask({ type: 'request', client, giaddr, raw, server, requested: ciaddr })
    t.has(ack, { type: 'ack', hex: { 54: '0a020096' } })
    await desk.ask({ type: 'release', client, giaddr, raw, server, ciaddr })
    t.equal(desk.reason(), 'released')
  }
  const direct = await desk.ask({ type: 'discover', raw: option(82, option(11, [10, 1, 0, 9])) })
  t.equal(direct?.hex[54], '0a01000b', 'a client may not')
  const arrival = {
    local: numberOf(US),
    source: numberOf(giaddr),
    sourcePort: 2067,
    isBroadcast: false,
  }
  const portFor = async (raw: number[]) =>
    (
      await desk.responder.handle(
        readRequest(packet({ type: 'discover', giaddr, raw })) as Request,
        arrival,
      )
    )?.port
  t.same([await portFor(option(82, [19, 0])), await portFor([])], [2067, 67])
})
