// Tenant, site, role and status are stored as tags, such as `tenant=acme`. Every API that shows them as fields, and
// the import, maps them here.
import { foldCase } from './fold-case.js'

/** Maps a tag key to the API path of the objects it refers to. */
export const referencePaths = {
  tenant: 'tenancy/tenants',
  site: 'dcim/sites',
  role: 'ipam/roles',
  rir: 'ipam/rirs',
} as const
export type ReferenceKey = keyof typeof referencePaths

/** Tags with these keys hold the `status` and `role` fields, so they are not listed as tags. */
const fieldKeys: ReadonlySet<string> = new Set(['status', 'ip-role'])

/** The part of a tag before `=` if it is one of `referencePaths`; null for any other (plain) tag. */
export type EntryKey = ReferenceKey | null

/** @returns null for a plain tag, or undefined for one that backs a field such as `status` */
export function entryKeyOf(tag: string): EntryKey | undefined {
  const separator = tag.indexOf('=')
  if (separator < 0) return null
  const key = tag.slice(0, separator)
  if (fieldKeys.has(key)) return undefined
  return Object.hasOwn(referencePaths, key) ? (key as ReferenceKey) : null
}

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

/** The tags to send for the request. @returns undefined if it sets no field stored as a tag */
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
  return hasInput ? withLabelRemovals(old, changedTags(old, tags, keyedTags)) : undefined
}

/** The keys of the tags that an edit keeps unless it names them. The ledger's rules depend on this list. */
const keptKeys = ['tenant', 'site', 'role', 'status', 'rir', 'ip-role'] as const

/** Whether the tag, such as `tenant=`, removes a label in an edit. */
export function isLabelRemoval(tag: string): boolean {
  return keptKeys.some(key => tag === `${key}=`)
}

/** The labels among the old tags that the new ones neither set nor remove. */
export function unnamedLabels(old: readonly string[], tags: readonly string[]): string[] {
  const keys = keptKeys.filter(key => tagValue(tags, key) === null)
  return old.filter(tag => keys.some(key => tag.startsWith(`${key}=`)))
}

/** What an edit must send to replace the old tags with exactly these. */
export function withLabelRemovals(old: readonly string[], tags: readonly string[]): string[] {
  return [...tags, ...unnamedLabels(old, tags).map(tag => tag.slice(0, tag.indexOf('=') + 1))]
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

/** Slugifies like NetBox and its clients: lowercase letters, digits, `-` and `_`. */
export function slugOf(text: string): string {
  const slug = foldCase(text)
    .replaceAll(/[^\p{L}\p{N}_]+/gu, '-')
    .replaceAll(/^-+|-+$/g, '')
  return slug === '' ? '-' : slug
}

/**
 * A filter's pattern matches only the identical tag, so `ssh` does not select `ssh=no`. With this suffix, it matches
 * the key with any value or none.
 */
const ANY_VALUE = '=*'

/** The part of a tag or pattern before its first `=`. */
export function tagKeyOf(tag: string): string {
  const end = tag.indexOf('=')
  return end < 0 ? tag : tag.slice(0, end)
}

/** The pattern that matches every tag with this key. */
export function anyValuePattern(key: string): string {
  return `${key}${ANY_VALUE}`
}

/** @returns the key of a pattern such as `ssh=*`, or null if the pattern names one tag */
export function anyValueKeyOf(pattern: string): string | null {
  const key = tagKeyOf(pattern)
  return pattern === anyValuePattern(key) ? key : null
}

/** Both texts must be in the same Unicode normalization form. */
export function matchesTagPattern(tag: string, pattern: string): boolean {
  return tag === pattern || anyValueKeyOf(pattern) === tagKeyOf(tag)
}
