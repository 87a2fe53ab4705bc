// The checks of /readyz, in the order in which an operator should investigate them.
import type { ReadinessCheck } from '../../http/index.js'
import { LOG_WAIT_MS_MAX } from '../../lib/index.js'
import type { Clock, PeerLinkHealth, Raft, RaftStatus } from '../../raft/index.js'
import type { StoreView } from '../../store/index.js'
import { describeUnresolvedPeers } from '../cluster/unresolved-peers.js'
import type { HealthierPeers } from './healthier-peers.js'
import { watchLeaderCommit } from './leader-commit.js'

/** Grace period, so that an election does not make load balancers drop every node. Requests wait for the new leader. */
const LEADERLESS_MS_MAX = 10_000
/** A little longer than the limits for a missing or silent leader, because their reasons tell an operator more. */
const CONFIRMATION_AGE_MS_MAX = 12_000
/** Maximum lag behind the leader's commit index, in entries. */
const LAG_ENTRIES_MAX = 10_000

export type NodeCheck = ReadinessCheck & {
  /** For a check whose result depends on the other nodes: whether this node itself can serve, as far as it knows. */
  readonly canServe?: () => boolean
}

/** The leader judges a follower's disk for itself, and allows for one that stalls at times. It is told of these checks. */
const CHECKS_FOR_LEADER = ['node', 'leader', 'log']

export type ReadinessDependencies = {
  readonly raft: Raft
  readonly store: StoreView
  readonly clock: Clock
  /** Why this node refuses requests; null if it accepts them. */
  readonly unavailableReason: () => string | null
  readonly findHealthierPeer: HealthierPeers['find']
  /** Only used to explain why there is no leader. */
  readonly peerLinks?: () => readonly PeerLinkHealth[]
}

export function readinessChecks(dependencies: ReadinessDependencies): NodeCheck[] {
  const { raft, store, clock, unavailableReason, findHealthierPeer, peerLinks } = dependencies
  /** When a leader (possibly this node) was last known. Initially the startup time. */
  let leaderKnownAtMs = clock.monotonicMs()
  // A former leader's wait starts when it steps down, not at the last request to /readyz.
  let leads = raft.status().role === 'leader'
  raft.onStatus(({ role }) => {
    if (leads) leaderKnownAtMs = clock.monotonicMs()
    leads = role === 'leader'
  })
  const asked = watchLeaderCommit(raft, clock)
  /** Whether this node has applied all that was committed before it started. */
  let caughtUp = false

  function backlogReason(): string | null {
    const { role, lastIndex, leaderCommit, applyWaitMs } = raft.status()
    const applied = store.appliedIndex()
    // A leader's log has all that is committed, so a single node need not wait for an answer.
    const leadsWithAllApplied = role === 'leader' && applied >= lastIndex
    // The goal is fixed, since under steady writes a node is always a little behind.
    const hasReachedGoal = asked.atStart !== null && applied >= asked.atStart
    if (leadsWithAllApplied || hasReachedGoal) caughtUp = true
    if (!caughtUp && asked.atStart === null) return 'no leader has said yet how far the log goes'
    const behind = Math.max(leaderCommit, asked.atStart ?? 0, asked.latest) - applied
    if (caughtUp && behind <= LAG_ENTRIES_MAX) {
      const isTooLateForReads = applyWaitMs >= LOG_WAIT_MS_MAX
      if (!isTooLateForReads) return null
      const seconds = Math.round(applyWaitMs / 1000)
      return role === 'leader'
        ? `${seconds} s behind its own log: check this node's CPU and disk`
        : `${seconds} s behind the leader: check this node's CPU, disk and network`
    }
    return applied === 0
      ? 'waiting for its copy of the state'
      : `${behind} entries behind the leader`
  }

  const checks: NodeCheck[] = [
    { name: 'node', check: unavailableReason },
    {
      name: 'leader',
      check() {
        const status = raft.status()
        const { leaderId, leaderHeardMs, silentLeaderId } = status
        const nowMs = clock.monotonicMs()
        if (leaderId !== 0) {
          leaderKnownAtMs = nowMs
          return unconfirmedReason(status)
        }
        const unresolved = describeUnresolvedPeers(peerLinks?.() ?? [])
        if (silentLeaderId !== undefined) {
          const silentMs = leaderHeardMs ?? 0
          // The grace period is used up, so an election must not make this node ready again.
          leaderKnownAtMs = nowMs - silentMs
          return `the leader has not answered for ${Math.round(silentMs / 1000)} s: check that this node can connect to node ${silentLeaderId}${unresolved}`
        }
        const leaderlessMs = Math.min(
          leaderHeardMs ?? Number.POSITIVE_INFINITY,
          nowMs - leaderKnownAtMs,
        )
        if (caughtUp && leaderlessMs <= LEADERLESS_MS_MAX) return unconfirmedReason(status)
        const advice = leaderlessMs > LEADERLESS_MS_MAX ? noLeaderAdvice(status) : null
        if (advice !== null) return `no leader: ${advice}`
        const duration = caughtUp ? `for ${Math.round(leaderlessMs / 1000)} s` : 'yet'
        return `no leader ${duration}${unresolved}`
      },
    },
    {
      name: 'log',
      check() {
        const reason = backlogReason()
        // If all nodes are behind, as during a large import, the leader stays ready so that the cluster is reachable.
        const isLastResort =
          caughtUp && raft.roleStatus().role === 'leader' && findHealthierPeer('any-disk') === null
        return isLastResort ? null : reason
      },
      canServe: () => backlogReason() === null,
    },
    {
      name: 'disk',
      check() {
        const { diskHung, diskWaitMs } = raft.status()
        if (!diskHung) return null
        return `a write to the log has waited ${Math.round(diskWaitMs / 1000)} s for the disk`
      },
    },
    {
      name: 'database',
      check() {
        try {
          // Use a query that reaches the database, since cached values would hide a failure.
          store.reads.changesBefore(null, 1)
          return null
        } catch (error) {
          return `the state does not answer: ${(error as Error).message}`
        }
      },
    },
    {
      // This check comes last, because the restart scripts in deploy/ take its reason to mean that all others pass.
      name: 'disk-speed',
      canServe: () => true,
      check() {
        const peerId = raft.status().diskSlow ? findHealthierPeer('fast-disk') : null
        if (peerId === null) return null
        return `writes to the log keep stalling, and node ${peerId} is ready with a healthy disk`
      },
    },
  ]
  const checksForLeader = checks.filter(({ name }) => CHECKS_FOR_LEADER.includes(name))
  raft.setServingCheck(() => {
    try {
      return canServe(checksForLeader)
    } catch {
      // The state cannot be read, for example while a snapshot replaces it.
      return false
    }
  })
  return checks
}

