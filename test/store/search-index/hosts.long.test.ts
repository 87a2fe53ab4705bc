// Host search in the search index, checked against brute force. Hosts are the addresses allocated in a
// region, a 10.X.Y.0/24 network. A region's key is X * 256 + Y.
import type { Test } from 'tap'
import type { Allocation, Command } from '../../../src/ledger/index.js'
import { formatAddress } from '../../../src/ledger/index.js'
import type { HostQuery, Store } from '../../../src/store/index.js'
import { AddressTable } from '../../../src/store/search-index/indexing/address-table.js'
import { allocationOccupant } from '../../../src/store/search-index/occupant.js'
import { type HostLimits, HostSearch } from '../../../src/store/search-index/queries/host-search.js'
import { RegionBits } from '../../../src/store/search-index/region-bits.js'
import {
  OCCUPANT_INDEXES,
  openSearchIndexDatabase,
} from '../../../src/store/search-index/search-index-database.js'
import { cases, isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  START_MS,
  temporaryDirectory,
} from '../support.js'
import { retryWhileBusy } from './retry-while-busy.js'

const STEPS = cases(500)

/** Returns an integer from 0 to `below` - 1. */
type Random = (below: number) => number

/** A seeded linear congruential generator, so that runs are repeatable. */
function randomFrom(seed: number): Random {
  let state = seed
  return below => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * below)
  }
}

const pick = <T>(random: Random, list: readonly T[]): T => list[random(list.length)] as T

const names = ['web', 'web-1', 'web-10', 'WEB-2', 'db-web', 'db', 'x', null]
const tagLists = [[], ['prod'], ['env=prod', 'web'], ['env=test'], ['env']]
const devices = ['VM', 'Container', 'vm', null]
const owners = ['ops', 'Ops', 'net', null]
/** Adjacent regions, a gap, and a distant region. */
const cidrs = ['10.5.0.0/24', '10.5.1.0/24', '10.5.3.0/24', '10.200.255.0/24']

function createRegion(cidr: string, name: string): Command {
  const region = { name, owner: null, description: null, tags: [] }
  return { type: 'region.create', place: { cidr }, region }
}

/** Networks 1 to 3 are plain networks; regions and later networks get the ids from 4 on. */
function randomCommand(random: Random): Command {
  const roll = random(100)
  const set = { hostname: pick(random, names), tags: pick(random, tagLists) }
  const facts = { deviceType: pick(random, devices), owner: pick(random, owners) }
  const networkId = 1 + random(12)
  if (roll < 45) return createAllocation(networkId, { ...set, facts })
  if (roll < 52) return createAllocation(networkId, { ...set, place: { count: 2 + random(4) } })
  if (roll < 56) return createAllocation(networkId, { ...set, ttlMs: 1 + random(100) })
  const id = 1 + random(200)
  if (roll < 66) return { type: 'allocation.release', id, ifRevision: null }
  if (roll < 74) {
    return { type: 'allocation.update', id, ifRevision: null, set: { ...set, ...facts } }
  }
  if (roll < 80) return createRegion(pick(random, cidrs), `r${random(1000)}`)
  if (roll < 84) return createNetwork(pick(random, cidrs))
  if (roll < 88) return createNetwork(`10.5.${random(4)}.${16 * random(16)}/28`)
  if (roll < 91) {
    return {
      type: 'region.retire',
      id: networkId,
      ifRevision: null,
      cascade: random(2) === 0,
      reason: null,
    }
  }
  if (roll < 94) return { type: 'network.delete', id: networkId, ifRevision: null }
  return { type: 'expire', rowsMax: 100 }
}

const defaultQuery: HostQuery = {
  ranges: [],
  beginning: null,
  hostname: null,
  deviceType: null,
  owner: null,
  tags: [],
  anyTag: false,
  fromMs: null,
  beforeMs: null,
  order: 'ip_address',
  descending: false,
  total: null,
  skip: 0,
  limit: 1000,
}

const address = (text: string) =>
  text.split('.').reduce((value, octet) => value * 256n + BigInt(octet), 0n)
