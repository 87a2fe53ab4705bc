// Client sessions (Ongaro's thesis, 6.3). Outcomes are stored for retries, so each (session, sequence) is applied once.
// `awaitedFrom` is the lowest sequence number for which the session's node still awaits a response.
import type { Request } from './commands.js'
import type { Outcome } from './outcomes.js'
import type { LedgerRows, SessionState } from './ports.js'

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
    this.byNode.clear()
    for (const { nodeId, start, awaitedFrom, outcomes } of states) {
      this.byNode.set(nodeId, { start, awaitedFrom, outcomes: new Map(outcomes) })
    }
  }

  /**
   * Calls `decide` unless the request is a duplicate, which gets its stored outcome, or comes too late. The session
   * changes only afterwards, so a throw leaves nothing here to roll back.
   */
  once(request: Request, revision: number, decide: () => Outcome): Outcome {
    const { sequence, awaitedFrom } = request
    const { nodeId, start } = request.session
    const known = this.byNode.get(nodeId)
    if (known !== undefined && start <= known.start) {
      if (start < known.start || sequence < known.awaitedFrom) return stale(revision)
      const stored = known.outcomes.get(sequence)
      if (stored !== undefined) return stored
    }
    const outcome = sequence < awaitedFrom ? null : decide()
    const session = this.advance(request, known)
    if (outcome === null) return stale(revision)
    session.outcomes.set(sequence, outcome)
    this.rows.saveOutcome(nodeId, start, sequence, outcome)
    return outcome
  }

  /** Starts the request's session, or forgets the outcomes that it no longer awaits. */
  private advance(request: Request, known: Session | undefined): Session {
    const { awaitedFrom } = request
    const { nodeId, start } = request.session
    if (known === undefined || start > known.start) {
      const session = { start, awaitedFrom, outcomes: new Map<number, Outcome>() }
      this.byNode.set(nodeId, session)
      this.rows.saveSession(nodeId, start, awaitedFrom)
      return session
    }
    if (awaitedFrom > known.awaitedFrom) {
      forgetBelow(known, awaitedFrom)
      this.rows.saveSession(nodeId, start, awaitedFrom)
    }
    return known
  }
}

function stale(revision: number): Outcome {
  return { revision, originalRevision: revision, ok: false, refusal: { code: 'stale-request' } }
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
