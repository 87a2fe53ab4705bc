// Builds the transaction steps that undo an edit. An `Image` is the entity's fields before
// or after the edit, as the history stores them. A `NetChange` is the net effect of one log entry on one entity.

import type {
  CustomFieldChanges,
  CustomFields,
  Image,
  ReservationChanges,
  TransactionStep,
} from '../../../ledger/index.js'
import { hostSettingsOfImage, NO_ZONE_ID, OVERDUE_TTL_MS } from '../../../ledger/index.js'
import { factNames } from '../../addresses/fact-names.js'
import type { NetChange, UndoContext } from './steps.js'

type EditOf<Type extends TransactionStep['type']> = Extract<TransactionStep, { type: Type }>
/** Field name in the history → its name in commands. */
type FieldNames = { readonly [field: string]: string }

const allocationFields: FieldNames = {
  hostname: 'hostname',
  description: 'description',
  tags: 'tags',
  owner: 'owner',
  mac_address: 'mac',
  shared: 'shared',
  holder_origin: 'holderOrigin',
  ...factNames,
}
const hostFields: FieldNames = {
  os_type: 'osType',
  application: 'application',
  cost_center: 'costCenter',
  purpose: 'purpose',
  notes: 'notes',
}
const networkFields: FieldNames = {
  description: 'description',
  tags: 'tags',
  hold_hours: 'holdHours',
}
const subnetFields: FieldNames = {
  gateway: 'gateway',
  vlan_id: 'vlanId',
  vlan_claim_id: 'vlanClaimId',
  location: 'location',
  all_usable: 'allUsable',
  aggregate: 'aggregate',
  scope_site: 'scopeSite',
}
const rangeFields = sameNames('first', 'last', 'name', 'description', 'tags')
const numberFields = sameNames('value', 'name', 'description', 'owner', 'title', 'tags')
const reservedHostFields: FieldNames = {
  ...sameNames('hostname', 'owner', 'description', 'tags'),
  mac_address: 'mac',
}
/** The values of fields that history omits when they are empty, if not null. */
const emptyValues: Image = { tags: [], all_usable: false, shared: false }
/** Fields that change as a side effect of any edit. */
const DERIVED: ReadonlySet<string> = new Set(['revision', 'updated_at', 'created_by'])

/** The fields that tie an entry to an import source. No command sets them, but the ledger returns them after an undo. */
export const SOURCE_FIELDS: readonly string[] = ['source_id', 'missing_since']

export function undoAllocationEdit(
  { id, revision, before, after }: NetChange,
  context: UndoContext,
): readonly TransactionStep[] {
  const { nowMs } = context
  const host = oldValues(before, after, hostFields)
  const set = {
    ...oldValues(before, after, allocationFields),
    ...oldHostTerms(before, after),
    ...oldName(before, after, context),
    ...oldTtlRights(before, after, context),
    ...revertedCustomFields(before, after),
    ...(Object.keys(host).length === 0 ? {} : { host }),
  } as EditOf<'allocation.update'>['set']
  const edits: TransactionStep[] = []
  // Only the first step checks the revision, as that step changes it.
  const nextTarget = () => ({ id, ifRevision: edits.length === 0 ? revision : null })
  if (Object.keys(set).length > 0) edits.push({ type: 'allocation.update', ...nextTarget(), set })
  // Replacing one MAC with another marks the address as in conflict. Setting the same MAC again clears the mark.
  const { mac } = set
  if (mac && after?.mac_address)
    edits.push({ type: 'allocation.update', ...nextTarget(), set: { mac } })
  if (before?.expires_at !== after?.expires_at) {
    const expiresAt = before?.expires_at
    const ttlMs =
      typeof expiresAt === 'string' ? Math.max(OVERDUE_TTL_MS, Date.parse(expiresAt) - nowMs) : null
    edits.push({ type: 'allocation.renew', ...nextTarget(), ttlMs })
  }
  return edits
}

/** Settings are replaced as a whole, and a MAC changes only together with the further ones. */
function oldHostTerms(before: Image | null, after: Image | null): object {
  const changed = changedFields(before, after)
  const hasNewMacs =
    changed.includes('other_macs') ||
    (changed.includes('mac_address') && after?.other_macs !== undefined)
  const [old, now] = [before, after].map(image => JSON.stringify(hostSettingsOfImage(image) ?? {}))
  return {
    ...(hasNewMacs && { otherMacs: before?.other_macs ?? [] }),
    ...(old !== now && { dhcpSettings: old }),
  }
}

/** Set plainly, the name would count as given by whoever undoes, and be published with their rights. */
function oldName(before: Image | null, after: Image | null, context: UndoContext): object {
  const fields = ['hostname', 'unpublished', 'is_named', 'named_by']
  if (!changedFields(before, after).some(field => fields.includes(field))) return {}
  return {
    hostname: before?.hostname ?? null,
    ...(context.restoresRights && before?.named_by !== undefined && { namedBy: before.named_by }),
    ...(before?.unpublished === true && { unpublished: true }),
    ...(before?.dhcp === true && !before.is_named && { isNamed: false }),
  }
}