const range = (first: string, last: string) => ({ first: address(first), last: address(last) })
const rangeLists = [
  [range('10.5.0.0', '10.5.1.255')],
  [
    range('10.5.0.3', '10.5.0.9'),
    range('10.5.1.0', '10.5.1.4'),
    range('10.200.0.0', '10.255.255.255'),
  ],
  [range('0.0.0.0', '255.255.255.255')],
  [range('172.16.0.0', '172.16.0.255')],
]
/** Values for a query's `beginning`: a partly typed address. One that starts with a dot may match anywhere. */
const addressPrefixes = [
  '10.5.',
  '10.5.0.1',
  '10.5.0',
  '10.20',
  '10.5.0.3',
  '1',
  '11',
  'x',
  '10.5.1.2',
  '.0.3',
  '.5.',
  '.1',
]
const orders = ['ip_address', 'hostname', 'created_at', 'relevance'] as const
const keysOf = (...octets: readonly [number, number][]) =>
  Uint16Array.from(octets.map(([x, y]) => x * 256 + y))
/** Values for a query's `regions`: the regions to search, and the rank of each. Lower ranks are listed first. */
const regionOrders = [
  { keys: keysOf([200, 255], [5, 3], [5, 0]), ranks: Uint16Array.of(0, 1, 2) },
  { keys: keysOf([5, 0], [200, 255], [5, 1]), ranks: Uint16Array.of(0, 0, 7) },
  { keys: keysOf([9, 9]), ranks: Uint16Array.of(0) },
]

function randomQuery(random: Random): HostQuery {
  const maybe = <T>(list: readonly T[], other: T): T =>
    random(3) === 0 ? pick(random, list) : other
  const regions = random(3) === 0 ? { regions: pick(random, regionOrders) } : {}
  return {
    ranges: maybe(rangeLists, []),
    beginning: maybe(addressPrefixes, null),
    hostname: maybe(
      ['web', 'we', 'WEB-1', 'b', 'web-10', 'none', 'db', 'B-', '-1', 'zq', '10'],
      null,
    ),
    deviceType: maybe(['vm', 'Container', 'Tablet'], null),
    owner: maybe(['OPS', 'net', 'nobody'], null),
    tags: maybe([['prod'], ['env', 'web'], ['env=prod', 'prod'], ['none']], []),
    anyTag: random(2) === 0,
    fromMs: maybe([START_MS + 100, START_MS + 300], null),
    beforeMs: maybe([START_MS + 200, START_MS + 400], null),
    ...regions,
    order: pick(random, orders),
    descending: random(2) === 0,
    total: null,
    skip: maybe([0, 3, 1000], 0),
    limit: pick(random, [2, 5, 1000]),
  }
}

/** Every live allocation, except blocks, that is currently in a region. */
async function readHosts(store: Store): Promise<Allocation[]> {
  const regions: { first: bigint }[] = []
  for await (const page of store.scans.networks(1, neverAborted)) {
    regions.push(...page.filter(({ region }) => region !== null))
  }
  const hosts: Allocation[] = []
  for await (const page of store.scans.allocations(
    { networkId: null, ended: false },
    neverAborted,
  )) {
    hosts.push(
      ...page.filter(
        ({ kind, first }) =>
          kind !== 'block' && regions.some(region => region.first === (first & ~0xffn)),
      ),
    )
  }
  return hosts
}

function matches(host: Allocation, query: HostQuery): boolean {
  const { first, last, tags, owner, allocatedMs } = host
  const text = formatAddress(4, first)
  const isInRange = ({ first: from, last: to }: { first: bigint; last: bigint }) =>
    from <= first && first <= to
  if (query.ranges.length > 0 && !query.ranges.some(isInRange)) return false
  if (query.beginning !== null && !matchesPartialAddress(query.beginning, text, first, last))
    return false
  const name = host.hostname?.toLowerCase() ?? ''
  if (query.hostname !== null && !name.includes(query.hostname.toLowerCase())) return false
  const same = (one: string | null | undefined, other: string | null) =>
    other === null || one?.toLowerCase() === other.toLowerCase()
  if (!same(host.details?.deviceType, query.deviceType) || !same(owner, query.owner)) return false
  const hasTag = (tag: string) =>
    tags.some(hostTag => hostTag === tag || hostTag.startsWith(`${tag}=`))
  if (query.tags.length > 0) {
    if (!(query.anyTag ? query.tags.some(hasTag) : query.tags.every(hasTag))) return false
  }
  if (query.fromMs !== null && allocatedMs < query.fromMs) return false
  if (query.beforeMs !== null && allocatedMs >= query.beforeMs) return false
  return query.regions === undefined || query.regions.keys.includes(Number((first >> 8n) & 0xffffn))
}

function matchesPartialAddress(
  beginning: string,
  text: string,
  first: bigint,
  last: bigint,
): boolean {
  if (/^\d+\.\d+\.\d+\.\d+$/.test(beginning)) {
    const wanted = address(beginning)
    return (first <= wanted && wanted <= last) || text.startsWith(beginning)
  }
  return beginning.startsWith('.') ? text.includes(beginning) : text.startsWith(beginning)
}

