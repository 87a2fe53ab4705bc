// The steps that adopt an entry, mark it as missing or listed, or flag a cloud's reservation, and their undo.

import { isFailure } from '../../../lib/index.js'
import { isUnheld } from '../../core/claims/address-holders.js'
import { isOwnedByRun, sourceOf } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import { deepEqual } from '../../core/no-change.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { checkHolderOrAdmin } from '../reservations/reservations.js'
import { checkOwned, type Entry, entryMarks, entryText, liveEntry, writeMarks } from './entries.js'
import { refuseUngrantedEdit } from './grants.js'
import type { CloudStep, EntryMarks, MarkStep, MarkUndo } from './steps.js'

/** @returns null if the entry already has those marks */
export function markEntry(
  context: CommandContext,
  step: MarkStep | CloudStep,
): MarkUndo | Refused | null {
  const marked = { kind: 'kind' in step ? step.kind : 'reservation', id: step.id } as const
  const entry = refuseUngrantedEdit(context, marked) ?? liveEntry(context, marked, step.ifRevision)
  if (isFailure(entry)) return entry
  const refused = checkMayMark(context, step, entry)
  if (refused !== null) return refused
  const before = entryMarks(entry)
  const after = marksAfter(context, step, before)
  if (deepEqual(before, after)) return null
  writeMarks(context, entry, after)
  return { marked, before, after }
}

function checkMayMark(
  context: CommandContext,
  { type }: MarkStep | CloudStep,
  entry: Entry,
): Refused | null {
  const takesEntry = type === 'source.adopt' && !isOwnedByRun(context, entry.row)
  if (!takesEntry && context.sourceId !== null) return checkOwned(context, entry)
  const what = entryText(entry)
  if (takesEntry && sourceOf(context, entry.row) !== null)
    return refuse({ code: 'source-cannot-take', what, why: 'source' })
  if (hasOtherKeeper(entry)) return refuse({ code: 'source-cannot-take', what, why: 'holder' })
  if (entry.kind !== 'reservation') return null
  // The holder of a forgotten source's reservation is only whoever ran that source.
  const hadSource = takesEntry && entry.row.sourceId !== undefined
  if (hadSource && context.version >= FOLLOW_VERSION) return null
  return checkHolderOrAdmin(context, entry.row)
}

/** Whether a holder, a DHCP client, a scan or another import decides when the entry ends. */
function hasOtherKeeper({ kind, row }: Entry): boolean {
  if (kind === 'reservation') return isUnheld(row)
  return row.holders !== undefined || (kind === 'allocation' && isDhcpLease(row))
}

function marksAfter(
  { sourceId, timeMs }: CommandContext,
  { type }: MarkStep | CloudStep,
  before: EntryMarks,
): EntryMarks {
  if (type === 'reservation.mark-cloud') return { ...before, isCloud: true }
  if (type === 'source.mark-missing') return { missingSinceMs: timeMs, ...before }
  const { missingSinceMs: _, ...listed } = before
  return { ...listed, ...(sourceId !== null && { sourceId }) }
}

/** An entry that has ended since needs no undo. */
export function undoMark(
  context: CommandContext,
  { marked, before, after }: MarkUndo,
  revision: number,
): Refused | null {
  const entry = liveEntry(context, marked)
  if (isFailure(entry)) return null
  const refused = refuseUngrantedEdit(context, marked)
  const current = entryMarks(entry)
  if (refused !== null || deepEqual(current, before)) return refused
  if (!deepEqual(current, after))
    return refuse({ code: 'revision-mismatch', expected: revision, actual: entry.row.revision })
  writeMarks(context, entry, before)
  return null
}
