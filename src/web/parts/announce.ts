// Tells the user what an action has done, and offers the node's undo of it.
import { useQuery } from '@tanstack/react-query'
import type { Action } from '../api/action'
import { call } from '../api/call'
import { withdrawWarnings } from '../api/warnings'
import { t } from '../ui/i18n'
import { showNotice, showNoticeInTwoSteps, type Undo } from '../ui/Notice'
import { undoAction } from '../undo/undo-action'

/** A notice has closed by then, so its question to the node is not repeated any longer. */
const PATIENCE_MS = 10_000

/**
 * Shows `text` with an Undo button if the node can undo the action, or says that the action changed nothing.
 * @param onUndone runs after the action has been undone
 */
export function announce(action: Action, text: string, onUndone?: () => void): void {
  if (action.revisions.length === 0) {
    showNotice(t('nothingToChange'))
    return
  }
  const final = canUndo(action, AbortSignal.timeout(PATIENCE_MS)).then(
    isPossible => ({ text, undo: isPossible ? undoOf(action, onUndone) : undefined }),
    () => ({ text }),
  )
  void showNoticeInTwoSteps({ text }, final)
}

/** Returns the undo for a button outside a notice, once the node has said that it is possible. */
export function useUndo(action: Action, onUndone?: () => void): Undo | undefined {
  const { data: isPossible } = useQuery({
    queryKey: ['can undo', action.id],
    queryFn: ({ signal }) => canUndo(action, signal),
  })
  return isPossible ? undoOf(action, onUndone) : undefined
}

/** The node does not join requests that are more than an hour apart, and an undo would then take back only some of them. */
async function canUndo({ revisions }: Action, signal: AbortSignal): Promise<boolean> {
  const ends = new Set([...revisions.slice(0, 1), ...revisions.slice(-1)])
  const read = (revision: number) =>
    call({ method: 'GET', path: '/api/v1/actions/{revision}', params: { revision } }, { signal })
  const [first, last = first] = await Promise.all([...ends].map(read))
  return first?.can_undo === true && first.revision === last?.revision
}

function undoOf({ revisions: [revision], warnings }: Action, onUndone?: () => void): Undo {
  return async () => {
    if (revision === undefined || !(await undoAction(revision))) return
    withdrawWarnings(warnings)
    onUndone?.()
  }
}