function expectedResult(hosts: readonly Allocation[], query: HostQuery) {
  const hits = hosts.filter(host => matches(host, query)).sort((a, b) => compareHosts(a, b, query))
  const { skip, limit } = query
  return {
    rows: hits.slice(skip, skip + limit).map(({ id }) => id),
    total: hits.length,
    totalIsExact: true,
  }
}

type Key = string | number | bigint

function compareHosts(a: Allocation, b: Allocation, query: HostQuery): number {
  const sign = query.descending && query.order !== 'relevance' ? -1 : 1
  // Sort by how well the name matches, then by the region's rank, then by the requested column.
  const byName = nameMatchRank(a, query) - nameMatchRank(b, query)
  if (byName !== 0) return byName
  const byRegion = regionRank(a, query) - regionRank(b, query)
  if (byRegion !== 0) return byRegion
  const [left, right] = [sortKeys(a, query), sortKeys(b, query)]
  const at = left.findIndex((value, index) => value !== right[index])
  if (at === -1) return 0
  return (left[at] as Key) < (right[at] as Key) ? -sign : sign
}

function sortKeys({ hostname, allocatedMs, first }: Allocation, { order }: HostQuery): Key[] {
  if (order === 'hostname') return [hostname === null ? 1 : 0, hostname?.toLowerCase() ?? '', first]
  return order === 'created_at' ? [allocatedMs, first] : [first]
}

function regionRank({ first }: Allocation, { regions }: HostQuery): number {
  const at = regions?.keys.indexOf(Number((first >> 8n) & 0xffffn)) ?? -1
  return regions?.ranks[at] ?? 0
}

function nameMatchRank(host: Allocation, { order, hostname }: HostQuery): number {
  if (order !== 'relevance' || hostname === null) return 0
  const [name, searchText] = [host.hostname?.toLowerCase() ?? '', hostname.toLowerCase()]
  if (name === searchText) return 0
  return name.startsWith(searchText) ? 1 : 2
}

async function searchHosts(store: Store, query: HostQuery) {
  const { rows, ...found } = await retryWhileBusy(() =>
    store.searchIndex.hosts(query, neverAborted),
  )
  return { rows: rows.map(({ id }) => id), ...found }
}

async function checkQueries(t: Test, store: Store, random: Random, count: number) {
  const hosts = await readHosts(store)
  for (let round = 0; round < count; round++) {
    const query = randomQuery(random)
    const found = await searchHosts(store, query)
    const wanted = expectedResult(hosts, query)
    const label = JSON.stringify(query, (_, value) =>
      typeof value === 'bigint' ? `${value}` : value,
    )
    if (JSON.stringify(found) !== JSON.stringify(wanted)) t.same(found, wanted, label)
  }
  t.pass(`${count} queries over ${hosts.length} hosts`)
  return hosts.length
}

t.test('host search reflects the regions that exist at query time', async t => {
  const random = randomFrom(11)
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  const apply = (command: Command) => store.apply([entries.command(command)])
  apply(genesis)
  for (const cidr of ['10.0.0.0/8', '10.5.0.0/16', '192.168.0.0/24']) apply(createNetwork(cidr, 1))
  for (const [at, cidr] of cidrs.entries()) apply(createRegion(cidr, `r-${at}`))
  let hostCountMax = 0
  for (let step = 0; step < STEPS; step++) {
    apply(randomCommand(random))
    if (step % 50 === 49)
      hostCountMax = Math.max(hostCountMax, await checkQueries(t, store, random, 15))
  }
  if (isDeep) t.ok(hostCountMax > 20, 'there were hosts to find')
})

t.test('allocations are hosts only while their network is a region', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  const apply = (command: Command) => store.apply([entries.command(command)])
  apply(genesis)
  apply(createNetwork('10.5.0.0/24'))
  apply(createNetwork('10.5.0.16/28'))
  apply(createAllocation(1))
  apply(createAllocation(2))
  t.same((await searchHosts(store, defaultQuery)).rows, [], 'there is no region yet')
  apply(createRegion('10.5.0.0/24', 'made'))
  t.same(
    (await searchHosts(store, defaultQuery)).rows,
    [1, 2],
    'including those of its child network',
  )
  apply({ type: 'region.retire', id: 1, ifRevision: null, cascade: true, reason: null })
  t.same((await searchHosts(store, defaultQuery)).rows, [], 'the region is gone')
  apply(createNetwork('10.5.0.0/24'))
  apply(createAllocation(3))
  t.same(
    (await searchHosts(store, defaultQuery)).rows,
    [],
    'the new network at the same CIDR is not a region',
  )
})

