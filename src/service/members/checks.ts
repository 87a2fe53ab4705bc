// What a change of members or of the leader needs besides its command: a check against the leader's view before, and
// a wait after. `startedMs` is when the request arrived, by the monotonic clock; its timeout counts from then.
import {
  describeRisk,
  type LeaderView,
  type QuorumRisk,
  quorumRiskOfRemoving,
} from '../../gateway/index.js'
import type { Access } from '../access.js'
import { ServiceRefused } from '../refusals.js'
import { isHeard } from './blockers.js'
import { peerTimeoutMs } from './peer-timeout.js'

const POLL_MS = 20
/** How long a new leader may need to hear from its followers. */
const HEARD_WITHIN_MS = 1_000

/** The change that was waited for. It may still happen. */
type Pending = { readonly change: 'removal' | 'transfer'; readonly nodeId: number }

export type MemberRefusal =
  | { readonly code: 'member-not-found'; readonly nodeId: number }
  | {
      readonly code: 'quorum-at-risk'
      readonly nodeId: number
      readonly risk: QuorumRisk
      readonly why: string
    }
  | { readonly code: 'not-electable'; readonly nodeId: number; readonly isVoter: boolean }
  | { readonly code: 'last-voter'; readonly nodeId: number }
  | { readonly code: 'no-successor' }
  | (Pending & { readonly code: 'member-change-pending'; readonly timeoutMs: number })

/** @throws ServiceRefused if no majority of the voters would be reachable without the node; GatewayError */
export async function requireLiveQuorum(access: Access, nodeId: number): Promise<void> {
  const riskIn = (view: LeaderView) =>
    quorumRiskOfRemoving(nodeId, view.voters, id => isHeard(view, id))
  const view = await leaderViewAfterContact(access, view => riskIn(view) === null)
  if (leavesNoVoter(view, nodeId)) throw new ServiceRefused({ code: 'last-voter', nodeId })
  const risk = riskIn(view)
  if (risk !== null)
    throw new ServiceRefused({ code: 'quorum-at-risk', nodeId, risk, why: describeRisk(risk) })
}

/** The check that even a forced removal must pass. @throws ServiceRefused last-voter; GatewayError */
export async function requireRemainingVoter(access: Access, nodeId: number): Promise<void> {
  // The ledger has its own refusal for the only member.
  if (access.view.reads.cluster()?.members.length === 1) return
  const view = await leaderViewAfterContact(access, view => !leavesNoVoter(view, nodeId))
  if (leavesNoVoter(view, nodeId)) throw new ServiceRefused({ code: 'last-voter', nodeId })
}

/** A learner that is replicating counts as a voter, because the leader promotes it before the only voter leaves. */
function leavesNoVoter({ voters, learners, progress }: LeaderView, nodeId: number): boolean {
  const hasSuccessor = progress.some(
    peer => learners.includes(peer.nodeId) && peer.active && peer.match > 0,
  )
  return voters.length === 1 && voters[0] === nodeId && !hasSuccessor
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
  const view = await leaderViewAfterContact(access, view => !awaitsSuccessor(view, nodeId))
  const target = nodeId ?? mostCaughtUp(view)
  if (target === view.leaderId) return
  requireElectable(access, view, target)
  raft.transferLeadership(target)
  let askedTerm = raft.status().term
  await pollUntil(access, startedMs, { change: 'transfer', nodeId: target }, () => {
    const { leaderId, term } = raft.status()
    // A different node won the election, so ask the new leader to transfer.
    if (leaderId !== 0 && leaderId !== target && term !== askedTerm) {
      askedTerm = term
      raft.transferLeadership(target)
    }
    return leaderId === target
  })
}

/** A new leader has not yet heard from its followers, so this waits briefly for a view that `isEnough`. */
async function leaderViewAfterContact(
  { service, timeoutMs }: Access,
  isEnough: (view: LeaderView) => boolean,
): Promise<LeaderView> {
  const { clock } = service.internal
  const untilMs = clock.monotonicMs() + Math.min(peerTimeoutMs(service, HEARD_WITHIN_MS), timeoutMs)
  for (;;) {
    const view = await service.leaderView(timeoutMs)
    if (isEnough(view) || clock.monotonicMs() >= untilMs) return view
    await new Promise<void>(resolve => clock.after(POLL_MS, resolve))
  }
}

/** Whether the target, or any other voter if there is no target, has yet to answer the leader. */
function awaitsSuccessor(view: LeaderView, target: number | null): boolean {
  const { leaderId, voters } = view
  const candidates = (target === null ? voters : [target]).filter(id => id !== leaderId)
  return !candidates.some(id => isHeard(view, id)) && candidates.some(id => voters.includes(id))
}

function requireElectable(access: Access, view: LeaderView, nodeId: number): void {
  const members = access.view.reads.cluster()?.members ?? []
  if (!members.some(member => member.nodeId === nodeId))
    throw new ServiceRefused({ code: 'member-not-found', nodeId })
  const isVoter = view.voters.includes(nodeId)
  if (!isVoter || !isHeard(view, nodeId))
    throw new ServiceRefused({ code: 'not-electable', nodeId, isVoter })
}

function mostCaughtUp({ leaderId, voters, progress }: LeaderView): number {
  const best = progress
    .filter(({ nodeId, active }) => nodeId !== leaderId && active && voters.includes(nodeId))
    .sort((left, right) => right.match - left.match)[0]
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
    await new Promise<void>(resolve => clock.after(POLL_MS, resolve))
  }
}
