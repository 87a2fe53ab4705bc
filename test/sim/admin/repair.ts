// Ends a sequence: the administrator follows the nodes' instructions, one at a time, until none is left. Where an
// instruction offers a choice, the seed decides.
import type { Commands } from './commands.js'
import type { Daemon } from './daemon.js'
import { compareLogs } from './disk.js'
import type { Machine, World } from './world.js'

const INSTRUCTIONS_MAX = 25
/** Longer than a node waits at its start, and than it remembers another cluster. */
const SETTLE_SECONDS = 18

export class Repair {
  readonly #world: World
  readonly #commands: Commands

  constructor(world: World, commands: Commands) {
    this.#world = world
    this.#commands = commands
  }

  async run(): Promise<void> {
    const world = this.#world
    world.trace.add(
      'admin',
      'repairs the network and the configurations, and follows the instructions',
    )
    world.heal()
    world.hasStalls = false
    for (const machine of world.machines) {
      if (machine.configuredAddress !== machine.address) world.stop(machine)
      machine.configuredAddress = machine.address
    }
    this.#commands.start(world.machines)
    if (world.daemons.length === 0) return world.count('events', 'no usable disk is left')
    for (let count = 0; count < INSTRUCTIONS_MAX; count++) {
      await world.run(SETTLE_SECONDS)
      if (world.findings.any) return
      if (!this.#followInstruction()) return this.#checkResult()
    }
    world.findings.report(`the instructions never end: ${world.daemons.join(', ')}`)
  }

  /** @returns false if there is nothing to do */
  #followInstruction(): boolean {
    const daemons = this.#world.shuffled(this.#world.daemons)
    return (
      daemons.some(
        daemon =>
          this.#handleStop(daemon) || this.#handleCopy(daemon) || this.#handleSplitBrain(daemon),
      ) ||
      daemons.some(daemon => this.#handleNoLeader(daemon)) ||
      this.#endUnreportedCluster()
    )
  }

  #handleStop({ machine, disk, clusterUuid }: Daemon): boolean {
    const { stoppedBy } = disk.identity
    if (stoppedBy === undefined) return false
    const others = this.#machinesOf(stoppedBy.clusterUuid)
    const leader = others.find(({ daemon }) => daemon?.isLeader)?.daemon
    if (leader && this.#world.chance(0.6)) {
      this.#follow('join the cluster that serves', machine)
      this.#countOutdatedAdvice(stoppedBy.working?.replaces, leader)
      this.#commands.wipe(machine)
      this.#commands.join(machine, leader, (stoppedBy.working ?? stoppedBy.sibling)?.freeId)
    } else {
      this.#follow('stop the other cluster and resume', machine)
      this.#commands.stop(others)
      for (const each of this.#machinesOf(clusterUuid)) this.#commands.resume(each)
    }
    return true
  }

  #countOutdatedAdvice(nodeId: number | undefined, leader: Daemon): void {
    if ([leader, ...leader.raftPeers()].some(member => member.nodeId === nodeId))
      this.#world.count('events', 'the printed commands would replace a healthy member')
  }

  #handleCopy(daemon: Daemon): boolean {
    if (daemon.describe().activity !== 'copy') return false
    const { dataUuid } = daemon.disk.identity
    const isTwin = ({ nodeId, clusterUuid, disk }: Daemon): boolean =>
      nodeId === daemon.nodeId &&
      (clusterUuid === daemon.clusterUuid || disk.identity.dataUuid === dataUuid)
    const hasTwin = this.#world.daemons.some(other => other !== daemon && isTwin(other))
    this.#follow(hasTwin ? 'stop the copy' : 'restart the original', daemon.machine)
    if (hasTwin) this.#commands.stop([daemon.machine])
    else this.#commands.restart([daemon.machine])
    return true
  }

  #handleSplitBrain(daemon: Daemon): boolean {
    if (!daemon.serves) return false
    const others = daemon.reportedClusters().flatMap(clusterUuid => this.#machinesOf(clusterUuid))
    if (others.length === 0) return false
    this.#follow('stop one of two clusters', daemon.machine)
    this.#commands.stop(others)
    return true
  }

  #handleNoLeader({ machine, serves, clusterUuid }: Daemon): boolean {
    if (serves) return false
    const [leader] = this.#world.leaders
    if (leader !== undefined) {
      this.#follow('replace a node without a leader', machine)
      this.#commands.wipe(machine)
      this.#commands.join(machine, leader)
      return true
    }
    const survivors = this.#world.daemons.filter(daemon => daemon.clusterUuid === clusterUuid)
    const newest = survivors.reduce((best, each) =>
      compareLogs(each.disk, best.disk) > 0 ? each : best,
    )
    this.#follow('recover after the loss of the quorum', newest.machine)
    this.#commands.stop(this.#world.machines)
    this.#commands.recover(newest.machine, false)
    this.#commands.start([newest.machine])
    return true
  }

  /** Nothing reports a drill, or other clusters that are not in contact. `Properties` has checked those that are. */
  #endUnreportedCluster(): boolean {
    const [, second] = this.#world.leaders
    if (second === undefined) return false
    this.#follow('stop a cluster that is out of contact', second.machine)
    this.#commands.stop(this.#world.machines.filter(({ daemon }) => daemon?.leader === second))
    return true
  }

  async #checkResult(): Promise<void> {
    const world = this.#world
    const [leader] = world.leaders
    world.count('checks', 'the instructions end with one serving cluster')
    if (leader === undefined || !this.#commands.write(leader))
      return world.findings.report('the instructions have left no cluster that accepts writes')
    const machines = world.daemons.map(({ machine }) => machine)
    this.#commands.restart(machines)
    await world.run(SETTLE_SECONDS)
    if (!machines.every(({ daemon }) => daemon?.serves))
      world.findings.report('the repaired cluster does not serve after a power failure')
  }

  #machinesOf(clusterUuid: string): Machine[] {
    return this.#world.machines.filter(({ daemon }) => daemon?.clusterUuid === clusterUuid)
  }

  #follow(instruction: string, machine: Machine): void {
    this.#world.count('events', instruction)
    this.#world.trace.add('admin', `for ${machine.name}: ${instruction}`)
  }
}