/** 40 allocations in each of 10.5.0-9.0/24, 10.200.3.0/24, 10.200.255.0/24 and 10.77.0.0/24 (not a region). */
function manyHosts(random: Random): Allocation[] {
  const regions = [...Array(10).keys()].map(y => address(`10.5.${y}.0`))
  regions.push(address('10.200.3.0'), address('10.200.255.0'), address('10.77.0.0'))
  const hosts = regions.flatMap(first =>
    [...Array(40).keys()].map(at => first + BigInt(1 + 5 * at + random(5))),
  )
  return hosts.map((first, at) => ({
    ...{ id: at + 1, networkId: 1 + random(2), vrfId: 1, family: 4, first, last: first },
    ...{ kind: 'address', prefixLength: null, blockId: null, description: null },
    hostname: pick(random, names)?.replace('x', `x-${at}-web`) ?? null,
    owner: pick(random, owners),
    tags: pick(random, tagLists),
    details: { ...noDetails, deviceType: pick(random, devices) },
    ...{ status: 'allocated', expiresMs: null, releasedMs: null, heldUntilMs: null, revision: 1 },
    allocatedMs: START_MS + random(500),
  }))
}

const noDetails = {
  ...{ mac: null, formerMacs: [], location: null, customFields: {}, allocatedBy: null },
  ...{ releaseReason: null, host: null },
}

/**
 * Thresholds that make this small data set exercise every search strategy. Up to `gatherMax` candidates are always
 * collected and sorted; the others limit the ordered scan and the counting.
 */
const lowLimits: HostLimits[] = [
  { gatherMax: 0, orderedRowsMax: 20, orderedRangesMax: 2, countedRangesMax: 2 },
  { gatherMax: 5, orderedRowsMax: 1_000_000, orderedRangesMax: 1000, countedRangesMax: 100 },
  { gatherMax: 40, orderedRowsMax: 0, orderedRangesMax: 0, countedRangesMax: 1 },
]

for (const limits of lowLimits) {
  t.test(`results are the same with gatherMax ${limits.gatherMax}`, async t => {
    const random = randomFrom(limits.gatherMax + 1)
    const db = openSearchIndexDatabase(null)
    t.teardown(() => db.close())
    const table = new AddressTable(db)
    const hosts = manyHosts(random)
    table.add(hosts.map(allocationOccupant))
    // Build the word index over all rows.
    table.addWords(0, hosts.length)
    for (const index of OCCUPANT_INDEXES) db.exec(index)
    const keys = [...Array(10).keys()].map(y => 5 * 256 + y)
    keys.push(200 * 256 + 3, 200 * 256 + 255)
    new RegionBits(db).write(new Map(keys.map(key => [key, true])))
    const search = new HostSearch(db, limits)
    const deletedNetworkIds = [2]
    const visibleHosts = hosts.filter(
      ({ first, networkId }) => networkId !== 2 && keys.includes(Number((first >> 8n) & 0xffffn)),
    )
    // The search returns its own row ids; `ref` is the allocation's id.
    const allocationIdOf = db.prepare('SELECT ref FROM occupants WHERE id = ?').pluck()
    for (let round = 0; round < cases(400); round++) {
      const query = randomQuery(random)
      const { ids, total, totalIsExact } = search.find(query, deletedNetworkIds, () => undefined)
      const wanted = expectedResult(visibleHosts, query)
      const rows = ids.map(id => allocationIdOf.get(id))
      // A total that the caller supplies is returned without counting again.
      const withKnownTotal = search.find(
        { ...query, total: wanted.total },
        deletedNetworkIds,
        () => undefined,
      )
      if (withKnownTotal.total !== wanted.total || !withKnownTotal.totalIsExact)
        t.fail('the total differs')
      if (JSON.stringify(withKnownTotal.ids) !== JSON.stringify(ids)) t.fail('the page differs')
      // Counting has a time limit, so on a slow machine the total may be only a lower bound.
      const isCounted = totalIsExact ? total === wanted.total : total <= wanted.total
      if (isCounted && JSON.stringify(rows) === JSON.stringify(wanted.rows)) continue
      const label = JSON.stringify(query, (_, value) =>
        typeof value === 'bigint' ? `${value}` : value,
      )
      t.same({ rows, total }, wanted, label)
    }
    t.pass('400 queries')
  })
}
