// Answers one dry run with a ledger: the node's own, or one on a copy of the state.
import {
  isPreviewable,
  type Ledger,
  type NetworkCommand,
  type NetworkEffects,
  type Outcome,
  type Request,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'

export type PreviewQuestion = Pick<Request, 'command' | 'principal' | 'origin'> & {
  /** Cluster time. */
  readonly nowMs: number
  /** The command, or its first step, if the caller wants to know what happens to networks. */
  readonly effectsOf: NetworkCommand | null
}

export type Preview = {
  readonly outcome: Outcome
  /** null if the command would be refused, or the question has no `effectsOf`. */
  readonly effects: NetworkEffects | null
}

/** A rehearsal bypasses the sessions, which only keep a command from being applied twice. */
const NO_SESSION = { session: { nodeId: 0, start: 0 }, sequence: 0, awaitedFrom: 0 }

/** @throws as `Ledger.execute` */
export function previewWith(
  ledger: Ledger,
  { command, principal, origin, nowMs, effectsOf }: PreviewQuestion,
  appliedIndex: number,
): Preview {
  assert(isPreviewable(command), 'the command can be rolled back')
  const version = ledger.version()
  const request = { ...NO_SESSION, version, origin, principal, idempotency: null, command }
  const rehearsed = ledger.rehearse(request, { revision: appliedIndex + 1, timeMs: nowMs })
  // Clients wait for the revisions that they are told, so the answer must not name one that may never exist.
  const outcome = { ...rehearsed, revision: appliedIndex, originalRevision: appliedIndex }
  if (!outcome.ok || effectsOf === null) return { outcome, effects: null }
  const effects = ledger.plan.preview(effectsOf, principal, nowMs)
  assert(!('refusal' in effects), 'a command that is accepted has effects')
  return { outcome, effects }
}
