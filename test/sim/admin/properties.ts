// Checks the split-brain properties after every second. The premises come from the world: who can reach whom, who has a
// leader, and what clients and the administrator have done. They never come from what the rules under test believe.
import type { Daemon } from './daemon.js'
import type { ClusterState } from './disk.js'
import type { World } from './world.js'

/** Covers a start and one round of questions to the former addresses. */
const NOTICE_MS = 9_000

/** When a premise began to hold, and for how long the main threads of its two nodes had been stalled until then. */
type Onset = { readonly atMs: number; readonly stalledMs: number }

export class Properties {
  readonly #world: World
  /** Since when each premise has held without interruption. */
  #onsets = new Map<string, Onset>()
  #previousOnsets = new Map<string, Onset>()
  readonly #origins = new Map<string, ClusterState['origin']>()
  /** For each cluster, those that existed while it had a leader, or against which one of its nodes was resumed. */
  readonly #contested = new Map<string, Set<string>>()
  /** Clusters that have had more than one member. */
  readonly #grown = new Set<string>()

  constructor(world: World) {
    this.#world = world
  }

  /** Runs before each second too, because a node notices only during that second that it has lost its leader. */
  noteContests(): void {
    const { daemons } = this.#world
    for (const { cluster } of daemons) this.#origins.set(cluster.clusterUuid, cluster.origin)
    for (const { clusterUuid, leader, disk } of daemons) {
      const contested = this.#contested.get(clusterUuid) ?? new Set()
      for (const other of leader === null ? disk.resumedAgainst : this.#origins.keys())
        contested.add(other)
      this.#contested.set(clusterUuid, contested)
    }
  }

  check(): void {
    this.noteContests()
    this.#previousOnsets = this.#onsets
    this.#onsets = new Map()
    const { daemons } = this.#world
    for (const node of daemons) {
      this.#checkStop(node)
      this.#checkDrill(node)
      for (const other of daemons) {
        if (node === other) continue
        if (node.clusterUuid === other.clusterUuid) {
          this.#checkClone(node, other)
          this.#checkFork(node, other)
        } else this.#checkPair(node, other)
      }
    }
  }

  #checkPair(node: Daemon, other: Daemon): void {
    if (!this.#world.canReach(node.machine, other.machine)) return
    this.#checkUnusedNode(node, other)
    this.#checkSiblings(node, other)
    this.#checkReport(node, other)
    this.#checkNatWarning(node, other)
    this.#checkOldNode(node, other)
    this.#noteLeaderBeside(node, other)
  }

  #checkUnusedNode(node: Daemon, other: Daemon): void {
    const { origin } = node.cluster
    const isForced = origin?.isForced && origin.source.cluster.clusterUuid === other.clusterUuid
    const isOverridden = isForced || node.disk.resumedAgainst.includes(other.clusterUuid)
    if (!isUnused(node) || isOverridden || !other.serves || !listsAddressOf(other, node)) return
    const rule = 'an unused node does not serve beside a working cluster that lists its address'
    const { heldMs, isDue } = this.#track(rule, node, other)
    // If the contact exists from its start, the node must not serve even for a moment.
    const isFromStart = other.servesSinceMs < node.startedMs && heldMs >= node.ageMs
    if (isDue || isFromStart) this.#verify(rule, !node.serves, node, other)
  }

