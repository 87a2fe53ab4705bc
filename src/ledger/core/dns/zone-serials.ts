// Maintains the two revisions of a zone that determine what secondary servers must transfer. `changed` is the last
// revision that changed the zone's contents, and `floor` is the oldest revision from which the audit log can provide an
// incremental transfer. Changes to these two fields are not recorded in the audit log.

import { DNS_WARNING_VERSION, RECORD_VERSION } from '../../declarations/command-versions.js'
import type { Zone } from '../../features/dns/entities.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { noteLostRecord } from './lost-names.js'
import { dnsOnlyOf, dnsTtlOf } from './name-fields.js'
import { warnIfOverruled } from './overruled-names.js'
import { fqdnOf, isUnpublished, missingFrom, type PublishedRecord, recordsOf } from './published.js'

export function saveZone({ rows, state }: CommandContext, zone: Zone): void {
  rows.zones.save(zone)
  state.zones.put(zone)
}

/** Call this after a change that the audit log does not describe. Secondaries then need a full zone transfer. */
export function restartSerials(context: CommandContext, zones: readonly Zone[]): void {
  const { revision } = context
  for (const zone of zones)
    if (zone.floor !== revision) saveZone(context, { ...zone, changed: revision, floor: revision })
}

/** Call this when the addresses of a name may have changed, because parent zones may contain them as glue records. */
export function restartGlue(context: CommandContext, name: string): void {
  const { zones } = context.state
  if (context.version < RECORD_VERSION) return
  for (const parentName of zones.namesWithGlue(name))
    restartSerials(context, [zones.byName(parentName) as Zone])
}

/** Call this after a change that the audit log describes, so that an incremental transfer is still possible. */
export function advanceSerial({ rows, state, revision }: CommandContext, zone: Zone): void {
  if (state.zones.byName(zone.name)?.changed === revision) return
  rows.saveZoneChanged(zone.id, revision)
  state.zones.put({ ...zone, changed: revision })
}

/** Advances the serial of every zone in which the allocation's records have changed. */
export function advanceSerials(
  context: CommandContext,
  before: Allocation | null,
  after: Allocation,
): void {
  const { zones } = context.state
  if (zones.isEmpty || (before !== null && publishesTheSame(context, before, after))) return
  const { names } = context.rows
  const hasCname = zones.hasType(names, 'CNAME')
    ? (context.nameCache ?? names).hasCname
    : () => false
  const oldRecords = before === null ? [] : recordsOf(before, zones, hasCname)
  const newRecords = recordsOf(after, zones, hasCname)
  // The missing address record may be due to a CNAME. Warning about it here avoids a second query for that CNAME.
  if ((newRecords[0]?.type ?? 'PTR') === 'PTR') warnIfHidden(context, before, after)
  const addedRecords = missingFrom(oldRecords, newRecords)
  if (before === null || before.vrfId === after.vrfId)
    for (const record of addedRecords) warnIfOverruled(context, after, record)
  const removedRecords = missingFrom(newRecords, oldRecords)
  for (const record of removedRecords) noteLostRecord(context, record)
  for (const record of removedRecords) advanceSerialsFor(context, record)
  for (const record of addedRecords) advanceSerialsFor(context, record)
}

function advanceSerialsFor(context: CommandContext, { zone, name }: PublishedRecord): void {
  advanceSerial(context, zone)
  restartGlue(context, name)
}

/** @param after publishes no address record, so if it nevertheless has a name in a zone, a CNAME must be hiding it */
function warnIfHidden(context: CommandContext, before: Allocation | null, after: Allocation): void {
  const { zones } = context.state
  const name = context.version < DNS_WARNING_VERSION ? null : fqdnOf(after, zones)
  // Moving a network to another VRF produces its own warnings, which its dry run also reports.
  if (name === null || (before !== null && before.vrfId !== after.vrfId)) return
  context.warn({ code: 'name-hidden-by-cname', name, ip: formatAddress(after.family, after.first) })
}

/** A fast check that reads no zone. It is true for changes that cannot affect DNS, such as a renewal. */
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
