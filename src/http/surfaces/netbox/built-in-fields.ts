// Maps NetBox's built-in fields to the tags and custom fields in which we store them.
import type { CustomFieldChanges, CustomFields } from '../../../ledger/index.js'
import { changedTags, tagValue } from './tag-references.js'

/** The values of `key=value` tags, by key; null removes the tag, undefined leaves it unchanged. */
type TagChanges = { readonly [key: string]: string | null | undefined }

type TagInput = {
  readonly tags?: readonly string[] | undefined
  readonly status?: string | null | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
}

/** The default status is not stored as a tag. */
const DEFAULT_STATUS = 'active'

export function statusOf(tags: readonly string[]): string {
  return tagValue(tags, 'status') ?? DEFAULT_STATUS
}

/** The tags after applying the request. @returns undefined if it sets no field stored as a tag */
export function tagsAfter(
  old: readonly string[],
  { tags, status, tenant, site }: TagInput,
  extraTags: TagChanges = {},
): readonly string[] | undefined {
  const keyedTags = {
    status: status === DEFAULT_STATUS ? null : status,
    tenant,
    site,
    ...extraTags,
  }
  const hasInput = tags !== undefined || Object.values(keyedTags).some(value => value !== undefined)
  return hasInput ? changedTags(old, tags, keyedTags) : undefined
}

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
