// Shares time and processors between kinds of random test, each run on a new seed, and reports what they found.
import type { Kind } from './kinds.js'

export type Ended = { readonly ok: boolean; readonly output: string }

export type SoakOptions = {
  readonly kinds: readonly Kind[]
  /** After so long, only kinds that have not run yet are started. */
  readonly seconds: number
  /** How many run at a time. */
  readonly jobs: number
}

export type SoakDependencies = {
  readonly run: (args: readonly string[], seed: number) => Promise<Ended>
  readonly newSeed: () => number
  readonly nowSeconds: () => number
  readonly print: (line: string) => void
}

type Account = {
  readonly kind: Kind
  running: number
  runs: number
  seeds: number
  seconds: number
  /** The first; the kind is not started again, as it would mostly find the same. */
  failure: ReturnType<Kind['failure']> | null
}

const OUTPUT_LINES_SHOWN = 150
/** A shorter run would be over before its first seed. */
const RUN_SECONDS_MIN = 5

/** @returns whether nothing failed */
export async function soak(options: SoakOptions, dependencies: SoakDependencies): Promise<boolean> {
  const { kinds, seconds, jobs } = options
  const { run, newSeed, nowSeconds, print } = dependencies
  const endSeconds = nowSeconds() + seconds
  const accounts = kinds.filter(kind => kind.obstacle === undefined).map(newAccount)
  const weightSum = accounts.reduce((sum, { kind }) => sum + kind.weight, 0)

  async function runOnce(account: Account): Promise<void> {
    const { kind } = account
    const seed = newSeed()
    const startSeconds = nowSeconds()
    const share = (seconds * jobs * kind.weight) / weightSum
    const allowed = Math.max(RUN_SECONDS_MIN, Math.min(share, endSeconds - startSeconds))
    print(`${kind.name}: from seed ${seed}`)
    account.runs += 1
    account.running += 1
    const { ok, output } = await run(kind.args(seed, allowed), seed)
    account.running -= 1
    account.seconds += nowSeconds() - startSeconds
    account.seeds += kind.seedCount(output)
    if (ok) return
    account.failure ??= kind.failure(output, seed)
    print(`${kind.name} FAILED:`)
    for (const line of output.trimEnd().split('\n').slice(-OUTPUT_LINES_SHOWN)) print(`  ${line}`)
  }

  async function work(): Promise<void> {
    const next = () => chooseNext(accounts, nowSeconds() < endSeconds)
    for (let account = next(); account !== undefined; account = next()) await runOnce(account)
  }

  await Promise.all(Array.from({ length: jobs }, work))
  print('')
  for (const { name, obstacle } of kinds) if (obstacle) print(`${name}: not run, ${obstacle}`)
  for (const line of reportLines(accounts)) print(line)
  return accounts.every(({ failure }) => failure === null)
}

function newAccount(kind: Kind): Account {
  return { kind, running: 0, runs: 0, seeds: 0, seconds: 0, failure: null }
}

/** Among those with the fewest runs under way, the one that is furthest behind its share. */
function chooseNext(accounts: readonly Account[], isTimeLeft: boolean): Account | undefined {
  const used = ({ seconds, kind }: Account) => seconds / kind.weight
  return accounts
    .filter(({ runs, failure }) => failure === null && (isTimeLeft || runs === 0))
    .sort((a, b) => a.running - b.running || used(a) - used(b))[0]
}

function reportLines(accounts: readonly Account[]): string[] {
  const figures = accounts.map(({ kind, seeds, seconds, failure }) => {
    const tried = `${seeds} ${seeds === 1 ? 'seed' : 'seeds'} in ${Math.round(seconds)} s`
    return `${kind.name}: ${tried}, ${failure === null ? 'nothing found' : 'FAILED'}`
  })
  const failures = accounts.flatMap(({ kind, failure }) =>
    failure === null
      ? []
      : [
          `again: ${failure.again}`,
          `  With the fix, add ${failure.seed} to '${kind.name}' in test/support/found-seeds.ts.`,
        ],
  )
  return [...figures, ...failures]
}
