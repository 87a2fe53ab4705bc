// What a change of members or of the leader needs besides its command: a check against the leader's view before, and
// a wait after. `startedMs` is when the request arrived, by the monotonic clock; its timeout counts from then.
import {
  describeRisk,
  type LeaderView,
  type QuorumEvidence,
  type QuorumRisk,
  quorumRiskOfRemoving,
} from '../../gateway/index.js'
import type { Member } from '../../ledger/index.js'
import { canStore, type LogProgress, preferServing } from '../../lib/index.js'
import type { Access } from '../access.js'
import { ServiceRefused } from '../refusals.js'
import { isHeard, progressOf } from './blockers.js'
import { leaderViewAfterContact, leaderViewAfterProbe, pause } from './leader-views.js'

/** A change that takes a node's vote. */
type Reduction = 'removal' | 'demotion'

/** The change that was waited for. It may still happen. */
type Pending = { readonly change: Reduction | 'promotion' | 'transfer'; readonly nodeId: number }

export type MemberRefusal =
  | { readonly code: 'member-not-found'; readonly nodeId: number }
  | {
      readonly code: 'quorum-at-risk'
      readonly nodeId: number
      readonly change: Reduction
      readonly risk: QuorumRisk
      readonly why: string
    }
  | {
      readonly code: 'not-electable'
      readonly nodeId: number
      readonly cause: 'no-voter' | 'silent' | 'behind' | 'not-serving'
    }
  | { readonly code: 'last-voter'; readonly nodeId: number; readonly change: Reduction }
  | { readonly code: 'member-unreachable'; readonly nodeId: number; readonly isDiskStuck: boolean }
  | { readonly code: 'last-upgrade-hold'; readonly nodeId: number }
  | { readonly code: 'no-successor' }
  | (Pending & { readonly code: 'member-change-pending'; readonly timeoutMs: number })

/** @throws ServiceRefused if no majority of the voters could store an entry without the node; GatewayError */
export async function requireLiveQuorum(
  access: Access,
  nodeId: number,
  change: Reduction = 'removal',
): Promise<void> {
  const riskIn = (view: LeaderView & QuorumEvidence) =>
    quorumRiskOfRemoving(nodeId, view.voters, view)
  const view = await leaderViewAfterProbe(access, view => riskIn(view) === null)
  if (leavesNoVoter(access, view, nodeId))
    throw new ServiceRefused({ code: 'last-voter', nodeId, change })
  const risk = riskIn(view)
  if (risk !== null)
    throw new ServiceRefused({
      code: 'quorum-at-risk',
      nodeId,
      change,
      risk,
      why: describeRisk(risk),
    })
}

/** The check that even a forced removal or demotion must pass. @throws ServiceRefused last-voter; GatewayError */
export async function requireRemainingVoter(
  access: Access,
  nodeId: number,
  change: Reduction = 'removal',
): Promise<void> {
  // The ledger has its own refusal for the only member.
  if (change === 'removal' && membersOf(access).length === 1) return
  const view = await leaderViewAfterContact(access, view => !leavesNoVoter(access, view, nodeId))
  if (leavesNoVoter(access, view, nodeId))
    throw new ServiceRefused({ code: 'last-voter', nodeId, change })
}

/** A replicating learner that is meant to vote counts, because the leader promotes it before the only voter leaves. */
function leavesNoVoter(
  access: Access,
  { voters, learners, progress }: LeaderView,
  nodeId: number,
): boolean {
  const candidates = learners.filter(id => !isNonVoter(access, id))
  const hasSuccessor = progress.some(
    peer => candidates.includes(peer.nodeId) && peer.active && peer.match > 0,
  )
  return voters.length === 1 && voters[0] === nodeId && !hasSuccessor
}

function membersOf(access: Access): readonly Member[] {
  return access.view.reads.cluster()?.members ?? []
}

function isNonVoter(access: Access, nodeId: number): boolean {
  return membersOf(access).some(member => member.nodeId === nodeId && member.nonVoting)
}

/**
 * Refuses to promote a learner that does not answer or whose disk hangs, which would otherwise start to vote at some unexpected time. A
 * voter passes, so that its pending demotion can always be cancelled.
 * @throws ServiceRefused member-unreachable; GatewayError
 */
export async function requirePromotable(access: Access, nodeId: number): Promise<void> {
  const isDiskStuck = (view: LeaderView) => progressOf(view, nodeId)?.isDiskStuck === true
  const isPromotable = (view: LeaderView) =>
    !view.learners.includes(nodeId) || (isHeard(view, nodeId) && !isDiskStuck(view))
  const view = await leaderViewAfterContact(access, isPromotable)
  if (!isPromotable(view))
    throw new ServiceRefused({ code: 'member-unreachable', nodeId, isDiskStuck: isDiskStuck(view) })
}

