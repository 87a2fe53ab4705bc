// Addresses that a DNS record or DHCP setting refers to are offered only to a client that had or requests them.
import type { Test } from 'tap'
import { explainOffer } from '../../../src/dhcp/diagnostics/explain.js'
import type { Allocation, DhcpScope, Network } from '../../../src/ledger/index.js'
import { type SupposedClient, supposedReads } from '../../../src/service/index.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { createSubnet, reserve } from '../../store/sample-commands.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'
import { numberOf, textOf } from '../messages.js'

async function start(t: Test, scope: Partial<DhcpScope> = {}) {
  const desk = await openDesk(t, scope)
  const { reads } = desk.gateway.store
  const zone = 'lab.example'
  desk.apply({ type: 'zone.create', name: zone, set: {} })
  const refer = (first: string, last = first): void => {
    for (let at = numberOf(first); at <= numberOf(last); at++)
      desk.apply({ type: 'record.create', zone, name: `h${at}`, recordType: 'A', data: textOf(at) })
  }
  /** Returns the offered address and the reason, after checking that `dhcp explain` predicted them. */
  const discover = async (client: number) => {
    const wire = reads.plan.wireOf(1)
    const networks = wire?.networks ?? [reads.network(1) as Network]
    const scopes = networks.map(network => ({ network, reads }))
    const supposed = { mac: `02:00:00:00:00:0${client}`, clientId: null } as SupposedClient
    const state = { scopes, wire, nowMs: desk.gateway.timeMs }
    const { address, reason } = explainOffer(supposed, state, desk.responder.memory)
    const ip = await desk.offer(client)
    t.same(
      [address ? textOf(address) : undefined, reason === 'all-referenced'],
      [ip, desk.reason() === 'all-referenced'],
      'dhcp explain agrees',
    )
    return { ip, reason: desk.reason() }
  }
  return { ...desk, reads, refer, discover }
}

for (const pingCheck of [true, false])
  t.test(`a referenced address is never offered (ping check: ${pingCheck})`, async t => {
    const desk = await start(t, { pingCheck })
    desk.refer('10.1.0.101', '10.1.0.199')
    for (const client of [1, 2]) t.has(await desk.discover(client), { ip: '10.1.0.100' })
    await desk.take('10.1.0.100')
    t.same(desk.warnings, [])
    for (const client of [2, 3])
      t.same(await desk.discover(client), { ip: undefined, reason: 'all-referenced' })
    t.equal(desk.warnings.length, 1, 'the log is rate-limited')
  })

t.test('names that cover a whole range do not keep new clients out', async t => {
  const desk = await start(t)
  desk.refer('10.1.0.100', '10.1.0.199')
  t.match(await desk.discover(1), { ip: /^10\.1\.0\.1\d\d$/ })
  const range = { first: BigInt(numberOf('10.1.0.100')), last: BigInt(numberOf('10.1.0.199')) }
  t.same(desk.reads.plan.withheldFromPools(1, range), [], 'a Kea pool keeps them too')
})

for (const [names, isOffered] of [
  ['pool-20 pool-21 pool-22', true],
  ['ip-10-1-0-020 ip-10-1-0-021 ip-10-1-0-022', true],
  ['pool-20 pool-21 printer', false],
  ['cam-120 cam-121 cam-122', false],
] as const)
  t.test(`a small range with the names ${names} is offered: ${isOffered}`, async t => {
    const desk = await start(t)
    const rangeId = desk.addRange(1, '10.1.0.20', '10.1.0.22')
    desk.setScope({ rangeIds: [rangeId] })
    for (const [at, name] of names.split(' ').entries()) {
      const data = `10.1.0.${20 + at}`
      desk.apply({ type: 'record.create', zone: 'lab.example', name, recordType: 'A', data })
    }
    const { ip, reason } = await desk.discover(1)
    if (isOffered) t.match(ip, /^10\.1\.0\.2[0-2]$/)
    else t.equal(reason, 'all-referenced')
  })

