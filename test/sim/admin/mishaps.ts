// Draws the next step of a sequence: an accident, a client's write, or a command that may well be a mistake.
import { type Commands, namesOf } from './commands.js'
import { type Disk, foundedDisk, lastEntry, restoredDisk } from './disk.js'
import type { Machine, World } from './world.js'

export const ADDRESSES = ['a:1', 'b:1', 'c:1', 'd:1', 'e:1', 'x:1', 'y:1']

export class Mishaps {
  readonly #world: World
  readonly #commands: Commands
  /** Earlier contents of the disks. They serve as backups and as snapshots of virtual machines. */
  readonly #images: { readonly machine: Machine; readonly disk: Disk; readonly atMs: number }[] = []
  readonly #steps: readonly ((machine: Machine) => void)[]

  constructor(world: World, commands: Commands, hasFounders: boolean) {
    this.#world = world
    this.#commands = commands
    const optional: ((machine: Machine) => void)[] = [
      machine => this.#restore([machine]),
      () => this.#restore(this.#someMachines()),
      machine => commands.recover(machine, world.chance(0.5)),
      machine => this.#recoverAfterOutage(machine),
      machine => commands.wipe(machine),
      machine => this.#clone(machine),
      () => this.#cloneCluster(),
      machine => this.#revert(machine),
      machine => this.#move(machine),
      () => this.#join(),
      () => this.#join(),
      machine => this.#cutLink(machine),
      () => this.#partition(this.#someMachines()),
      () => this.#resume(),
      () => commands.stop(this.#someMachines()),
      () => commands.restart(this.#someMachines()),
      () => commands.restart(world.machines),
    ]
    // Each seed leaves out some kinds of step, so that the others meet more often.
    this.#steps = [
      ...optional.filter(() => world.chance(0.6)),
      ...(hasFounders ? [(machine: Machine) => this.#found(machine)] : []),
      () => commands.start(world.machines),
      () => this.#heal(),
      () => this.#write(),
      () => this.#write(),
    ]
  }

  step(): void {
    const world = this.#world
    for (const machine of world.machines) {
      const { disk } = machine
      if (disk !== null) this.#images.push({ machine, disk, atMs: world.nowMs })
    }
    world.pick(this.#steps)?.(world.pick(world.machines) as Machine)
  }

  #someMachines(): Machine[] {
    return this.#world.machines.filter(() => this.#world.chance(0.5))
  }

  #restore(machines: readonly Machine[]): void {
    const world = this.#world
    const backup = world.pick(this.#images)
    if (backup === undefined) return
    const { cluster, index } = lastEntry(backup.disk)
    for (const machine of machines) {
      const former = cluster.members.find(({ raftAddress }) => raftAddress === machine.address)
      const copiesConfiguration = former === undefined && world.chance(0.3)
      machine.configuredAddress = (copiesConfiguration ? backup.machine : machine).address
      const nodeId = world.chance(0.5) ? 1 : (former?.nodeId ?? 1)
      const kind = former === undefined ? 'restore elsewhere' : 'restore in place'
      this.#commands.note(kind, `${machine.name}, from entry ${index} of ${cluster.clusterUuid}`)
      this.#commands.install(machine, restoredDisk(world, backup.disk, nodeId))
    }
  }

  #found(machine: Machine): void {
    const nodeId = machine.disk?.identity.nodeId ?? 1
    machine.configuredAddress = machine.address
    this.#commands.note('found a cluster', machine.name)
    this.#commands.install(machine, foundedDisk(this.#world, nodeId, machine.address))
  }

  #recoverAfterOutage(survivor: Machine): void {
    if (survivor.disk === null) return
    this.#commands.stop(this.#world.machines)
    this.#commands.recover(survivor, false)
  }

  #resume(): void {
    const stopped = this.#world.machines.filter(({ disk }) => disk?.identity.stoppedBy)
    for (const machine of stopped) if (this.#world.chance(0.7)) this.#commands.resume(machine)
  }

  #clone(original: Machine): void {
    const clone = this.#world.pick(this.#world.machines.filter(({ daemon }) => daemon === null))
    if (original.disk === null || clone === undefined || clone === original) return
    clone.configuredAddress = this.#world.chance(0.3) ? original.configuredAddress : clone.address
    this.#commands.note('clone', `${original.name} to ${clone.name}`)
    this.#commands.install(clone, original.disk)
  }

  /** Clones as many members as there are idle machines, and configures the clones to find each other. */
  #cloneCluster(): void {
    const { machines, daemons, leaders } = this.#world
    const leader = this.#world.pick(leaders)
    const idle = machines.filter(({ daemon }) => daemon === null)
    const pairs = daemons
      .filter(daemon => daemon.leader === leader)
      .slice(0, idle.length)
      .map((original, index) => ({ original, clone: idle[index] as Machine }))
    const peers = pairs.map(({ original, clone }) => ({
      nodeId: original.nodeId,
      raftAddress: clone.address,
    }))
    const isIsolated = this.#world.chance(0.5)
    if (isIsolated) this.#partition(idle)
    for (const { original, clone } of pairs) {
      clone.configuredAddress = clone.address
      this.#commands.note('clone with its peers', `${original.machine.name} to ${clone.name}`)
      this.#commands.install(clone, original.disk, peers)
    }
  }

  #revert(machine: Machine): void {
    const image = this.#world.pick(this.#images.filter(each => each.machine === machine))
    if (image === undefined) return
    this.#commands.note('revert', `${machine.name} to its disk at ${image.atMs / 1_000} s`)
    this.#commands.install(machine, image.disk)
  }

  #move(machine: Machine): void {
    const used = this.#world.machines.map(({ address }) => address)
    machine.address = this.#world.pick(ADDRESSES.filter(each => !used.includes(each))) as string
    machine.configuredAddress = machine.address
    this.#commands.note('change address', `${machine.name} to ${machine.address}`)
    this.#commands.install(machine, machine.disk)
  }

  #join(): void {
    const leader = this.#world.pick(this.#world.leaders)
    const machine = this.#world.pick(this.#world.machines.filter(({ daemon }) => !daemon?.serves))
    if (leader !== undefined && machine !== undefined) this.#commands.join(machine, leader)
  }

  #write(): void {
    const daemon = this.#world.pick(this.#world.daemons.filter(({ serves }) => serves))
    if (daemon !== undefined) this.#commands.write(daemon)
  }

  #cutLink(machine: Machine): void {
    const other = this.#world.pick(this.#world.machines.filter(each => each !== machine)) as Machine
    this.#commands.note('cut a link', namesOf([machine, other]))
    this.#world.cut(machine, other)
  }

  #partition(side: readonly Machine[]): void {
    const rest = this.#world.machines.filter(machine => !side.includes(machine))
    this.#commands.note('partition', `${namesOf(side)} | ${namesOf(rest)}`)
    for (const one of side) for (const other of rest) this.#world.cut(one, other)
  }

  #heal(): void {
    this.#commands.note('heal', 'all links')
    this.#world.heal()
  }
}
