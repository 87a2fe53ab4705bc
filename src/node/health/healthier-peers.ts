// While this node's disk is slow, finds out whether another node can take over its clients.
import type { GatewayView } from '../../gateway/index.js'
import type { Clock, NodeId, Raft } from '../../raft/index.js'

const ASK_EVERY_MS = 1_000
const ANSWER_TIMEOUT_MS = 2_000
/** An answer outlasts one lost query, so that a lossy link does not move this node in and out of the load balancer. */
const ANSWER_VALID_MS = 5_000

export type HealthierPeersDependencies = {
  readonly raft: Pick<Raft, 'status'>
  readonly gateway: Pick<GatewayView, 'memberFacts'>
  readonly clock: Clock
}

export type HealthierPeers = {
  /** A voter that has recently reported that it is ready and that its disk is not slow; null if there is none. */
  readonly find: () => NodeId | null
  readonly close: () => void
}

export function watchHealthierPeers(dependencies: HealthierPeersDependencies): HealthierPeers {
  const { raft, gateway, clock } = dependencies
  const healthyUntilMs = new Map<NodeId, number>()
  const awaitedIds = new Set<NodeId>()
  let cancelTimer = clock.after(ASK_EVERY_MS, poll)

  function poll(): void {
    cancelTimer = clock.after(ASK_EVERY_MS, poll)
    const { nodeId, diskSlow, membership } = raft.status()
    // A non-voter is usually at another site, behind another load balancer. It cannot take over the voters' clients,
    // and they cannot take over its clients.
    if (!diskSlow || !membership.voters.includes(nodeId)) return
    // Each peer is asked separately, so that a dead one does not delay the answers of the others.
    for (const peerId of membership.voters)
      if (peerId !== nodeId && !awaitedIds.has(peerId)) void ask(peerId)
  }

  async function ask(peerId: NodeId): Promise<void> {
    awaitedIds.add(peerId)
    const facts = (await gateway.memberFacts([peerId], ANSWER_TIMEOUT_MS)).get(peerId)
    awaitedIds.delete(peerId)
    if (facts === undefined) return
    // A slow peer never counts, even if it is less slow, so two nodes cannot each leave in favor of the other. Nor does
    // an older release, which reports neither fact: staying by mistake costs latency, but leaving can cost all service.
    const isHealthy = facts.canServe === true && facts.diskSlow === false
    if (isHealthy) healthyUntilMs.set(peerId, clock.monotonicMs() + ANSWER_VALID_MS)
    else healthyUntilMs.delete(peerId)
  }

  return {
    find() {
      const nowMs = clock.monotonicMs()
      for (const [peerId, untilMs] of healthyUntilMs) if (nowMs < untilMs) return peerId
      return null
    },
    close: () => cancelTimer(),
  }
}
