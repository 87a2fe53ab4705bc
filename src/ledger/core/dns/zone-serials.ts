// Keeps `changed` and `floor` of the zones, from which secondaries learn what to fetch. Neither is in history.

import { DNS_WARNING_VERSION, RECORD_VERSION } from '../../declarations/command-versions.js'
import type { Zone } from '../../features/dns/entities.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { dnsOnlyOf, dnsTtlOf } from './name-fields.js'
import { warnIfOverruled } from './overruled-names.js'
import { fqdnOf, isUnpublished, missingFrom, recordsOf } from './published.js'

export function saveZone({ rows, state }: CommandContext, zone: Zone): void {
  rows.zones.save(zone)
  state.zones.put(zone)
}

/** After a change that the history does not describe: secondaries must fetch these zones whole. */
export function restartSerials(context: CommandContext, zones: readonly Zone[]): void {
  const { revision } = context
  for (const zone of zones)
    if (zone.floor !== revision) saveZone(context, { ...zone, changed: revision, floor: revision })
}

/** Call it when the addresses of a name may have changed: the zones above may repeat them as glue. */
export function restartGlue(context: CommandContext, name: string): void {
  const { zones } = context.state
  if (context.version < RECORD_VERSION) return
  for (const upper of zones.namesWithGlue(name))
    restartSerials(context, [zones.byName(upper) as Zone])
}

/** After a change that the history describes. */
export function advanceSerial({ rows, state, revision }: CommandContext, zone: Zone): void {
  if (state.zones.byName(zone.name)?.changed === revision) return
  rows.saveZoneChanged(zone.id, revision)
  state.zones.put({ ...zone, changed: revision })
}

/** Sets `changed` of the zones in which the allocation publishes something else than before. */
export function advanceSerials(
  context: CommandContext,
  before: Allocation | null,
  after: Allocation,
): void {
  const { zones } = context.state
  if (zones.isEmpty || (before !== null && publishesTheSame(context, before, after))) return
  const { hasCname } = context.nameCache ?? context.rows.names
  const old = before === null ? [] : recordsOf(before, zones, hasCname)
  const now = recordsOf(after, zones, hasCname)
  // Here, as the CNAME has just been looked up.
  if ((now[0]?.type ?? 'PTR') === 'PTR') warnIfHidden(context, before, after)
  const begun = missingFrom(old, now)
  if (before === null || before.vrfId === after.vrfId)
    for (const record of begun) warnIfOverruled(context, after, record)
  for (const { zone, name } of [...missingFrom(now, old), ...begun]) {
    advanceSerial(context, zone)
    restartGlue(context, name)
  }
}

/** @param after publishes no address record: if it has a name in a zone all the same, a CNAME hides it */
function warnIfHidden(context: CommandContext, before: Allocation | null, after: Allocation): void {
  const { zones } = context.state
  const name = context.version < DNS_WARNING_VERSION ? null : fqdnOf(after, zones)
  // A network's move has warnings of its own, which its dry run gives too.
  if (name === null || (before !== null && before.vrfId !== after.vrfId)) return
  context.warn({ code: 'name-hidden-by-cname', name, ip: formatAddress(after.family, after.first) })
}

/** True for a renewal, without a look at any zone. */
function publishesTheSame({ version }: CommandContext, a: Allocation, b: Allocation): boolean {
  return (
    a.hostname === b.hostname &&
    a.status === b.status &&
    a.vrfId === b.vrfId &&
    a.first === b.first &&
    isUnpublished(a) === isUnpublished(b) &&
    a.details?.ttlZoneId === b.details?.ttlZoneId &&
    (version < RECORD_VERSION || (dnsTtlOf(a) === dnsTtlOf(b) && dnsOnlyOf(a) === dnsOnlyOf(b)))
  )
}
