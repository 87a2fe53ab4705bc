// The requests of an undo and of its preview.
import { call, Refusal } from '../api/call'
import { previewOfOne } from '../api/preview'
import type { Api } from '../api/types'

export type Result = Api.ActionUndone

/** The fields of the refusal `undo-conflicts`. */
export type Conflicts = {
  readonly conflicts: readonly Api.UndoConflict[]
  readonly conflict_count: number
  readonly undoable_count: number
}

export type Undo = { readonly revision: number; readonly skipsConflicts: boolean }

const requestOf = ({ revision, skipsConflicts }: Undo) =>
  ({
    method: 'POST',
    path: '/api/v1/actions/{revision}/undo',
    params: { revision: String(revision) },
    body: { skip_conflicts: skipsConflicts },
  }) as const

/** Returns what the node would answer, or undefined if no preview can be had. */
export async function previewUndo(
  undo: Undo,
  signal: AbortSignal,
): Promise<Result | Refusal | undefined> {
  const { answer, refusal } = await previewOfOne(requestOf(undo), signal)
  signal.throwIfAborted()
  return refusal ?? (answer as Result | undefined)
}

/** @throws if the node has not said whether the undo was applied */
export async function sendUndo(undo: Undo, signal: AbortSignal): Promise<Result | Refusal> {
  try {
    return await call(requestOf(undo), { signal })
  } catch (error) {
    if (error instanceof Refusal && isCertain(error)) return error
    throw error
  }
}

/** After a server error, or a proxy's own page with the status 200, the undo may have been applied. */
function isCertain({ status, outcome }: Refusal): boolean {
  return outcome === 'known' || (status >= 400 && status < 500)
}
