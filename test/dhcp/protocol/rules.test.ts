// Rules of a scope, as clients meet them: whom they match, what they give, and what becomes of a lease under them.
import type { Test } from 'tap'
import { type DhcpScope, leaseMsOf } from '../../../src/ledger/index.js'
import { type DhcpRule, NO_BOOT, type RuleMatch } from '../../../src/lib/index.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { createAllocation } from '../../store/support.js'
import { t } from '../../support/tap.js'
import { openDesk, US } from '../desk.js'
import { type Message, numberOf, option } from '../messages.js'

const MAC = '02:00:00:00:00:01'
const RELAY = '10.1.0.1'
const phone = option(60, 'phone 8.1')
const port = (id: string | number[]) => option(82, option(1, id))
const SMALL = /^10\.1\.0\.2\d$/
const OPEN = /^10\.1\.0\.1\d\d$/

/** Beside the range .100 to .199, the scope has `small`, .20 to .29. */
async function start(t: Test, rules: (small: number) => DhcpRule[], more: Partial<DhcpScope> = {}) {
  const desk = await openDesk(t)
  const small = desk.addRange(1, '10.1.0.20', '10.1.0.29')
  const setRules = (all: DhcpRule[]) =>
    desk.setScope({ rangeIds: [1, small], pingCheck: false, rules: all, ...more })
  setRules(rules(small))
  const lease = async (message: Partial<Message> = {}) => {
    const requested = (await desk.ask({ type: 'discover', ...message }))?.yiaddr ?? ''
    return desk.ask({ type: 'request', server: US, requested, ...message })
  }
  const claimAt = (ip = '') => {
    const at = { family: 4, value: BigInt(numberOf(ip)) } as const
    const { occupant } = desk.gateway.store.reads.plan.useOf(1, at)
    return occupant && 'allocation' in occupant ? occupant.allocation : null
  }
  return { ...desk, small, setRules, lease, claimAt }
}

t.test('each key matches whole, by its beginning, end or any part, and negated', async t => {
  const desk = await start(t, () => [])
  const rows: [RuleMatch, hit: number[], miss: number[]][] = [
    [{ vendor_class: ['phone'] }, option(60, 'phone'), phone],
    [{ vendor_class: ['phone'] }, option(60, 'phone\0'), option(60, 'Phone')],
    [{ vendor_class: ['x', 'phone*'] }, phone, option(60, 'a phone')],
    [{ vendor_class: ['*8.1'] }, phone, option(60, '8.1 phone')],
    [{ vendor_class: ['*one*'] }, phone, option(60, 'on e')],
    [{ vendor_class: ['*'] }, phone, []],
    [{ vendor_class: ['Büro'] }, option(60, [...Buffer.from('Büro')]), option(60, 'Büro')],
    [{ not_vendor_class: ['phone*'] }, [], phone],
    [{ vendor_class: ['p*'], not_vendor_class: ['pxe*'] }, phone, option(60, 'pxe')],
    [{ user_class: ['iPXE'] }, option(77, 'iPXE'), option(60, 'iPXE')],
    [{ user_class: ['lab'] }, option(77, '\x02it\x03lab'), option(77, '\x02it\x04lab')],
    [{ hostname: ['PC-*'] }, option(12, 'Pc-7.corp.example'), option(12, 'mypc-7')],
    [{ hostname: ['till'] }, option(81, '\x05\0\0\x04till\x04corp\0'), option(12, 'till2')],
    [{ circuit_id: ['port7'] }, port('port7'), option(82, option(2, 'port7'))],
    [{ circuit_id: ['0x00:04*'] }, port([0, 4, 9]), port('0x0004')],
    [{ remote_id: ['aa:bb'] }, option(82, option(2, [0xaa, 0xbb])), port('aa:bb')],
    [{ remote_id: ['aa:bb'] }, option(82, option(2, 'aa:bb')), []],
    [{ client_id: ['0x00*'] }, option(61, '\0bell'), option(61, '\x01bell')],
    [{ arch: [7, 9] }, option(93, [0, 9]), option(93, [0, 0])],
    [{ arch: [0] }, option(93, [0, 0]), []],
    [{ not_arch: [0], vendor_class: ['*'] }, phone, [...phone, ...option(93, [0, 0])]],
  ]
  let client = 1
  for (const [match, hit, miss] of rows) {
    desk.setRules([rule('it', { match, settings: { lease_time: 600 } })])
    const secondsOf = async (raw: number[]) =>
      (await desk.ask({ type: 'discover', client: client++, raw }))?.seconds
    t.same([await secondsOf(hit), await secondsOf(miss)], [600, 3600], JSON.stringify(match))
  }
  for (const mac of [
    '02:00:00:00:01:0*',
    '02-00-00-00-01-*',
    '0200.0000.0102',
    '02:00:00:00:01:*:*',
  ]) {
    desk.setRules([rule('it', { match: { mac: [mac] }, deny: true })])
    t.same([await desk.offer(0x102), typeof (await desk.offer(0x202))], [undefined, 'string'], mac)
  }
})

