// The requests of an undo and of its preview.
import { call, Refusal } from '../api/call'
import { previewOfOne } from '../api/preview'
import type { Warning } from '../api/warnings'
import type { Fields } from '../errors/word-error'
import type { Counts } from './counts'

export type Conflict = {
  readonly subject: string
  readonly code: string
  readonly message: string
  readonly details?: Fields
}

export type Result = {
  readonly state: 'undone' | 'interrupted' | 'running'
  readonly counts: Counts
  readonly remaining_count: number
  readonly skipped_count: number
  readonly import_id?: string
  readonly error?: Omit<Conflict, 'subject'>
  readonly warnings?: readonly Warning[]
}

/** The fields of the refusal `undo-conflicts`. */
export type Conflicts = {
  readonly conflicts: readonly Conflict[]
  readonly conflict_count: number
  readonly undoable_count: number
}

export type Undo = { readonly revision: number; readonly skipsConflicts: boolean }

const requestOf = ({ revision }: Undo) =>
  ({
    method: 'POST',
    path: '/api/v1/changes/{revision}/undo',
    params: { revision: String(revision) },
  }) as const

const resultOf = (answer: object): Result => ({
  state: 'undone',
  counts: { released: {}, deleted: {}, restored: {}, reverted: {} },
  remaining_count: 0,
  skipped_count: 0,
  ...answer,
})

/** Returns what the node would answer, or undefined if no preview can be had. */
export async function previewUndo(
  undo: Undo,
  signal: AbortSignal,
): Promise<Result | Refusal | undefined> {
  const { answer, refusal } = await previewOfOne(requestOf(undo), signal)
  signal.throwIfAborted()
  return refusal ?? (answer && resultOf(answer))
}

/** @throws if the node has not said whether the undo was applied */
export async function sendUndo(undo: Undo, signal: AbortSignal): Promise<Result | Refusal> {
  try {
    return resultOf(await call(requestOf(undo), { signal }))
  } catch (error) {
    if (error instanceof Refusal && isCertain(error)) return error
    throw error
  }
}

/** After a server error, or a proxy's own page with the status 200, the undo may have been applied. */
function isCertain({ status, outcome }: Refusal): boolean {
  return outcome === 'known' || (status >= 400 && status < 500)
}
