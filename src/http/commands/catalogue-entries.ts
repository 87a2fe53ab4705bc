// Presents the tag catalogue's entries as NetBox tenants, sites, roles, RIRs and tags. A tag that is in use but not in
// the catalogue gets an implicit entry, whose id is a hash of the tag. The catalogue holds the tags that were created
// explicitly, with a colour and a description.

import {
  type Details,
  type LabelKey,
  labelSlugOf,
  TAGS_MAX,
  type Tag,
  withSpelledSymbols,
} from '../../ledger/index.js'
import { type EntryKey, entryKeyOf, slugOf } from '../../lib/index.js'
import type { Reads } from '../../service/index.js'

type Context = { readonly reads: Reads }
type TagTest = (tag: string) => boolean

const ANY_TAG: TagTest = () => true

export type CatalogueEntry = {
  readonly id: number
  /** 0 for an implicit entry. */
  readonly revision: number
  /** The tag as stored on objects, such as `tenant=acme`. */
  readonly tag: string
  readonly name: string
  /** As NetBox would make it. Different labels can share it, so /api/v1 shows the slug from `namesOfTag`. */
  readonly slug: string
  readonly description: string | null
  /** `#rrggbb` */
  readonly color: string | null
  readonly details: Details | null
  readonly createdMs: number
  readonly updatedMs: number
}

/** Implicit ids start here, far above any catalogue id. */
const IMPLICIT_ID_BASE = 2 ** 30
/** The same limit as for the catalogue. */
const IMPLICIT_ENTRIES_MAX = TAGS_MAX

export function entryOf(tag: Tag): CatalogueEntry {
  const { id, revision, description, color, details, createdMs, updatedMs } = tag
  const title = details?.title ?? null
  const times = { createdMs, updatedMs }
  return { ...namesOf(tag.name, title), id, revision, description, color, details, ...times }
}

/** The tag's catalogue entry, or else an implicit one. */
export function entryNamed(tag: string, { reads }: Context): CatalogueEntry {
  const catalogued = reads.catalogue().tagNamed(tag)
  return catalogued === null ? implicitEntry(tag) : entryOf(catalogued)
}

/** The name and slug of a tenant, site or role in /api/v1. */
export function namesOfTag(tag: string, { reads }: Context): Pick<CatalogueEntry, 'name' | 'slug'> {
  return namesOf(tag, reads.catalogue().tagNamed(tag)?.details?.title ?? null, labelSlugOf)
}

export function valueOfEntry({ tag }: CatalogueEntry): string {
  return tag.slice(tag.indexOf('=') + 1)
}

/** Whether it is only a tag that repeats the name of a defined tenant, site or role, to which it belongs. */
export function repeatsDefinedName(
  entry: CatalogueEntry,
  key: LabelKey,
  { reads }: Context,
): boolean {
  const value = valueOfEntry(entry)
  return (
    reads.catalogue().definedLabels(key).find(value)?.name === value &&
    reads.plan.wantedLabel(key, value).value !== value
  )
}

export function entryWithId(id: number, key: EntryKey, context: Context): CatalogueEntry | null {
  if (id >= IMPLICIT_ID_BASE) {
    // The first edit gives an implicit entry a definition with another id. Clients may have stored the implicit id.
    const [entry = null] = allEntriesOf(key, context, tag => idFrom(tag) === id)
    return entry
  }
  const tag = context.reads.catalogue().tag(id)
  return tag !== null && entryKeyOf(tag.name) === key ? entryOf(tag) : null
}

/**
 * Lists entries, capping the implicit ones because every object could have a tag of its own.
 * @param names implicit entries to include even beyond the cap
 * @param isWanted selects entries by their tag, which is cheaper than filtering the result
 */
export function* entriesOf(
  key: EntryKey,
  context: Context,
  names: readonly string[] = [],
  isWanted: TagTest = ANY_TAG,
): Generator<CatalogueEntry> {
  const missing = new Set(names.map(name => (key === null ? name : `${key}=${name}`)))
  let remaining = IMPLICIT_ENTRIES_MAX
  for (const entry of allEntriesOf(key, context, isWanted)) {
    if (entry.revision === 0) remaining -= 1
    if (remaining < 0) break
    missing.delete(entry.tag)
    yield entry
  }
  for (const tag of missing)
    if (entryKeyOf(tag) === key && isWanted(tag) && context.reads.tagUses().count(tag) > 0)
      yield implicitEntry(tag)
}

/** Lists all entries. There may be very many, so the caller must yield to the event loop while iterating. */
export function* allEntriesOf(
  key: EntryKey,
  context: Context,
  isWanted: TagTest = ANY_TAG,
): Generator<CatalogueEntry> {
  for (const tag of context.reads.catalogue().tags())
    if (entryKeyOf(tag.name) === key && isWanted(tag.name)) yield entryOf(tag)
  yield* implicitEntries(key, context, isWanted)
}

function* implicitEntries(
  key: EntryKey,
  { reads }: Context,
  isWanted: TagTest,
): Generator<CatalogueEntry> {
  const catalogue = reads.catalogue()
  const isImplicit = (tag: string): boolean =>
    entryKeyOf(tag) === key && catalogue.tagNamed(tag) === null
  for (const tag of reads.tagUses().names(name => isImplicit(name) && isWanted(name)))
    yield implicitEntry(tag)
}

function implicitEntry(tag: string): CatalogueEntry {
  const { name, slug } = namesOf(tag, null)
  // Spreading would take several times as long, and a list makes an entry for every tag in use.
  return {
    id: idFrom(tag),
    revision: 0,
    tag,
    name,
    slug,
    description: null,
    color: null,
    details: null,
    createdMs: 0,
    updatedMs: 0,
  }
}

function namesOf(
  tag: string,
  title: string | null,
  slugify?: (text: string) => string,
): Pick<CatalogueEntry, 'tag' | 'name' | 'slug'> {
  const key = entryKeyOf(tag) ?? null
  const value = key === null ? tag : tag.slice(key.length + 1)
  const toSlug = slugify ?? (key === null ? slugOf : netboxSlugOfLabel)
  // An entry with a title had its slug chosen explicitly, so keep it unchanged.
  const slug = title !== null && isSlug(value) ? value : toSlug(value)
  return { tag, name: title ?? value, slug }
}

/** NetBox clients filter and group by slug, so `C#` and `C++` must not both become `c`. */
function netboxSlugOfLabel(value: string): string {
  return slugOf(withSpelledSymbols(value))
}

/** Whether the text is the label's slug without its emoji, or without its symbols too. Labels can share such a slug. */
export function hasShortSlug(tag: string, text: string): boolean {
  const value = tag.slice(tag.indexOf('=') + 1)
  return text === slugOf(value) || text === netboxSlugOfLabel(value)
}

export function isSlug(text: string): boolean {
  return /^[-\w]+$/.test(text)
}

/** A 30-bit FNV-1a hash, so that the id is stable across nodes and restarts. */
function idFrom(tag: string): number {
  let hash = 0x811c9dc5
  for (const byte of Buffer.from(tag)) hash = Math.imul(hash ^ byte, 0x01000193) >>> 0
  return IMPLICIT_ID_BASE + (hash % IMPLICIT_ID_BASE)
}