/** Resolves once the Raft configuration matches the setting. @throws ServiceRefused member-change-pending */
export function awaitVoting(
  access: Access,
  {
    nodeId,
    voting,
    startedMs,
  }: { readonly nodeId: number; readonly voting: boolean; readonly startedMs: number },
): Promise<void> {
  return pollUntil(access, startedMs, { change: voting ? 'promotion' : 'demotion', nodeId }, () => {
    const { voters, learners } = access.service.raft.status().membership
    return (voting ? voters : learners).includes(nodeId)
  })
}

/** @throws ServiceRefused member-change-pending */
export function awaitRemoval(
  access: Access,
  { nodeId, startedMs }: { readonly nodeId: number; readonly startedMs: number },
): Promise<void> {
  const { cluster } = access.service
  return pollUntil(access, startedMs, { change: 'removal', nodeId }, () => {
    if (nodeId === cluster.nodeId && cluster.removed()) return true
    return access.view.reads.cluster()?.removed?.includes(nodeId) === true
  })
}

/** Resolves once the node leads. A `nodeId` of null means the most up-to-date voter. @throws ServiceRefused, GatewayError */
export async function transferLeadership(
  access: Access,
  { nodeId, startedMs }: { readonly nodeId: number | null; readonly startedMs: number },
): Promise<void> {
  const { raft } = access.service
  const view = await leaderViewAfterProbe(access, view => !awaitsSuccessor(access, view, nodeId))
  const target = nodeId ?? mostCaughtUp(access, view)
  if (target === view.leaderId) return
  requireElectable(access, view, target)
  raft.transferLeadership(target)
  const askedTerm = raft.status().term
  let hasAskedAgain = false
  await pollUntil(access, startedMs, { change: 'transfer', nodeId: target }, () => {
    const { leaderId, term } = raft.status()
    // The request may have coincided with another election, so the new leader is asked too. That happens only once,
    // because a target that cannot win would otherwise depose one leader after another.
    const hasOtherLeader = leaderId !== 0 && leaderId !== target && term !== askedTerm
    if (hasOtherLeader && !hasAskedAgain) {
      hasAskedAgain = true
      raft.transferLeadership(target)
    }
    return leaderId === target
  })
}

/** The other voters that are meant to go on voting. */
function candidatesIn(access: Access, { leaderId, voters, progress }: LeaderView): LogProgress[] {
  return progress.filter(
    ({ nodeId }) => nodeId !== leaderId && voters.includes(nodeId) && !isNonVoter(access, nodeId),
  )
}

/** The candidates, without those that cannot serve if a better one exists. */
function successorsIn(access: Access, view: LeaderView): readonly LogProgress[] {
  return preferServing(candidatesIn(access, view))
}

function isElectable(peer: LogProgress, { probeIndex = 0 }: QuorumEvidence): boolean {
  return canStore(peer) && peer.match >= probeIndex
}

/** Whether the target, or every candidate if there is no target, has yet to show that it can lead. */
function awaitsSuccessor(
  access: Access,
  view: LeaderView & QuorumEvidence,
  target: number | null,
): boolean {
  const isWanted = ({ nodeId }: LogProgress): boolean => nodeId === (target ?? nodeId)
  const isProven = successorsIn(access, view).some(
    peer => isWanted(peer) && isElectable(peer, view),
  )
  return candidatesIn(access, view).some(isWanted) && !isProven
}

function requireElectable(access: Access, view: LeaderView & QuorumEvidence, nodeId: number): void {
  if (!membersOf(access).some(member => member.nodeId === nodeId))
    throw new ServiceRefused({ code: 'member-not-found', nodeId })
  const peer = candidatesIn(access, view).find(candidate => candidate.nodeId === nodeId)
  const refusal = { code: 'not-electable', nodeId } as const
  if (peer === undefined) throw new ServiceRefused({ ...refusal, cause: 'no-voter' })
  if (canStore(peer) && !successorsIn(access, view).includes(peer))
    throw new ServiceRefused({ ...refusal, cause: 'not-serving' })
  if (!isElectable(peer, view))
    throw new ServiceRefused({ ...refusal, cause: peer.active ? 'behind' : 'silent' })
}

function mostCaughtUp(access: Access, view: LeaderView & QuorumEvidence): number {
  const [best] = successorsIn(access, view)
    .filter(peer => isElectable(peer, view))
    .sort((left, right) => right.match - left.match)
  if (best !== undefined) return best.nodeId
  throw new ServiceRefused({ code: 'no-successor' })
}

async function pollUntil(
  { service, timeoutMs }: Access,
  startedMs: number,
  pending: Pending,
  isDone: () => boolean,
): Promise<void> {
  const { clock } = service.internal
  while (!isDone()) {
    if (clock.monotonicMs() - startedMs >= timeoutMs)
      throw new ServiceRefused({ code: 'member-change-pending', ...pending, timeoutMs })
    await pause(clock)
  }
}
