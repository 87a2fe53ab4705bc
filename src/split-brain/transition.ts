// Decides whether this node may serve. docs/design/cluster.md has the state table.
import { onLocated, onPollAnswer, onPollTick, startPoll } from './former-member-poll.js'
import { ownDescent, recentMeetings } from './queries.js'
import {
  askMembers,
  ignoreClusters,
  onMemberAnswer,
  onRecoveryTick,
  watchForRecovery,
} from './recovery-check.js'
import { findBetterSibling } from './siblings.js'
import { isDue, store } from './step.js'
import { isIgnored, isUnused, type RecoveredNode } from './stored-identity.js'
import type {
  GuardEffect,
  GuardEvent,
  GuardState,
  Meeting,
  Step,
  StopCause,
  Transition,
  View,
} from './types.js'
import { findWorkingCluster, isElectionLikely, type UnusedNode } from './working-cluster.js'

const MEETINGS_MAX = 100
/** A cluster dials a missing member every second. The rest of the time is for the handshake. */
const CALLS_MS = 3_000
/** Long enough for several election rounds, as when all machines start after a power failure. */
const ELECTION_MS = 15_000

export type GuardOptions = Pick<GuardState, 'self' | 'hasPeerPort' | 'identity' | 'copyRefusal'>

/** The state of a node that has just opened its data directory. */
export function initialState(options: GuardOptions): GuardState {
  return {
    ...options,
    phase: 'opening',
    meetings: [],
    hasLeader: false,
    hasHadLeader: false,
    ranBesideAtMs: null,
    recovery: { type: 'idle' },
    poll: { type: 'off' },
    firstPollDueMs: null,
    callsDueMs: null,
    electionDueMs: null,
    lastRound: 0,
  }
}

export function transition(state: GuardState, event: GuardEvent, view: View): Transition {
  const step: Step = { state: { ...state }, effects: [], view }
  record(step, event)
  noteSecondMember(step)
  // One event can lead through several phases.
  if (step.state.phase === 'checking') decideAtStart(step)
  if (step.state.phase === 'serving') decideWhileServing(step)
  if (step.state.phase === 'refusing') updateAdvice(step)
  return { state: step.state, effects: step.effects }
}

function record(step: Step, event: GuardEvent): void {
  const { state } = step
  switch (event.type) {
    case 'start':
      start(step)
      break
    case 'tick':
      onRecoveryTick(step)
      onPollTick(step)
      if (isDue(step, state.callsDueMs)) state.callsDueMs = null
      if (isDue(step, state.electionDueMs)) state.electionDueMs = null
      break
    case 'met':
      recordMeeting(step, event)
      break
    case 'answer':
      onMemberAnswer(step, event.round, event.peer)
      onPollAnswer(step, event.round)
      break
    case 'located':
      onLocated(step, event.place)
      break
    case 'member-report':
      if (state.phase === 'serving') ignoreClusters(step, event.peer.ignoredRecoveries ?? [])
      break
    case 'leader':
      state.hasLeader = event.hasLeader
      state.hasHadLeader ||= event.hasLeader
      if (event.isNonVoter) state.ranBesideAtMs = null
      break
    case 'called-copy':
      // A node that has had a leader does not believe it, because that member may have admitted the copy instead.
      if (!state.hasHadLeader && event.peer.activity !== 'copy') state.copyRefusal ??= event.refusal
      break
    case 'client-write':
      if (state.phase === 'serving' && isUnused(state.identity)) store(step, { type: 'used' })
      break
  }
}

/**
 * Adding a member is a client write, but the node may crash before it records that. Other members can then acknowledge
 * writes without this node's knowledge, so a node with peers always counts as used.
 */
function noteSecondMember(step: Step): void {
  const { state, view } = step
  const memberCount = view.cluster?.members.length ?? 0
  if (state.phase !== 'opening' && isUnused(state.identity) && memberCount > 1)
    store(step, { type: 'used' })
}

function start(step: Step): void {
  const { state, view } = step
  const { stoppedBy } = state.identity
  state.phase = 'checking'
  if (stoppedBy === undefined) askMembers(step)
  startPoll(step)
  if (!state.hasPeerPort || !isUnused(state.identity)) return
  // After yielding to a working cluster, the calls still matter: they tell which member this machine must replace.
  if (stoppedBy?.sibling === undefined) state.callsDueMs = view.nowMs + CALLS_MS
  if (stoppedBy === undefined) state.electionDueMs = view.nowMs + ELECTION_MS
}

