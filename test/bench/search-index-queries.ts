// Measures the search index on a million allocations: building it, and the first page of each list, filter
// and search.
// npm run bench -- search-index
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { addressToBytes, type Command } from '../../src/ledger/index.js'
import { listedLabel } from '../../src/service/sites/labels.js'
import { currentDatabasePath } from '../../src/store/directory-layout.js'
import {
  type AddressQuery,
  type ChangeQuery,
  type ListingQuery,
  SearchIndexBusyError,
  Store,
} from '../../src/store/index.js'
import { openDatabase } from '../../src/store/open.js'
import {
  nextHash,
  packChangePosition,
  serializeChange,
} from '../../src/store/tables/change-encoding.js'
import { createNetwork, EntryMaker, genesis, membership, silentLog } from '../store/support.js'

const CLAIMS = 1_000_000
const CHANGES = 200_000
const NETWORKS = 16
const ROUNDS = 30
const START_MS = 1_800_000_000_000
const HOSTNAME_PREFIXES = ['web', 'db', 'mail', 'cache', 'printer', 'phone', '数据库']
const CACHE_BYTES = 64 << 20
const MEBIBYTE = 1 << 20

const openStore = (directory: string) =>
  Store.open(
    { directory, cachePagesBytes: CACHE_BYTES, initialMembership: membership },
    { log: silentLog },
  )

/** Inserts the rows directly with SQL. Going through the ledger would take a minute. */
async function fill(directory: string): Promise<void> {
  const store = await openStore(directory)
  const entries = new EntryMaker()
  store.apply([entries.command(genesis)])
  for (let at = 0; at < NETWORKS; at++) {
    const network = { ...createNetwork(`10.${16 * at}.0.0/12`), tags: [`site=s${at}`] }
    store.apply([entries.command(network as Command)])
  }
  await store.close()
  const db = openDatabase(currentDatabasePath(directory) ?? '', {
    mode: 'write',
    cacheBytes: CACHE_BYTES,
  })
  const insertClaim = db.prepare(
    `INSERT INTO claims (id, network_id, vrf_id, family, first, last, kind, hostname, description,
       tags, status, allocated_ms, held_until_ms, released_ms, revision, mac, details)
     VALUES (?, ?, 1, 4, ?, ?, 0, ?, ?, ?, ?, ?, ?, ?, 1, ?, ?)`,
  )
  const details = JSON.stringify(['server', 'hall 1', {}, null, null])
  // Multiplicative hashing scatters the MACs. Bit 41 makes them start with 02, locally administered.
  const macOf = (at: number) =>
    (((at * 2_654_435_761) % 2 ** 40) + 2 ** 41)
      .toString(16)
      .padStart(12, '0')
      .replace(/..\B/g, '$&:')
  db.transaction(() => {
    for (let at = 0; at < CLAIMS; at++) {
      const network = at % NETWORKS
      const offset = 1 + Math.floor(at / NETWORKS)
      const address = addressToBytes(BigInt(0x0a000000 + network * 0x100000 + offset))
      const isOnHold = at % 1000 === 7
      const prefix = HOSTNAME_PREFIXES[at % HOSTNAME_PREFIXES.length]
      const nameAndDescription = [`${prefix}-${at}.example.com`, `rack ${at % 97}, floor ${at % 7}`]
      const tags = JSON.stringify(at % 2 === 0 ? ['prod', `row=${at % 5000}`] : [])
      const releasedMs = isOnHold ? START_MS + at : null
      const times = [START_MS + at, isOnHold ? START_MS * 2 : null, releasedMs]
      insertClaim.run(
        ...[
          at + 1,
          network + 1,
          address,
          address,
          ...nameAndDescription,
          tags,
          isOnHold ? 1 : 0,
          ...times,
        ],
        ...[macOf(at), details],
      )
    }
    const insertChange = db.prepare('INSERT INTO changes VALUES (?, ?, ?)')
    let hash = db.prepare('SELECT head_hash FROM state').pluck().get() as Uint8Array
    for (let at = 0; at < CHANGES; at++) {
      const [revision, userId, id] = [100 + at, 1 + (at % 500), 1 + at]
      const origin = { actor: 'u', userId, clientAddress: null, userAgent: null }
      const image = { id, vrf_id: 1, network_id: 1 + (at % NETWORKS) }
      const what = { action: 'allocation.created', entity: 'allocation', entityId: id } as const
      const timeMs = START_MS + at * 1000
      const row = { revision, n: 0, timeMs, origin, ...what, before: null, after: image }
      const line = serializeChange(row)
      hash = nextHash(hash, line)
      insertChange.run(packChangePosition(row), line, hash)
    }
    db.prepare(
      `UPDATE state SET last_allocation_id = ?, head_position = ?, head_hash = ?,
         change_count = change_count + ?, applied_index = ?`,
    ).run(CLAIMS, packChangePosition({ revision: 99 + CHANGES, n: 0 }), hash, CHANGES, 99 + CHANGES)
  })()
  db.close()
}

