// Which test files run, and which of them share a process.
import { readdirSync } from 'node:fs'

/** Slow by nature: simulations, tests that kill real processes, and acceptance tests of the API documents. */
const LONG = /^(acceptance|sim|system)\/|\.long$/
/** These take longest, so they start first: otherwise one of them would run alone at the end. */
const LONGEST = /^(sim\/|system\/(install|prepare|snapshot)|web\/(addresses|api-pages|console))/
const FILES_PER_GROUP_MIN = 12

/** Which tests to run: the quick ones, the long ones, or those under `paths`. */
export type Choice = {
  readonly quick: boolean
  readonly long: boolean
  /** Path prefixes from the command line. They select long tests too. */
  readonly paths: readonly string[]
}

/** `dist/test/ledger/pools.test.js` and `test/ledger/pools.test.ts` are both `ledger/pools`. */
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

export function chooseFiles(files: readonly string[], { quick, long, paths }: Choice): string[] {
  const wanted = paths.map(nameOf)
  return files.filter(file => {
    const name = nameOf(file)
    if (wanted.length > 0) return wanted.some(part => name.startsWith(part))
    return isLong(file) ? long : quick
  })
}

/** One list of files for each process, in the order in which to start them. Long files run alone. */
export function groupFiles(files: readonly string[], workerCount: number): string[][] {
  const rank = (file: string) => (LONGEST.test(nameOf(file)) ? 0 : 1)
  const alone = files
    .filter(isLong)
    .sort((a, b) => rank(a) - rank(b))
    .map(file => [file])
  const quick = files.filter(file => !isLong(file))
  return [...alone, ...inShrinkingGroups(quick, workerCount)]
}

/**
 * Each process loads and optimizes the same code again, so the first groups are large. The last are small, so that all
 * workers finish at about the same time.
 */
function inShrinkingGroups(files: readonly string[], workerCount: number): string[][] {
  const left = [...files]
  const groups: string[][] = []
  while (left.length > 0) {
    const size = Math.max(FILES_PER_GROUP_MIN, Math.ceil(left.length / (2 * workerCount)))
    groups.push(left.splice(0, size))
  }
  return groups
}
