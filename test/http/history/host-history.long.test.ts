// Finding by name: full DNS names, records, zones, and the addresses that a MAC or a name had.
import type { Test } from 'tap'
import type { Api } from '../../../src/client/index.js'
import type { AllocationFacts } from '../../../src/ledger/index.js'
import { setHost } from '../../ledger/dhcp-commands.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { startPlan } from '../access/confined-history-world.js'
import { lease } from '../dhcp/dhcp-leases.js'

const MAC = '02:00:5e:0a:00:2b'
const KINDS = 'address,zone,record,former'

async function start(t: Test) {
  const world = await startPlan(t)
  const { admin, gateway, harness, tokens } = world
  await admin('POST', '/zones', { name: 'corp.example', networks: ['10.1.0.0/16'], reverse: true })
  const startMs = gateway.timeMs
  const minuteOf = (time: string | null) =>
    time && Math.round((Date.parse(time) - startMs) / 60_000)
  const read = async (path: string, who: keyof typeof tokens) =>
    (await world.as(tokens[who])('GET', path)).json
  return {
    ...world,
    /** A write, one minute after the last. */
    next: (...request: Parameters<typeof admin>) => {
      gateway.timeMs += 60_000
      return admin(...request)
    },
    had: async (q: string, who: keyof typeof tokens = 'admin') =>
      (await read(`/host-history?q=${q}`, who)).map(
        ({ ip, since, until, state }: Api.HostPeriod) =>
          `${ip} ${minuteOf(since)}-${minuteOf(until) ?? ''} ${state}`,
      ),
    found: async (q: string, who: keyof typeof tokens = 'admin') =>
      (await read(`/search?kinds=${KINDS}&q=${q}`, who)).map(
        (row: Api.SearchResult) =>
          `${row.kind} ${row.ip ?? row.former?.ip ?? row.record?.name ?? row.zone}`,
      ),
    cli: (line: string) =>
      ipam(line.split(' '), { IPAM_SERVER: harness.url, IPAM_API_TOKEN: tokens.admin }),
  }
}

t.test('the addresses that a MAC or a name had', async t => {
  const { admin, next, had, found, cli, own, other, gateway } = await start(t)
  const host = { hostname: 'Web-1', mac_address: MAC }
  const hidden = await next('POST', '/allocations', { network_id: other, ip: '10.1.3.9', ...host })
  await next('POST', `/allocations/${hidden.id}/release`, {})
  const { id } = await next('POST', '/allocations', { network_id: own, ip: '10.1.2.9', ...host })
  await next('PATCH', `/allocations/${id}`, { hostname: 'db.corp.example.' })
  await next('PATCH', `/allocations/${id}`, { mac_address: '02:00:00:00:00:01' })
  await next('POST', `/allocations/${hidden.id}/restore`, {})

  const [current, released] = ['10.1.3.9 6- current', '10.1.3.9 1-2 released']
  for (const q of [MAC, '0200.5E0A.002B', '02-00-5e-0a-00-2b', '02005e0a002b', '2:0:5e:a:0:2b'])
    t.strictSame(await had(q), [current, '10.1.2.9 3-5 mac-changed', released], q)
  for (const q of ['web-1', 'WEB-1.corp.example.'])
    t.strictSame(await had(q), [current, '10.1.2.9 3-4 renamed', released], q)
  for (const q of ['db', 'db.corp.example'])
    t.strictSame(await had(q, 'anna'), ['10.1.2.9 4- current'], q)
  for (const q of ['web', 'web-1.other.example', 'web-1&vrf=lab']) t.strictSame(await had(q), [], q)
  t.strictSame(await had('host-secret-twin-1'), ['10.1.2.1 0- current'])
  t.strictSame(await had('host-secret-twin-1', 'anna'), [])
  t.strictSame(await had('web-1&limit=1', 'anna'), ['10.1.2.9 3-4 renamed'])
  t.strictSame(await found(MAC), ['address 10.1.3.9', 'former 10.1.2.9'])
  t.strictSame(await found(MAC, 'anna'), ['former 10.1.2.9'])
  t.equal((await admin('GET', `/search?q=${MAC}`)).length, 1, 'new kinds come only on request')

  for (const [line, code, text] of [
    [`history ${MAC}`, 0, /10.1.3.9 .*current\n10.1.2.9 .*mac-changed\n10.1.3.9 .*released/],
    ['history 0200.0000.0001', 0, /10.1.2.9 .*current/],
    ['history web-1.corp.example', 0, /renamed/],
    ['history nobody', 0, /No address found for nobody/],
    ['history 02:00:5e:0a:00', 1, /six pairs/],
    ['history 10.1.2.300', 1, /300/],
    ['search web-1', 0, /10.1.2.9 +former .*renamed/],
  ] as const) {
    const run = await cli(line)
    t.match({ code: run.code, text: run.out + run.err }, { code, text }, line)
  }

  const range = await admin('POST', '/ranges', { first: '10.1.2.100', last: '10.1.2.199' })
  await admin('PUT', `/networks/${own}/dhcp`, { ranges: [range.id], lease_time: 300 })
  lease(gateway, 2, '10.1.2.100', 'laptop')
  gateway.timeMs += 360_000
  gateway.apply({ type: 'expire', rowsMax: 10 })
  t.strictSame(await found('laptop'), ['former 10.1.2.100'])
  t.strictSame(await had('02:00:0a:01:02:64'), ['10.1.2.100 6-12 expired'])

  await next('POST', `/allocations/${id}/move`, { ip: '10.1.2.20' })
  t.strictSame(await had('db'), ['10.1.2.20 13- current', '10.1.2.9 4-13 moved'])

  const idempotency = { idempotencyBeforeMs: 0, idempotencyMax: null }
  gateway.apply({ type: 'prune', changesBeforeMs: 0, changesMax: 1, ...idempotency, rowsMax: 100 })
  t.strictSame(await had(MAC), ['10.1.3.9 null- current'], 'what was pruned is gone')
})

