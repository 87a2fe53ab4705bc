// The contents of a data directory. They are immutable, so a backup, a snapshot or a clone is just another reference.
import {
  type BootstrapMember,
  type DirectoryIdentity,
  singleNodeBootstrap,
} from '../../../src/raft/index.js'
import { changeIdentity, oldClusterOf } from '../../../src/split-brain/index.js'
import type { World } from './world.js'

type Origin = {
  readonly how: 'restored' | 'recovered'
  /** The last entry that was taken over. */
  readonly source: Entry
  readonly dataUuid: string
  readonly isForced: boolean
}

/** The replicated state. `writeCount` and `origin` are ground truth, which the rules under test do not read. */
export type ClusterState = {
  readonly clusterUuid: string
  readonly idSpace?: string
  readonly members: readonly BootstrapMember[]
  /** The IDs of the members that have no vote. */
  readonly nonVoters: readonly number[]
  readonly removed: readonly number[]
  /** Client writes since this cluster was created. */
  readonly writeCount: number
  readonly origin: Origin | null
}

export type Entry = {
  readonly term: number
  readonly index: number
  readonly hash: Uint8Array
  /** The state after this entry. */
  readonly cluster: ClusterState
}

export type Disk = {
  readonly identity: Omit<DirectoryIdentity, 'term' | 'vote' | 'clusterUuid' | 'installing'>
  readonly term: number
  readonly log: readonly Entry[]
  /** Ground truth: the clusters beside which this node has had a leader. */
  readonly ledBeside: readonly string[]
  /** Ground truth: the clusters that the administrator has overruled here with `cluster resume`. */
  readonly resumedAgainst: readonly string[]
}

export function lastEntry({ log }: Pick<Disk, 'log'>): Entry {
  return log[log.length - 1] as Entry
}

export function votersOf({
  members,
  nonVoters,
}: Pick<ClusterState, 'members' | 'nonVoters'>): number[] {
  return members.map(({ nodeId }) => nodeId).filter(nodeId => !nonVoters.includes(nodeId))
}

export function compareLogs(left: Disk, right: Disk): number {
  return lastEntry(left).term - lastEntry(right).term || left.log.length - right.log.length
}

/** The disks of a cluster that is in use. */
export function firstDisks(world: World, addresses: readonly string[], voterCount: number): Disk[] {
  const members = addresses.map((raftAddress, index) => {
    return { nodeId: index + 1, raftAddress, apiAddress: '', dataUuid: world.newName('disk') }
  })
  const nonVoters = members.slice(voterCount).map(({ nodeId }) => nodeId)
  const cluster = {
    clusterUuid: 'original',
    members,
    nonVoters,
    removed: [],
    writeCount: 1,
    origin: null,
  }
  const log = [{ term: 1, index: 1, hash: world.newHash(), cluster }]
  // `ipam init` starts a cluster with one member, while a `nodes` list starts it with all.
  const bootstrap = members.slice(0, world.chance(0.5) ? 1 : voterCount)
  world.trace.add(
    'admin',
    `${bootstrap.length} of ${members.length} nodes have founded the cluster, and the first ${voterCount} vote`,
  )
  return members.map(member => joinedDisk(member, bootstrap, log))
}

export function joinedDisk(
  { nodeId, dataUuid }: BootstrapMember,
  bootstrap: DirectoryIdentity['bootstrap'],
  log: readonly Entry[],
): Disk {
  const identity = { nodeId, dataUuid, bootstrap, startCount: 0 }
  return { identity, log, term: lastEntry({ log }).term, ledBeside: [], resumedAgainst: [] }
}

/** The disk of a node that starts with an empty data directory and a configuration that lists only itself. */
export function foundedDisk(world: World, nodeId: number, raftAddress: string): Disk {
  const member = { nodeId, raftAddress, apiAddress: '', dataUuid: world.newName('disk') }
  const cluster = {
    clusterUuid: world.newName('founded'),
    members: [member],
    nonVoters: [],
    removed: [],
    writeCount: 0,
    origin: null,
  }
  const disk = joinedDisk(member, [member], [{ term: 1, index: 1, hash: world.newHash(), cluster }])
  return { ...disk, identity: changeIdentity(disk.identity, { type: 'founded' }) }
}

export function restoredDisk(world: World, backup: Disk, nodeId: number): Disk {
  const source = lastEntry(backup)
  const dataUuid = world.newName('disk')
  const member = { nodeId, dataUuid, raftAddress: '', apiAddress: '' }
  const origin = { how: 'restored', source, dataUuid, isForced: false } as const
  const disk = newClusterDisk(world, backup, { member, origin, removed: [] })
  const oldCluster = oldClusterOf({ cluster: source.cluster, applied: source }, 'restored')
  return { ...disk, identity: changeIdentity(disk.identity, { type: 'restored', oldCluster }) }
}

export function recoveredDisk(world: World, survivor: Disk, isForced: boolean): Disk {
  const source = lastEntry(survivor)
  const { cluster } = source
  const { diverged: _, ...kept } = survivor.identity
  const member = cluster.members.find(({ nodeId }) => nodeId === kept.nodeId) as BootstrapMember
  const lost = cluster.members.filter(each => each !== member).map(({ nodeId }) => nodeId)
  const origin = { how: 'recovered', source, dataUuid: kept.dataUuid, isForced } as const
  const disk = newClusterDisk(world, survivor, {
    member,
    origin,
    removed: [...cluster.removed, ...lost],
  })
  const oldCluster = oldClusterOf({ cluster, applied: source }, 'recovered')
  const identity = { ...kept, oldCluster, bootstrap: disk.identity.bootstrap }
  const change = { type: 'recovered', isForced } as const
  return { ...disk, identity: changeIdentity(identity, change) }
}

export function resumedDisk(disk: Disk): Disk {
  const { identity, resumedAgainst } = disk
  return {
    ...disk,
    identity: changeIdentity(identity, { type: 'resumed' }),
    resumedAgainst: resumedAgainst.concat(identity.stoppedBy?.clusterUuid ?? []),
  }
}

function newClusterDisk(
  world: World,
  old: Disk,
  { member, origin, removed }: { member: BootstrapMember; origin: Origin; removed: number[] },
): Disk {
  const before = origin.source.cluster
  const cluster = {
    clusterUuid: world.newName(origin.how),
    idSpace: before.idSpace ?? before.clusterUuid,
    members: [member],
    nonVoters: [],
    removed,
    writeCount: 0,
    origin,
  }
  const entry = { term: old.term + 1, index: old.log.length + 1, hash: world.newHash(), cluster }
  return joinedDisk(member, singleNodeBootstrap(member.nodeId, member.dataUuid), [
    ...old.log,
    entry,
  ])
}