const defaultQuery: AddressQuery = {
  networkId: null,
  status: null,
  text: null,
  fields: [],
  tags: [],
  order: 'ip_address',
  descending: false,
  skip: 0,
  limit: 20,
}
/** Keyed by the printed label. "Of every second" or "in all" says how many of the allocations match. */
const addressQueries: Readonly<Record<string, Partial<AddressQuery>>> = {
  all: {},
  'all, from the end': { descending: true },
  'all by hostname': { order: 'hostname' },
  'all by time, newest first': { order: 'allocated_at', descending: true },
  'all by MAC': { order: 'mac_address' },
  'one network': { networkId: 5 },
  'one network by hostname': { networkId: 5, order: 'hostname' },
  reserved: { status: 'reserved' },
  'reserved of one network': { networkId: 8, status: 'reserved' },
  'allocated by status': { status: 'allocated', order: 'status' },
  'a tag of every second': { tags: ['prod'] },
  'a tag of few': { tags: ['row=42'] },
  'a tag of few, by hostname': { tags: ['row=42'], order: 'hostname' },
  'a word in all': { text: 'example' },
  'a word in every seventh': { text: 'printer' },
  'a word in every seventh, by hostname': { text: 'printer', order: 'hostname' },
  'a word in every seventh, by time': { text: 'printer', order: 'allocated_at' },
  'one hostname': { text: 'web-777777.example' },
  'a word in none': { text: 'quantum' },
  'two words that never meet': { text: 'printer phone' },
  'two words that meet': { text: 'printer floor' },
  'two letters': { text: 'db' },
  'a Chinese word': { text: '数据' },
  'a word in a network, reserved': { text: 'web', networkId: 8, status: 'reserved' },
  'a beginning of addresses': { text: '10.20' },
  'an address': { text: '10.16.3.9' },
  'a CIDR': { text: '10.32.0.0/20' },
  'a MAC': { text: macText() },
  'a beginning of MACs': { text: '02:0' },
}
const historyQueries: Readonly<Record<string, Partial<ChangeQuery>>> = {
  history: {},
  'history of a user': { userId: 7 },
  'history of an action': { actions: ['allocation.created'] },
  'history of an address': { address: { family: 4, value: 0x0a000003n } },
  'history of a day': { fromMs: START_MS, beforeMs: START_MS + 86_400_000 },
  'history of a user on a day': { userId: 7, fromMs: START_MS, beforeMs: START_MS + 86_400_000 },
}

/** The MAC of the second allocation, written with hyphens. */
function macText(): string {
  return (2 ** 41 + 2_654_435_761).toString(16).padStart(12, '0').replace(/..\B/g, '$&-')
}

async function retryWhileBusy<T>(ask: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await ask()
    } catch (error) {
      if (!(error instanceof SearchIndexBusyError)) throw error
      await setTimeout(100)
    }
  }
}

async function measure(
  name: string,
  ask: () => Promise<{ total: number; rows: readonly unknown[] }>,
) {
  const times: number[] = []
  let found = await ask()
  for (let round = 0; round < ROUNDS; round++) {
    const started = performance.now()
    found = await ask()
    times.push(performance.now() - started)
  }
  times.sort((a, b) => a - b)
  const percentile = (fraction: number) =>
    (times[Math.floor(fraction * (ROUNDS - 1))] ?? 0).toFixed(1).padStart(7)
  const [p50, p99] = [percentile(0.5), percentile(0.99)]
  console.log(`${name.padEnd(40)} p50 ${p50} ms  p99 ${p99} ms  total ${found.total}`)
}

/** The same addresses, once by their network and once by its site. */
async function measureListing({ searchIndex, reads }: Store, signal: AbortSignal): Promise<void> {
  const everything: ListingQuery = {
    ...{ text: '', vlanId: null, vrfId: null, within: null, states: [], tags: [] },
    ...{ owner: null, field: null, order: 'ip', descending: false, after: null, limit: 100 },
  }
  const filters = {
    network: () => ({ within: { family: 4, first: 0x0a800000n, prefixLength: 12 } as const }),
    site: () => ({ labels: [listedLabel(reads.plan.wantedLabel('site', 's8'), reads)] }),
  }
  for (const order of ['ip', 'hostname'] as const)
    for (const [name, filterOf] of Object.entries(filters)) {
      const list = async (after: ListingQuery['after']) => {
        const page = await searchIndex.listing(
          { ...everything, ...filterOf(), order, after },
          signal,
        )
        return { ...page, total: page.total ?? 0 }
      }
      await measure(`list of a ${name} by ${order}`, () => list(null))
      const { next } = await list(null)
      await measure('  its second page', () => list(next))
    }
}

const directory = mkdtempSync(join(tmpdir(), 'ipam-search-index-'))
try {
  await fill(directory)
  const store = await openStore(directory)
  const { searchIndex } = store
  const { signal } = new AbortController()
  const before = process.memoryUsage().rss
  const started = performance.now()
  await retryWhileBusy(() => searchIndex.addresses(defaultQuery, signal))
  const seconds = ((performance.now() - started) / 1000).toFixed(1)
  const mebibytes = (bytes: number) => (bytes / MEBIBYTE).toFixed(0)
  const file = mebibytes(statSync(join(directory, 'finder.db')).size)
  const memory = mebibytes(process.memoryUsage().rss - before)
  console.log(
    `made of ${CLAIMS} claims and ${CHANGES} Changes in ${seconds} s; ${file} MiB on disk, ${memory} MiB of memory`,
  )
  for (const [name, overrides] of Object.entries(addressQueries)) {
    await measure(name, () => searchIndex.addresses({ ...defaultQuery, ...overrides }, signal))
  }
  await measureListing(store, signal)
  const all = { userId: null, actions: null, entities: null, address: null }
  const history: ChangeQuery = { ...all, fromMs: null, beforeMs: null, skip: 0, limit: 20 }
  for (const [name, overrides] of Object.entries(historyQueries)) {
    await measure(name, () => searchIndex.changes({ ...history, ...overrides }, signal))
  }
  await store.close()
} finally {
  rmSync(directory, { recursive: true, force: true })
}
