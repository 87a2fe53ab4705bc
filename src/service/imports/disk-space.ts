// Refuses an upload for which this node or a voter lacks the disk space. Every member stores the upload, and a full
// disk stops a node.
import { GatewayError, type NodeFacts } from '../../gateway/index.js'
import { importBytesOf, isBeingUploaded } from '../../ledger/index.js'
import { systemDiskSpace } from '../../store/index.js'
import { BACKLOG_MS, peerTimeoutMs } from '../cluster/peer-timeout.js'
import { ServiceRefused } from '../refusals.js'
import type { Service } from '../service.js'

/** Each byte is written to the Raft log, the write-ahead log, the state, and the state's copy for a snapshot. */
const COPIES = 4

/** @param bytes what this upload has yet to store @throws ServiceRefused no-room-for-import */
export async function requireDiskRoom(service: Service, uid: string, bytes: number): Promise<void> {
  const needed = bytesNeeded(service, uid, bytes)
  const askedIds = (await activeIds(service)).filter(id => !isOtherNonVoter(service, id))
  const members = await service.memberFacts(askedIds, peerTimeoutMs(service, BACKLOG_MS))
  for (const [nodeId, facts] of members)
    if (roomOf(facts) < needed) throw new ServiceRefused({ code: 'no-room-for-import', nodeId })
}

/** What an upload of that size leaves of this node's disk, for its rehearsal. It may be negative. */
export async function roomToRehearse(service: Service, bytes: number): Promise<number> {
  const { nodeId } = service.cluster
  const facts = (await service.memberFacts([nodeId], BACKLOG_MS)).get(nodeId)
  return roomOf(facts) - bytesNeeded(service, null, bytes)
}

/** Counts what the other uploads, through any node, have yet to store. */
function bytesNeeded(service: Service, uid: string | null, bytes: number): number {
  const announced = service.nodeView.reads.imports
    .newest()
    .filter(other => other.uid !== uid && isBeingUploaded(other, service.nowMs()))
    .reduce((sum, other) => sum + importBytesOf(other) * (1 - other.filled / other.partCount), 0)
  return COPIES * (bytes + announced) + systemDiskSpace.spareBytes
}

/** Infinite if it is not known. */
function roomOf(facts: NodeFacts | undefined): number {
  const { diskRoomBytes, diskTotalBytes: total = null, diskUsedBytes: used = null } = facts ?? {}
  return (
    diskRoomBytes ?? (total === null || used === null ? Number.POSITIVE_INFINITY : total - used)
  )
}

/** The quorum does not depend on a non-voter, so neither its slow link nor its small disk may hold up an import. */
function isOtherNonVoter({ cluster, nodeView }: Service, nodeId: number): boolean {
  const member = nodeView.reads.cluster()?.members.find(member => member.nodeId === nodeId)
  return member?.nonVoting === true && nodeId !== cluster.nodeId
}

/** Imports must work while a member is down, so only those that the leader hears are waited for. */
async function activeIds(service: Service): Promise<number[]> {
  try {
    const { leaderId, progress } = await service.leaderView(peerTimeoutMs(service, BACKLOG_MS))
    const ids = progress.filter(({ active }) => active).map(({ nodeId }) => nodeId)
    return [...new Set([service.cluster.nodeId, leaderId, ...ids])]
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error
    // An upload outlasts an election.
    const { voters, votersOutgoing, learners } = service.raft.status().membership
    return [...new Set([...voters, ...votersOutgoing, ...learners])]
  }
}
