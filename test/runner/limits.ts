// Fails a run in which a file took far more CPU time than it may. A budget that only warns is soon exceeded.
import type { Cost, Durations } from './durations.js'
import { Imports } from './imports.js'
import { CPU_SECONDS_MAX, LIMIT_EXCEPTIONS, nameOf, tierOf } from './tiers.js'

export type Excess = { readonly file: string; readonly message: string }

/** Two runs on one machine differ by a factor of up to 1.6. */
const TOLERANCE = 2
/** What the first file of a process may spend on loading modules. */
const LOADING_SECONDS = 8
/** Fewer or shorter files say too little about the speed of the machine. */
const COMPARED_FILES_MIN = 20
const COMPARED_SECONDS_MIN = 0.5
/** A file that imports one of these modules starts real nodes or a simulator. */
const NODES_OR_SIMULATOR = /\/(support\/(processes|sim-clock)|src\/node\/open-node)\.js$/

export const CURE = [
  'Build an expensive state once, or share one node among the tests of the file.',
  'Run repetitions and further variants only at full depth, with test/support/depth.ts.',
  'If the file cannot be made faster, name it *.release.test.ts, or list it with a reason in test/runner/tiers.ts.',
]

/** The limits apply to the quick and long tiers, at normal depth. */
export function findExcesses(costs: readonly Cost[], recorded: Durations): Excess[] {
  const factor = TOLERANCE * slownessOfMachine(costs, recorded)
  const imports = new Imports()
  return costs.flatMap(({ file, cpuMs, isFirst }) => {
    const seconds = cpuMs / 1000 - (isFirst ? LOADING_SECONDS : 0)
    if (tierOf(file) === 'release' || seconds <= factor * CPU_SECONDS_MAX.plain) return []
    const limit = limitOf(file, imports)
    if (seconds <= factor * limit) return []
    const took = `${nameOf(file)} took ${(cpuMs / 1000).toFixed(1)} CPU seconds`
    return { file, message: `${took}, more than twice its limit of ${limit}` }
  })
}

function limitOf(file: string, imports: Imports): number {
  const [listed] = LIMIT_EXCEPTIONS.flatMap(({ cpuSeconds }) => cpuSeconds[nameOf(file)] ?? [])
  if (listed !== undefined) return listed
  const startsNodes = imports.of(file).some(path => NODES_OR_SIMULATOR.test(path))
  return startsNodes ? CPU_SECONDS_MAX.withNodes : CPU_SECONDS_MAX.plain
}

/**
 * On a slow machine every file is slow, and no test is to blame. So the limits grow by the median ratio of this run's
 * times to the recorded ones. They never shrink.
 */
function slownessOfMachine(costs: readonly Cost[], recorded: Durations): number {
  const ratios = costs
    .flatMap(({ file, cpuMs }) => {
      const [seconds = 0] = recorded[nameOf(file)] ?? []
      return seconds >= COMPARED_SECONDS_MIN ? cpuMs / 1000 / seconds : []
    })
    .sort((a, b) => a - b)
  if (ratios.length < COMPARED_FILES_MIN) return 1
  return Math.max(1, ratios[ratios.length >> 1] ?? 1)
}
