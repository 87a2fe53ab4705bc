// The step that gives an entry which its source no longer lists to another source that still lists it.

import { isFailure } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { checkOwned, entryMarks, entryText, liveEntry, writeMarks } from './entries.js'
import { EntrySet } from './entry-set.js'
import { refuseUngrantedEdit } from './grants.js'
import type { HandOverStep, MarkUndo } from './steps.js'

export function handOverEntry(context: CommandContext, step: HandOverStep): MarkUndo | Refused {
  const marked = { kind: step.kind, id: step.id }
  const entry = refuseUngrantedEdit(context, marked) ?? liveEntry(context, marked, step.ifRevision)
  if (isFailure(entry)) return entry
  const refused = checkOwned(context, entry)
  if (refused !== null) return refused
  const heir = context.rows.sources.byKey(step.toSourceId)
  const isOtherSource = heir !== null && heir.id !== context.sourceId
  if (!isOtherSource || !EntrySet.parse(heir.alsoListed).has(marked))
    return refuse({ code: 'source-cannot-hand-over', what: entryText(entry) })
  const before = entryMarks(entry)
  const { missingSinceMs: _, ...listed } = before
  const after = { ...listed, sourceId: heir.id }
  writeMarks(context, entry, after)
  return { marked, before, after }
}
