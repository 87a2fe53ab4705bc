// Runs many seeds, several at a time, and sums their counters. Output is printed in seed order.
import { type SeedReport, Totals } from './report.js'
import type { SeedRunner } from './runner.js'

export type SimulateOptions = {
  /** The first seed; the others follow it. */
  readonly from: number
  readonly seeds: number
  /** No further seed is started after this many seconds; null = no limit. */
  readonly secondsMax: number | null
  /** Each runs one seed at a time. */
  readonly runners: readonly SeedRunner[]
  readonly showsTrace: boolean
  /** The command that replays a seed, without `--seed`. */
  readonly command: string
  readonly print: (line: string) => void
}

export type Summary = {
  readonly seeds: number
  /** The lowest seed that found a bug (a "finding"). The run stops there. */
  readonly failedSeed: number | null
  readonly totals: Totals
}

/** How many trace lines of a failing seed are printed. A replay prints them all. */
const TRACE_SHOWN = 60

export async function simulate(options: SimulateOptions): Promise<Summary> {
  const { from, seeds, secondsMax, runners, print } = options
  const startedMs = performance.now()
  const secondsPassed = () => (performance.now() - startedMs) / 1000
  const totals = new Totals()
  const reports = new Map<number, SeedReport>()
  print(`seeds from ${from} on`)
  let begun = 0
  let done = 0
  let failedSeed: number | null = null
  /** Processes finished reports in seed order, up to the first failure. */
  const processReports = (): void => {
    for (let next = reports.get(done); next !== undefined; next = reports.get(done)) {
      if (failedSeed !== null) return
      reports.delete(done)
      done += 1
      totals.add(next)
      if (options.showsTrace) for (const line of next.trace) print(line)
      if (next.findings.length === 0) continue
      failedSeed = next.seed
      printFailure(next, options)
    }
  }
  let isFailing = false
  const runAll = async (runner: SeedRunner): Promise<void> => {
    while (begun < seeds && !isFailing && secondsPassed() < (secondsMax ?? Infinity)) {
      const offset = begun++
      const report = await runner.run(from + offset)
      isFailing ||= report.findings.length > 0
      reports.set(offset, report)
      processReports()
    }
  }
  await Promise.all(runners.map(runAll))
  for (const runner of runners) runner.close()
  const rate = done / secondsPassed()
  print(`${done} seeds in ${secondsPassed().toFixed(1)} s, ${rate.toFixed(2)} seeds/s`)
  for (const line of totals.lines()) print(line)
  return { seeds: done, failedSeed, totals }
}

function printFailure({ seed, findings, trace }: SeedReport, options: SimulateOptions): void {
  const { print, showsTrace, command } = options
  if (!showsTrace) for (const line of trace.slice(-TRACE_SHOWN)) print(line)
  for (const finding of findings) print(`FOUND: ${finding}`)
  print(`again: ${command} --seed ${seed}`)
}
