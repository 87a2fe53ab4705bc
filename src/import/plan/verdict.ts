// The verdict on one row of an import file: its result, the reason, and the step to run.

import type { ImportCommand } from '../../ledger/index.js'
import { excerptOf } from '../cells/field-limits.js'
import { type Clause, clause, isClause, type Sentence, uncoded } from '../clauses/clause.js'
import type { ItemRow, LocatedItem, RowType } from '../rows.js'
import type { FieldChange, PlannedRow, RowResult, Step } from './types.js'

export type Verdict = {
  readonly result: RowResult
  readonly reason: Sentence
  readonly step: Step | null
  readonly changes?: readonly FieldChange[]
}

export const addVerdict = (step: Step, ...reason: Sentence): Verdict => ({
  result: 'add',
  reason,
  step,
})
export const changeVerdict = (
  step: Step,
  changes: readonly FieldChange[],
  notes: readonly Clause[] = [],
): Verdict => ({
  result: 'change',
  reason: [...changes.map(changeClause), ...notes],
  step,
  changes,
})
/** The row matches what already exists. */
export const unchangedVerdict = (...reason: Sentence): Verdict => ({
  result: 'same',
  reason,
  step: null,
})
/** The row is skipped, which is not an error. */
export const leftOut = (...reason: Sentence): Verdict => ({
  result: 'left-out',
  reason,
  step: null,
})
export const refused = (...reason: Sentence): Verdict => ({ result: 'refused', reason, step: null })

export function withNote(verdict: Verdict, note: Clause | null): Verdict {
  if (note === null) return verdict
  return { ...verdict, reason: [...verdict.reason, note] }
}

/** Makes the row a change, whose `command` runs before anything else that the row does. */
export function withFirstStep(verdict: Verdict, command: ImportCommand, why: Clause): Verdict {
  const { step, reason, changes = [] } = verdict
  return {
    result: 'change',
    reason: [...reason.filter(one => !isClause(one, 'row-exists')), why],
    changes,
    step: step
      ? { ...step, first: [command, ...(step.first ?? [])] }
      : { phase: 'source', command },
  }
}

export function changeClause({ field, from, to }: FieldChange): Clause {
  if (field === 'tags' && to === '') return clause('row-tag-removed', { tag: `${from}` })
  if (from === null) return uncoded(`${field}: ${to}`)
  return to === ''
    ? clause('row-clears', { field, stored: from })
    : clause('row-replaces', { field, imported: to, stored: from })
}

/** The parser's notes are appended to the verdict's reason. */
export function plannedRow(
  { row, sheet, item, notes, cells }: ItemRow,
  verdict: Verdict,
): PlannedRow {
  // A row that writes nothing puts no name into a description.
  const movesNoName = verdict.result === 'same' || (item.own && verdict.result !== 'add')
  const shown = movesNoName ? notes.filter(note => !isClause(note, 'row-not-hostname')) : notes
  const reason = shown.length === 0 ? verdict.reason : [...verdict.reason, ...shown]
  const { result, changes = [] } = verdict
  const revision = item.own?.revision
  const step =
    verdict.step && revision !== undefined ? guarded(verdict.step, revision) : verdict.step
  const [type, value] = [
    'isHold' in item ? 'hold' : rowTypeOf[item.type],
    textOfItem(item),
  ] as const
  return { row, sheet, type, value, result, reason, changes, cells, step }
}

/** Makes the ledger refuse an edit if its object changes between the preview and the step. */
function guarded(step: Step, ifRevision: number): Step {
  const { phase, command } = step
  if (!('set' in command && 'ifRevision' in command)) return step
  // A new network gives a new revision to what it adopts, so the edit runs first, unless it needs a new address.
  const runsEarly = phase === 'address' && !('natInside' in command)
  return { ...step, phase: runsEarly ? 'source' : phase, command: { ...command, ifRevision } }
}

/** The type shown to the user for each type of parsed item. `pool` is a number pool. */
const rowTypeOf: { readonly [Type in LocatedItem['item']['type']]: RowType } = {
  tag: 'tag',
  field: 'field',
  region: 'network',
  vrf: 'vrf',
  network: 'network',
  'ip-pool': 'network',
  address: 'address',
  range: 'range',
  'named-range': 'range',
  block: 'range',
  reservation: 'reservation',
  'reserved-cidr': 'reservation',
  pool: 'number',
  number: 'number',
  zone: 'zone',
  record: 'record',
}

export function textOfItem(item: LocatedItem['item']): string {
  switch (item.type) {
    case 'tag':
    case 'vrf':
    case 'pool':
      return item.name
    case 'field':
      return `${item.fieldName} (${item.entityType})`
    case 'region':
    case 'ip-pool':
      return item.network
    case 'network':
    case 'block':
    case 'reserved-cidr':
      return item.cidr
    case 'range':
    case 'named-range':
      return `${item.first}-${item.last}`
    case 'number':
      return item.value
    case 'zone':
      return item.zone
    case 'record':
      return `${item.fullName} ${item.recordType} ${excerptOf(item.data || (item.strings ?? ''))}`
    default:
      return item.ip
  }
}
