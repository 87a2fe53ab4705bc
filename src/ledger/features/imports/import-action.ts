// All revisions of an import form one action, and those of its undo form another.
import type { CommandContext } from '../../core/command-context.js'
import type { BackgroundAction } from '../../core/history/record-action.js'
import type { Import } from './entities.js'

export function actionOfImport({ rows }: CommandContext, stored: Import): BackgroundAction {
  const { uid, name, rowCount, isCopy } = stored
  const key = { kind: 'import', uid, userId: null } as const
  const action = { ...key, name, rowCount, isCopy, sourceName: stored.source?.name ?? null }
  if (stored.state !== 'undoing') return action
  const undoes = rows.actions.newestWith(key)?.firstRevision ?? null
  return { ...action, kind: 'import-undo', undoes }
}