function recordMeeting(
  { state, view }: Step,
  { peer, calledAs }: GuardEvent & { type: 'met' },
): void {
  const atMs = view.nowMs
  const recent = recentMeetings(state, view)
  const namesakes = recent.filter(
    ({ peer: { clusterUuid, nodeId, raftAddress } }) =>
      clusterUuid === peer.clusterUuid &&
      nodeId === peer.nodeId &&
      raftAddress === peer.raftAddress,
  )
  // A new process at the same address is usually a restart, and replaces the old one. If the old one is met again,
  // one of them is a clone with a copied configuration, and a stopped clone must not hide its serving twin.
  const sameRun = namesakes.find(each => each.peer.runId === peer.runId)
  const previous = sameRun ?? namesakes.find(each => each.replacedRunId !== peer.runId)
  const replacedRunId = sameRun ? sameRun.replacedRunId : previous?.peer.runId
  const call = calledAs === undefined ? (previous?.call ?? null) : { nodeId: calledAs, atMs }
  const others = recent.filter(each => each !== previous)
  state.meetings = [...others, { peer, atMs, call, replacedRunId }].slice(0, MEETINGS_MAX)
  if (state.hasLeader && peer.activity !== 'stopped') state.ranBesideAtMs = view.nowMs
}

function decideAtStart(step: Step): void {
  const { state } = step
  const { recovery, copyRefusal } = state
  if (isStillChecking(step)) return
  const recovered = recovery.type === 'found' ? recovery.recovered : null
  const node = state.identity.stoppedBy ?? recovered ?? findBetterCluster(step)
  if (copyRefusal !== null) refuse(step, { type: 'copy', refusal: copyRefusal })
  else if (node !== null) refuse(step, { type: 'cluster', node })
  else {
    state.phase = 'serving'
    step.effects.push({ type: 'serve' })
  }
}

function isStillChecking(step: Step): boolean {
  const { recovery, firstPollDueMs, callsDueMs, electionDueMs } = step.state
  if (recovery.type === 'asking' || firstPollDueMs !== null || callsDueMs !== null) return true
  const own = asUnusedNode(step)
  return electionDueMs !== null && own !== null && isElectionLikely(own, relevantMeetings(step))
}

/** A node yields within the handshake, so it never acknowledges a write after the other side has learned that it will yield. */
function decideWhileServing(step: Step): void {
  watchForRecovery(step)
  const { recovery, copyRefusal } = step.state
  const better = findBetterCluster(step)
  if (copyRefusal !== null) close(step, { type: 'reopen', copyRefusal })
  else if (recovery.type === 'found') {
    store(step, { type: 'stopped', by: recovery.recovered })
    close(step, { type: 'exit', cause: { type: 'cluster', node: recovery.recovered } })
  } else if (better !== null) {
    store(step, { type: 'stopped', by: better })
    close(step, { type: 'reopen', copyRefusal: null })
  }
}

/** The cluster to which this node has yielded may itself yield to a third one, or change its members. */
function updateAdvice(step: Step): void {
  const { stoppedBy } = step.state.identity
  const node = findBetterCluster(step)
  if (stoppedBy === undefined || node === null) return
  const hasChanged =
    node.clusterUuid !== stoppedBy.clusterUuid ||
    node.working?.replaces !== stoppedBy.working?.replaces
  if (hasChanged) refuse(step, { type: 'cluster', node })
}

function findBetterCluster(step: Step): RecoveredNode | null {
  const own = asUnusedNode(step)
  if (own === null) return null
  const meetings = relevantMeetings(step)
  const peers = meetings.map(({ peer }) => peer)
  const { descent } = own
  const sibling = descent === null ? null : findBetterSibling({ ...own, descent }, peers)
  return findWorkingCluster(own, meetings) ?? sibling
}

function asUnusedNode({ state, view }: Step): UnusedNode | null {
  if (!isUnused(state.identity) || view.cluster === null) return null
  const descent = ownDescent(state)
  return { nodeId: state.self.nodeId, clusterUuid: view.cluster.clusterUuid, descent }
}

function relevantMeetings({ state, view }: Step): Meeting[] {
  return recentMeetings(state, view).filter(
    ({ peer }) => !isIgnored(state.identity, peer.clusterUuid),
  )
}

function refuse(step: Step, cause: StopCause): void {
  step.state.phase = 'refusing'
  if (cause.type === 'cluster') store(step, { type: 'stopped', by: cause.node })
  step.effects.push({ type: 'refuse', cause })
}

function close(step: Step, effect: GuardEffect): void {
  step.state.phase = 'closing'
  step.effects.push(effect)
}
