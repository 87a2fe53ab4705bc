// Where a watch (change stream) begins: at a revision, right after an event, or now. A position is a revision plus `n`,
// the change's index within that revision; -1 means before its first change.

import type { ChangePosition } from '../../service/index.js'
import { ApiError, invalidValueError } from '../answer/api-error.js'
import type { App } from '../app.js'

/** The value of `n` for the position after the last change of a revision. */
export const WHOLE_REVISION = Number.MAX_SAFE_INTEGER

export type WatchStart = {
  /** First revision wanted, inclusive. */
  readonly from: number | undefined
  /** `revision.n` of the last event seen. Takes precedence over `from`, as a reconnecting browser sends both. */
  readonly after: string | undefined
}

/** How WHOLE_REVISION is written in an event id. */
const ID_WHOLE_REVISION = 999_999_999

/** The event id of a position. The start of a revision is written as the end of the revision before it. */
export function positionId({ revision, n }: ChangePosition): string {
  if (n < 0) return `${Math.max(0, revision - 1)}.${ID_WHOLE_REVISION}`
  return `${revision}.${Math.min(n, ID_WHOLE_REVISION)}`
}

/** @returns the position after which to send events @throws ApiError 400, or 410 if that history was pruned */
export function startPosition(app: App, start: WatchStart): ChangePosition {
  const position = positionOf(app, start)
  requireHistoryRetained(app, position)
  return position
}

function positionOf(app: App, { from, after }: WatchStart): ChangePosition {
  if (after !== undefined) {
    const [, revision, n] = /^(\d{1,15})\.(\d{1,9})$/.exec(after) ?? []
    if (revision === undefined || n === undefined)
      throw invalidValueError('Last-Event-ID', after, 'it must be the id of an event, revision.n')
    const isWhole = Number(n) === ID_WHOLE_REVISION
    return { revision: Number(revision), n: isWhole ? WHOLE_REVISION : Number(n) }
  }
  if (from !== undefined) return { revision: from, n: -1 }
  return { revision: app.service.nodeView.appliedIndex(), n: WHOLE_REVISION }
}

/** @throws ApiError 410 if changes after the position have been pruned */
export function requireHistoryRetained(app: App, position: ChangePosition): void {
  const oldest = app.service.nodeView.reads.oldestRevision()
  const firstWanted = position.n === WHOLE_REVISION ? position.revision + 1 : position.revision
  if (firstWanted >= oldest) return
  throw new ApiError(
    410,
    'history-pruned',
    `Changes before revision ${oldest} are no longer kept; read the current state and watch from there.`,
    { oldest_revision: oldest },
  )
}

export function isAfter(left: ChangePosition, right: ChangePosition): boolean {
  return left.revision > right.revision || (left.revision === right.revision && left.n > right.n)
}
