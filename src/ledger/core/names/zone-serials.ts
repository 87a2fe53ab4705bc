// Keeps `changed` and `floor` of the zones, from which secondaries learn what to fetch. Neither is in history.

import type { Zone } from '../../features/zones/entities.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { isUnpublished, missingFrom, recordsOf } from './published.js'

export function saveZone({ rows, state }: CommandContext, zone: Zone): void {
  rows.zones.save(zone)
  state.zones.put(zone)
}

/** After a change that no difference of allocations describes: secondaries must fetch these zones whole. */
export function restartSerials(context: CommandContext, zones: readonly Zone[]): void {
  const { revision } = context
  for (const zone of zones)
    if (zone.floor !== revision) saveZone(context, { ...zone, changed: revision, floor: revision })
}

/** Sets `changed` of the zones in which the allocation publishes something else than before. */
export function advanceSerials(
  context: CommandContext,
  before: Allocation | null,
  after: Allocation,
): void {
  const { zones } = context.state
  if (zones.isEmpty || (before !== null && publishesTheSame(before, after))) return
  const { hasCname } = context.rows.names
  const old = before === null ? [] : recordsOf(before, zones, hasCname)
  const now = recordsOf(after, zones, hasCname)
  for (const { zone } of [...missingFrom(now, old), ...missingFrom(old, now)])
    if (zones.byName(zone.name)?.changed !== context.revision) {
      context.rows.saveZoneChanged(zone.id, context.revision)
      zones.put({ ...zone, changed: context.revision })
    }
}

/** True for a renewal, without a look at any zone. */
function publishesTheSame(a: Allocation, b: Allocation): boolean {
  return (
    a.hostname === b.hostname &&
    a.status === b.status &&
    a.vrfId === b.vrfId &&
    a.first === b.first &&
    isUnpublished(a) === isUnpublished(b)
  )
}
