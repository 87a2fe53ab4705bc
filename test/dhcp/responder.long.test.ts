// What each DHCP message gets, where that goes, and what it writes.

import { GatewayError } from '../../src/gateway/index.js'
import { deferred } from '../../src/lib/index.js'
import { t } from '../support/tap.js'
import { BROADCAST, openDesk, US } from './desk.js'
import { type Message, octets, option } from './messages.js'

const [A, B, STATIC, OTHER_NODE] = ['10.1.0.150', '10.1.0.151', '10.1.0.50', '10.1.0.12']
const mac = '02:00:00:00:00:01'

t.test(
  'DISCOVER: the own address, else the standing offer, else the requested one, else a new one',
  async t => {
    const desk = await openDesk(t)
    const first = await desk.ask({ type: 'discover' })
    t.has(first, { type: 'offer', to: BROADCAST, seconds: 3600, hex: { 53: '02', 54: '0a01000b' } })
    t.match(first?.yiaddr, /^10\.1\.0\.1\d\d$/)
    t.equal(await (await openDesk(t)).offer(1), first?.yiaddr, 'another node offers the same')
    t.equal(await desk.offer(1, { requested: A }), first?.yiaddr)
    desk.gateway.timeMs += 10_000
    t.equal(await desk.offer(1, { requested: A }), A, 'an offer stands for 10 s')
    t.not(await desk.offer(2, { requested: A }), A, 'on offer to another')
    t.not(await desk.offer(3, { requested: STATIC }), STATIC, 'in no range')
    desk.allocate(A)
    t.not(await desk.offer(1, { requested: A }), A, 'taken since')
    t.same(desk.submitted(), [])
    await desk.take(B)
    t.equal(await desk.offer(1, { requested: '10.1.0.160' }), B)
    desk.allocate(STATIC, { mac })
    t.equal(await desk.offer(1), STATIC)
  },
)

t.test(
  'offers differ across ranges until all is on offer, and end when nothing is free',
  async t => {
    const desk = await openDesk(t)
    const ranges = [
      ['10.1.0.20', '10.1.0.24'],
      ['10.1.0.2', '10.1.0.2'],
      ['10.1.0.250', '10.1.0.254'],
    ] as const
    desk.setScope({ rangeIds: ranges.map(([first, last]) => desk.addRange(1, first, last)) })
    desk.allocate('10.1.0.22')
    const free = [2, 20, 21, 23, 24, 250, 251, 252, 253, 254].map(n => `10.1.0.${n}`)
    for (let round = 0; round < 20; round++) {
      desk.gateway.timeMs += 10_000
      const offers = await Promise.all(free.map((_, n) => desk.offer(100 * round + n)))
      t.same(offers.sort(), [...free].sort())
    }
    t.ok(free.includes((await desk.offer(9999)) as string))
    for (const ip of free) desk.allocate(ip)
    t.equal(await desk.offer(9999), undefined)
    desk.setScope({ rangeIds: [] })
    t.equal(await desk.offer(9999), undefined)
    t.same(desk.drops, ['no-address', 'no-address'])
  },
)

t.test('a REQUEST to another node moves the offer, and gets no answer', async t => {
  const desk = await openDesk(t)
  await desk.offer(1, { requested: A })
  t.equal(await desk.ask({ type: 'request', server: OTHER_NODE, requested: B }), null)
  t.not(await desk.offer(2, { requested: B }), B)
  t.equal(await desk.offer(3, { requested: A }), A)
  t.same(desk.submitted(), [])
})

t.test('selecting, rebooting, renewing and rebinding are decided alike', async t => {
  const forms: [string, (ip: string) => Partial<Message>, boolean][] = [
    ['selecting', requested => ({ requested, server: US }), true],
    ['rebooting', requested => ({ requested }), true],
    ['renewing', ciaddr => ({ ciaddr }), false],
    ['rebinding', ciaddr => ({ ciaddr }), true],
  ]
  for (const [form, fields, isBroadcast] of forms) {
    const desk = await openDesk(t)
    desk.allocate(STATIC, { mac })
    desk.allocate('10.1.0.160')
    const check = async (
      what: string,
      client: number,
      ip: string,
      type: string | null,
      commands: string[] = [],
    ) => {
      const answer = await desk.ask({ type: 'request', client, ...fields(ip) }, isBroadcast)
      const isDirect = 'ciaddr' in fields(ip) && (type === 'ack' || !isBroadcast)
      const expected = type && [
        type,
        type === 'ack' ? ip : '0.0.0.0',
        isDirect ? `${ip}:68` : BROADCAST,
      ]
      t.same(
        [answer && [answer.type, answer.yiaddr, answer.to], desk.submitted()],
        [expected, commands],
        `${form}: ${what}`,
      )
    }
    await check('outside the network', 2, '10.9.0.150', isBroadcast ? 'nak' : null)
    await check('its static address is another', 1, A, 'nak')
    await check('its static address', 1, STATIC, 'ack', ['dhcp.promise'])
    await check('in no range', 2, '10.1.0.60', null)
    await check('allocated', 2, '10.1.0.160', 'nak')
    await check('free', 2, A, 'ack', ['dhcp.lease'])
    await check('its lease', 2, A, 'ack', ['dhcp.lease'])
    await check('its lease is another', 2, B, 'nak')
    await check("another's lease", 3, A, 'nak')
    desk.setScope({ rangeIds: [desk.addRange(1, '10.1.0.20', '10.1.0.20')] })
    await check('its lease, in no range any more', 2, A, 'nak')
    t.equal(await desk.offer(2), '10.1.0.20')
    await check('a free one after that', 2, '10.1.0.20', 'ack', ['dhcp.lease'])
  }
})

