// Filters and pages of the list of zones, and pages of the names in a zone.

import { ZoneTable } from '../../../src/ledger/features/dns/zone-table.js'
import { recordsOf } from '../../../src/ledger/index.js'
import { allocate, network } from '../../ledger/world.js'
import { zone } from '../../ledger/zone-commands.js'
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'
import { countWork } from '../work-counter.js'

const CORP = 'corp.example'
const LAB = 'lab.corp.example'
const WIDE = '10.in-addr.arpa'

/** The names in all pages of a list. */
async function namesOf(ask: Ask, path: string): Promise<string[]> {
  const names: string[] = []
  for (let cursor: string | null = ''; cursor !== null;) {
    const { json, headers } = await ask(`GET ${path}${cursor && `&cursor=${cursor}`}`)
    for (const { name } of json.zones ?? json) names.push(name)
    cursor = headers.get('ipam-next-cursor')
  }
  return names
}

t.test('the list of zones has filters, an order and pages', async t => {
  const { admin, anna, make, grant } = await startScoped(t)
  await make('vrfs', { name: 'blue' })
  const [tenth, second] = [`10.${WIDE}`, `2.${WIDE}`]
  await make('zones', { name: tenth, vrf: 'blue' })
  await make('zones', { name: LAB, networks: ['10.1.0.0/16', '10.2.0.0/24'] })
  await make('zones', { name: second })
  await make('zones', { name: CORP })
  for (const [query, names] of Object.entries({
    'limit=3': [tenth, LAB, second, CORP],
    'limit=1&sort=name': [CORP, LAB, second, tenth],
    'q=CORP+lab': [LAB],
    'ids=zone-4,zone-9,zone-2': [LAB, CORP],
    'q=blu': [tenth],
    'q=10.2.0.7': [LAB, second],
    'overlaps=10.0.0.0/8&reverse=true': [tenth, second],
    'vrf=default&reverse=false': [LAB, CORP],
  }))
    t.strictSame(await namesOf(admin, `zones?${query}`), names, query)
  t.equal((await admin('GET zones?q=corp&limit=1')).json.total, 2)
  t.equal((await admin('GET zones?overlaps=lab')).status, 400)
  t.equal((await admin('GET zones?vrf=red')).status, 404)

  grant({ kind: 'zone', id: 2, cidr: null }, 'view')
  t.equal((await anna('GET zones?limit=1')).json.total, 1)
  t.strictSame(await namesOf(anna, 'zones?overlaps=10.1.0.1'), [LAB])
  for (const query of ['overlaps=10.2.0.1', 'q=10.2.'])
    t.strictSame(await namesOf(anna, `zones?${query}`), [], 'a hidden CIDR finds nothing')
})

t.test('a search looks at each visible zone once, however many words it has', async t => {
  const { admin, anna, make, gateway, grant } = await startScoped(t)
  await make('zones', { name: LAB, networks: ['10.1.0.0/16'] })
  for (const name of [WIDE, `1.${WIDE}`, `2.1.${WIDE}`, `2.${WIDE}`]) gateway.apply(zone(name))
  grant({ kind: 'zone', id: 1, cidr: null }, 'view')
  t.strictSame(await namesOf(admin, 'zones?q=10.1.2.0/25&reverse=true'), [
    WIDE,
    `1.${WIDE}`,
    `2.1.${WIDE}`,
  ])
  t.strictSame(await namesOf(admin, 'zones?q=10.1.3.0/24&reverse=true'), [WIDE, `1.${WIDE}`])

  const scansOfAllZones = t.capture(ZoneTable.prototype, 'reverseZonesOf', () => [])
  const work = countWork(t)
  const stepsFor = async (words: readonly string[]): Promise<number> => {
    work.steps = 0
    t.strictSame(await namesOf(anna, `zones?q=${words.join('+')}`), [LAB])
    return work.steps
  }
  const words = Array.from({ length: 10 }, (_, n) => `10.1.${n}.0/24`)
  await stepsFor(words)
  t.equal(await stepsFor(words), await stepsFor(words.slice(0, 1)))
  t.same(scansOfAllZones(), [])
})

t.test('a list of zones that is long enough to be streamed is complete', async t => {
  const { admin, gateway } = await startScoped(t)
  const names = Array.from({ length: 501 }, (_, n) => `z${n}.example`)
  for (const name of names) gateway.apply(zone(name))
  t.strictSame(await namesOf(admin, 'zones'), names)
})

t.test('the pages of names have what the allocations publish, in both orders', async t => {
  const { admin, anna, gateway, make, grant } = await startScoped(t)
  await make('zones', { name: CORP, networks: ['10.0.0.0/8', '10.1.2.0/29', '192.0.2.0/24'] })
  await make('zones', { name: LAB, networks: ['10.1.0.0/16', '10.2.0.0/16'] })
  for (const name of [WIDE, `2.${WIDE}`, `0.0.${WIDE}`]) await make('zones', { name })
  t.match(
    await admin('POST /api/ipam/ip-addresses/', { address: '192.0.2.1/24', dns_name: 'outside' }),
    { status: 201 },
  )
  gateway.apply(allocate(1, { ip: '10.9.0.1' }, { hostname: 'late' }))
  gateway.apply(allocate(4, { count: 1 }, { hostname: CORP }))
  for (let n = 3; n > 0; n--)
    for (const id of [4, 3, 2, 1])
      for (const hostname of [`h${n * 5}`, `a${n}.${CORP}`, `h${n}.${LAB}`, `z${n}.${CORP}`])
        gateway.apply(allocate(id, { count: 1 }, { hostname }))

  const zones = gateway.store.reads.zones()
  const { compare } = new Intl.Collator('en', { numeric: true })
  const fromRight = (name: string): string => name.split('.').reverse().join(' ')
  const ofAnna = gateway.allocations().filter(({ networkId }) => [2, 3].includes(networkId))
  for (const { id, name } of zones.all()) {
    grant({ kind: 'zone', id, cidr: null }, 'view')
    for (const [ask, hosts] of [
      [admin, gateway.allocations()],
      [anna, ofAnna],
    ] as const) {
      const records = hosts.flatMap(host => recordsOf(host, zones, () => false))
      const names = records.filter(({ zone }) => zone.id === id).map(record => record.name)
      const path = `zones/${name}/names?limit=4`
      t.strictSame(await namesOf(ask, path), names, path)
      names.sort((a, b) => compare(fromRight(a), fromRight(b)))
      t.strictSame(await namesOf(ask, `${path}&sort=name`), names, `${path}, sorted`)
    }
  }
})

t.test('a page of a wide zone does not read the hosts of every network', async t => {
  const { admin, gateway } = await startScoped(t)
  gateway.apply(zone(CORP, { networks: ['10.0.0.0/8'] }))
  gateway.apply(zone(LAB, { networks: ['10.3.0.0/16'] }))
  gateway.apply(zone(WIDE))
  for (let n = 0; n < 50; n++) {
    gateway.apply(network(`10.3.${n}.0/24`))
    gateway.apply(allocate(5 + n, { count: 1 }, { hostname: `h${n}` }))
  }
  const { reads } = gateway.store
  const byId = t.capture(reads, 'allocationPage', reads.allocationPage)
  const byAddress = t.capture(reads, 'occupants', reads.occupants)
  for (const [name, rowCount] of [
    [CORP, 0],
    [WIDE, 3],
  ])
    for (const order of ['', '&sort=name']) {
      const { json } = await admin(`GET zones/${name}/names?limit=3${order}`)
      t.equal(json.length, rowCount)
      t.ok(byId().length + byAddress().length <= 4, `${name}${order}`)
    }
})
