// Asks the leader and the members, for the cluster's status and its alerts.
import type { LeaderView } from '../../gateway/index.js'
import { deferred } from '../../lib/index.js'
import type { RaftStatusView } from '../ports.js'
import type { Service } from '../service.js'
import type { Examination, MemberReport } from './health.js'
import { nonVoterIdsOf } from './non-voters.js'
import { BACKLOG_MS, ownLinks, peerTimeoutMs } from './peer-timeout.js'

/** Short, so that the status comes quickly even if the leader or a member hangs. The network's latency is added. */
const RESPONSE_TIMEOUT_MS = 500
/** Nobody waits for a member that has been silent for longer. Followers ping each other only every 5 s. */
const ASKED_WITHIN_MS = 11_000

export async function examineCluster(service: Service): Promise<Examination> {
  const raft = service.raft.status()
  const nonVoterIds = nonVoterIdsOf({ raft, cluster: service.nodeView.reads.cluster() })
  const [leader, reports] = await Promise.all([
    tryLeaderView(service),
    examineMembers(service, memberIds(service, raft), nonVoterIds),
  ])
  const { reads } = service.nodeView
  return {
    nodeId: service.cluster.nodeId,
    // A stalled leader hands over while the question waits, and its successor answers.
    raft: leader !== null && leader.term > raft.term ? service.raft.status() : raft,
    leader,
    reports,
    cluster: reads.cluster(),
    setAside: reads.pendingRows().setAside(),
    isRemoved: service.cluster.removed(),
    canInvite: service.cluster.canInvite === true,
    upgradeHolders: service.cluster.upgradeHolders?.() ?? [],
    secrets: service.cluster.secrets?.members() ?? [],
    wallMs: service.internal.clock.wallMs(),
  }
}

/** The cluster as the leader sees it; null if none answers. */
export async function tryLeaderView(service: Service): Promise<LeaderView | null> {
  const { leaderId } = service.raft.status()
  if (leaderId === 0) return null
  const timeoutMs = peerTimeoutMs(service, RESPONSE_TIMEOUT_MS)
  const isConnected = ownLinks(service).some(
    link => link.nodeId === leaderId && link.outgoing === 'up',
  )
  const abandoned = deferred<null>()
  // A leader that is still being heard is not gone: its answer is queued on a thin link, and is worth waiting for.
  const cancel = service.internal.clock.after(timeoutMs, () => {
    const silentMs = service.raft.status().leaderHeardMs ?? Number.POSITIVE_INFINITY
    if (silentMs >= timeoutMs) abandoned.resolve(null)
  })
  try {
    const view = service.leaderView(timeoutMs + (isConnected ? BACKLOG_MS : 0))
    return await Promise.race([view, abandoned.promise])
  } catch {
    return null
  } finally {
    cancel()
  }
}

/** Of Raft's configuration and of the address book, so also of those that are joining or leaving. Ascending. */
function memberIds({ nodeView }: Service, { membership }: RaftStatusView): number[] {
  const { voters, votersOutgoing, learners, learnersNext } = membership
  const registered = (nodeView.reads.cluster()?.members ?? []).map(({ nodeId }) => nodeId)
  const ids = new Set([...voters, ...votersOutgoing, ...learners, ...learnersNext, ...registered])
  return [...ids].sort((left, right) => left - right)
}

export async function examineMembers(
  service: Service,
  nodeIds: readonly number[],
  nonVoterIds: readonly number[] = [],
): Promise<MemberReport[]> {
  const { cluster } = service
  const silentMs = (nodeId: number) =>
    nodeId === cluster.nodeId ? 0 : (cluster.msSinceHeardFrom(nodeId) ?? Number.POSITIVE_INFINITY)
  // A question and its answer travel on different connections, so a node that is heard may still be unable to answer.
  const cutOffIds = ownLinks(service)
    .filter(({ outgoing, incoming }) => outgoing === 'down' || incoming === 'down')
    .map(({ nodeId }) => nodeId)
  const timeoutMs = peerTimeoutMs(service, RESPONSE_TIMEOUT_MS)
  // A link takes some seconds to count as down. That doubt is worth a wait only if the quorum depends on it.
  const doubtfulIds = ownLinks(service)
    .filter(({ nodeId, outgoing }) => nonVoterIds.includes(nodeId) && outgoing !== 'up')
    .map(({ nodeId }) => nodeId)
  const skippedIds = [...cutOffIds, ...doubtfulIds]
  const askedIds = nodeIds.filter(id => !skippedIds.includes(id) && silentMs(id) <= ASKED_WITHIN_MS)
  const factsById = await service.memberFacts(askedIds, timeoutMs)
  // Offsets are relative to the median, so that a single wrong clock stands out. Non-voters do not set the
  // cluster's time, so they do not move the median either.
  const clocks = [...factsById]
    .filter(([id]) => !nonVoterIds.includes(id))
    .map(([, facts]) => facts.clockAheadMs)
    .sort((a, b) => a - b)
  const medianMs = clocks[Math.floor((clocks.length - 1) / 2)]
  return nodeIds.map(nodeId => {
    const facts = factsById.get(nodeId)
    // One that was heard meanwhile lives, though it was too busy to answer in time.
    const isHeard = silentMs(nodeId) <= timeoutMs
    return {
      nodeId,
      answers: facts !== undefined || (isHeard && !cutOffIds.includes(nodeId)),
      facts,
      clockOffsetMs:
        facts === undefined || medianMs === undefined ? null : facts.clockAheadMs - medianMs,
      software: cluster.softwareVersionOf(nodeId),
    }
  })
}
