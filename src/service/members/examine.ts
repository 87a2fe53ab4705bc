// Asks the members about their machines, for the cluster's status.
import type { Service } from '../service.js'
import type { MemberReport } from './health.js'

const RESPONSE_TIMEOUT_MS = 500
/** The first command version (a node's protocol level) that supports this query. */
const MACHINE_QUERY_VERSION = 7
/** Nobody waits for a member that has been silent for longer. Followers ping each other only every 5 s. */
const ASKED_WITHIN_MS = 11_000

export async function examineMembers(
  service: Service,
  nodeIds: readonly number[],
): Promise<MemberReport[]> {
  const { cluster } = service
  const silentMs = (nodeId: number) =>
    nodeId === cluster.nodeId ? 0 : (cluster.msSinceHeardFrom(nodeId) ?? Number.POSITIVE_INFINITY)
  const canBeAsked = (nodeId: number) =>
    nodeId === cluster.nodeId ||
    (cluster.softwareVersionOf(nodeId)?.commandVersion ?? 0) >= MACHINE_QUERY_VERSION
  const askedIds = nodeIds.filter(id => canBeAsked(id) && silentMs(id) <= ASKED_WITHIN_MS)
  const factsById = await service.memberFacts(askedIds, RESPONSE_TIMEOUT_MS)
  // Offsets are relative to the median, so that a single wrong clock stands out.
  const clocks = [...factsById.values()].map(facts => facts.clockAheadMs).sort((a, b) => a - b)
  const medianMs = clocks[Math.floor((clocks.length - 1) / 2)] ?? 0
  return nodeIds.map(nodeId => {
    const facts = factsById.get(nodeId)
    // One that was heard meanwhile lives, though it was too busy to answer in time.
    const isHeard = silentMs(nodeId) <= (canBeAsked(nodeId) ? RESPONSE_TIMEOUT_MS : ASKED_WITHIN_MS)
    return {
      nodeId,
      answers: facts !== undefined || isHeard,
      facts,
      clockOffsetMs: facts === undefined ? null : facts.clockAheadMs - medianMs,
      software: cluster.softwareVersionOf(nodeId),
    }
  })
}
