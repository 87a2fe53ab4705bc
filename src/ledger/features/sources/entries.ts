// Finds the network, allocation or reservation that a step names, and writes its marks.

import { isFailure } from '../../../lib/index.js'
import { checkRevision } from '../../core/checks.js'
import { liveAllocation, replaceAllocation } from '../../core/claims/allocation-changes.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { replaceReservation } from '../../core/claims/reservation-life.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import { isOwnedByRun, marksOf, sourceOf, withoutMarks } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { type Allocation, Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { EntrySet } from './entry-set.js'
import type { EntryMarks, EntryReference } from './steps.js'

export type Entry =
  | { readonly kind: 'network'; readonly row: Network }
  | { readonly kind: 'allocation'; readonly row: Allocation }
  | { readonly kind: 'reservation'; readonly row: Reservation }

export function liveEntry(
  context: CommandContext,
  { kind, id }: EntryReference,
  ifRevision: number | null = null,
): Entry | Refused {
  if (kind === 'allocation') {
    const row = liveAllocation(context, { id, ifRevision })
    return isFailure(row) ? row : { kind, row }
  }
  if (kind === 'network') {
    const row = context.space.node(id)?.network
    if (row === undefined) return refuse({ code: 'network-not-found', id })
    return checkRevision(ifRevision, row.revision) ?? { kind, row }
  }
  const row = context.rows.reservation(id)
  if (row === null) return refuse({ code: 'reservation-not-found', id })
  if (row.status !== 'active') return refuse({ code: 'reservation-ended', id, status: row.status })
  return checkRevision(ifRevision, row.revision) ?? { kind, row }
}

export function entryText({ kind, row }: Entry): string {
  if (kind === 'network') return formatCidr(row)
  return kind === 'allocation' ? claimText(row) : reservationText(row)
}

/** Refuses unless the entry belongs to the source whose import is running. */
export function checkOwned(context: CommandContext, entry: Entry): Refused | null {
  return isOwnedByRun(context, entry.row) ? null : notOwned(context, entryText(entry))
}

export function notOwned({ rows, sourceId }: CommandContext, what: string): Refused {
  const name = rows.sources.byKey(sourceId ?? 0)?.name ?? ''
  return refuse({ code: 'not-owned-by-source', name, what })
}

export function entryMarks({ kind, row }: Entry): EntryMarks {
  return { ...marksOf(row), ...(kind === 'reservation' && row.isCloud && { isCloud: true }) }
}

/** Replaces all of the entry's marks, and records the change. */
export function writeMarks(context: CommandContext, { kind, row }: Entry, marks: EntryMarks): void {
  const { revision, timeMs } = context
  if (marks.sourceId !== undefined) keepListed(context, { kind, id: row.id }, row, marks.sourceId)
  if (kind === 'allocation') {
    const after = { ...withoutMarks(row), ...marks, revision }
    replaceAllocation(context, 'allocation.updated', row, after)
  } else if (kind === 'reservation') {
    const { isCloud: _, ...unmarked } = withoutMarks(row)
    replaceReservation(context, 'reservation.updated', row, { ...unmarked, ...marks, revision })
  } else {
    const after = { ...withoutMarks(row), ...marks, updatedMs: timeMs, revision }
    context.rows.networks.save(after)
    context.space.replaceNetwork(after, [])
    const images = [imageOf(Network, row), imageOf(Network, after)] as const
    context.record('network.updated', 'network', row.id, ...images)
  }
}

/** The undo of a handover takes an entry from a source that still lists it, so that source must remain its heir. */
function keepListed(
  context: CommandContext,
  { kind, id }: EntryReference,
  before: EntryMarks,
  newOwnerId: number,
): void {
  const losesEntry = before.sourceId !== newOwnerId && !isOwnedByRun(context, before)
  if (context.version < FOLLOW_VERSION || !losesEntry || before.missingSinceMs !== undefined) return
  const source = sourceOf(context, before)
  if (source === null) return
  const listed = EntrySet.parse(source.alsoListed)
  if (listed.has({ kind, id })) return
  context.rows.sources.save({ ...source, alsoListed: listed.with({ [kind]: [id] }).toText() })
}
