// Tests the simulator and the random walk themselves: each must find every bug that is planted for it. Run this after
// changing either, to see that it has not become blind.
import { plantedBugs } from '../ledger/walk/undo/planted-bugs.js'
import { mutations } from '../sim/mutations/mutations.js'
import type { SoakDependencies } from './soak.js'

type Search = {
  readonly name: string
  /** The arguments of `node`. */
  readonly args: readonly string[]
  /** Whether the line that reports the finding shows that the bug was found. */
  readonly accepts: (finding: string) => boolean
}

const SEEDS_MAX = 200
/** Failures of the planted edit itself, or of the simulator's process. They do not count as finding the bug. */
const BROKEN_RUN =
  /^FOUND: (its process ended|the simulation did not finish)|ReferenceError|SyntaxError|is not a function/

export const searches: readonly Search[] = [
  ...mutations.map(({ name, foundAt, foundIn = 'main' }) => ({
    name,
    args: [
      'dist/test/sim/main.js',
      `--mutation=${name}`,
      `--from=${foundAt}`,
      `--seeds=${SEEDS_MAX}`,
      `--scenario=${foundIn}`,
      '--jobs=1',
    ],
    accepts: (finding: string) => !BROKEN_RUN.test(finding),
  })),
  ...plantedBugs.map(({ name, finding: expected }) => ({
    name,
    args: ['dist/test/ledger/walk/undo/walk-with-bug.js', name],
    accepts: (finding: string) => expected.test(finding),
  })),
]

/** @param jobs how many searches run at a time @returns whether every bug was found */
export async function searchPlanted(
  chosen: readonly Search[],
  jobs: number,
  { run, print }: Pick<SoakDependencies, 'run' | 'print'>,
): Promise<boolean> {
  const waiting = [...chosen]
  const missed: Search[] = []
  async function work(): Promise<void> {
    for (let search = waiting.shift(); search !== undefined; search = waiting.shift()) {
      const { output } = await run(search.args, 1)
      const finding = /^FOUND\b.*/m.exec(output)?.[0]
      const again = /^again: .*/m.exec(output)?.[0]
      if (finding === undefined || again === undefined || !search.accepts(finding)) {
        missed.push(search)
        print(`${search.name}: NOT FOUND; ${finding ?? 'nothing failed'}`)
      } else print(`${search.name}: ${finding}\n  ${again}`)
    }
  }
  await Promise.all(Array.from({ length: jobs }, work))
  print(`\nplanted: ${chosen.length - missed.length} of ${chosen.length} bugs found`)
  for (const { args } of missed) print(`again: node ${args.join(' ')}`)
  return missed.length === 0
}