t.test('the log decides between two clients, and an unknown outcome is silence', async t => {
  const desk = await openDesk(t)
  const answers = await Promise.all([desk.take(A, 1), desk.take(A, 2), desk.take(A, 1)])
  t.same(
    answers.map(answer => answer?.type),
    ['ack', 'nak', undefined],
  )
  desk.gateway.failure = new GatewayError('timeout', 'unknown', 'no outcome')
  t.equal(await desk.take(B, 2), null)
  t.same(desk.drops, ['busy', 'no-majority'])
  desk.gateway.failure = null
  t.has(await desk.take(B, 2), { type: 'ack' })
})

t.test('at most 1,000 commands are under way', async t => {
  const desk = await openDesk(t, { pingCheck: false })
  const gate = deferred<void>()
  desk.gateway.beforeSubmit = () => gate.promise
  const answers = Promise.all(Array.from({ length: 1001 }, (_, client) => desk.take(A, client)))
  gate.resolve()
  t.equal((await answers).filter(answer => answer?.type === 'ack').length, 1)
  t.same([desk.submitted().length, desk.drops], [1000, ['overloaded']])
})

t.test('no more time is promised than the ledger keeps the address', async t => {
  const desk = await openDesk(t)
  desk.allocate(STATIC, { mac }, 112_000)
  t.has(await desk.take(STATIC), { seconds: 100, hex: { 58: '00000032', 59: '0000004b' } })
  desk.gateway.timeMs += 105_000
  t.equal(await desk.take(STATIC), null)
  desk.gateway.beforeSubmit = async () => desk.setScope({ leaseSeconds: 120 })
  t.has(await desk.take(A, 2), { seconds: 120 }, 'shortened while the command was under way')
})

t.test(
  'RELEASE and DECLINE end only the own lease, and only at the node that they name',
  async t => {
    for (const [type, field, after] of [
      ['release', 'ciaddr', 'ack'],
      ['decline', 'requested', 'nak'],
    ] as const) {
      const desk = await openDesk(t)
      await desk.take(A)
      desk.submitted()
      const message = { type, [field]: A, server: US }
      for (const change of [
        { server: OTHER_NODE },
        { client: 2 },
        { [field]: B },
        { raw: option(61, 'other') },
      ])
        await desk.ask({ ...message, ...change })
      t.same(desk.submitted(), [], type)
      t.equal(await desk.ask(message), null)
      t.same(desk.submitted(), ['dhcp.end'])
      t.has(await desk.take(A, 2), { type: after }, 'a declined address is held')
    }
  },
)

t.test('a static address is never ended, and its DECLINE is logged once a minute', async t => {
  const desk = await openDesk(t)
  desk.allocate(STATIC, { mac })
  await desk.ask({ type: 'release', ciaddr: STATIC, server: US })
  for (const _ of [1, 2]) await desk.ask({ type: 'decline', requested: STATIC, server: US })
  t.same([desk.submitted(), desk.warnings], [[], [{ ip: STATIC, mac }]])
})

t.test('INFORM gets settings at its own address, without an address or times', async t => {
  const desk = await openDesk(t)
  const expected = { type: 'ack', to: '10.1.0.77:68', yiaddr: '0.0.0.0', ciaddr: '10.1.0.77' }
  const answer = await desk.ask({ type: 'inform', ciaddr: '10.1.0.77' })
  t.has(answer, expected)
  t.same(answer?.order, [53, 54, 1, 3])
  t.has(await desk.ask({ type: 'inform', ciaddr: '10.1.0.77', giaddr: '10.1.0.1' }), expected)
  t.equal(await desk.ask({ type: 'inform', ciaddr: '10.9.0.77' }, true), null)
  t.same(desk.submitted(), [])
})

t.test("the network is the relay's choice, else that of the client or the wire", async t => {
  const desk = await openDesk(t)
  desk.setScope({ rangeIds: [desk.addNetwork(2)] }, 2)
  desk.addNetwork(3)
  const link = option(82, option(5, octets('10.2.0.0')))
  t.match(await desk.ask({ type: 'discover', giaddr: '10.2.0.1' }), {
    yiaddr: /^10\.2\./,
    to: '10.2.0.1:67',
    giaddr: '10.2.0.1',
  })
  t.match(await desk.ask({ type: 'discover', giaddr: '10.9.0.1', raw: link }), {
    yiaddr: /^10\.2\./,
    to: '10.9.0.1:67',
  })
  t.match(await desk.offer(1, { raw: link }), /^10\.1\./, 'a client cannot choose')
  t.has(await desk.ask({ type: 'request', ciaddr: '10.2.0.150' }), { type: 'ack' })
  t.has(await desk.ask({ type: 'request', requested: A, giaddr: '10.2.0.1' }), {
    type: 'nak',
    to: '10.2.0.1:67',
    flags: 0x8000,
  })
  t.has(await desk.ask({ type: 'discover', ciaddr: '10.9.0.1' }, true), { to: BROADCAST })
  for (const giaddr of ['10.3.0.1', '10.9.0.1']) t.equal(await desk.offer(1, { giaddr }), undefined)
  t.same(desk.drops, ['no-scope', 'no-scope'])
})

t.test('a client is known by option 61, unless the scope ignores that', async t => {
  const desk = await openDesk(t)
  const clone = option(61, 'cloned')
  await desk.take(A, 1, clone)
  t.equal(await desk.offer(2, { raw: clone }), A)
  t.not(await desk.offer(1, { raw: option(61, 'another') }), A)
  desk.setScope({ ignoreClientId: true })
  t.has(await desk.take(B, 3, clone), { type: 'ack' })
  t.equal(await desk.offer(3), B)
})
