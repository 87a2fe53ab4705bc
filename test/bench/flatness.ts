// npm run bench -- flatness: compares the cost of applying one allocation in a network with 10^4 to 10^6 live
// allocations, contiguous or fully fragmented, with that in an empty network; then the same for the blocks of a pool.
// It begins with an allocation from a range, and one beside as many ranges as a network may have.
// Full and empty take turns batch by batch, so that background load affects both alike.
// BENCH_CLAIMS lists the fill levels. Uses real SQLite on disk, and batches of 256 entries as under load.

import { equal } from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type Command,
  type CreateAllocationCommand,
  commandVersionOf,
  RANGES_MAX,
} from '../../src/ledger/index.js'
import type { ApplyEntry } from '../../src/raft/index.js'
import { encodeRequest, Store } from '../../src/store/index.js'
import { median } from './statistics.js'

const FILLS = (process.env.BENCH_CLAIMS ?? '10000,100000,1000000').split(',').map(Number)
const BATCH = 256
/** How many batches are measured per command and store. */
const TURNS = 48
const FILL_BATCH = 4096

const silent = { debug() {}, info() {}, warn() {}, error() {} }

/** Applies commands directly to a store, as log entries, without Raft. */
class Feeder {
  #index = 0
  readonly store: Store

  constructor(store: Store) {
    this.store = store
  }

  /** Applies commands in batches. @returns µs per command. */
  apply(commands: readonly Command[]): number {
    const entries = commands.map(command => this.#entry(command))
    const start = process.hrtime.bigint()
    for (let from = 0; from < entries.length; from += BATCH) {
      this.store.apply(entries.slice(from, from + BATCH))
    }
    return Number(process.hrtime.bigint() - start) / 1000 / Math.max(1, commands.length)
  }

  #entry(command: Command): ApplyEntry {
    this.#index += 1
    const data = encodeRequest({
      version: commandVersionOf(command),
      // All requests come from the first run of node 1, and no earlier one is still awaiting its response.
      session: { nodeId: 1, start: 1 },
      sequence: this.#index,
      awaitedFrom: this.#index,
      origin: { actor: 'system', clientAddress: null, userAgent: null },
      principal: null,
      idempotency: null,
      command,
    })
    const timeMs = 1_700_000_000_000 + this.#index
    return { index: this.#index, term: 1, kind: 'command', timeMs, data, membership: null }
  }
}

function allocation(place: CreateAllocationCommand['place']): Command {
  return {
    type: 'allocation.create',
    networkId: 1,
    place,
    hostname: 'bench',
    description: null,
    tags: [],
    ttlMs: null,
  }
}

function block(prefixLength: number): Command {
  const facts = { description: 'bench', owner: null, ttlMs: null }
  return { type: 'block.allocate', pool: 'bench', prefixLength, ...facts }
}

type Case = { readonly cidr: string; readonly claims: number; readonly fragmented: boolean }

/** What the space is filled with, and what is measured in it. */
type Kind = {
  readonly title: string
  /** Creates the network or pool. */
  space(cidr: string): Command
  /** One of the allocations that fill it. */
  claim(cidr: string): Command
  measured(cidr: string): readonly Command[]
}

const addresses: Kind = {
  title:
    'network | live claims | free space | µs full / empty = ratio: address | run of 3 | block of 4',
  space: cidr => ({
    type: 'network.create',
    vrf: 'default',
    place: { cidr },
    description: null,
    tags: [],
    holdHours: 0,
  }),
  claim: () => allocation({ count: 1 }),
  measured: cidr => [
    allocation({ count: 1 }),
    allocation({ count: 3 }),
    allocation({ prefixLength: cidr.includes(':') ? 126 : 30 }),
  ],
}

/**
 * The pool is filled with small blocks, so that a million of them take only a quarter of an IPv4 /8. The largest
 * measured block fits in none of the gaps of a fragmented pool.
 */
const blocks: Kind = {
  title:
    'pool | live blocks | free space | µs full / empty = ratio: small block (/30, /64) | twice that | 16 times that',
  space: cidr => ({
    type: 'pool.create',
    name: 'bench',
    cidr,
    description: null,
    strategy: 'first',
  }),
  claim: cidr => block(smallPrefixLength(cidr)),
  measured: cidr => [0, 1, 4].map(bits => block(smallPrefixLength(cidr) - bits)),
}

function smallPrefixLength(cidr: string): number {
  return cidr.includes(':') ? 64 : 30
}

async function withStore<T>(work: (feeder: Feeder) => Promise<T>): Promise<T> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-flatness-'))
  const initialMembership = {
    voters: [1],
    votersOutgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  }
  const options = { directory, cachePagesBytes: 16 << 20, initialMembership }
  const store = await Store.open(options, { log: silent })
  try {
    return await work(new Feeder(store))
  } finally {
    await store.close()
    rmSync(directory, { recursive: true })
  }
}

