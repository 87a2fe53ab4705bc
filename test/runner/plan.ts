// Which test files run, and which of them share a process.
import { readdirSync } from 'node:fs'

/** Slow by nature: simulations, large data, real processes and browsers, and acceptance tests of the API documents. */
const LONG = /^(acceptance|sim|system)\/|\.long$/
/** These take longest, so each has its own process and starts first: otherwise one would run alone at the end. */
const LONGEST =
  /^(sim\/|system\/(install|prepare|snapshot)|web\/(addresses|api-pages|console)\.long)/
/**
 * These flood three nodes and expect no election. Beside other tests, the leader waits longer for a processor than the
 * election timeout allows.
 */
const ALONE = ['dhcp/crowd.long', 'dns/flood.long']
/** The tests that compare with a recording, a generated page or generated types. */
export const RECORDINGS: readonly string[] = [
  'cli/recorded-outputs.long',
  'cli/transcript',
  'client/generated',
  'config/example',
  'config/options-page',
  'costs/costs.long',
  'dhcp/sites/sites.long',
  'http/recorded-answers.long',
  'ledger/command-table',
  'shape/error-codes',
  'store/golden-log.long',
]
const QUICK_FILES_PER_GROUP_MIN = 30

/** Which tests to run: the quick ones, the long ones, or those under `paths`. */
export type Choice = {
  readonly quick: boolean
  readonly long: boolean
  /** Those of `RECORDINGS`, however long. */
  readonly recordings?: boolean
  /** Path prefixes from the command line. They select long tests too. */
  readonly paths: readonly string[]
}

/** `dist/test/ledger/pools.test.js` and `test/ledger/features/pools/pools.test.ts` are both `ledger/pools`. */
const nameOf = (path: string) =>
  path.replace(/^(\.\/)?(dist\/)?test(\/|$)/, '').replace(/\.test(\.[jt]s)?$/, '')

export const isLong = (file: string): boolean => LONG.test(nameOf(file))

/** Sorted paths of the compiled test files. Derived from test/, as dist/ may still hold deleted ones. */
export function findTestFiles(): string[] {
  return readdirSync('test', { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.test.ts'))
    .map(path => `dist/test/${path.replace(/ts$/, 'js')}`)
    .sort()
}

export function chooseFiles(
  files: readonly string[],
  { quick, long, recordings, paths }: Choice,
): string[] {
  const wanted = paths.map(nameOf)
  return files.filter(file => {
    const name = nameOf(file)
    if (wanted.length > 0) return wanted.some(part => name.startsWith(part))
    if (recordings && RECORDINGS.includes(name)) return true
    return isLong(file) ? long : quick
  })
}

/** The groups of one round run side by side. A round begins when the one before it has ended. */
export function planRounds(files: readonly string[], workerCount: number): string[][][] {
  const alone = files.filter(file => ALONE.includes(nameOf(file)))
  const others = files.filter(file => !alone.includes(file))
  return [...alone.map(file => [[file]]), groupFiles(others, workerCount)]
}

/** One list of files for each process, in the order in which to start them. */
export function groupFiles(files: readonly string[], workerCount: number): string[][] {
  const isLongest = (file: string) => LONGEST.test(nameOf(file))
  const long = files.filter(file => isLong(file) && !isLongest(file))
  const quick = files.filter(file => !isLong(file))
  return [
    ...files.filter(isLongest).map(file => [file]),
    ...inShrinkingGroups(long, workerCount, 1),
    ...inShrinkingGroups(quick, workerCount, QUICK_FILES_PER_GROUP_MIN),
  ]
}

/**
 * Each process loads and optimizes the same code again, so the first groups are large. The last are small, so that all
 * workers finish at about the same time.
 */
function inShrinkingGroups(
  files: readonly string[],
  workerCount: number,
  sizeMin: number,
): string[][] {
  const left = [...files]
  const groups: string[][] = []
  while (left.length > 0) {
    const size = Math.max(sizeMin, Math.ceil(left.length / (2 * workerCount)))
    groups.push(left.splice(0, size))
  }
  return groups
}