t.test('full names, records and zones are found', async t => {
  const { admin, allocate, found, cli, own, as, tokens } = await start(t)
  await allocate(own, '10.1.2.10', 'host-10.corp.example')
  await admin('POST', '/zones/corp.example/records', { name: 'www', type: 'CNAME', data: 'host-2' })
  for (const [q, ...expected] of [
    ['HOST-1.Corp.Example.', 'address 10.1.2.1'],
    ['host-1.co', 'address 10.1.2.1'],
    ['host-1.other.example'],
    ['host-1.corp.example+nothing'],
    ['host-1.corp.example&network=net-3'],
    ['host-10.corp.example.', 'address 10.1.2.10'],
    // Once for each VRF, like the address itself.
    ['1.2.1.10.in-addr.arpa.', 'address 10.1.2.1', 'address 10.1.2.1'],
    ['host-2.corp.example', 'address 10.1.2.2', 'record www.corp.example'],
    ['WWW.corp.example.', 'record www.corp.example'],
    ['corp.example.', 'address 10.1.2.10', 'zone corp.example', 'record www.corp.example'],
  ] as const)
    t.strictSame(await found(q), expected, q)
  for (const q of [
    'host-secret-1.corp.example',
    'www.corp.example',
    'in-addr',
    '1.3.1.10.in-addr.arpa',
  ])
    t.strictSame(await found(q, 'anna'), [], q)
  t.match(
    (await cli('search corp.example')).out,
    /corp.example +zone.*\nwww.* record .*CNAME host-2/,
  )

  const names = async (path: string): Promise<string[]> => {
    const { json, headers } = await as(tokens.admin)('GET', path)
    const next = /<\/api\/v1(.*)>/.exec(headers.get('link') ?? '')?.[1]
    return [...json.map(({ ip }: Api.PublishedName) => ip), ...(next ? await names(next) : [])]
  }
  await allocate(own, '10.1.2.4', 'alpha')
  const ips = (...octets: number[]) => octets.map(n => `10.1.2.${n}`)
  const query = 'names?q=10.1.2.&limit=1'
  t.strictSame(await names(`/zones/corp.example/${query}`), ips(1, 2, 3, 10, 4))
  t.strictSame(await names(`/zones/corp.example/${query}&sort=name`), ips(4, 1, 2, 3, 10))
  t.strictSame(await names(`/zones/1.10.in-addr.arpa/${query}&sort=name`), ips(1, 2, 3, 4, 10))
})

t.test('a further MAC is found like the first, and an undo brings it back', async t => {
  const { admin, next, had, found, own, gateway } = await start(t)
  const first = '02:00:00:00:00:01'
  const { id } = await next('POST', '/allocations', {
    network_id: own,
    ip: '10.1.2.9',
    mac_address: first,
  })
  const number = Number(id.replace('alloc-', ''))
  const edit = (set: AllocationFacts) => {
    gateway.timeMs += 60_000
    t.ok(gateway.apply(setHost(number, set)).ok)
    return gateway.store.reads.allocation(number)
  }
  const settings = {
    dnsServers: [],
    domain: '',
    router: 'none',
    sendHostname: false,
    alwaysSend: [26],
  }
  const before = edit({ otherMacs: [MAC], dhcpSettings: JSON.stringify(settings) })
  for (const q of [MAC, '0200.5E0A.002B', '02-00-5e', '0a:00:2b'])
    t.strictSame(await found(q), ['address 10.1.2.9'], q)
  t.strictSame(await had(MAC), ['10.1.2.9 2- current'])
  t.match(await admin('GET', `/allocations?mac_address=${MAC}`), [{ id }])
  const twin = await admin('POST', '/allocations', { network_id: own, mac_address: MAC })
  t.match(JSON.stringify(twin), '["10.1.2.9"]', 'a second address with it names the first')
  await admin('POST', `/allocations/${twin.id}/release`, {})

  const after = edit({ mac: '02:00:00:00:00:02', otherMacs: [first], dhcpSettings: null })
  t.equal((await had(MAC))[0], '10.1.2.9 2-3 mac-changed')
  t.strictSame(await had(first), ['10.1.2.9 1- current'])
  t.equal((await found(MAC))[0], 'former 10.1.2.9')
  await admin('POST', `/changes/${after?.revision}/undo`, {})
  t.strictSame(gateway.store.reads.allocation(number)?.details, before?.details)
})
