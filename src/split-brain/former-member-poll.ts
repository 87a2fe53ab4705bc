// A restored or recovered node at the address of a former member is not a drill. It polls the other former addresses,
// because no other new cluster would ever call it.
import type { Address } from './peers.js'
import { ask, isDue } from './step.js'
import type { StoredIdentity } from './stored-identity.js'
import type { Place, Step } from './types.js'

/** How long silent addresses delay a start. */
const FIRST_ANSWERS_MS = 3_000
/** Often enough that a cluster which has answered is not forgotten in between. */
const ASK_AGAIN_MS = 5_000

export function startPoll({ state, effects, view }: Step): void {
  const former = formerMembers(state.identity)
  if (!state.hasPeerPort || former.length < 2) return
  state.poll = { type: 'locating' }
  state.firstPollDueMs = view.nowMs + FIRST_ANSWERS_MS
  effects.push({ type: 'locate', former })
}

export function onLocated(step: Step, place: Place): void {
  if (place === null || place === 'unconfirmed') {
    // An unconfirmed node may be a drill, which must not disturb production, so it only warns.
    step.state.poll = { type: place ?? 'off' }
    step.state.firstPollDueMs = null
  } else askFormerMembers(step, place)
}

/** Only counts the answer. One from another cluster has already arrived as a `met` event. */
export function onPollAnswer(step: Step, round: number): void {
  const { poll } = step.state
  if (poll.type !== 'asking' || poll.round !== round) return
  if (poll.pending > 1) step.state.poll = { ...poll, pending: poll.pending - 1 }
  else finishRound(step, poll.place)
}

export function onPollTick(step: Step): void {
  const { poll, firstPollDueMs } = step.state
  if (isDue(step, firstPollDueMs)) step.state.firstPollDueMs = null
  if (poll.type === 'scheduled' && isDue(step, poll.dueMs)) askFormerMembers(step, poll.place)
}

function askFormerMembers(step: Step, place: Address): void {
  const known = [place, ...(step.view.cluster?.members ?? [])].map(each => each.raftAddress)
  const others = formerMembers(step.state.identity).filter(
    each => !known.includes(each.raftAddress),
  )
  if (others.length === 0) finishRound(step, place)
  else step.state.poll = { type: 'asking', place, ...ask(step, others) }
}

function finishRound({ state, view }: Step, place: Address): void {
  state.poll = { type: 'scheduled', place, dueMs: view.nowMs + ASK_AGAIN_MS }
  state.firstPollDueMs = null
}

/** An earlier release stored only the addresses. The node ID in the question does not matter. */
function formerMembers({ oldCluster, formerAddresses = [] }: StoredIdentity): Address[] {
  const members =
    oldCluster?.members ?? formerAddresses.map(raftAddress => ({ nodeId: 1, raftAddress }))
  return members.filter(({ raftAddress }) => raftAddress !== '')
}
