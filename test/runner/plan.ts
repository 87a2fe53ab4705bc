// Which test files run, and which of them share a process.
import { readdirSync } from 'node:fs'

/** Long by nature: real processes that are killed, simulated years, documents worked through. */
const LONG = /^(acceptance|sim|system)\/|\.long$/
const FILES_PER_PROCESS_MAX = 24

export type Choice = {
  readonly quick: boolean
  readonly long: boolean
  /** Beginnings of paths, as a person types them. They choose long files too. */
  readonly paths: readonly string[]
}

/** `dist/test/ledger/pools.test.js` and `test/ledger/pools.test.ts` are both `ledger/pools`. */
const nameOf = (path: string) =>
  path.replace(/^(\.\/)?(dist\/)?test(\/|$)/, '').replace(/\.test(\.[jt]s)?$/, '')

export const isLong = (file: string): boolean => LONG.test(nameOf(file))

/** Compiled test files, as paths from the project's root, in order. What lost its source is still in dist/, and left out. */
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

/** One list of files for each process. Long files run alone; quick ones share with others of their room. */
export function groupFiles(files: readonly string[]): string[][] {
  const alone = files.filter(isLong).map(file => [file])
  const rooms = new Map<string, string[]>()
  for (const file of files.filter(file => !isLong(file))) {
    const room = nameOf(file).split('/')[0] ?? ''
    rooms.set(room, [...(rooms.get(room) ?? []), file])
  }
  // Small groups last, so that no processor waits long for the other at the end.
  const shared = [...rooms.values()].flatMap(inEqualParts).sort((a, b) => b.length - a.length)
  return [...alone, ...shared]
}

function inEqualParts(files: readonly string[]): string[][] {
  const parts = Math.ceil(files.length / FILES_PER_PROCESS_MAX)
  return Array.from({ length: parts }, (_, n) => {
    const from = Math.floor((n * files.length) / parts)
    return files.slice(from, Math.floor(((n + 1) * files.length) / parts))
  })
}
