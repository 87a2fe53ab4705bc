// The operations whose costs are held, on a store on disk with a stopped clock. Each runs 2,048 times to fill the
// tables and caches, and 2,048 times more to be counted, in batches of 16. Two are also counted beside 100,000 of their
// kind: only in a large table does each row that comes in random order dirty a page of its own.
import { createHash } from 'node:crypto'
import { Registry } from '@prometheus-io/client'
import dnsPacket from 'dns-packet'
import { DnsServer } from '../../src/dns/index.js'
import {
  COMMAND_VERSION,
  type Command,
  DEFAULT_DHCP_SCOPE,
  type IdempotencyKey,
} from '../../src/ledger/index.js'
import { type ApplyEntry, systemClock } from '../../src/raft/index.js'
import { defaultServiceOptions, Service } from '../../src/service/index.js'
import { encodeRequest, Store } from '../../src/store/index.js'
import { questionFor } from '../dns/ask.js'
import {
  createAllocation,
  createNetwork,
  genesis,
  membership,
  START_MS,
  silentLog,
} from '../store/support.js'
import type { Cost } from './figures.js'
import type { Meter } from './meter.js'
import { measureRequests } from './requests.js'

const COUNT = 2048
const BATCH_SIZE = 16
const STORED_COUNT = 100_000
const FILL_BATCH_SIZE = 10_000
const LARGE_CIDR = '10.64.0.0/12'
const CIDR = '10.0.0.0/16'
const ORIGIN = { actor: 'alice', clientAddress: '192.0.2.7', userAgent: 'test' }
const clock = {
  ...systemClock,
  monotonicMs: () => 0,
  wallMs: () => START_MS,
  after: () => () => {},
}

export type Bench = {
  readonly meter: Meter
  /** Empty. */
  readonly directory: string
  /** Called before the counted writes. */
  readonly plant: (store: Store) => void
}
type Write = { readonly command: Command; readonly idempotency?: IdempotencyKey }
type Costs = { readonly [work: string]: Cost }

const zones: readonly Command[] = [
  { type: 'zone.create', name: 'corp.example', set: { networks: [CIDR] } },
  { type: 'zone.create', name: '10.in-addr.arpa', set: {} },
]
const scope = scopeOf(addressOf(0), addressOf(2 * COUNT))
const largeScope = scopeOf('10.65.0.0', '10.68.255.255')

type Works = { readonly [name: string]: (bench: Bench) => Promise<Costs> }

export const works: Works = {
  plain: async bench => ({ allocation: await measureWrites(bench, [], allocation) }),
  named: async bench => ({
    'allocation with key and zones': await measureWrites(bench, zones, allocationWithKey),
  }),
  lease: async bench => ({ lease: await measureWrites(bench, scope, lease) }),
  dns: measureAnswers,
  requests: ({ meter }) => measureRequests(meter),
}

export const largeWorks: Works = {
  keys: async bench => ({
    'allocation with key, beside 100,000': await measureBesideMany(bench, [], allocationWithKey),
  }),
  leases: async bench => ({
    'lease, beside 100,000': await measureBesideMany(bench, largeScope, scatteredLeases()),
  }),
}

function scopeOf(first: string, last: string): Command[] {
  const scope = { ...DEFAULT_DHCP_SCOPE, rangeIds: [1] }
  return [
    { type: 'range.create', networkId: 1, vrf: '', outside: false, first, last, details: {} },
    { type: 'dhcp.set', networkId: 1, scope, takeOver: false },
  ]
}

function addressOf(n: number): string {
  return `10.0.${1 + (n >> 8)}.${n & 255}`
}

function allocation(n: number): Write {
  return { command: createAllocation(1, { hostname: `host-${n}` }) }
}

function allocationWithKey(n: number): Write {
  const hash = (text: string) => createHash('sha256').update(text).digest('base64url')
  const idempotency = { scopeHash: hash(`key ${n}`), requestHash: hash(`request ${n}`) }
  return { ...allocation(n), idempotency }
}

function lease(n: number): Write {
  return leaseOf(addressOf(n), `02${n.toString(16).padStart(10, '0')}`)
}

/** Clients come in no order, and the server offers each the first free address from a place that a hash gives. */
function scatteredLeases(): (n: number) => Write {
  const [taken, scopeSize] = [new Set<number>(), 4 << 16]
  return n => {
    const hash = createHash('sha256').update(`client ${n}`).digest()
    let at = hash.readUInt32BE(8) % scopeSize
    while (taken.has(at)) at = (at + 1) % scopeSize
    taken.add(at)
    const ip = `10.${65 + (at >> 16)}.${(at >> 8) & 255}.${at & 255}`
    return leaseOf(ip, `02${hash.toString('hex', 0, 5)}`)
  }
}

/** @param hex the MAC's digits */
function leaseOf(ip: string, hex: string): Write {
  const client = { key: `01${hex}`, mac: hex.replace(/..(?!$)/g, '$&:'), hostname: null }
  return { command: { type: 'dhcp.lease', networkId: 1, ip, ...client } }
}

