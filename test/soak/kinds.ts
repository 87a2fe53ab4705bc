// What the soak runs: the mains that take a time, and the test files that take a seed.
import type { SoakKind } from '../support/found-seeds.js'
import { canFailCalls } from '../system/disk-faults/faulty-disk.js'

export type Kind = {
  readonly name: SoakKind
  /** Its share of the time, beside the others' weights. */
  readonly weight: number
  /** Why it cannot run here. */
  readonly obstacle?: string
  /** The arguments of `node` for a run from that seed, which it also gets as IPAM_TEST_SEED. A test ignores the time. */
  args(seed: number, seconds: number): readonly string[]
  /** How many seeds a run tried, by what it printed. */
  seedCount(output: string): number
  /** The seed that failed in a run from `firstSeed`, and the line that repeats it. */
  failure(output: string, firstSeed: number): { readonly seed: number; readonly again: string }
}

/** A main that tries one seed after another, and prints `again: LINE` for one that fails. */
function main(script: string, counted: RegExp): Pick<Kind, 'seedCount' | 'failure'> {
  return {
    seedCount: output => Number(counted.exec(output)?.[1] ?? 0),
    failure(output, firstSeed) {
      const [, again, seed] = /^again: (.* --seed (\d+).*)$/m.exec(output) ?? []
      if (again !== undefined) return { seed: Number(seed), again }
      // It broke off, at this seed or a later one.
      return { seed: firstSeed, again: `${script} ${firstSeed}` }
    },
  }
}

function testFile(path: string): Pick<Kind, 'args' | 'seedCount' | 'failure'> {
  return {
    args: () => ['dist/test/runner/main.js', path],
    seedCount: () => 1,
    failure: (_, seed) => ({ seed, again: `IPAM_TEST_SEED=${seed} npm test -- ${path}` }),
  }
}

export const kinds: readonly Kind[] = [
  { name: 'kill', weight: 2, ...testFile('system/kill') },
  { name: 'stall', weight: 2, ...testFile('system/stalls') },
  {
    name: 'walk',
    weight: 3,
    args: (seed, seconds) => [
      '--enable-source-maps',
      'dist/test/ledger/walk/main.js',
      `--seed=${seed}`,
      `--minutes=${seconds / 60}`,
      '--ignore-gaps',
    ],
    ...main('npm run walk -- --minutes 60 --seed', / commands in (\d+) episodes/),
  },
  {
    name: 'simulator',
    weight: 3,
    args: (seed, seconds) => [
      'dist/test/sim/main.js',
      `--from=${seed}`,
      '--seeds=Infinity',
      `--seconds=${seconds}`,
      '--jobs=1',
    ],
    ...main('npm run simulate -- --from', /^(\d+) seeds in /m),
  },
  {
    name: 'disk-faults',
    weight: 3,
    ...(!canFailCalls && { obstacle: 'needs Linux and cc' }),
    args: (seed, seconds) => [
      'dist/test/system/disk-faults/main.js',
      `--seed=${seed}`,
      `--minutes=${seconds / 60}`,
      '--jobs=1',
    ],
    ...main('npm run disk-faults -- --seed', /^(\d+) passed, /m),
  },
  { name: 'model', weight: 3, ...testFile('ledger/model.long') },
]
