// The recorded time of each test file. It decides which files start first, and how the shards are balanced.
import { readFileSync, writeFileSync } from 'node:fs'
import { nameOf } from './tiers.js'

export type Cost = {
  readonly file: string
  readonly wallMs: number
  readonly cpuMs: number
  /** The first file of a process also pays for loading the modules that the later files share. */
  readonly isFirst: boolean
}

export type Duration = readonly [cpuSeconds: number, wallSeconds: number]
/** By the name of the test file. */
export type Durations = Readonly<Record<string, Duration>>
export type Depth = 'normal' | 'full'

const PATH = 'test/runner/durations.json'

/** A file that has no time at this depth gets its time at the other depth. */
export function readDurations(depth: Depth): Durations {
  const { normal, full } = readBothDepths()
  return depth === 'full' ? { ...normal, ...full } : { ...full, ...normal }
}

/** Replaces the times of the files that ran, and drops those of files that no longer exist. */
export function writeDurations(
  depth: Depth,
  costs: readonly Cost[],
  allFiles: readonly string[],
): void {
  const recorded = readBothDepths()
  const seconds = (ms: number): number => Math.round(ms / 100) / 10
  for (const { file, cpuMs, wallMs } of costs)
    recorded[depth][nameOf(file)] = [seconds(cpuMs), seconds(wallMs)]
  // One line for each file keeps the diff readable.
  const sections = Object.entries(recorded).map(([section, durations]) => {
    const lines = allFiles
      .map(nameOf)
      .filter(name => name in durations)
      .map(name => `    "${name}": [${durations[name]?.join(', ')}]`)
    return `  "${section}": {\n${lines.join(',\n')}\n  }`
  })
  writeFileSync(PATH, `{\n${sections.join(',\n')}\n}\n`)
}

function readBothDepths(): Record<Depth, Record<string, Duration>> {
  return JSON.parse(readFileSync(PATH, 'utf8'))
}
