// After every random change, the sets kept by following the changes equal a fresh read, and what DNS answers.
import type { Test } from 'tap'
import type { WantedNames, WantedSet } from '../../src/dns-push/index.js'
import type { Command } from '../../src/ledger/index.js'
import { lease } from '../ledger/dhcp-scopes.js'
import {
  allocate,
  deleteNetwork,
  expire,
  HOUR_MS,
  moveHost,
  network,
  release,
  renew,
  restore,
  sweep,
} from '../ledger/world.js'
import {
  deleteRecord,
  deleteZone,
  editRecord,
  editZone,
  hostWith,
  record,
  rename,
  zone,
} from '../ledger/zone-commands.js'
import { cases, isDeep, testSeed } from '../support/depth.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'
import { answeredLines, host, linesOf, signal, startZones, ZONES } from './wanted-world.js'

const STEPS = isDeep ? 60 : 20
const LABELS = ['web', 'db', 'lab', 'a.lab', 'away', 'a.away']
const HOSTNAMES = [
  'web',
  'Web',
  'db',
  'lab',
  'corp.example',
  ...LABELS.map(label => `${label}.corp.example`),
]
const ADDRESSES = ['0.1', '0.2', '0.3', '0.4', '0.200', '0.201', '1.1', '1.2', '1.3'].map(
  end => `10.0.${end}`,
)
const NAMES = [
  'corp.example',
  ...[...LABELS, '*.apps'].map(label => `${label}.corp.example`),
  ...ADDRESSES.map(ip => `${ip.split('.').reverse().join('.')}.in-addr.arpa`),
]

type Server = Awaited<ReturnType<typeof startZones>>

/** Many of the changes are refused, which is harmless. */
function changesOf(
  { gateway, harness, ask, finished }: Server,
  random: () => number,
): (() => unknown)[] {
  const pick = <Item>(items: readonly Item[]): Item =>
    items[Math.floor(random() * items.length)] as Item
  const { reads } = gateway.store
  const hostId = () => pick(gateway.allocations().slice(-8))?.id ?? 1
  const recordId = (zoneId: number) =>
    pick(reads.names.recordPage(zoneId, { afterId: 0, limit: 100 }))?.id ?? 1
  const secondId = () =>
    [...reads.networksInTreeOrder(1)].filter(({ id }) => id > 2).at(-1)?.id ?? 3
  const anyHost = () => {
    const ip = pick(ADDRESSES)
    return host(ip, pick(HOSTNAMES), ip.startsWith('10.0.0') ? 1 : secondId())
  }
  const commands: (() => Command)[] = [
    anyHost,
    anyHost,
    anyHost,
    () => allocate(2, { count: 1 }, { hostname: pick(HOSTNAMES), ttlMs: HOUR_MS }),
    () =>
      hostWith(
        1,
        pick(ADDRESSES),
        pick(HOSTNAMES),
        pick([{ dns_ttl: 7 }, { dns_only: 'ptr' }, { dns_only: 'address' }]),
      ),
    () => lease(1, pick(['10.0.0.200', '10.0.0.201']), pick([1, 2]), pick(['web', 'db', 'lab'])),
    () => rename(hostId(), pick([...HOSTNAMES, null])),
    () => moveHost(hostId(), { ip: pick(ADDRESSES) }),
    () => release(hostId()),
    () => restore(hostId()),
    () => renew(hostId(), pick([null, HOUR_MS])),
    () => {
      gateway.timeMs += HOUR_MS
      return expire()
    },
    () => record(pick([...LABELS, '@', '*.apps']), 'A', pick(ADDRESSES)),
    () => record(pick(LABELS), 'CNAME', 'other.example.'),
    () => record('away', 'NS', 'ns.other.example.'),
    () => record(pick(['1.0', '2.0']), pick(['PTR', 'CNAME']), 'other.example.', ZONES[1]),
    () => editRecord(recordId(1), pick([{ ttl: 9 }, { name: pick(LABELS) }])),
    () => deleteRecord(recordId(1)),
    () => deleteRecord(recordId(2), ZONES[1]),
    () => editZone(pick(ZONES), { ttl: pick([60, 300]) }),
    () =>
      editZone('corp.example', { networks: pick([['10.0.0.0/24'], ['10.0.0.0/16', 'fd00::/64']]) }),
    () =>
      pick([
        zone('lab.corp.example', { networks: pick([[], ['10.0.1.0/24']]) }),
        deleteZone('lab.corp.example'),
      ]),
    () => pick([zone('1.0.10.in-addr.arpa'), deleteZone('1.0.10.in-addr.arpa')]),
    () => network(pick(['10.0.1.0/24', '10.0.1.0/25'])),
    () => deleteNetwork(secondId()),
    () => sweep(),
  ]
  const post = (path: string, body: object) => harness.call('POST', `/api/v1/${path}`, body)
  return [
    ...commands.map(command => () => gateway.apply(command())),
    () => post(`changes/${reads.chainHead().revision}/undo`, {}),
    () => post(`networks/net-${secondId()}/move`, { vrf: 'red' }),
    async () => {
      const { id } = (await ask('POST', '', `ip,hostname\n${pick(ADDRESSES)},${pick(HOSTNAMES)}\n`))
        .json
      const { status } = await ask('POST', `/${id}/apply`)
      if (status < 300) await finished(id)
    },
  ]
}

async function catchUp(
  names: WantedNames,
  kept: Map<string, WantedSet>,
): Promise<Map<string, WantedSet>> {
  const changes = await names.nextChanges(signal)
  if (changes.kind === 'read-all') return new Map((await names.readAll(signal)).sets)
  for (const [key, set] of changes.sets)
    if (set === null) kept.delete(key)
    else kept.set(key, set)
  return kept
}

async function walk(t: Test, seed: number, leases: boolean): Promise<void> {
  const server = await startZones(t, [network('10.0.1.0/24')])
  t.equal((await server.harness.call('POST', '/api/v1/vrfs', { name: 'red' })).status, 201)
  const random = seededRandom(seed)
  const changes = changesOf(server, random)
  const names = server.follow(leases)
  let kept = new Map((await names.readAll(signal)).sets)
  let setsSeen = 0
  for (let step = 0; step < STEPS; step++) {
    do await changes[Math.floor(random() * changes.length)]?.()
    while (random() < 0.7)
    kept = await catchUp(names, kept)
    setsSeen += kept.size
    const fresh = linesOf((await server.follow(leases).readAll(signal)).sets)
    const answered = leases ? answeredLines(server.gateway.store.reads, NAMES) : fresh
    if (String(linesOf(kept)) === String(fresh) && String(fresh) === String(answered)) continue
    t.strictSame(linesOf(kept), fresh, `followed, step ${step}`)
    t.strictSame(fresh, answered, `answered, step ${step}`)
    return
  }
  t.ok(setsSeen > STEPS, 'the zones were not empty')
}

for (let run = 0; run < cases(10); run++)
  for (const leases of [false, true])
    t.test(`seed ${testSeed + run}, leases: ${leases}`, t => walk(t, testSeed + run, leases))
