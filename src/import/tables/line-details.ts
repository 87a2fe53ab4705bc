// The details that rows of every kind of table have.

import { joinTexts } from '../cells/field-limits.js'
import type { Status } from '../cells/status-words.js'
import type { Compared } from '../rows.js'
import type { TableRow } from './table-row.js'

/** The row's description and comment, joined. */
export function descriptionOf(line: TableRow): string | null {
  return joinTexts(line.textOrNull('description'), line.textOrNull('comment'))
}

/** Statuses that need no tag, as they are implied by how the row is imported. */
const impliedStatuses: ReadonlySet<Status | null> = new Set(['used', 'free', 'gateway'])

/** Values with no matching field are kept as tags, so that nothing is lost. */
export function tagsOf(line: TableRow): string[] {
  const { status } = line
  const statusTag = impliedStatuses.has(status) ? null : (status ?? line.textOrNull('status'))
  const role = line.textOrNull('role')
  const section = line.textOrNull('section')
  return [
    ...line.tags,
    ...(statusTag === null ? [] : [`status=${statusTag}`]),
    ...(role === null ? [] : [`role=${role}`]),
    ...(section === null ? [] : [`section=${section}`]),
  ]
}

/** Not for a scanner's "up" or a column "In use?", which say nothing against a status such as deprecated. */
export function activeMark(line: TableRow): Compared {
  return /^a[ckt]ti[vf][aeo]?$/i.test(line.text('status')) ? { isActive: true } : {}
}

export function nameAndDescription(line: TableRow): string | null {
  return joinTexts(line.textOrNull('hostname'), descriptionOf(line))
}
