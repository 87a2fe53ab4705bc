// Compares the state machine's CPU time for one command in several states. The cases take turns, so that a busy machine
// slows all of them alike.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { COMMAND_VERSION, type Command } from '../../src/ledger/index.js'
import { type Reads, Store } from '../../src/store/index.js'
import { EntryMaker, genesis, membership, silentLog } from '../store/support.js'

const BATCH_SIZE = 128
const ROUNDS = 500
const WARM_UP_ROUNDS = 100

export type Case = {
  readonly name: string
  readonly storeClass?: typeof Store
  readonly setUp: Iterable<Command>
  /** Whether the state is what that many measured commands should leave. */
  readonly isRight: (reads: Reads, count: number) => boolean
}

export type Workload = {
  /** The first search for a free value, which may build a cache. */
  readonly search: (reads: Reads) => unknown
  readonly commandOf: (round: number, index: number) => Command
}

/** Prints a line for each case, with its ratio to the first. */
export async function compareInTurns(
  cases: readonly Case[],
  { search, commandOf }: Workload,
): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
  try {
    const runs = []
    for (const [at, each] of cases.entries()) {
      const options = {
        directory: join(root, String(at)),
        cachePagesBytes: 64 << 20,
        initialMembership: membership,
      }
      const store = await (each.storeClass ?? Store).open(options, { log: silentLog })
      const entries = new EntryMaker()
      store.apply([entries.command(genesis, { version: COMMAND_VERSION })])
      store.apply(Array.from(each.setUp, command => entries.command(command)))
      const firstMicros = cpuMicrosOf(() => search(store.reads))
      runs.push({ ...each, store, entries, firstMicros, micros: [] as number[] })
    }
    for (let round = 0; round < ROUNDS; round++)
      for (const { store, entries, micros } of round % 2 === 0 ? runs : runs.toReversed()) {
        const batch = Array.from({ length: BATCH_SIZE }, (_, at) =>
          entries.command(commandOf(round, at)),
        )
        const cost = cpuMicrosOf(() => store.apply(batch)) / BATCH_SIZE
        if (round >= WARM_UP_ROUNDS) micros.push(cost)
      }
    const baseline = runs[0]?.micros ?? []
    for (const { name, store, isRight, firstMicros, micros } of runs) {
      if (!isRight(store.reads, ROUNDS * BATCH_SIZE))
        throw new Error(`${name}: the wrong values were allocated.`)
      const ratio = median(micros.map((cost, round) => cost / Number(baseline[round])))
      console.log(
        `${name}: ${median(micros).toFixed(1)} us CPU per allocation, ratio ${ratio.toFixed(3)}, first search ${(firstMicros / 1000).toFixed(1)} ms`,
      )
      await store.close()
    }
  } finally {
    rmSync(root, { recursive: true, force: true })
  }
}

function cpuMicrosOf(run: () => void): number {
  const started = process.cpuUsage()
  run()
  const { user, system } = process.cpuUsage(started)
  return user + system
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0
}
