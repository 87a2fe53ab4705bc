// VRFs, VLANs, tenants and the like have `details`: a title, tags and custom fields. NetBox's built-in fields are
// stored there too.

import type { CustomFields, DetailChanges, Details } from '../../../ledger/index.js'
import { type StoredFieldDefaults, storedFieldChanges, tagsAfter } from '../../../lib/index.js'
import { mergeBuiltInFields } from './built-in-fields.js'
import { decimalText, eachValue } from './lists/filter-values.js'
import { byFlag, byNumber, byText, type FilterTable } from './lists/filters.js'

const COORDINATES: readonly string[] = ['latitude', 'longitude']

type Input = {
  readonly tags?: readonly string[] | undefined
  readonly custom_fields?: DetailChanges['customFields'] | undefined
  readonly comments?: string | undefined
  readonly status?: string | null | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
  readonly role?: string | null | undefined
  readonly rir?: string | null | undefined
}

/** Converts request fields to changes of the details. A value that equals its default is not stored. */
export function changedDetails(
  old: Details | null,
  input: Input,
  storedFields: StoredFieldDefaults = {},
): DetailChanges {
  const { custom_fields: userFields, comments, role, rir } = input
  const values = storedFieldChanges(input, storedFields)
  const merged = mergeBuiltInFields(userFields, { comments, ...values })
  // A value that equals its field's default is already null, so a remaining `false` is a value to store.
  const falseValues = Object.entries(values).filter(([, value]) => value === false)
  const customFields = merged && { ...merged, ...Object.fromEntries(falseValues) }
  // Status, tenant, site, role and RIR are stored as tags, such as `tenant=acme`.
  const tags = tagsAfter(old?.tags ?? [], input, { role, rir })
  return {
    ...(tags === undefined ? {} : { tags }),
    ...(customFields === undefined ? {} : { customFields }),
  }
}

/** The stored value of each of these fields, or else its default. */
export function storedFieldValues(
  details: Details | null,
  storedFields: StoredFieldDefaults,
): StoredFieldDefaults {
  const stored = details?.customFields ?? {}
  return Object.fromEntries(
    Object.entries(storedFields).map(([field, defaultValue]) => [
      field,
      stored[field] ?? defaultValue,
    ]),
  )
}

/** A filter for each of these fields. */
export function storedFieldFilters<Item extends { readonly details: Details | null }>(
  storedFields: StoredFieldDefaults,
): FilterTable<Item> {
  const filters = Object.entries(storedFields).map(([field, defaultValue]) => {
    const read = ({ details }: Item) => details?.customFields[field] ?? defaultValue
    if (typeof defaultValue === 'boolean') return [field, byFlag<Item>(item => read(item) === true)]
    if (COORDINATES.includes(field))
      return [field, { ...byNumber<Item>(read), parse: eachValue(decimalText) }]
    const by = typeof defaultValue === 'number' ? byNumber : byText
    return [field, by<Item>(read)]
  })
  return Object.fromEntries(filters)
}

/** The tags and custom fields, without the custom fields that back NetBox's built-in ones. */
export function userDetails(details: Details | null, storedFields: StoredFieldDefaults = {}) {
  const userFields = Object.entries(details?.customFields ?? {}).filter(
    ([field]) => !Object.hasOwn(storedFields, field),
  )
  return { tags: details?.tags ?? [], customFields: Object.fromEntries(userFields) as CustomFields }
}
