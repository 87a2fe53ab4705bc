// Builds the steps that undo changes of DNS zones and records. History has the name of a TSIG key but never its secret, so
// an undo that needs the secret is refused: going on without it would leave transfers unprotected.

import { type DnsRecord, type Image, withFinalDot } from '../../../ledger/index.js'
import { omitUndefined } from '../../../lib/index.js'
import type { View } from '../../view.js'
import { oldValues, sameNames } from './edits.js'
import type { NetChange, UndoStep } from './steps.js'

/** Commands name what history gives by id. undefined if it has been deleted. */
export type NameOf = (entity: 'vrf' | 'zone', id: unknown) => string | undefined

const zoneFields = {
  ...sameNames('networks', 'ttl', 'ns', 'contact', 'secondaries'),
  ns_ttl: 'nsTtl',
}

/** @param changes those being undone, which bring back the zones that they deleted */
export function namer({ reads }: View, changes: readonly NetChange[]): NameOf {
  return (entity, id) => {
    if (entity === 'vrf') return reads.vrfs().find(vrf => vrf.id === id)?.name
    const deleted = changes.find(change => change.entity === 'zone' && change.id === id)?.before
    return reads.zones().byId(Number(id))?.name ?? (deleted?.name as string | undefined)
  }
}

/** Its steps always run among the first, as records need their zone. */
export function undoZone(change: NetChange, nameOf: NameOf): readonly UndoStep[] | string {
  const { revision: ifRevision, before, after } = change
  const name = String((before ?? after)?.name)
  if (before === null)
    return after === null
      ? []
      : [{ command: { type: 'zone.delete', name, ifRevision }, frees: true }]
  const obstacle = obstacleOf(before, after)
  if (obstacle !== null) return obstacle
  const vrf = nameOf('vrf', before.vrf_id)
  if (vrf === undefined) return `the VRF of the zone ${name} has been deleted`
  const set = { vrf, ...oldValues(before, after, { ...zoneFields, tsig_key: 'tsigKey' }) }
  return after === null
    ? [{ command: { type: 'zone.create', name, set }, frees: true }]
    : [{ command: { type: 'zone.update', name, ifRevision, set }, frees: true }]
}

/** Why the zone cannot be made as it was before; null if it can. */
export function obstacleOf(before: Image, after: Image | null): string | null {
  const { name, tsig_key: key } = before
  const edits = oldValues(before, after, { ...zoneFields, vrf_id: 'vrf' })
  // An edit that shows in no field gave the key another secret.
  const isSecretLost = key !== null && (key !== after?.tsig_key || Object.keys(edits).length === 0)
  return isSecretLost
    ? `history does not keep the secret that the TSIG key ${key} of the zone ${name} had`
    : null
}

/** Whether a record that the change made has been edited since. Deleting a record takes no revision to compare. */
export function isEditedRecord({ reads }: View, { entity, id, before, after }: NetChange): boolean {
  if (entity !== 'record' || before !== null || after === null) return false
  const [record] = reads.names.recordPage(Number(after.zone_id), { afterId: id - 1, limit: 1 })
  return record?.id === id && record.revision !== after.revision
}

export function undoRecord(change: NetChange, nameOf: NameOf): readonly UndoStep[] | string {
  const { id, before, after } = change
  const image = before ?? after
  if (image === null) return []
  const zone = nameOf('zone', image.zone_id)
  if (zone === undefined) return `the zone of ${image.name} has been deleted`
  if (before === null) return [{ command: { type: 'record.delete', zone, id }, frees: true }]
  const [name, recordType] = [`${before.name}.`, String(before.type)]
  const { ttl, strings } = before as Pick<DnsRecord, 'ttl' | 'strings'>
  const data = withFinalDot(recordType, String(before.data))
  const terms = { name, recordType, data, ...omitUndefined({ strings }) }
  if (after === null)
    return [
      {
        command: { type: 'record.create', zone, ...terms, ...omitUndefined({ ttl }) },
        frees: false,
      },
    ]
  // A record that only took over the TTL of its set has kept its revision.
  const ifRevision = Number(after.revision)
  const isMoved = before.name !== after.name || before.type !== after.type
  const set = { ...terms, ...((isMoved || ttl !== after.ttl) && { ttl: ttl ?? null }) }
  return [{ command: { type: 'record.update', zone, id, ifRevision, set }, frees: false }]
}
