// Membership changes proposed on this node, until they are applied or known to be lost.
import { type Deferred, deferred } from '../lib/index.js'
import type { Index, NodeId, ProposeChangeResult, Term } from './core/index.js'
import { Deadlines } from './deadlines.js'
import { RaftError } from './driver.js'
import type { ApplyEntry } from './ports.js'

type Change = Deferred<void> & {
  readonly index: Index
  readonly term: Term
  readonly deadlineMs: number
}

/** The core allows only one change in flight, so this list stays short. */
export class PendingChanges {
  readonly #deadlines = new Deadlines()
  #changes: Change[] = []

  /**
   * @param entryId where the leader appended the change.
   * @throws RaftError no-leader, deadline, stopped
   */
  wait(entryId: { readonly index: Index; readonly term: Term }, deadlineMs: number): Promise<void> {
    const change = { ...deferred<void>(), ...entryId, deadlineMs }
    this.#changes.push(change)
    this.#deadlines.add(deadlineMs)
    return change.promise
  }

  /**
   * Call for every applied entry. A change completes once its own entry is applied. If it enters a joint configuration
   * that the leader leaves automatically (`autoLeave`), it completes only when that has happened.
   */
  applied(entry: ApplyEntry): void {
    if (this.#changes.length === 0) return
    this.#changes = this.#changes.filter(change => {
      if (entry.index < change.index) return true
      if (entry.index === change.index && entry.term !== change.term) {
        change.reject(new RaftError('no-leader', 'a new leader overwrote the change; try again'))
        return false
      }
      const { membership } = entry
      const joint = membership !== null && membership.votersOutgoing.length > 0
      if (membership === null || (joint && membership.autoLeave)) return true
      change.resolve()
      return false
    })
  }

  expire(nowMs: number): void {
    if (!this.#deadlines.isDue(nowMs)) return
    this.#deadlines.reset()
    const message = 'the change was not applied before the deadline, and may still be'
    this.#changes = this.#deadlines.expire(
      this.#changes,
      nowMs,
      () => new RaftError('deadline', message),
    )
  }

  rejectAll(error: Error): void {
    for (const change of this.#changes.splice(0)) change.reject(error)
  }
}

const CHANGE_REFUSALS = {
  'change-in-flight': 'another change of members is under way; try again when it is done',
  'term-not-committed': 'the leader was just elected and has committed nothing yet; try again',
  invalid: 'the change asks for something impossible, such as a cluster without voters',
} as const

export function changeRefused(
  result: Exclude<ProposeChangeResult, 'accepted'>,
  leaderId: NodeId,
): RaftError {
  if (result !== 'not-leader') return new RaftError('change-refused', CHANGE_REFUSALS[result])
  if (leaderId === 0) return new RaftError('no-leader', 'the cluster has no leader now')
  return new RaftError('change-refused', `only the leader changes members: it is node ${leaderId}`)
}