async function measureWrites(
  { meter, directory, plant }: Bench,
  setUp: readonly Command[],
  writeOf: (n: number) => Write,
): Promise<Cost> {
  const store = await openFilled(directory, setUp, writeOf)
  const entries = entriesAfter(store, numbersFrom(COUNT).map(writeOf))
  plant(store)
  const cost = await meter.measure(COUNT, () => apply(store, entries))
  await store.close()
  return cost
}

async function measureBesideMany(
  { meter, directory }: Bench,
  setUp: readonly Command[],
  writeOf: (n: number) => Write,
): Promise<Cost> {
  const store = await open(directory)
  const first = [genesis, createNetwork(LARGE_CIDR), ...setUp].map(command => ({ command }))
  await apply(store, entriesAfter(store, first))
  for (let from = 0; from < STORED_COUNT; from += FILL_BATCH_SIZE)
    await store.apply(entriesAfter(store, numbersFrom(from, FILL_BATCH_SIZE).map(writeOf)))
  const entries = entriesAfter(store, numbersFrom(STORED_COUNT).map(writeOf))
  const cost = await meter.measure(COUNT, () => apply(store, entries))
  await store.close()
  return cost
}

async function measureAnswers({ meter, directory }: Bench): Promise<Costs> {
  const filled = await openFilled(directory, zones, allocation)
  await apply(filled, entriesAfter(filled, numbersFrom(COUNT).map(allocation)))
  // A node at rest has no open transaction.
  await filled.close()
  const store = await open(directory)
  const options = {
    listen: [],
    allow: ['127.0.0.1/32'],
    staleForMs: 0,
    updatesPerMinute: 1,
    isOpen: true,
  }
  const server = new DnsServer(options, { log: silentLog, registry: new Registry() })
  server.serve(serviceOf(store))
  await askAll(server, 0)
  const first = await meter.measure(COUNT, () => askAll(server, COUNT))
  const repeated = await meter.measure(COUNT, () => askAll(server, COUNT))
  server.close()
  await store.close()
  return { 'first DNS answer': first, 'repeated DNS answer': repeated }
}

/** Only what reading needs, on a leader whose linearizable reads end at once. */
function serviceOf(store: Store): Service {
  const dependencies = {
    store,
    clock,
    log: silentLog,
    timeMs: () => START_MS,
    gateway: { read: async () => store.appliedIndex() },
    raft: { status: () => ({ role: 'leader' }), onStatus: () => () => {} },
    cluster: { nodeId: 1, removed: () => false },
    identity: {},
  }
  return new Service(defaultServiceOptions, dependencies as never)
}

async function askAll(server: DnsServer, from: number): Promise<void> {
  const ask = (n: number) =>
    new Promise<Buffer | null>(finish => {
      const asker = { address: '127.0.0.1', stream: null, finish }
      server.receive(questionFor(`host-${n}.corp.example`), asker)
    })
  for (const batch of inBatches(numbersFrom(from)))
    for (const answer of await Promise.all(batch.map(ask)))
      if (answer === null || dnsPacket.decode(answer).answers?.length !== 1)
        throw new Error('a name did not resolve')
}

async function open(directory: string): Promise<Store> {
  const options = { directory, cachePagesBytes: 64 << 20, initialMembership: membership }
  const store = await Store.open(options, { log: silentLog, clock })
  store.onApplied(requests => {
    for (const { outcome } of requests)
      if (!outcome?.ok) throw new Error(`a command was refused: ${JSON.stringify(outcome)}`)
  })
  return store
}

async function openFilled(
  directory: string,
  setUp: readonly Command[],
  writeOf: (n: number) => Write,
): Promise<Store> {
  const store = await open(directory)
  const first = [genesis, createNetwork(CIDR), ...setUp].map(command => ({ command }))
  await apply(store, entriesAfter(store, [...first, ...numbersFrom(0).map(writeOf)]))
  return store
}

/** With the newest rules, from a node that awaits one batch at a time. */
function entriesAfter(store: Store, writes: readonly Write[]): ApplyEntry[] {
  return writes.map(({ command, idempotency = null }, n) => {
    const index = store.appliedIndex() + 1 + n
    const data = encodeRequest({
      version: COMMAND_VERSION,
      session: { nodeId: 1, start: 1 },
      sequence: index,
      awaitedFrom: index - (n % BATCH_SIZE),
      origin: ORIGIN,
      principal: null,
      idempotency,
      command,
    })
    return { index, term: 1, kind: 'command', timeMs: START_MS + index, data, membership: null }
  })
}

async function apply(store: Store, entries: readonly ApplyEntry[]): Promise<void> {
  for (const batch of inBatches(entries)) await store.apply(batch)
}

function numbersFrom(first: number, length = COUNT): number[] {
  return Array.from({ length }, (_, n) => first + n)
}

function* inBatches<Item>(items: readonly Item[]): Generator<Item[]> {
  for (let at = 0; at < items.length; at += BATCH_SIZE) yield items.slice(at, at + BATCH_SIZE)
}
