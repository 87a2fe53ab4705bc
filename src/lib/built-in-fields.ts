// Tells the custom fields that people fill in from those that the program keeps for itself.

/** Custom fields that store NetBox's built-in fields or our own markers. */
export const builtInFields: ReadonlySet<string> = new Set([
  'comments',
  'made_as',
  'ip_range',
  'is_pool',
  'mark_populated',
  'mark_utilized',
  'nat_inside',
  'date_added',
  'mask_length',
  'assigned_object_type',
  'assigned_object_id',
  'vlan',
])

/** The values that a search looks at. True and false say nothing without their field's name, so they are left out. */
export function searchableValues(
  customFields: { readonly [name: string]: unknown } = {},
): string[] {
  return Object.entries(customFields)
    .filter(([name, value]) => !builtInFields.has(name) && typeof value !== 'boolean')
    .map(([, value]) => String(value))
}
