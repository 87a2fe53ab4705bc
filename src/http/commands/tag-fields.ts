// Tenant, site, role and status are stored as tags, such as `tenant=acme`. Every API that shows them as fields maps
// them here.
import { entryKeyOf } from './catalogue-entries.js'

export const networkStatuses = ['container', 'active', 'reserved', 'deprecated'] as const

/** The values of `key=value` tags, by key; null removes the tag, undefined leaves it unchanged. */
type TagChanges = { readonly [key: string]: string | null | undefined }

type TagInput = {
  readonly tags?: readonly string[] | undefined
  readonly status?: string | null | undefined
  readonly tenant?: string | null | undefined
  readonly site?: string | null | undefined
}

/** The default status is not stored as a tag. */
export const DEFAULT_STATUS = 'active'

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

/** The value of the `key=value` tag, or null if there is none. */
export function tagValue(tags: readonly string[], key: string): string | null {
  return tags.find(tag => tag.startsWith(`${key}=`))?.slice(key.length + 1) ?? null
}

/**
 * Applies a request's changes to an object's tags.
 * @param list replaces the plain tags, unless undefined
 * @param values `key=value` tags to set; null removes one and undefined leaves it
 */
function changedTags(
  old: readonly string[],
  list: readonly string[] | undefined,
  values: { readonly [key: string]: string | null | undefined },
): readonly string[] {
  const givenValues = Object.entries(values).filter(([, value]) => value !== undefined)
  const remaining = old.filter(
    tag =>
      !(list !== undefined && isPlain(tag)) &&
      !givenValues.some(([key]) => tag.startsWith(`${key}=`)),
  )
  const added = givenValues.flatMap(([key, value]) => (value === null ? [] : [`${key}=${value}`]))
  const wanted = new Set([...remaining, ...(list ?? []), ...added])
  // Keep the order of existing tags, because the ledger treats reordering as a change.
  return [...new Set([...old.filter(tag => wanted.has(tag)), ...wanted])]
}

export function isPlain(tag: string): boolean {
  return entryKeyOf(tag) === null
}
