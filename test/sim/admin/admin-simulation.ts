// Runs one random sequence of restores, recoveries, clones and failures against the split-brain protection.
import type { SeedReport } from '../report.js'
import { Commands } from './commands.js'
import { firstDisks } from './disk.js'
import { ADDRESSES, Mishaps } from './mishaps.js'
import { Repair } from './repair.js'
import { World } from './world.js'

const MACHINES = ['A', 'B', 'C', 'D', 'E']
/** Short sequences give short traces for simple bugs. */
const STEP_COUNTS = [2, 4, 8, 12, 20]
const PAUSE_SECONDS = [0, 1, 2, 4, 12, 20]
/** Wiped nodes found new clusters in these seeds of every 20. The seeds that tests name for other bugs are not among them. */
const FOUNDER_SEEDS = [10, 11, 12, 13, 14]

export class AdminSimulation {
  readonly #world: World

  constructor(readonly seed: number) {
    this.#world = new World(seed)
  }

  async run(): Promise<SeedReport> {
    const { findings, trace, counts } = this.#world
    await this.#simulate().catch((error: Error) => findings.report(error.stack ?? error.message))
    return { seed: this.seed, findings: findings.list, trace: trace.lines, ...counts }
  }

  async #simulate(): Promise<void> {
    const world = this.#world
    const commands = new Commands(world)
    const hasFounders = FOUNDER_SEEDS.includes(this.seed % 20)
    const mishaps = new Mishaps(world, commands, hasFounders)
    world.hasStalls = this.seed % 3 === 1
    this.#createMachines()
    commands.start(world.machines)
    await world.run(5)
    for (let left = world.pick(STEP_COUNTS) ?? 0; left > 0 && !world.findings.any; left--) {
      mishaps.step()
      await world.run(world.pick(PAUSE_SECONDS) ?? 0)
    }
    if (!world.findings.any) await new Repair(world, commands).run()
  }

  #createMachines(): void {
    const hasNonVoters = [1, 3].includes(this.seed % 10)
    const world = this.#world
    const nodeCount = world.chance(hasNonVoters ? 0.5 : 0.85) ? 3 : 5
    const voterCount = hasNonVoters ? nodeCount - 2 : nodeCount
    const disks = firstDisks(world, ADDRESSES.slice(0, nodeCount), voterCount)
    const isBehindNat = world.chance(0.2)
    if (isBehindNat) {
      world.count('faults', 'NAT without hairpinning')
      world.trace.add('network', 'no machine can reach its own address')
    }
    for (const [index, name] of MACHINES.entries()) {
      const address = ADDRESSES[index] as string
      const disk = disks[index] ?? null
      world.machines.push({
        name,
        address,
        configuredAddress: address,
        configuredPeers: [],
        isBehindNat,
        disk,
        daemon: null,
      })
    }
  }
}
