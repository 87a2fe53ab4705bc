// Client sessions (Ongaro's thesis, 6.3). Outcomes are stored for retries, so each (session, sequence) is applied once.
// `awaitedFrom` is the lowest sequence number for which the session's node still awaits a response.
import type { Request } from './commands.js'
import type { Outcome } from './outcomes.js'
import type { LedgerRows, SessionState } from './ports.js'

/** `new`: apply it. `stale`: too late, so it has no effect. Otherwise, the stored outcome of a duplicate. */
export type Admission = 'new' | 'stale' | Outcome

/**
 * One run of a node's process; `start` counts the runs. Invariant: `awaitedFrom` only increases, and `outcomes` has no
 * sequence below it.
 */
type Session = {
  readonly start: number
  awaitedFrom: number
  readonly outcomes: Map<number, Outcome>
}

/** Memory is bounded by the requests in flight: one session per node, and no outcomes below `awaitedFrom`. */
export class Sessions {
  private readonly byNode = new Map<number, Session>()

  constructor(private readonly rows: LedgerRows) {}

  load(states: readonly SessionState[]): void {
    for (const { nodeId, start, awaitedFrom, outcomes } of states) {
      this.byNode.set(nodeId, { start, awaitedFrom, outcomes: new Map(outcomes) })
    }
  }

  admit(request: Request): Admission {
    const { nodeId, start } = request.session
    const session = this.byNode.get(nodeId)
    if (session === undefined || start > session.start) {
      const { awaitedFrom } = request
      this.byNode.set(nodeId, { start, awaitedFrom, outcomes: new Map() })
      this.rows.saveSession(nodeId, start, awaitedFrom)
      return request.sequence < awaitedFrom ? 'stale' : 'new'
    }
    if (start < session.start || request.sequence < session.awaitedFrom) return 'stale'
    const stored = session.outcomes.get(request.sequence)
    if (stored !== undefined) return stored
    if (request.awaitedFrom > session.awaitedFrom) {
      forgetBelow(session, request.awaitedFrom)
      this.rows.saveSession(nodeId, start, request.awaitedFrom)
    }
    return request.sequence < session.awaitedFrom ? 'stale' : 'new'
  }

  /** Stores the outcome of a request that was admitted as new. */
  keep(request: Request, outcome: Outcome): void {
    const { nodeId, start } = request.session
    this.byNode.get(nodeId)?.outcomes.set(request.sequence, outcome)
    this.rows.saveOutcome(nodeId, start, request.sequence, outcome)
  }
}

function forgetBelow(session: Session, awaitedFrom: number): void {
  const { outcomes } = session
  // Sequences are usually dense, but after a large jump it is cheaper to scan the stored ones.
  if (awaitedFrom - session.awaitedFrom <= outcomes.size) {
    for (let sequence = session.awaitedFrom; sequence < awaitedFrom; sequence += 1)
      outcomes.delete(sequence)
  } else {
    for (const sequence of outcomes.keys()) if (sequence < awaitedFrom) outcomes.delete(sequence)
  }
  session.awaitedFrom = awaitedFrom
}