  #checkSiblings(node: Daemon, other: Daemon): void {
    const own = node.cluster.origin?.source
    const isSameSource = own !== undefined && own === other.cluster.origin?.source
    if (!isSameSource || !isUnused(node) || !other.serves || !knowsAddressOf(node, other)) return
    // A member that has joined later does not know where its cluster's data came from.
    if (!isFounder(other)) return
    if ([node, other].some(({ disk }) => disk.resumedAgainst.length > 0)) return
    this.#expect(
      'an unused node does not serve beside a sibling with the same data',
      node,
      other,
      () => !node.serves,
    )
  }

  #checkReport(node: Daemon, other: Daemon): void {
    const isInContact = listsAddressOf(node, other) || knowsAddressOf(node, other)
    if (!node.serves || !other.serves || !isInContact) return
    const rule = 'two serving clusters in contact both report the split brain'
    const { isDue } = this.#track(rule, node, other)
    // A stalled node neither shows its status nor polls the other, so the check waits for the delayed poll.
    if (!isDue || node.mainThread.isBehind || other.mainThread.isBehind) return
    const isReported =
      node.reportedClusters().includes(other.clusterUuid) &&
      other.reportedClusters().includes(node.clusterUuid)
    this.#verify(rule, isReported, node, other)
  }

  /** Behind NAT, a node cannot tell whether it is a drill, so it asks nobody. It must say so until it gets members. */
  #checkNatWarning(node: Daemon, other: Daemon): void {
    // Nobody can read the status of a stalled node.
    if (node.mainThread.isStalled) return
    const isAlone = node.cluster.members.length === 1
    if (node.machine.isBehindNat && node.serves && isAlone && areAtFormerAddresses(node, other))
      this.#verify(
        'a node that cannot look for other clusters warns of that',
        node.warnsOfAddress(),
        node,
      )
  }

  #checkOldNode(node: Daemon, other: Daemon): void {
    const { origin } = other.cluster
    const isRecoveredFromIt =
      origin?.how === 'recovered' && origin.source.cluster.clusterUuid === node.clusterUuid
    const knowsSurvivor = node.cluster.members.some(
      ({ dataUuid }) => dataUuid === other.disk.identity.dataUuid,
    )
    if (!isRecoveredFromIt || !knowsSurvivor || !other.serves || !listsAddressOf(node, other))
      return
    if (
      node.startedMs <= other.servesSinceMs ||
      this.#contested.get(node.clusterUuid)?.has(other.clusterUuid)
    )
      return
    const hasLedNode = this.#world.daemons.some(
      each => each.clusterUuid === node.clusterUuid && each.hasHadLeader,
    )
    if (hasLedNode) return
    const rule = 'an old node that starts after a recovery stops'
    const { heldMs, isDue } = this.#track(rule, node, other)
    if (isDue || heldMs >= node.ageMs) this.#verify(rule, !node.runsRaft, node, other)
  }

  #noteLeaderBeside(node: Daemon, other: Daemon): void {
    const { ledBeside } = node.disk
    if (!node.serves || isUnused(node) || !listsAddressOf(node, other)) return
    if (ledBeside.includes(other.clusterUuid)) return
    if (this.#track('leader beside', node, other).isDue)
      node.store({ ledBeside: [...ledBeside, other.clusterUuid] })
  }

  #checkStop(node: Daemon): void {
    const { identity, ledBeside, resumedAgainst } = node.disk
    const stopper = identity.stoppedBy?.clusterUuid ?? ''
    const origin = this.#origins.get(stopper) ?? null
    if (ledBeside.length > 0)
      this.#verify(
        'a cluster is not stopped by one beside which it has had a leader',
        !ledBeside.includes(stopper),
        node,
      )
    if (resumedAgainst.length > 0)
      this.#verify(
        'a resumed node is not stopped by the same cluster again',
        !resumedAgainst.includes(stopper),
        node,
      )
    if (stopper !== '' && !isUnused(node) && !looksLikeRecovery(node, origin))
      this.#verify(
        'a used cluster is stopped only by one that was recovered from it',
        isRecoveredFrom(origin, node.clusterUuid),
        node,
      )
  }

  #checkDrill(node: Daemon): void {
    if (node.cluster.members.length > 1) this.#grown.add(node.clusterUuid)
    if (isRestoredElsewhere(node) && !this.#grown.has(node.clusterUuid))
      this.#verify('a drill calls nobody', !node.links.hasAsked, node)
  }

  #checkClone(node: Daemon, other: Daemon): void {
    if (node.nodeId !== other.nodeId) return
    for (const member of this.#world.daemons)
      if (other.links.sendsTo(member))
        this.#verify(
          'no member admits a node and its clone at once',
          !node.links.sendsTo(member),
          node,
          other,
        )
  }

  /** Cloned or reverted disks can form a second cluster with the same UUID. */
  #checkFork(node: Daemon, other: Daemon): void {
    if (!node.serves || !other.serves || node.leader === other.leader) return
    if (!listsAddressOf(node, other) || !this.#world.canReach(node.machine, other.machine)) return
    this.#expect(
      'two clusters with one UUID that are in contact report a conflict',
      node,
      other,
      () =>
        this.#world.daemons.some(
          each =>
            each.serves &&
            each.clusterUuid === node.clusterUuid &&
            (each.reportsConflict || each.links.copies.refused.length > 0),
        ),
    )
  }

  /** Call this in every second in which the rule's premise holds. */
  #expect(rule: string, node: Daemon, other: Daemon, holds: () => boolean): void {
    if (this.#track(rule, node, other).isDue) this.#verify(rule, holds(), node, other)
  }

  /** `isDue`: the nodes must have noticed. They get more time only for their own stalls while the premise has held. */
  #track(premise: string, node: Daemon, other: Daemon): { heldMs: number; isDue: boolean } {
    const key = `${premise} ${node.runId} ${other.runId}`
    const { nowMs } = this.#world
    const stalledMs = node.mainThread.stalledMs + other.mainThread.stalledMs
    const onset = this.#previousOnsets.get(key) ?? { atMs: nowMs - 1_000, stalledMs }
    this.#onsets.set(key, onset)
    const heldMs = nowMs - onset.atMs
    return { heldMs, isDue: heldMs >= NOTICE_MS + stalledMs - onset.stalledMs }
  }

  #verify(rule: string, holds: boolean, ...nodes: readonly Daemon[]): void {
    this.#world.count('checks', rule)
    if (!holds) this.#world.findings.report(`violated: ${rule}: ${nodes.join(' and ')}`)
  }
}

