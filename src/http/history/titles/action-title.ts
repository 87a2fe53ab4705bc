// Gives an action its title. An import or an undo is named after what it is; anything else after its changes.
import { type ActionTitle, tagValue } from '../../../lib/index.js'
import type { Action, ActionImport } from '../../../service/index.js'
import { type Headline, headlineOf } from './headline.js'
import { countOf } from './main-change.js'
import { imageOf, type Names } from './names.js'

export function actionHeadlineOf(action: Action, names: Names): Headline {
  const own = ownHeadlineOf(action, names)
  const { undone } = action
  // The title of the undone action would be wrong if only a part of it was undone.
  const undoesAll =
    undone !== null && !undone.isCut && countOf(action.changes) >= countOf(undone.changes)
  if (!undoesAll || action.import !== null) return own
  const title: ActionTitle = {
    code: 'undo',
    fields: {},
    undone: ownHeadlineOf(undone, names).title,
  }
  return { main: own.main, title }
}

function ownHeadlineOf(action: Action, names: Names): Headline {
  const headline = headlineOf(action.changes, names, action.isCut)
  if (action.import === null) return headline
  return { main: headline.main, title: importTitleOf(action.import, action) }
}

function importTitleOf(imported: ActionImport, action: Action): ActionTitle {
  const { isUndo, name, rowCount, sourceName } = imported
  const count = rowCount ?? undefined
  if (imported.isCopy) return { code: isUndo ? 'copy-undo' : 'copy', fields: copyOf(name, action) }
  if (sourceName !== null)
    return isUndo
      ? { code: 'source-run-undo', fields: { subject: sourceName } }
      : { code: 'source-run', fields: { subject: sourceName, count } }
  const subject = name ?? undefined
  return isUndo
    ? { code: 'import-undo', fields: { subject } }
    : { code: 'import', fields: { subject, count } }
}

/** @param name the pairs of CIDRs, as in `10.1.0.0/16=10.2.0.0/16`; the last one may be cut off */
function copyOf(name: string | null, { changes }: Action) {
  const [first = '', ...others] = (name ?? '').split(' ')
  const [from = '', to = ''] = first.split('=')
  const site = changes
    .filter(({ entity }) => entity === 'network')
    .map(change => imageOf(change).tags)
    .map(tags => (Array.isArray(tags) ? tagValue(tags, 'site') : null))
    .find(label => label !== null)
  const etc = others.length > 0 ? ', ...' : ''
  return { from: `${from}${etc}`, to: `${to}${etc}`, site }
}