/** Set plainly, a `dns_ttl` would count as written by whoever undoes. */
function oldTtlRights(before: Image | null, after: Image | null, context: UndoContext): object {
  const ttlOf = (image: Image | null) => (image?.custom_fields as CustomFields | undefined)?.dns_ttl
  const ttlZoneId = before?.ttl_zone_id ?? null
  const isSame = ttlOf(before) === ttlOf(after) && ttlZoneId === (after?.ttl_zone_id ?? null)
  if (isSame) return {}
  return context.restoresRights || ttlZoneId === NO_ZONE_ID ? { ttlZoneId } : {}
}

/** @returns the undo steps, or a phrase explaining why the edit cannot be undone */
export function undoNetworkEdit(change: NetChange): readonly TransactionStep[] | string {
  const { id, revision, before, after } = change
  const undoableFields = { ...networkFields, ...subnetFields, custom_fields: 'customFields' }
  const unsupported = changedFields(before, after).find(
    field => !(field in undoableFields) && !DERIVED.has(field),
  )
  if (unsupported !== undefined) return `its ${unsupported.split('_')[0]} was changed, too`
  const set: EditOf<'network.update'>['set'] = oldValues(before, after, networkFields)
  const subnetValues = {
    ...oldValues(before, after, subnetFields),
    ...revertedCustomFields(before, after),
  }
  const target = { id, ifRevision: revision }
  return Object.keys(subnetValues).length === 0
    ? [{ type: 'network.update', ...target, set }]
    : [{ type: 'subnet.update', ...target, set: { ...set, ...subnetValues } }]
}

export function undoRangeEdit({ id, revision, before, after }: NetChange): TransactionStep {
  const set = { ...oldValues(before, after, rangeFields), ...revertedCustomFields(before, after) }
  return { type: 'range.update', id, ifRevision: revision, set }
}

export function undoNumberEdit({ revision, before, after }: NetChange): TransactionStep {
  const set = { ...oldValues(before, after, numberFields), ...revertedCustomFields(before, after) }
  const [pool, value] = [String(after?.pool_name), String(after?.value)]
  return { type: 'number.update', pool, value, ifRevision: revision, set }
}

export function undoVrfEdit({ id, revision, before, after }: NetChange): TransactionStep {
  const fields = sameNames('name', 'description', 'title', 'tags')
  const set = { ...oldValues(before, after, fields), ...revertedCustomFields(before, after) }
  return { type: 'vrf.update', id, ifRevision: revision, set }
}

/** What turns the reservation `after` into `before`; empty if they differ in nothing that can be edited. */
export function reservationChanges(
  before: Image | null,
  after: Image | null,
): EditOf<'reservation.update'>['set'] {
  const expiresAt = before?.expires_at
  const expiresMs = typeof expiresAt === 'string' ? Date.parse(expiresAt) : null
  return {
    ...oldValues(before, after, sameNames('reason')),
    ...(expiresAt !== after?.expires_at && { expiresMs }),
    ...reservedHostChanges(before, after),
  }
}

export function reservedHostChanges(before: Image | null, after: Image | null): ReservationChanges {
  return { ...oldValues(before, after, reservedHostFields), ...revertedCustomFields(before, after) }
}

/** Whether an import adopted the entry, or changed its marks. An entry that a person moves loses them instead. */
export function wasMarkedByImport({ before, after }: Pick<NetChange, 'before' | 'after'>): boolean {
  if (before === null || after === null) return false
  const differs = (field: string): boolean => before[field] !== after[field]
  return differs('cloud') || (after.source_id !== undefined && SOURCE_FIELDS.some(differs))
}

export function sameNames(...fields: readonly string[]): FieldNames {
  return Object.fromEntries(fields.map(field => [field, field]))
}

export function changedFields(before: Image | null, after: Image | null): string[] {
  const fields = new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])
  return [...fields].filter(
    field => JSON.stringify(before?.[field] ?? null) !== JSON.stringify(after?.[field] ?? null),
  )
}

/** Previous values of the changed fields, keyed by their names in commands; null if a field was unset. */
export function oldValues(before: Image | null, after: Image | null, names: FieldNames): object {
  const fields = changedFields(before, after).filter(field => field in names)
  return Object.fromEntries(
    fields.map(field => [names[field], before?.[field] ?? emptyValues[field] ?? null]),
  )
}

export function revertedCustomFields(
  before: Image | null,
  after: Image | null,
): { readonly customFields?: CustomFieldChanges } {
  const changed = changedFields(before, after)
  // No command sets a kept mask, so one that the edit replaced returns as a mask that a client has set.
  const mask = changed.includes('kept_mask') ? (before?.kept_mask as number | undefined) : undefined
  if (mask === undefined && !changed.includes('custom_fields')) return {}
  const [old, current] = [before, after].map(image => (image?.custom_fields ?? {}) as CustomFields)
  const cleared = Object.keys(current ?? {}).map(name => [name, null])
  return {
    customFields: {
      ...Object.fromEntries(cleared),
      ...old,
      ...(mask !== undefined && { mask_length: mask }),
    },
  }
}
