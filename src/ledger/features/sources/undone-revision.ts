// Returns the marks that a revision took away, once the steps of its undo have run. Those steps are ordinary commands:
// a resize back leaves a network without its source, and a cancelled reservation returns as a new one.

import { isFailure } from '../../../lib/index.js'
import { reservationAt } from '../../core/claims/address-holders.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Change } from '../../core/history/change.js'
import type { Image } from '../../declarations/image.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { marksFromImage } from '../deletion/from-images.js'
import { type Entry, liveEntry, writeMarks } from './entries.js'

/** It stops at the row limit of a transaction, so that the undo of a very large move still succeeds. */
export function returnMarks(context: CommandContext, undoneRevision: number): void {
  if (undoneRevision >= context.revision) return
  for (const change of context.rows.changesOf(undoneRevision)) {
    const { before } = change
    if (context.changesMade >= TRANSACTION_ROWS_MAX) return
    if (before === null || (before.source_id ?? before.cloud) === undefined) continue
    const entry = entryAfterUndo(context, change)
    const isReturned = entry?.row.revision === context.revision && isAtPlace(entry, before)
    if (!isReturned || entry.row.sourceId !== undefined) continue
    const needsCloudFlag = entry.kind === 'reservation' && before.cloud && !entry.row.isCloud
    if (before.source_id !== undefined || needsCloudFlag)
      writeMarks(context, entry, {
        ...marksFromImage(before),
        ...(before.cloud === true && { isCloud: true }),
      })
  }
}

function entryAfterUndo(
  context: CommandContext,
  { entity: kind, entityId: id, action, after }: Change,
): Entry | null {
  if (kind !== 'network' && kind !== 'allocation' && kind !== 'reservation') return null
  const entry = liveEntry(context, { kind, id })
  if (!isFailure(entry)) return after?.source_id === undefined ? entry : null
  const ended = action === 'reservation.cancelled' ? context.rows.reservation(id) : null
  if (ended === null) return null
  const node = nodeAtAddress(context.space, ended.vrfId, {
    family: ended.family,
    value: ended.first,
  })
  const row = node && reservationAt(context, node, ended.first)
  const isSameKind = row?.prefixLength === ended.prefixLength && row.holder === ended.holder
  return row && isSameKind ? { kind: 'reservation', row } : null
}

/** A reservation's image does not name its VRF. */
function isAtPlace({ kind, row }: Entry, before: Image): boolean {
  if (kind === 'reservation') return true
  return row.vrfId === before.vrf_id && (kind === 'allocation' || formatCidr(row) === before.cidr)
}
