// A network's tenant, site, role and status on /api/v1: shown, set and listed.

import { Type } from '@sinclair/typebox'
import { labelSlugOf } from '../../../../ledger/index.js'
import {
  becauseIt,
  DEFAULT_STATUS,
  isLabelRemoval,
  networkStatuses,
  tagsAfter,
  tagValue,
  unnamedLabels,
  withLabelRemovals,
} from '../../../../lib/index.js'
import { prepareTagUses, type Reads } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import {
  entriesOf,
  hasShortSlug,
  namesOfTag,
  repeatsDefinedName,
} from '../../../commands/catalogue-entries.js'
import { defineRoute } from '../../../route.js'

const labelKeys = ['tenant', 'site', 'role', 'status'] as const
type LabelKey = (typeof labelKeys)[number]
type Labels = { readonly [Key in LabelKey]?: string | null }

/** @returns undefined if it is not set, which for the status means active */
export function labelOf(tags: readonly string[], key: LabelKey, reads: Reads): string | undefined {
  const value = tagValue(tags, key)
  if (value === null) return undefined
  if (key === 'status') return value === DEFAULT_STATUS ? undefined : value
  return namesOfTag(`${key}=${value}`, { reads }).slug
}

export function hasLabels(body: Labels): boolean {
  return labelKeys.some(key => body[key] !== undefined)
}

/**
 * The tags to send for a request, including the removals of labels. A client that sends a GET back has each label twice,
 * as a field and as a tag; the one that it changed counts.
 * @returns undefined if the request sets neither @throws ApiError 400
 */
export function tagsWithLabels(
  old: readonly string[],
  body: Labels & { readonly tags?: readonly string[] | null },
  reads: Reads,
): string[] | undefined {
  const listed = body.tags === undefined ? old : (body.tags ?? [])
  const base = [...listed.filter(tag => !isLabelRemoval(tag)), ...unnamedLabels(old, listed)]
  const values = labelKeys.flatMap(key => {
    const given = body[key]
    if (given === undefined) return []
    const isSame = (tags: readonly string[]) =>
      (given || null) === (labelOf(tags, key, reads) ?? null)
    const [before, tagged] = [tagValue(old, key), tagValue(base, key)]
    if (isSame(old)) return [[key, tagged]]
    if (isSame(base)) return []
    const value = given ? storedValue(key, given, reads) : null
    if (tagged !== null && tagged !== before && tagged !== value)
      throw invalidValueError(key, given, `the tags say ${key}=${tagged}`)
    return [[key, value]]
  })
  if (values.length === 0 && body.tags === undefined) return undefined
  const { role, ...others } = Object.fromEntries(values)
  return withLabelRemovals(old, tagsAfter(base, others, { role }) ?? base)
}

/**
 * What follows the `=` of the tag: that of the known entry with this slug or name, or else the text.
 * @throws ApiError 400 if the text is the short slug of several labels
 */
export function storedValue(key: LabelKey, text: string, reads: Reads): string {
  if (key === 'status') return checkedStatus(text)
  const { value } = reads.plan.wantedLabel(key, text)
  if (reads.catalogue().tagNamed(`${key}=${value}`)?.details?.title) return value
  const wantedSlug = labelSlugOf(text)
  const mayBeMeant = (tag: string): boolean => {
    const { name, slug } = namesOfTag(tag, { reads })
    return [name, slug].includes(text) || slug === wantedSlug || hasShortSlug(tag, text)
  }
  const entries = Array.from(entriesOf(key, { reads }, [text], mayBeMeant), ({ tag }) => ({
    ...namesOfTag(tag, { reads }),
    tag,
  }))
  const named =
    entries.find(({ slug }) => slug === text) ??
    entries.find(({ name, slug }) => name === text || slug === wantedSlug)
  const slugs = new Set(entries.map(({ slug }) => slug))
  if (named === undefined && slugs.size > 1)
    throw invalidValueError(key, text, `it could mean ${[...slugs].join(' or ')}; use one of these`)
  return (named ?? entries[0])?.tag.slice(key.length + 1) ?? text
}

/** @throws ApiError 400 */
export function checkedStatus(text: string, prefix = ''): string {
  if (networkStatuses.some(status => status === text)) return text
  throw invalidValueError(
    `${prefix}status`,
    text,
    becauseIt('one-of', { choices: networkStatuses.join(', ') }),
  )
}

const choices = Type.Array(
  Type.Object({ slug: Type.String(), name: Type.String() }, { title: 'Label', ...noExtraFields }),
)

export const listLabels = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/labels'],
  id: 'listNetworkLabels',
  tag: 'Networks',
  summary: 'List the known tenants, sites, roles and statuses',
  permission: 'read',
  scoped: true,
  reads: true,
  answers: {
    200: {
      description: 'For each field of a network, its values.',
      schema: Type.Object(
        { tenant: choices, site: choices, role: choices, status: choices },
        { title: 'NetworkLabels', ...noExtraFields },
      ),
    },
  },
  handle: async call => {
    await prepareTagUses(call.access)
    const { reads } = call.view
    const known = (key: Exclude<LabelKey, 'status'>) =>
      [...entriesOf(key, { reads })]
        .filter(entry => !repeatsDefinedName(entry, key, { reads }))
        .map(({ tag }) => namesOfTag(tag, { reads }))
        .map(({ slug, name }) => ({ slug, name }))
        .sort((a, b) => (a.slug < b.slug ? -1 : 1))
    const status = networkStatuses.map(slug => ({ slug, name: slug }))
    const labels = { tenant: known('tenant'), site: known('site'), role: known('role'), status }
    return { status: 200, body: JSON.stringify(labels) }
  },
})