t.test(
  'a host wins over a rule, an earlier rule over a later, and that over the scope',
  async t => {
    const mtu = (hex: string) => [{ code: 26, hex }]
    const desk = await start(
      t,
      () => [
        rule('first', {
          settings: { dns_servers: ['10.9.0.1'], options: mtu('0001'), domain: '' },
        }),
        rule('never', { match: { arch: [7] }, settings: { ntp_servers: ['10.9.0.9'] } }),
        rule('second', {
          settings: {
            dns_servers: ['10.9.0.2'],
            router: '10.1.0.2',
            boot: { ...NO_BOOT, file: 'b' },
          },
        }),
      ],
      {
        domain: 'a.example',
        ntpServers: ['10.9.0.3'],
        boot: { ...NO_BOOT, server: '10.9.0.5', file: 'a' },
      },
    )
    const told = { 3: '0a010002', 6: '0a090001', 15: undefined, 26: '0001', 42: '0a090003' }
    const answer = await desk.lease({ client: 2 })
    t.same(
      Object.keys(told).map(code => answer?.hex[Number(code)]),
      Object.values(told),
    )
    t.has(answer, { type: 'ack', file: 'b', siaddr: '10.9.0.5' })
    t.has(desk.decisions.at(-1), { rules: ['first', 'second'] })
    desk.allocate('10.1.0.50', { mac: MAC, dhcpSettings: JSON.stringify({ options: mtu('0002') }) })
    t.has((await desk.lease())?.hex, { 6: '0a090001', 26: '0002' })
    t.has((await desk.ask({ type: 'inform', ciaddr: '10.1.0.60', client: 3 }))?.hex, { 26: '0001' })
  },
)

t.test("a rule's ranges are for its clients alone, and they get no others", async t => {
  const desk = await start(t, small => [
    rule('phones', {
      match: { vendor_class: ['phone*'] },
      ranges: [small],
      settings: { lease_time: 7200 },
    }),
    rule('later', { match: { vendor_class: ['*'] }, deny: true }),
  ])
  t.match(await desk.offer(99, { requested: '10.1.0.25' }), OPEN)
  t.has([await desk.take('10.1.0.25', 99), desk.reason()], [{ type: 'nak' }, 'not-its-range'])
  t.has(await desk.take('10.1.0.150', 1, phone), { type: 'nak' })
  for (let client = 1; client <= 10; client++) {
    const ack = await desk.lease({ client, raw: phone })
    t.match(ack, { type: 'ack', yiaddr: SMALL, seconds: 7200 })
    t.equal(
      desk.claimAt(ack?.yiaddr)?.expiresMs,
      desk.gateway.timeMs + leaseMsOf({ leaseSeconds: 7200 }),
    )
  }
  t.equal(await desk.offer(11, { raw: phone }), undefined)
  t.has(desk.decisions.at(-1), {
    reason: 'its-range-full',
    rules: ['phones', 'later'],
    rule: 'phones',
  })
  desk.setRules([rule('phones', { match: { vendor_class: ['*'] }, ranges: [1, desk.small] })])
  t.same([await desk.offer(12), desk.reason()], [undefined, 'no-open-range'])
})

