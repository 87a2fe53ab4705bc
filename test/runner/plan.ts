// Chooses the test files of a run, and decides which of them run in parallel.
import { readdirSync, readFileSync } from 'node:fs'
import type { Duration, Durations } from './durations.js'
import { groupOf, nameOf, tierOf } from './tiers.js'

export type TestFile = {
  /** The path of the compiled file. */
  readonly path: string
  readonly source: string
}

/** A file runs if it passes every filter. An empty list filters nothing. */
export type Choice = {
  /** Names of tiers and groups. */
  readonly only?: readonly string[]
  /** Path prefixes, such as `ledger/core`. */
  readonly paths?: readonly string[]
  /** Path prefixes of the files to leave out. */
  readonly except?: readonly string[]
  /** Only the files that compare with a recording, a generated page or generated types. */
  readonly recordings?: boolean
}

/** Its workers take the files in this order. A round begins when the one before it has ended. */
export type Round = { readonly files: readonly string[]; readonly workerCount: number }

/** First line of a test that fails if it has to wait for a CPU, such as one that floods a cluster. */
const RUNS_ALONE = '// Runs alone: '
/** Assumed for a file that has no recorded time, so that it does not start last. */
const UNKNOWN: Duration = [5, 10]
const CAN_RECORD = /support\/(recording|generated-page)\.js/
const HAS_FULL_DEPTH = /\b(cases|runs|isDeep|atFullDepth)\b.* from '.*\/depth\.js'/

/** Sorted by path. Derived from test/, as dist/ may still hold deleted files. */
export function findTestFiles(): TestFile[] {
  return readdirSync('test', { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.test.ts'))
    .sort()
    .map(path => ({
      path: `dist/test/${path.replace(/ts$/, 'js')}`,
      source: readFileSync(`test/${path}`, 'utf8'),
    }))
}

/** The release tier also repeats the files of other tiers that have more cases at full depth. */
export function chooseFiles(
  files: readonly TestFile[],
  { only = [], paths = [], except = [], recordings = false }: Choice,
): TestFile[] {
  return files.filter(({ path, source }) => {
    const isUnder = (prefix: string): boolean => nameOf(path).startsWith(nameOf(prefix))
    if (except.some(isUnder)) return false
    if (paths.length > 0 && !paths.some(isUnder)) return false
    if (recordings && !CAN_RECORD.test(source)) return false
    if (only.includes('release') && HAS_FULL_DEPTH.test(source)) return true
    return only.length === 0 || only.includes(tierOf(path)) || only.includes(groupOf(path))
  })
}

/**
 * Each file, from the most expensive on, goes to the shard that has the least CPU time so far.
 * @param shard such as `1/3`
 * @returns null if `shard` is invalid
 */
export function shardOf(
  files: readonly TestFile[],
  shard: string,
  durations: Durations,
): TestFile[] | null {
  const [number = 0, count = 0] = /^\d+\/\d+$/.test(shard) ? shard.split('/').map(Number) : []
  if (number < 1 || number > count) return null
  // The recorded times are rounded, and even the shortest file costs something.
  const cpuOf = ({ path }: TestFile): number => (durations[nameOf(path)] ?? UNKNOWN)[0] + 0.05
  const totals = new Array<number>(Math.min(count, files.length)).fill(0)
  return files
    .toSorted((a, b) => cpuOf(b) - cpuOf(a))
    .filter(file => {
      const least = Math.min(...totals)
      const index = totals.indexOf(least)
      totals[index] = least + cpuOf(file)
      return index === number - 1
    })
}

/** The longest files start first, so that all workers finish at about the same time. */
export function planRounds(
  files: readonly TestFile[],
  cpuCount: number,
  durations: Durations,
): Round[] {
  const wallOf = ({ path }: TestFile): number => (durations[nameOf(path)] ?? UNKNOWN)[1]
  const alone = files.filter(({ source }) => source.startsWith(RUNS_ALONE))
  const others = files.filter(file => !alone.includes(file)).sort((a, b) => wallOf(b) - wallOf(a))
  const rounds = [
    { files: alone.map(({ path }) => path), workerCount: 1 },
    // Tests wait for timers, disks and other processes, so there are more workers than CPUs.
    { files: others.map(({ path }) => path), workerCount: cpuCount + 1 },
  ]
  return rounds.filter(round => round.files.length > 0)
}