/** Whether this node can answer requests in time. It never depends on the readiness of other nodes. */
export function canServe(checks: readonly NodeCheck[]): boolean {
  return checks.every(each => each.canServe?.() ?? each.check() === null)
}

/** The reason of the first check that fails; null if the node is ready. */
export function firstFailure(checks: readonly ReadinessCheck[]): string | null {
  for (const { check } of checks) {
    const reason = check()
    if (reason !== null) return reason
  }
  return null
}

/**
 * Catches a node that has just been resumed, and still believes in the leader that it knew before, possibly itself.
 * The only voter needs no confirmation, because nobody can have replaced it.
 */
function unconfirmedReason({ nodeId, membership, confirmationAgeMs }: RaftStatus): string | null {
  const ageMs = confirmationAgeMs ?? 0
  if (ageMs <= CONFIRMATION_AGE_MS_MAX) return null
  const isOnlyVoter = [...membership.voters, ...membership.votersOutgoing].every(
    id => id === nodeId,
  )
  if (isOnlyVoter) return null
  return `no quorum has confirmed the leader for ${Math.round(ageMs / 1000)} s: check the links between the voters`
}

/** If there is no leader because disks were restored from older copies, says so and what to do; otherwise null. */
function noLeaderAdvice({ nodeId, missing, conflicts }: RaftStatus): string | null {
  if (missing !== null)
    return `entry ${missing.index} of term ${missing.term} was committed, and no reachable node has it. Start the node that has it; if it is lost: ipam cluster recover`
  const nodes = [...(conflicts?.keys() ?? [])].sort((left, right) => left - right)
  if (nodes.length === 0 || nodes.includes(nodeId)) return null
  return `disks were rolled back to older copies, and this node now conflicts with ${nodes.length === 1 ? 'node' : 'nodes'} ${nodes.join(', ')}. Start the nodes that are off; if there is still no majority: ipam cluster recover on the node with the newest data`
}