t.test(
  "a rule's ranges are used up in their order, and a last rule opens them to others",
  async t => {
    const desk = await start(t, small => [
      rule('phones', { match: { vendor_class: ['phone*'] }, ranges: [small, 1] }),
      rule('others', { ranges: [1] }),
    ])
    for (let client = 1; client <= 11; client++)
      t.match(await desk.lease({ client, raw: phone }), { yiaddr: client <= 10 ? SMALL : OPEN })
    t.match(await desk.offer(12), OPEN)
  },
)

t.test('a denied client gets silence, and a NAK only for an address of ours', async t => {
  const desk = await start(t, () => [])
  const ciaddr = (await desk.lease({ client: 2 }))?.yiaddr ?? ''
  desk.allocate('10.1.0.50', { mac: MAC })
  desk.setRules([rule('out', { deny: true })])
  for (const message of [
    { type: 'discover' },
    { type: 'discover', client: 2 },
    { type: 'inform', ciaddr, client: 2 },
    { type: 'request', requested: '10.1.0.60', client: 3 },
  ] as const)
    t.same([await desk.ask(message), desk.reason()], [null, 'denied'], JSON.stringify(message))
  t.has(await desk.ask({ type: 'request', ciaddr, client: 2 }), { type: 'nak' })
  t.has(await desk.ask({ type: 'request', ciaddr: '10.1.0.50' }), { type: 'nak' })
  t.has(desk.claimAt(ciaddr), { status: 'allocated' }, 'it may have missed the NAK')
  await desk.ask({ type: 'release', ciaddr, client: 2 })
  t.equal(desk.claimAt(ciaddr), null)
})

t.test('known is a static address anywhere, and static one on this wire', async t => {
  const desk = await start(t, () => [])
  desk.addNetwork(2)
  desk.allocate('10.1.0.50', { mac: MAC })
  const elsewhere = (n: number, more = {}) =>
    desk.apply(
      createAllocation(2, {
        place: { ip: `10.2.0.${n}` },
        facts: { mac: `02:00:00:00:00:0${n}` },
        ...more,
      }),
    )
  elsewhere(2)
  elsewhere(3, { tags: ['status=dhcp'], ttlMs: 3_600_000 })
  await desk.lease({ client: 4 })
  const answered = async (match: RuleMatch) => {
    desk.setRules([rule('out', { match, deny: true })])
    const offers = await Promise.all([1, 2, 3, 4, 5].map(client => desk.offer(client)))
    return offers.flatMap((offer, at) => (offer ? at + 1 : []))
  }
  t.same(await answered({ known: false }), [1, 2], 'neither our lease nor an imported one counts')
  t.same(await answered({ static: false }), [1])
  t.same(await answered({ known: true, static: false }), [1, 3, 4, 5])
})

t.test('a client that changes its rule moves, and its old address stays held', async t => {
  const desk = await start(t, small => [
    rule('phones', { match: { vendor_class: ['phone*'] }, ranges: [small] }),
  ])
  const before = (await desk.lease())?.yiaddr ?? ''
  t.has(await desk.ask({ type: 'request', ciaddr: before, raw: phone }), { type: 'nak' })
  const after = (await desk.lease({ raw: phone }))?.yiaddr
  t.match([before, after], [OPEN, SMALL])
  t.has(desk.claimAt(before), { status: 'released' })
  t.has(await desk.take(before, 2), { type: 'nak' })
  for (let start = 0; start < 12; start++)
    t.same(
      [(await desk.lease())?.yiaddr, (await desk.lease({ raw: phone }))?.yiaddr],
      [before, after],
    )
})

