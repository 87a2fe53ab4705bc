// Measures the state machine's CPU time for an allocation behind 10,000 referenced addresses. The cases take turns, so
// that a busy machine slows all of them alike.
// npm run bench -- references
// IPAM_OLDER_STORE=…/dist/src/store/index.js compares a plain allocation with that of another build instead.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { COMMAND_VERSION, type Command, formatAddress } from '../../src/ledger/index.js'
import { Store } from '../../src/store/index.js'
import { allocate, network } from '../ledger/world.js'
import { record, zone } from '../ledger/zone-commands.js'
import { EntryMaker, genesis, membership, silentLog } from '../store/support.js'

const REFERENCES = 10_000
const BATCH_SIZE = 128
const ROUNDS = 500
const WARM_UP_ROUNDS = 100
const FIRST_ADDRESS = 0x0a000001

type Case = {
  readonly name: string
  readonly storeClass: typeof Store
  /** The distance between the referenced addresses. If it is 2, allocations lie between them. */
  readonly step?: 1 | 2
}

const olderPath = process.env.IPAM_OLDER_STORE
const plain: Case = { name: 'plain', storeClass: Store }
const cases: readonly Case[] = olderPath
  ? [{ name: 'plain, older build', storeClass: (await import(olderPath)).Store }, plain]
  : [
      plain,
      { name: 'behind consecutive references', storeClass: Store, step: 1 },
      { name: 'behind alternating references', storeClass: Store, step: 2 },
    ]

function* setUp({ step }: Case): Generator<Command> {
  const ipAt = (offset: number): string => formatAddress(4, BigInt(FIRST_ADDRESS + offset))
  yield network('10.0.0.0/12')
  if (step === undefined) return
  yield zone('corp.example')
  for (let n = 0; n < REFERENCES; n++) {
    yield record(`name-${n}`, 'A', ipAt(n * step))
    if (step === 2) yield allocate(1, { ip: ipAt(n * step + 1) })
  }
}

function cpuMicrosOf(run: () => void): number {
  const started = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(started)
  return user + system
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0

const root = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
try {
  const runs = []
  for (const [at, each] of cases.entries()) {
    const options = {
      directory: join(root, String(at)),
      cachePagesBytes: 64 << 20,
      initialMembership: membership,
    }
    const store = await each.storeClass.open(options, { log: silentLog })
    const entries = new EntryMaker()
    store.apply([entries.command(genesis, { version: COMMAND_VERSION })])
    store.apply(Array.from(setUp(each), command => entries.command(command)))
    const firstMicros = cpuMicrosOf(() => store.reads.statistics(1))
    runs.push({ ...each, store, entries, firstMicros, micros: [] as number[] })
  }
  for (let round = 0; round < ROUNDS; round++)
    for (const { store, entries, micros } of round % 2 === 0 ? runs : runs.toReversed()) {
      const batch = Array.from({ length: BATCH_SIZE }, (_, at) =>
        entries.command({ ...allocate(1), hostname: `host-${round}-${at}.example.com` }),
      )
      const cost = cpuMicrosOf(() => store.apply(batch)) / BATCH_SIZE
      if (round >= WARM_UP_ROUNDS) micros.push(cost)
    }
  const baseline = runs[0]?.micros ?? []
  for (const { name, store, step = 0, firstMicros, micros } of runs) {
    const expected = BigInt(FIRST_ADDRESS + step * REFERENCES + ROUNDS * BATCH_SIZE)
    if (store.reads.statistics(1)?.firstAvailable !== expected)
      throw new Error(`${name}: the wrong addresses were allocated.`)
    const ratio = median(micros.map((cost, round) => cost / Number(baseline[round])))
    console.log(
      `${name}: ${median(micros).toFixed(1)} us CPU per allocation, ratio ${ratio.toFixed(3)}, first search ${(firstMicros / 1000).toFixed(1)} ms`,
    )
    await store.close()
  }
} finally {
  rmSync(root, { recursive: true, force: true })
}
