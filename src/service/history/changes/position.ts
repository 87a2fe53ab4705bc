// A place in history: a revision plus `n`, the change's index within that revision; -1 means before its first change.
import type { ChangePosition } from '../../../store/index.js'
import { ServiceRefused } from '../../refusals.js'
import type { View } from '../../view.js'

/** The value of `n` for the position after the last change of a revision. */
export const WHOLE_REVISION = Number.MAX_SAFE_INTEGER

/** @param wanted null = now @returns the position after which a watch begins @throws ServiceRefused history-pruned */
export function startPosition(view: View, wanted: ChangePosition | null): ChangePosition {
  const position = wanted ?? { revision: view.appliedIndex(), n: WHOLE_REVISION }
  requireHistoryRetained(view, position)
  return position
}

/** @throws ServiceRefused if changes after the position have been pruned */
export function requireHistoryRetained(view: View, position: ChangePosition): void {
  const oldestRevision = view.reads.oldestRevision()
  const firstWanted = position.n === WHOLE_REVISION ? position.revision + 1 : position.revision
  if (firstWanted < oldestRevision)
    throw new ServiceRefused({ code: 'history-pruned', oldestRevision })
}

export function isAfter(left: ChangePosition, right: ChangePosition): boolean {
  return left.revision > right.revision || (left.revision === right.revision && left.n > right.n)
}
