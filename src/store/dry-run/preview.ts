// Answers one dry run with a ledger: the node's own, or one on a copy of the state.
import {
  type Command,
  type DeletionCommand,
  type DeletionPreview,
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
  readonly effectsOf?: NetworkCommand
  /** The command, if the caller wants to know what it would delete. */
  readonly contentsOf?: DeletionCommand
  /** Commands to rehearse after it, each with the effects of the earlier ones. They need the method `rehearse`. */
  readonly following?: readonly Command[]
}

export type Preview = {
  readonly outcome: Outcome
  /** Absent if the command would be refused, or the question has no `effectsOf`. */
  readonly effects?: NetworkEffects
  /** The same for `contentsOf`. */
  readonly contents?: DeletionPreview
  /** The outcomes of the question's `following`. */
  readonly following?: readonly Outcome[]
}

/** A rehearsal bypasses the sessions, which only keep a command from being applied twice. */
const NO_SESSION = { session: { nodeId: 0, start: 0 }, sequence: 0, awaitedFrom: 0 }

/** The ledger's method. `tryToRehearse` limits the work, which the main thread needs. */
export type PreviewMethod = 'rehearse' | 'tryToRehearse'

/** @returns null if `tryToRehearse` has given up @throws as `Ledger.execute` */
export function previewWith(
  ledger: Ledger,
  method: PreviewMethod,
  { command, principal, origin, nowMs, effectsOf, contentsOf, following }: PreviewQuestion,
  appliedIndex: number,
): Preview | null {
  const commands = [command, ...(following ?? [])]
  assert(commands.every(isPreviewable), 'the commands can be rolled back')
  const version = ledger.version()
  const request = { ...NO_SESSION, version, origin, principal, idempotency: null, command }
  const stamp = { revision: appliedIndex + 1, timeMs: nowMs }
  if (following !== undefined) {
    const requests = commands.map(one => ({ ...request, command: one }))
    const [outcome, ...later] = ledger.rehearseAll(requests, stamp)
    return { outcome: outcome as Outcome, following: later }
  }
  const rehearsed = ledger[method](request, stamp)
  if (rehearsed === null) return null
  // Clients wait for the revisions that they are told, so the answer must not name one that may never exist.
  const outcome = { ...rehearsed, revision: appliedIndex, originalRevision: appliedIndex }
  if (!outcome.ok) return { outcome }
  if (effectsOf !== undefined) {
    const effects = ledger.plan.preview(effectsOf, principal, nowMs, origin)
    assert(!('refusal' in effects), 'a command that is accepted has effects')
    return { outcome, effects }
  }
  if (contentsOf === undefined) return { outcome }
  const contents = ledger.plan.previewDeletion(contentsOf, principal, nowMs)
  assert(!('refusal' in contents), 'a deletion that is accepted has contents')
  return { outcome, contents }
}
