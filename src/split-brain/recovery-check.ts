// Keeps a node that was given up for lost from serving beside the cluster that was recovered without it.
import { asForeignNode, isRunning, type Peer } from './peers.js'
import { recentMeetings } from './queries.js'
import { ask, isDue, store } from './step.js'
import { isIgnored, type RecoveredNode } from './stored-identity.js'
import type { RecoveryCheck, Step } from './types.js'

/**
 * How long a dead member delays a start, unless another one answers that it has a leader. It covers a handshake with
 * TLS, which takes four round trips, at 600 ms each.
 */
const ASK_MS = 3_000
const ASK_AGAIN_MS = 250
const IDLE: RecoveryCheck = { type: 'idle' }

export function askMembers(step: Step): void {
  const { state, view } = step
  const canAsk = state.hasPeerPort && view.cluster !== null && view.peerAddresses.length > 0
  state.recovery = canAsk
    ? {
        type: 'asking',
        ...ask(step, view.peerAddresses),
        dueMs: view.nowMs + ASK_MS,
        recovered: [],
        ignoredByMembers: [],
      }
    : IDLE
}

export function onMemberAnswer(step: Step, round: number, peer: Peer | null): void {
  const check = step.state.recovery
  if (check.type === 'asking' && check.round === round)
    step.state.recovery = afterAnswer(step, check, peer)
}

function afterAnswer(
  step: Step,
  check: RecoveryCheck & { type: 'asking' },
  peer: Peer | null,
): RecoveryCheck {
  const member = peer?.clusterUuid === step.view.cluster?.clusterUuid ? peer : null
  if (member !== null && isRunning(member)) return IDLE
  const ignoredByMembers = [...check.ignoredByMembers, ...(member?.ignoredRecoveries ?? [])]
  const recovered = check.recovered.concat(asRecoveredNode(step, peer) ?? [])
  if (check.pending > 1) {
    // Before a stop, a busy member must not be taken for a dead one, so it gets all the time that a handshake may take.
    const dueMs = recovered.length === 0 ? check.dueMs : null
    return { ...check, pending: check.pending - 1, dueMs, recovered, ignoredByMembers }
  }
  const found = recovered.findLast(({ clusterUuid }) => !ignoredByMembers.includes(clusterUuid))
  return found === undefined ? IDLE : { type: 'found', recovered: found }
}

function asRecoveredNode({ state, view }: Step, peer: Peer | null): RecoveredNode | null {
  const foreign =
    peer &&
    view.cluster &&
    asForeignNode(peer, view.cluster, state.identity.oldCluster?.clusterUuid)
  if (foreign?.kind !== 'recovered' || isIgnored(state.identity, foreign.clusterUuid)) return null
  const { nodeId, raftAddress, clusterUuid } = foreign
  return { nodeId, raftAddress, clusterUuid }
}

export function onRecoveryTick(step: Step): void {
  const check = step.state.recovery
  if (check.type === 'scheduled' && isDue(step, check.dueMs)) askMembers(step)
  if (check.type === 'asking' && isDue(step, check.dueMs)) step.state.recovery = IDLE
}

/**
 * The recovered node may be unreachable at startup, so the check is repeated until this node sees its first leader.
 * After that, a recovered cluster is recorded as one that never stops this node, even after a power failure.
 */
export function watchForRecovery(step: Step): void {
  const { state, view } = step
  const peers = recentMeetings(state, view).map(({ peer }) => peer)
  const suspects = peers.flatMap(peer => asRecoveredNode(step, peer) ?? [])
  if (state.hasLeader) {
    // A recovered node that has yielded counts too, because it may be resumed later with its older data.
    const beside = peers.flatMap(
      peer => asRecoveredNode(step, { ...peer, activity: 'running' }) ?? [],
    )
    ignoreClusters(
      step,
      beside.map(({ clusterUuid }) => clusterUuid),
    )
  }
  if (state.hasHadLeader) state.recovery = IDLE
  else if (state.recovery.type === 'idle' && suspects.length > 0)
    state.recovery = { type: 'scheduled', dueMs: view.nowMs + ASK_AGAIN_MS }
}

export function ignoreClusters(step: Step, clusterUuids: readonly string[]): void {
  for (const clusterUuid of clusterUuids) {
    if (isIgnored(step.state.identity, clusterUuid)) continue
    store(step, { type: 'ignored', clusterUuid })
    step.effects.push({ type: 'announce' })
  }
}
