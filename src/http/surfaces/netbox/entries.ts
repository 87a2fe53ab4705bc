// Entries of the catalogue as NetBox's clients see them: tenants, sites, roles, RIRs and tags, each with an id, a name and a
// slug. What bears a tag that nobody has entered has such an object all the same; its id follows from the tag.

import { type Details, TAGS_MAX, type Tag } from '../../../ledger/index.js'
import { fold } from '../../../lib/index.js'
import type { Context } from './context.js'

/** Key of the tag → where the objects are that it names. */
export const linkPaths = {
  tenant: 'tenancy/tenants',
  site: 'dcim/sites',
  role: 'ipam/roles',
  rir: 'ipam/rirs',
} as const
export type LinkKey = keyof typeof linkPaths

/** Keys whose tags are shown as other fields. */
const fieldKeys: ReadonlySet<string> = new Set(['status', 'ip-role'])

/** null: a plain tag. */
export type EntryKey = LinkKey | null

export type Entry = {
  readonly id: number
  /** 0: nobody has entered it. */
  readonly revision: number
  /** As things bear it: `tenant=acme`. */
  readonly tag: string
  readonly name: string
  readonly slug: string
  readonly description: string | null
  /** `#rrggbb` */
  readonly color: string | null
  readonly details: Details | null
  readonly createdMs: number
  readonly updatedMs: number
}

/** Ids of the catalogue count from 1 and never come so far. */
const UNENTERED = 2 ** 30
/** As many as the catalogue may have. */
const UNENTERED_MAX = TAGS_MAX

/** @returns undefined: it is shown as another field */
export function entryKeyOf(tag: string): EntryKey | undefined {
  const at = tag.indexOf('=')
  if (at < 0) return null
  const key = tag.slice(0, at)
  if (fieldKeys.has(key)) return undefined
  return Object.hasOwn(linkPaths, key) ? (key as LinkKey) : null
}

export function entryOf(tag: Tag): Entry {
  const { id, revision, description, color, details, createdMs, updatedMs } = tag
  const title = details?.title ?? null
  const times = { createdMs, updatedMs }
  return { ...namesOf(tag.name, title), id, revision, description, color, details, ...times }
}

/** Of a tag that something bears. */
export function entryNamed(tag: string, { reads }: Context): Entry {
  const entered = reads.catalogue().tagNamed(tag)
  return entered === null ? unentered(tag) : entryOf(entered)
}

export function entryWithId(id: number, key: EntryKey, context: Context): Entry | null {
  if (id >= UNENTERED) {
    for (const entry of unenteredOf(key, context)) if (entry.id === id) return entry
    return null
  }
  const tag = context.reads.catalogue().tag(id)
  return tag !== null && entryKeyOf(tag.name) === key ? entryOf(tag) : null
}

/**
 * Of those that nobody has entered, not without end: every thing may bear a tag of its own.
 * @param names of such ones that are given in any case
 */
export function* entriesOf(
  key: EntryKey,
  context: Context,
  names: readonly string[] = [],
): Generator<Entry> {
  const missing = new Set(names.map(name => (key === null ? name : `${key}=${name}`)))
  let left = UNENTERED_MAX
  for (const entry of allEntriesOf(key, context)) {
    if (entry.revision === 0) left -= 1
    if (left < 0) break
    missing.delete(entry.tag)
    yield entry
  }
  for (const tag of missing)
    if (entryKeyOf(tag) === key && context.reads.tagUses().count(tag) > 0) yield unentered(tag)
}

/** However many they are: to be gone through in slices. */
export function* allEntriesOf(key: EntryKey, context: Context): Generator<Entry> {
  for (const tag of context.reads.catalogue().tags())
    if (entryKeyOf(tag.name) === key) yield entryOf(tag)
  yield* unenteredOf(key, context)
}

function* unenteredOf(key: EntryKey, { reads }: Context): Generator<Entry> {
  const catalogue = reads.catalogue()
  for (const tag of reads.tagUses().names())
    if (entryKeyOf(tag) === key && catalogue.tagNamed(tag) === null) yield unentered(tag)
}

function unentered(tag: string): Entry {
  const nothing = { revision: 0, description: null, color: null, details: null }
  return { ...namesOf(tag, null), id: idFrom(tag), ...nothing, createdMs: 0, updatedMs: 0 }
}

function namesOf(tag: string, title: string | null): Pick<Entry, 'tag' | 'name' | 'slug'> {
  const key = entryKeyOf(tag) ?? null
  const value = key === null ? tag : tag.slice(key.length + 1)
  // Whoever gave it a name gave it that slug, too.
  const slug = title !== null && isSlug(value) ? value : slugOf(value)
  return { tag, name: title ?? value, slug }
}

export function isSlug(text: string): boolean {
  return /^[-\w]+$/.test(text)
}

/** As NetBox and its clients make one of a name: small letters, digits, `-` and `_`. */
export function slugOf(text: string): string {
  const slug = fold(text)
    .replaceAll(/[^\p{L}\p{N}_]+/gu, '-')
    .replaceAll(/^-+|-+$/g, '')
  return slug === '' ? '-' : slug
}

/** FNV-1a, of which 30 bits are kept: the same on every node and for ever. */
function idFrom(tag: string): number {
  let hash = 0x811c9dc5
  for (const byte of Buffer.from(tag)) hash = Math.imul(hash ^ byte, 0x01000193) >>> 0
  return UNENTERED + (hash % UNENTERED)
}