function isUnused({ cluster }: Daemon): boolean {
  return cluster.writeCount === 0
}

function isRecoveredFrom(origin: ClusterState['origin'], clusterUuid: string): boolean {
  if (origin?.how !== 'recovered') return false
  const parent = origin.source.cluster
  return parent.clusterUuid === clusterUuid || isRecoveredFrom(parent.origin, clusterUuid)
}

/**
 * Whether the node was stopped by a later member of a cluster that was recovered from a copy of one of its own members'
 * disks. Such a member reports only the founder's disk, so nobody can tell this from a recovery of the node's cluster.
 */
function looksLikeRecovery({ cluster, disk }: Daemon, origin: ClusterState['origin']): boolean {
  const founder = cluster.members.find(({ dataUuid }) => dataUuid === origin?.dataUuid)
  return (
    origin?.how === 'recovered' &&
    founder !== undefined &&
    founder.nodeId !== disk.identity.stoppedBy?.nodeId
  )
}

function isFounder({ cluster, disk }: Daemon): boolean {
  return cluster.origin?.dataUuid === disk.identity.dataUuid
}

function isRestoredElsewhere({ cluster: { origin }, machine }: Daemon): boolean {
  if (origin?.how !== 'restored') return false
  return origin.source.cluster.members.every(({ raftAddress }) => raftAddress !== machine.address)
}

/** Whether `node` misses a member that is recorded at the address where `other` runs. */
function listsAddressOf(node: Daemon, other: Daemon): boolean {
  const { address } = other.machine
  // A machine with a copied configuration takes that address for its own.
  if (address === node.machine.configuredAddress) return false
  return node.cluster.members.some(
    ({ nodeId, raftAddress }) =>
      raftAddress === address && nodeId !== node.nodeId && !node.links.hasLinkTo(nodeId),
  )
}

function knowsAddressOf(node: Daemon, other: Daemon): boolean {
  return !node.machine.isBehindNat && areAtFormerAddresses(node, other)
}

/** Whether `node` was restored or recovered, and both run at addresses of the cluster that its data came from. */
function areAtFormerAddresses(node: Daemon, other: Daemon): boolean {
  const { origin } = node.cluster
  if (origin === null || !isFounder(node)) return false
  const addresses = origin.source.cluster.members.map(({ raftAddress }) => raftAddress)
  const isConfigured = node.machine.address === node.machine.configuredAddress
  return isConfigured && [node, other].every(({ machine }) => addresses.includes(machine.address))
}