t.test('a client keeps the address that it has, had or requests', async t => {
  const desk = await start(t)
  desk.refer((await desk.offer(1)) ?? '')
  const { ip = '' } = await desk.discover(1)
  await desk.take(ip)
  desk.refer(ip)
  t.same(await desk.discover(1), { ip, reason: 'own-lease' })
  await desk.ask({ type: 'release', ciaddr: ip })
  desk.gateway.timeMs += 60_000
  t.same(await desk.discover(1), { ip, reason: 'former-address' })
  desk.gateway.timeMs += 60_000
  t.equal(await desk.offer(2, { requested: ip }), ip)
  t.same(desk.warnings, [])
})

t.test("a rule's later range comes first, but not a range that the client may not use", async t => {
  const desk = await start(t)
  const ranges = ['10.1.0.20', '10.1.0.30'].map(ip => desk.addRange(1, ip, ip))
  const rules = [rule('all', { match: { mac: ['02:*'] }, ranges })]
  desk.setScope({ rangeIds: [1, ...ranges], rules })
  desk.refer('10.1.0.20')
  t.has(await desk.discover(1), { ip: '10.1.0.30' })
  await desk.take('10.1.0.30')
  t.same(await desk.discover(2), { ip: undefined, reason: 'all-referenced' })
})

t.test(
  'another scope of a shared network serves a client that references leave without an address',
  async t => {
    const desk = await start(t)
    desk.addNetwork(2)
    desk.setScope({ rangeIds: [desk.addRange(1, '10.1.0.20', '10.1.0.20')] })
    const rangeIds = [desk.addRange(2, '10.2.0.20', '10.2.0.22')]
    const dnsServers = ['10.1.0.20', '10.2.0.22']
    desk.setScope({ rangeIds, dnsServers, sharesWireWith: ['10.1.0.0/24'] }, 2)
    desk.refer('10.2.0.21')
    t.same(await desk.discover(1), { ip: '10.2.0.20', reason: 'probed' })
    await desk.take('10.2.0.20')
    t.equal(await desk.offer(2), undefined)
  },
)

t.test(
  'a client gets its former address from a range in which every free address is referenced',
  async t => {
    const desk = await start(t)
    const hashed = numberOf((await desk.offer(1)) ?? '')
    const ip = textOf(hashed + (hashed < numberOf('10.1.0.150') ? 50 : -50))
    await desk.take(ip)
    await desk.ask({ type: 'release', ciaddr: ip })
    desk.apply(reserve('10.1.0.199'))
    desk.refer('10.1.0.100', '10.1.0.198')
    desk.gateway.timeMs += 60_000
    t.same(await desk.discover(1), { ip, reason: 'former-address' })
  },
)

t.test(
  'an unreferenced address is found behind more references than one search examines',
  async t => {
    const desk = await start(t)
    desk.apply(createSubnet('10.2.0.0/16'))
    const ranges = [
      desk.addRange(2, '10.2.1.0', '10.2.5.9'),
      desk.addRange(2, '10.2.9.9', '10.2.9.9'),
    ]
    desk.setScope(
      { rangeIds: ranges, rules: [rule('all', { match: { mac: ['02:*'] }, ranges })] },
      2,
    )
    desk.apply(reserve('10.2.1.0'))
    desk.refer('10.2.1.1', '10.2.5.9')
    t.equal(await desk.offer(1, { giaddr: '10.2.0.1' }), '10.2.9.9')
  },
)

t.test('the preview of a cutover skips references in ranges that do not exist yet', async t => {
  const desk = await start(t)
  desk.refer('10.1.0.20', '10.1.0.21')
  const last = BigInt(numberOf('10.1.0.22'))
  const { plan } = supposedReads(desk.reads, {
    runs: [{ id: 99, networkId: 1, first: last - 2n, last } as Allocation],
  })
  t.same([...plan.unusedInRange(99)], [{ first: last, last }])
})
