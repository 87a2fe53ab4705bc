// The tags and custom fields that the program reads as markers, and those that it keeps for itself. Whoever may edit a
// thing may write them, with a value of any type: so a marker grants nothing, and only its exact value counts.
// The fields `dhcp_…`, which a take-over offers as a scope's settings, are in the ledger's dhcp-fields.ts.

type Fields = { readonly [name: string]: unknown } | undefined

/**
 * Imports mark another DHCP server's scopes and leases so; a take-over, later imports and exports read it. A lease keeps
 * it for as long as only its MAC is known, and until then belongs to any client with that MAC.
 */
export const IMPORTED_TAG = 'status=dhcp'

/** NetBox's API and import mark the runs that they make as IP ranges. No range overlaps one, and that API may open it. */
export const rangeMarker = { ip_range: true } as const
export const isMarkedRange = (fields: Fields): boolean => fields?.ip_range === true

/** NetBox's API and import mark networks created as aggregates; that API deletes only those with their aggregate. */
export const aggregateMarker = { made_as: 'aggregate' } as const
export const aggregateMarkerRemoval = { made_as: null } as const
export const isMadeAsAggregate = (fields: Fields): boolean => fields?.made_as === 'aggregate'

/** NetBox's API and import mark the pools that they make for numbers without a group, and see no group in those. */
export const hiddenMarker = { unseen: true } as const
export const isMarkedHidden = (fields: Fields): boolean => fields?.unseen === true

/** A VRF's route distinguisher, which users set. The ledger keeps it unique; NetBox's API and imports find VRFs by it. */
export const RD_FIELD = 'rd'
export const rdIn = (fields: Fields): string | null => fields?.rd?.toString() ?? null

/** Whose required custom fields a thing must have. */
export function fieldRoleOf<Entity>(
  entity: Entity,
  fields: Fields,
): Entity | 'range' | 'aggregate' {
  if (entity === 'ip' && isMarkedRange(fields)) return 'range'
  return entity === 'subnet' && isMadeAsAggregate(fields) ? 'aggregate' : entity
}

/** Custom fields that store NetBox's built-in fields or our own markers. */
export const builtInFields: ReadonlySet<string> = new Set([
  ...['made_as', 'ip_range', 'is_pool', 'mark_populated', 'mark_utilized', 'comments', 'vlan'],
  ...['nat_inside', 'date_added', 'mask_length', 'assigned_object_type', 'assigned_object_id'],
])

/** The same for VRFs, pools, sites and the like. */
export const builtInDetails: ReadonlySet<string> = new Set([
  ...['unseen', 'slug', 'rd', 'import_targets', 'export_targets', 'weight', 'is_private'],
  ...['facility', 'time_zone', 'physical_address', 'shipping_address', 'latitude', 'longitude'],
])

/** The values that a search looks at. True and false say nothing without their field's name, so they are left out. */
export function searchableValues(fields: Fields = {}): string[] {
  return Object.entries(fields)
    .filter(([name, value]) => !builtInFields.has(name) && typeof value !== 'boolean')
    .map(([, value]) => String(value))
}
