// Records to which action a revision belongs, once its command has succeeded.
import { ACTION_VERSION } from '../../declarations/command-versions.js'
import type { CommandContext } from '../command-context.js'
import type { Command, Request } from '../commands.js'
import type { ActionKey, ActionLink, ActionRevision } from './action-revision.js'

/**
 * An action id that is used again after this pause begins a new action. Otherwise a script with a fixed id would join
 * months of work into one action, which one click could undo.
 */
export const ACTION_PAUSE_MS_MAX = 60 * 60_000

/** The action of a batch of background work. The leader sends such a command, so its request cannot name the action. */
export type BackgroundAction = ActionKey &
  Partial<Pick<ActionRevision, 'undoes' | 'name' | 'rowCount' | 'sourceName' | 'isCopy'>>

type Description = Omit<ActionRevision, 'id' | 'firstRevision' | 'timeMs' | 'undoneAction'>

const PLAIN: Description = {
  kind: 'requests',
  uid: null,
  userId: null,
  undoes: null,
  name: null,
  rowCount: null,
  sourceName: null,
  isCopy: false,
}

export function recordAction(context: CommandContext, { command, action: link }: Request): void {
  if (context.changesMade === 0 || context.version < ACTION_VERSION) return
  const { backgroundAction, rows } = context
  if (backgroundAction !== null) {
    save(context, { ...PLAIN, ...backgroundAction }, rows.actions.newestWith(backgroundAction))
    return
  }
  const undoes = context.undoes ?? undoneRevisionOf(command)
  if (link === undefined && undoes === null) return
  const description: Description = {
    ...PLAIN,
    kind: undoes === null ? 'requests' : 'undo',
    uid: link !== undefined && 'id' in link ? link.id : null,
    userId: context.origin.userId ?? null,
    undoes,
  }
  save(context, description, link === undefined ? null : previousOf(context, link, description))
}

function undoneRevisionOf(command: Command): number | null {
  if (command.type === 'deletion.undo') return command.revision
  return ('undoes' in command ? command.undoes : null) ?? null
}

/** The newest row of the action that the request continues; null if it begins one. */
function previousOf(
  { rows, timeMs }: CommandContext,
  link: ActionLink,
  { kind, userId }: Description,
): ActionRevision | null {
  if ('id' in link) {
    const newest = rows.actions.newestWith({ kind, uid: link.id, userId })
    return newest !== null && timeMs - newest.timeMs <= ACTION_PAUSE_MS_MAX ? newest : null
  }
  const id = link.afterRevision
  const known = rows.actions.of(id)
  if (known !== null) return known.kind === kind ? known : null
  const [change] = rows.changesOf(id)
  if (kind !== 'requests' || change === undefined) return null
  // The request's first command had no row, because nobody knew that a second one would follow.
  const first = {
    ...PLAIN,
    id,
    firstRevision: id,
    timeMs: change.timeMs,
    userId,
    undoneAction: null,
  }
  rows.actions.save(first)
  return first
}

function save(
  { rows, revision, timeMs }: CommandContext,
  description: Description,
  previous: ActionRevision | null,
): void {
  const { undoes } = description
  rows.actions.save({
    ...description,
    id: revision,
    firstRevision: previous?.firstRevision ?? revision,
    timeMs,
    undoneAction: undoes === null ? null : (rows.actions.of(undoes)?.firstRevision ?? undoes),
  })
}
