// While this node's disk is slow, or it leads but applies entries late, finds out whether another node can take over its clients.
import type { GatewayView } from '../../gateway/index.js'
import { LOG_WAIT_MS_MAX } from '../../lib/index.js'
import type { Clock, NodeId, Raft } from '../../raft/index.js'

const ASK_EVERY_MS = 1_000
const ANSWER_TIMEOUT_MS = 2_000
/** An answer outlasts one lost query, so that a lossy link does not move this node in and out of the load balancer. */
const ANSWER_VALID_MS = 5_000
/** A leader starts to ask early, so that it has the answers by the time that it cannot serve. */
const APPLY_WAIT_MS_MIN = LOG_WAIT_MS_MAX / 2

export type HealthierPeersDependencies = {
  readonly raft: Pick<Raft, 'status'>
  readonly gateway: Pick<GatewayView, 'memberFacts'>
  readonly clock: Clock
}

export type HealthierPeers = {
  /** A voter that has recently reported that it can serve, and has such a disk; null if there is none. */
  readonly find: (disk: 'fast-disk' | 'any-disk') => NodeId | null
  readonly close: () => void
}

export function watchHealthierPeers(dependencies: HealthierPeersDependencies): HealthierPeers {
  const { raft, gateway, clock } = dependencies
  const servingPeers = new Map<
    NodeId,
    { readonly untilMs: number; readonly hasFastDisk: boolean }
  >()
  const awaitedIds = new Set<NodeId>()
  let cancelTimer = clock.after(ASK_EVERY_MS, poll)

  function poll(): void {
    cancelTimer = clock.after(ASK_EVERY_MS, poll)
    const { nodeId, role, diskSlow, applyWaitMs, membership } = raft.status()
    const isLateLeader = role === 'leader' && applyWaitMs >= APPLY_WAIT_MS_MIN
    // A non-voter is usually at another site, behind another load balancer. It cannot take over the voters' clients,
    // and they cannot take over its clients.
    if (!(diskSlow || isLateLeader) || !membership.voters.includes(nodeId)) return
    // Each peer is asked separately, so that a dead one does not delay the answers of the others.
    for (const peerId of membership.voters)
      if (peerId !== nodeId && !awaitedIds.has(peerId)) void ask(peerId)
  }

  async function ask(peerId: NodeId): Promise<void> {
    awaitedIds.add(peerId)
    const facts = (await gateway.memberFacts([peerId], ANSWER_TIMEOUT_MS)).get(peerId)
    awaitedIds.delete(peerId)
    if (facts === undefined) return
    // A slow disk never counts as fast, even if it is less slow, so two nodes cannot each leave in favor of the other.
    // A peer that does not report these facts is not relied on, because leaving by mistake can cost all service.
    const untilMs = clock.monotonicMs() + ANSWER_VALID_MS
    if (facts.canServe === true)
      servingPeers.set(peerId, { untilMs, hasFastDisk: facts.diskSlow === false })
    else servingPeers.delete(peerId)
  }

  return {
    find(disk) {
      const nowMs = clock.monotonicMs()
      for (const [peerId, { untilMs, hasFastDisk }] of servingPeers)
        if (nowMs < untilMs && (hasFastDisk || disk === 'any-disk')) return peerId
      return null
    },
    close: () => cancelTimer(),
  }
}
