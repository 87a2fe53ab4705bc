// Which test files run, and which of them share a process.
import { readdirSync } from 'node:fs'

/** Slow by nature: simulations, tests that kill real processes, and acceptance tests of the API documents. */
const LONG = /^(acceptance|sim|system)\/|\.long$/
/** These take minutes, so they start first: otherwise one of them would run alone at the end. */
const LONGEST = /^(sim\/mutations|system\/(install|prepare))/
const FILES_PER_PROCESS_MAX = 24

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

/** One list of files for each process. Long files run alone; quick ones share with others of their top-level folder. */
export function groupFiles(files: readonly string[]): string[][] {
  const rank = (file: string) => (LONGEST.test(nameOf(file)) ? 0 : 1)
  const alone = files
    .filter(isLong)
    .sort((a, b) => rank(a) - rank(b))
    .map(file => [file])
  const folders = new Map<string, string[]>()
  for (const file of files.filter(file => !isLong(file))) {
    const folder = nameOf(file).split('/')[0] ?? ''
    folders.set(folder, [...(folders.get(folder) ?? []), file])
  }
  // Small groups last, so that all processes finish at about the same time.
  const shared = [...folders.values()].flatMap(inEqualParts).sort((a, b) => b.length - a.length)
  return [...alone, ...shared]
}

function inEqualParts(files: readonly string[]): string[][] {
  const parts = Math.ceil(files.length / FILES_PER_PROCESS_MAX)
  return Array.from({ length: parts }, (_, n) => {
    const from = Math.floor((n * files.length) / parts)
    return files.slice(from, Math.floor(((n + 1) * files.length) / parts))
  })
}
