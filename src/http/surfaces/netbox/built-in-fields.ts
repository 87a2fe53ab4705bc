// Maps NetBox's built-in fields to the custom fields in which we store them.
import type { CustomFieldChanges, CustomFields } from '../../../ledger/index.js'

/**
 * Merges built-in fields into the custom field changes; '' and false clear a field.
 * @returns undefined if the request sets none
 */
export function mergeBuiltInFields(
  customFields: CustomFieldChanges | undefined,
  values: { readonly [name: string]: CustomFields[string] | null | undefined },
): CustomFieldChanges | undefined {
  const builtInChanges = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value === '' || value === false ? null : value]],
  )
  if (customFields === undefined && builtInChanges.length === 0) return undefined
  return { ...customFields, ...Object.fromEntries(builtInChanges) }
}
