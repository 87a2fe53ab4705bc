// Edits that restore earlier fields of allocations and networks.
import type {
  CustomFieldChanges,
  CustomFields,
  Image,
  TransactionStep,
} from '../../../ledger/index.js'
import { factNames } from '../../commands/address-facts.js'
import type { NetChange } from './undo-steps.js'

type EditOf<Type extends TransactionStep['type']> = Extract<TransactionStep, { type: Type }>
type Names = { readonly [field: string]: string }

const allocationFields: Names = {
  hostname: 'hostname',
  description: 'description',
  tags: 'tags',
  owner: 'owner',
  mac_address: 'mac',
  ...factNames,
}
const hostFields: Names = {
  os_type: 'osType',
  application: 'application',
  cost_center: 'costCenter',
  purpose: 'purpose',
  notes: 'notes',
}
const networkFields: Names = { description: 'description', tags: 'tags', hold_hours: 'holdHours' }
const subnetFields: Names = { gateway: 'gateway', vlan_id: 'vlanId', location: 'location' }
/** Fields that change as a side effect of any edit. */
const DERIVED: ReadonlySet<string> = new Set(['revision', 'updated_at', 'created_by'])

export function allocationEdits(
  { id, revision, before, after }: NetChange,
  nowMs: number,
): readonly TransactionStep[] {
  const host = oldValues(before, after, hostFields)
  const set = {
    ...oldValues(before, after, allocationFields),
    ...customFieldsBack(before, after),
    ...(Object.keys(host).length === 0 ? {} : { host }),
  } as EditOf<'allocation.update'>['set']
  const edits: TransactionStep[] = []
  const next = () => ({ id, ifRevision: edits.length === 0 ? revision : null })
  if (Object.keys(set).length > 0) edits.push({ type: 'allocation.update', ...next(), set })
  // Changing the MAC flags a conflict; setting it a second time clears the conflict.
  const { mac } = set
  if (mac && after?.mac_address) edits.push({ type: 'allocation.update', ...next(), set: { mac } })
  if (before?.expires_at !== after?.expires_at) {
    const end = before?.expires_at
    const ttlMs = typeof end === 'string' ? Math.max(1, Date.parse(end) - nowMs) : null
    edits.push({ type: 'allocation.renew', ...next(), ttlMs })
  }
  return edits
}

/** @returns the undo steps, or a clause explaining why the edit cannot be undone */
export function networkEdits(deed: NetChange): readonly TransactionStep[] | string {
  const { id, revision, before, after } = deed
  const known = { ...networkFields, ...subnetFields, custom_fields: 'customFields' }
  const other = differing(before, after).find(field => !(field in known) && !DERIVED.has(field))
  if (other !== undefined) return `its ${other.split('_')[0]} was changed, too`
  const set: EditOf<'network.update'>['set'] = oldValues(before, after, networkFields)
  const facts = { ...oldValues(before, after, subnetFields), ...customFieldsBack(before, after) }
  const target = { id, ifRevision: revision }
  return Object.keys(facts).length === 0
    ? [{ type: 'network.update', ...target, set }]
    : [{ type: 'subnet.update', ...target, set: { ...set, ...facts } }]
}

function differing(before: Image | null, after: Image | null): string[] {
  const fields = new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])
  return [...fields].filter(
    field => JSON.stringify(before?.[field] ?? null) !== JSON.stringify(after?.[field] ?? null),
  )
}

/** Previous values of the changed fields, keyed by ledger name; null if a field was unset. */
function oldValues(before: Image | null, after: Image | null, names: Names): object {
  const fields = differing(before, after).filter(field => field in names)
  return Object.fromEntries(fields.map(field => [names[field], before?.[field] ?? null]))
}

function customFieldsBack(
  before: Image | null,
  after: Image | null,
): { readonly customFields?: CustomFieldChanges } {
  if (!differing(before, after).includes('custom_fields')) return {}
  const [old, now] = [before, after].map(image => (image?.custom_fields ?? {}) as CustomFields)
  const added = Object.keys(now ?? {}).map(name => [name, null])
  return { customFields: { ...Object.fromEntries(added), ...old } }
}