function fill(feeder: Feeder, kind: Kind, { cidr, claims, fragmented }: Case): void {
  feeder.apply([
    { type: 'genesis', clusterId: 1, clusterUuid: 'bench', members: [] },
    kind.space(cidr),
  ])
  const allocationCount = fragmented ? claims * 2 : claims
  for (let done = 0; done < allocationCount; done += FILL_BATCH) {
    const count = Math.min(FILL_BATCH, allocationCount - done)
    feeder.apply(Array.from({ length: count }, () => kind.claim(cidr)))
  }
  if (!fragmented) return
  // Release every second allocation.
  for (let id = 1; id <= allocationCount; id += 2 * FILL_BATCH) {
    const ids = Array.from({ length: FILL_BATCH }, (_, n) => id + 2 * n).filter(
      n => n <= allocationCount,
    )
    feeder.apply(ids.map(n => ({ type: 'allocation.release', id: n, ifRevision: null }) as const))
  }
}

/** @returns µs of one allocation when full and when empty, and the median of the turns' ratios. */
function compare(full: Feeder, empty: Feeder, command: Command, inEmpty = command): string {
  const batch = (one: Command) => Array.from({ length: BATCH }, () => one)
  const turns = Array.from(
    { length: TURNS },
    () => [full.apply(batch(command)), empty.apply(batch(inEmpty))] as const,
  )
  const [fullMicros, emptyMicros] = [
    median(turns.map(turn => turn[0])),
    median(turns.map(turn => turn[1])),
  ]
  const ratio = median(turns.map(([whenFull, whenEmpty]) => whenFull / whenEmpty))
  return `${fullMicros.toFixed(1)} / ${emptyMicros.toFixed(1)} = ${ratio.toFixed(2)}`
}

async function measure(kind: Kind, scenario: Case): Promise<void> {
  await withStore(async full => {
    fill(full, kind, scenario)
    await withStore(async empty => {
      fill(empty, kind, { ...scenario, claims: 0 })
      const figures = kind.measured(scenario.cidr).map(command => compare(full, empty, command))
      const space = scenario.fragmented ? 'fragmented' : 'contiguous'
      process.stdout.write(
        `${scenario.cidr} | ${scenario.claims} | ${space} | ${figures.join(' | ')}\n`,
      )
    })
  })
}

/** Each range is half of a /24, but for the last one, which is large enough for all that is measured. */
function range(index: number): Command {
  const isLast = index === RANGES_MAX - 1
  const [first, last] = [`10.0.${index}.128`, isLast ? '10.1.255.255' : `10.0.${index}.255`]
  return { type: 'range.create', networkId: 1, vrf: '', outside: false, first, last, details: {} }
}

async function measureWithRanges(title: string, command: Command): Promise<void> {
  const scenario = { cidr: '10.0.0.0/8', claims: 0, fragmented: false }
  await withStore(async full => {
    fill(full, addresses, scenario)
    full.apply(Array.from({ length: RANGES_MAX }, (_, index) => range(index)))
    await withStore(async empty => {
      fill(empty, addresses, scenario)
      const figures = compare(full, empty, command, allocation({ count: 1 }))
      // A refusal costs less than an allocation, and must not pass for one.
      equal(full.store.reads.plan.rangesOf(1).length, RANGES_MAX)
      equal(full.store.reads.statistics(1)?.allocated, BigInt(TURNS * BATCH))
      process.stdout.write(`${title} | ${figures}\n`)
    })
  })
}

process.stdout.write('address | µs with ranges / in an empty network = ratio\n')
await measureWithRanges('from a range', allocation({ rangeId: RANGES_MAX }))
await measureWithRanges(`beside ${RANGES_MAX} ranges`, allocation({ count: 1 }))
for (const kind of [addresses, blocks]) {
  process.stdout.write(`${kind.title}\n`)
  for (const claims of FILLS) {
    for (const cidr of ['10.0.0.0/8', '2001:db8::/32']) {
      for (const fragmented of [false, true]) await measure(kind, { cidr, claims, fragmented })
    }
  }
}
