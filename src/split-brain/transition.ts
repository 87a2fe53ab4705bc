// Decides whether this node may serve. docs/design/cluster.md has the state table.
import { onLocated, onPollAnswer, onPollTick, startPoll } from './former-poll.js'
import { ownDescent, recentMeetings } from './queries.js'
import {
  askMembers,
  ignoreClusters,
  onMemberAnswer,
  onRecoveryTick,
  watchForRecovery,
} from './recovery-check.js'
import { findBetterSibling } from './siblings.js'
import { store } from './step.js'
import { isIgnored, isUnused, type RecoveredNode } from './stored-identity.js'
import type {
  GuardEffect,
  GuardEvent,
  GuardState,
  Step,
  StopCause,
  Transition,
  View,
} from './types.js'

const MEETINGS_MAX = 100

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
    lastRound: 0,
  }
}

export function transition(state: GuardState, event: GuardEvent, view: View): Transition {
  const step: Step = { state: { ...state }, effects: [], view }
  record(step, event)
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
      state.phase = 'checking'
      if (state.identity.stoppedBy === undefined) askMembers(step)
      startPoll(step)
      break
    case 'tick':
      onRecoveryTick(step)
      onPollTick(step)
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

function recordMeeting({ state, view }: Step, { peer }: GuardEvent & { type: 'met' }): void {
  const others = recentMeetings(state, view).filter(
    each => each.peer.clusterUuid !== peer.clusterUuid || each.peer.nodeId !== peer.nodeId,
  )
  state.meetings = [...others, { peer, atMs: view.nowMs }].slice(0, MEETINGS_MAX)
  if (state.hasLeader && peer.activity !== 'stopped') state.ranBesideAtMs = view.nowMs
}

function decideAtStart(step: Step): void {
  const { state } = step
  const { recovery, copyRefusal } = state
  if (recovery.type === 'asking' || state.firstPollDueMs !== null) return
  const recovered = recovery.type === 'found' ? recovery.recovered : null
  const node = state.identity.stoppedBy ?? recovered ?? findBetterCluster(step)
  if (copyRefusal !== null) refuse(step, { type: 'copy', refusal: copyRefusal })
  else if (node !== null) refuse(step, { type: 'cluster', node })
  else {
    state.phase = 'serving'
    step.effects.push({ type: 'serve' })
  }
}

/** A node yields within the handshake, so it never accepts a write after the other side has learned that it will yield. */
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

/** The cluster to which this node has yielded may itself yield to a third one. */
function updateAdvice(step: Step): void {
  const { stoppedBy } = step.state.identity
  if (stoppedBy?.sibling === undefined) return
  const node = findBetterCluster(step)
  if (node !== null && node.clusterUuid !== stoppedBy.clusterUuid)
    refuse(step, { type: 'cluster', node })
}

function findBetterCluster({ state, view }: Step): RecoveredNode | null {
  const descent = ownDescent(state)
  if (descent === null || view.cluster === null) return null
  const own = { nodeId: state.self.nodeId, clusterUuid: view.cluster.clusterUuid, descent }
  const meetings = recentMeetings(state, view).filter(
    ({ peer }) => !isIgnored(state.identity, peer.clusterUuid),
  )
  return findBetterSibling(
    own,
    meetings.map(({ peer }) => peer),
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