t.test('a renewal lacks option 82, and the client keeps its address and settings', async t => {
  const rules = (small: number) => [
    rule('stage', {
      match: { circuit_id: ['port7'] },
      ranges: [small],
      settings: { lease_time: 600 },
    }),
    rule('hall', { match: { circuit_id: ['port8'] }, settings: { lease_time: 900 } }),
    rule('others', { match: { not_circuit_id: ['port*'] }, deny: true }),
  ]
  const desk = await start(t, rules)
  const leaseAt = async (client: number) =>
    (await desk.lease({ client, giaddr: RELAY, raw: port(`port${client}`) }))?.yiaddr ?? ''
  const [stage, hall] = [await leaseAt(7), await leaseAt(8)]
  t.match([stage, hall], [SMALL, OPEN])
  t.has(await desk.ask({ type: 'request', client: 7, ciaddr: stage }), {
    type: 'ack',
    seconds: 600,
  })
  t.has(await desk.ask({ type: 'request', client: 8, ciaddr: hall }), { type: 'ack', seconds: 900 })

  const restarted = await start(t, rules)
  const renew = (client: number, ciaddr: string, more = {}) =>
    restarted.ask({ type: 'request', client, ciaddr, ...more })
  t.has(await renew(8, hall), { type: 'ack', seconds: 3600 }, "unheard, it gets the scope's")
  t.has(await renew(8, hall, { giaddr: RELAY, raw: port('port8') }), { type: 'ack', seconds: 900 })
  t.has(await renew(8, hall), { type: 'ack', seconds: 900 }, 'until its relay was heard')
  t.has(await renew(7, stage), { type: 'ack', seconds: 600 }, 'its range tells its rule')
  t.has(await renew(9, '10.1.0.199'), { type: 'ack', seconds: 3600 })
})

t.test('for settings, a renewal of which nothing was heard has no option 82', async t => {
  const desk = await start(t, small => [
    rule('stage', { match: { remote_id: ['a'] }, ranges: [small], settings: { lease_time: 600 } }),
    rule('hall', { match: { remote_id: ['b'] }, settings: { lease_time: 900 } }),
    rule('others', { match: { not_remote_id: ['c'] }, settings: { lease_time: 1200 } }),
  ])
  desk.allocate('10.1.0.20', { mac: '02:00:00:00:00:02' })
  const ack = { type: 'ack', seconds: 1200 }
  t.has(await desk.ask({ type: 'request', client: 1, ciaddr: '10.1.0.199' }), ack, 'a lease')
  t.has(await desk.ask({ type: 'request', client: 2, ciaddr: '10.1.0.20' }), ack, 'a host')
})

t.test('a client that names itself only in its REQUEST is refused once, not for ever', async t => {
  const desk = await start(t, small => [
    rule('tills', { match: { hostname: ['till*'] }, ranges: [small] }),
  ])
  const attempt = async () => desk.take((await desk.offer(1)) ?? '', 1, option(12, 'till-1'))
  t.has(await attempt(), { type: 'nak' })
  const ack = await attempt()
  t.match(ack, { type: 'ack', yiaddr: SMALL })
  t.has(await desk.ask({ type: 'request', ciaddr: ack?.yiaddr ?? '' }), { type: 'ack' })
})

t.test("a rule's router is leased to nobody", async t => {
  const desk = await start(t, () => [
    rule('x', { match: { arch: [7] }, settings: { router: '10.1.0.150' } }),
  ])
  t.has([await desk.take('10.1.0.150'), desk.reason()], [{ type: 'nak' }, 'equipment'])
})

t.test(
  'a client is told no longer than the ledger keeps, if a rule comes while it waits',
  async t => {
    const desk = await start(t, () => [])
    const { submit } = desk.gateway
    desk.gateway.submit = (...asked) => {
      desk.setScope({
        leaseSeconds: 120,
        rules: [rule('long', { settings: { lease_time: 3600 } })],
      })
      return submit.apply(desk.gateway, asked)
    }
    t.has(await desk.take('10.1.0.150'), { type: 'ack', seconds: 120 })
  },
)
