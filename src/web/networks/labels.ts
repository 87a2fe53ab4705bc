// A network's tenant, site, role and status.
import { t } from '../ui/i18n'

/** The labels that have a name as well as a slug. */
export const namedLabelKeys = ['tenant', 'site', 'role'] as const
export const labelKeys = [...namedLabelKeys, 'status'] as const
/** Slugs. A network without a status is active. */
export type Labels = { readonly [Key in (typeof labelKeys)[number]]: string | undefined }

export const statuses = ['active', 'container', 'reserved', 'deprecated'] as const

/** A tag can give a network any other status too. */
export function statusText(status = 'active'): string {
  const known = statuses.find(name => name === status)
  return known ? t(`network_${known}`) : status
}

/** Without the tags in which the labels are stored. */
export const plainTags = (tags: readonly string[]): string[] =>
  tags.filter(tag => !labelKeys.some(key => tag.startsWith(`${key}=`)))

/** The keys of the tags that an edit keeps unless it names them. */
const keptKeys = [...labelKeys, 'rir', 'ip-role'] as const

/** What an edit must send to replace the old tags with exactly these: `tenant=` removes the tenant. */
export function withLabelRemovals(old: readonly string[], tags: readonly string[]): string[] {
  const has = (list: readonly string[], prefix: string): boolean =>
    list.some(tag => tag.startsWith(prefix))
  const removals = keptKeys
    .map(key => `${key}=`)
    .filter(prefix => has(old, prefix) && !has(tags, prefix))
  return [...tags, ...removals]
}

export const isLabelRemoval = (tag: unknown): boolean => keptKeys.some(key => tag === `${key}=`)
