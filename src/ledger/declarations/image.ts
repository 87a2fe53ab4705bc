/** JSON values by field name. A name does not need a definition. */
export type CustomFields = { readonly [name: string]: string | number | boolean }

/** Omitted fields are unchanged; null removes a field. */
export type CustomFieldChanges = { readonly [name: string]: CustomFields[string] | null }

/** A snapshot of an entity as stored in history: JSON values only, addresses as text, no secrets. */
export type Image = {
  readonly [field: string]: string | number | boolean | null | readonly string[] | CustomFields
}
