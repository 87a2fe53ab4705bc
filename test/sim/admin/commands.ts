// What an administrator or a client can do. Each command is written to the trace.
import { commit } from './abstract-raft.js'
import type { Daemon } from './daemon.js'
import {
  type ClusterState,
  type Disk,
  joinedDisk,
  lastEntry,
  recoveredDisk,
  resumedDisk,
  votersOf,
} from './disk.js'
import type { Machine, World } from './world.js'

export class Commands {
  readonly #world: World

  constructor(world: World) {
    this.#world = world
  }

  note(kind: string, detail: string): void {
    this.#world.count('faults', kind)
    this.#world.trace.add('admin', `${kind}: ${detail}`)
  }

  stop(machines: readonly Machine[]): void {
    const running = machines.filter(({ daemon }) => daemon !== null)
    if (running.length > 0) this.note('stop', namesOf(running))
    for (const machine of running) this.#world.stop(machine)
  }

  start(machines: readonly Machine[]): void {
    const stopped = machines.filter(({ daemon, disk }) => daemon === null && disk !== null)
    if (stopped.length > 0) this.note('start', namesOf(stopped))
    for (const machine of stopped) this.#world.start(machine)
  }

  restart(machines: readonly Machine[]): void {
    this.stop(machines)
    this.start(machines)
  }

  /** Stops the node, replaces its disk and starts it again. */
  install(
    machine: Machine,
    disk: Disk | null,
    configuredPeers: Machine['configuredPeers'] = [],
  ): void {
    machine.configuredPeers = configuredPeers
    this.#world.stop(machine)
    machine.disk = disk
    this.#world.start(machine)
  }

  wipe(machine: Machine): void {
    this.note('wipe', machine.name)
    this.install(machine, null)
  }

  /** Refuses in the same cases as `ipam cluster recover`. */
  recover(machine: Machine, isForced: boolean): void {
    if (machine.disk === null) return
    const { nodeId } = machine.disk.identity
    const { members, nonVoters, removed } = lastEntry(machine.disk).cluster
    const isSoleVoter = votersOf({ members, nonVoters }).every(id => id === nodeId)
    if (isSoleVoter || removed.includes(nodeId)) return
    this.stop([machine])
    const isAnswered = members.some(
      member =>
        member.nodeId !== nodeId && this.#world.answering(machine, member.raftAddress) !== null,
    )
    if (isAnswered && !isForced) {
      this.note('recover is refused', machine.name)
      return
    }
    this.note(isForced ? 'recover --force' : 'recover', machine.name)
    if (nonVoters.includes(nodeId)) this.#world.count('events', 'a non-voter is recovered')
    this.install(machine, recoveredDisk(this.#world, machine.disk, isForced))
  }

  resume(machine: Machine): void {
    if (machine.disk?.identity.stoppedBy === undefined) return
    this.note('resume', machine.name)
    this.install(machine, resumedDisk(machine.disk))
  }

  /** @returns whether the write was acknowledged */
  write(daemon: Daemon, change: Partial<ClusterState> = {}): boolean {
    const { leader } = daemon
    if (leader === null || !daemon.serves || !daemon.admitWrite()) return false
    const { cluster } = leader
    if (!commit(leader, { ...cluster, ...change, writeCount: cluster.writeCount + 1 })) return false
    this.note('write', `${daemon}`)
    return true
  }

  /** Adds the machine with an empty disk. It replaces the member that is recorded at its address, if there is one. */
  join(machine: Machine, leader: Daemon, printedId?: number): void {
    const { members, nonVoters, removed } = leader.cluster
    const replaced = members.filter(({ raftAddress }) => raftAddress === machine.address)
    const replacedIds = replaced.map(({ nodeId }) => nodeId)
    if (replacedIds.includes(leader.nodeId) || !this.#world.canReach(machine, leader.machine))
      return
    const usedIds = [...members.map(member => member.nodeId), ...removed]
    const isFree = printedId !== undefined && !usedIds.includes(printedId)
    if (printedId !== undefined && !isFree)
      this.#world.count('events', 'the printed node ID was taken')
    const nodeId = isFree ? printedId : Math.max(...usedIds) + 1
    const dataUuid = this.#world.newName('disk')
    const member = { nodeId, dataUuid, raftAddress: machine.address, apiAddress: '' }
    const change = {
      members: [...members.filter(each => !replaced.includes(each)), member],
      nonVoters: nonVoters.map(id => (replacedIds.includes(id) ? nodeId : id)),
      removed: [...removed, ...replacedIds],
    }
    // The newcomer votes at once here, so the change must leave a quorum.
    const present = [leader, member, ...leader.raftPeers()]
    const presentCount = present.filter(
      each => ![...nonVoters, ...change.nonVoters].includes(each.nodeId),
    ).length
    if (presentCount <= votersOf(change).length / 2 || !this.write(leader, change)) return
    this.note('join', `${machine.name} joins ${leader.clusterUuid}`)
    machine.configuredAddress = machine.address
    this.install(machine, joinedDisk(member, leader.disk.identity.bootstrap, leader.disk.log))
  }
}

export function namesOf(machines: readonly Machine[]): string {
  return machines.map(({ name }) => name).join(', ')
}
