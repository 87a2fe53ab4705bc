// Tells a mistyped tag, site, tenant or role from one that nothing has any more. A firewall must be refused the first,
// and be sent an empty list for the second. The old name of a renamed site is refused too, because its hosts still
// exist. A confined caller learns only of what they see or saw.
import { type LabelKey, labelForm, type WantedLabel } from '../../ledger/index.js'
import { matchesTagPattern, tagValue } from '../../lib/index.js'
import {
  type ListingQuery,
  lostFieldKey,
  lostLabelKey,
  lostOwnerKey,
  lostTagKey,
  type Reads,
} from '../../store/index.js'
import type { Access } from '../access.js'
import { ANY_CHANGE } from '../history/changes/search-changes.js'
import {
  type FormerName,
  readSiteEvents,
  renamesAwayFrom,
  seesRenamedSite,
} from '../sites/former-names.js'
import type { ListSelection } from './list-entries.js'
import { ListUses } from './list-uses.js'

/** `known` includes a name that nothing has any more. */
export type NameHistory = 'known' | 'unknown' | 'renamed'

/** The list that asks for a name. If it asks for any of several tags, this is its part for the one in question. */
export type AskingList = {
  readonly selection: ListSelection
  readonly hasEntries: () => Promise<boolean>
}

/** @param tag a whole tag, or `key=*` for any value */
export async function tagHistoryOf(
  access: Access,
  tag: string,
  list: AskingList,
  signal: AbortSignal,
): Promise<NameHistory> {
  const { reads } = access.view
  const wanted = tag.normalize('NFC')
  const lost = lostTagKey(wanted)
  const isKnown =
    reads.tagUses().count(wanted) > 0 ||
    existsNow(reads, one => matchesTagPattern(one.normalize('NFC'), wanted)) ||
    (await wasLost(access, lost, signal))
  if (!isKnown) return 'unknown'
  const site = tagValue([wanted], 'site')
  if (site === null || (await list.hasEntries())) return 'known'
  const rename = await findRename(access, site, value => value.normalize('NFC') === site, signal)
  if (rename === null) return 'known'
  const uses = new ListUses(access, list.selection, signal)
  return (await uses.hadEntry([lost], rename.revision)) ? 'known' : 'renamed'
}

export async function labelHistoryOf(
  access: Access,
  label: WantedLabel,
  list: AskingList,
  signal: AbortSignal,
): Promise<NameHistory> {
  if (!(await isKnownLabel(access, label, signal))) return 'unknown'
  if (label.key !== 'site' || (await list.hasEntries())) return 'known'
  const uses = new ListUses(access, list.selection, signal)
  if (await uses.hasNetwork(label)) return 'known'
  const rename = await findRename(access, label.value, label.matches, signal)
  if (rename === null) return 'known'
  return (await uses.hadLabels(rename.revision)) ? 'known' : 'renamed'
}

/** Whether an address has this owner, or had it. */
export async function isKnownOwner(
  access: Access,
  owner: string,
  signal: AbortSignal,
): Promise<boolean> {
  return (
    (await hasAddress(access, { owner }, signal)) || wasLost(access, lostOwnerKey(owner), signal)
  )
}

/** Whether an address has this value in a custom field, or had it. */
export async function isKnownFieldValue(
  access: Access,
  field: NonNullable<ListingQuery['field']>,
  signal: AbortSignal,
): Promise<boolean> {
  const lost = lostFieldKey(field.name, field.value)
  return (await hasAddress(access, { field }, signal)) || wasLost(access, lost, signal)
}

async function hasAddress(
  access: Access,
  details: Partial<Pick<ListingQuery, 'owner' | 'field'>>,
  signal: AbortSignal,
): Promise<boolean> {
  const filter = { text: '', vlanId: null, vrfId: null, within: null, states: [], tags: [] }
  const page = { order: 'ip', descending: false, after: null, limit: 1 } as const
  const query = { ...filter, owner: null, field: null, ...details, ...page }
  return (await access.view.searchIndex.listing(query, signal)).rows.length > 0
}

/** Whether something once had a label with this spelling, and lost it. */
export function wasLabelLost(
  access: Access,
  key: LabelKey,
  value: string,
  signal: AbortSignal,
): Promise<boolean> {
  return wasLost(access, lostLabelKey(key, labelForm(value)), signal)
}

/** Whether an empty list once had an entry. Without tags or an owner, any change in its CIDR counts. */
export async function hadEntries(
  access: Access,
  selection: ListSelection,
  { tags, owner }: { readonly tags: readonly string[]; readonly owner: string | undefined },
  signal: AbortSignal,
): Promise<boolean> {
  const lostKeys = [...tags.map(lostTagKey), ...(owner === undefined ? [] : [lostOwnerKey(owner)])]
  if (lostKeys.length > 0) return new ListUses(access, selection, signal).hadEntry(lostKeys, 0)
  const { cidr, vrf } = selection
  if (cidr === null) return false
  const query = { ...ANY_CHANGE, within: cidr, vrfId: vrf.id }
  return (await access.view.searchIndex.changes(query, signal)).rows.length > 0
}

async function isKnownLabel(
  access: Access,
  label: WantedLabel,
  signal: AbortSignal,
): Promise<boolean> {
  const { reads } = access.view
  const { key, forms, matches } = label
  const isLabel = (tag: string) => matches(tagValue([tag], key))
  if (reads.plan.networksLabelled(label).length > 0 || existsNow(reads, isLabel)) return true
  for (const form of forms) if (await wasLost(access, lostLabelKey(key, form), signal)) return true
  return false
}

/** The latest rename that took the name away from a site that the caller sees, or saw being renamed. */
async function findRename(
  access: Access,
  name: string,
  isName: (value: string) => boolean,
  signal: AbortSignal,
): Promise<FormerName | null> {
  for (const rename of renamesAwayFrom(await readSiteEvents(access, signal), name, isName)) {
    if (seesRenamedSite(access, rename)) return rename
    const { revision, oldValue } = rename
    const lost = lostLabelKey('site', labelForm(oldValue))
    const query = { ...ANY_CHANGE, lost, olderThan: { revision: revision + 1, n: 0 } }
    const [seen] = (await access.view.searchIndex.changes(query, signal)).rows
    if (seen?.revision === revision) return rename
  }
  return null
}

async function wasLost(access: Access, lost: string, signal: AbortSignal): Promise<boolean> {
  const { rows } = await access.view.searchIndex.changes({ ...ANY_CHANGE, lost }, signal)
  return rows.length > 0
}

function existsNow(reads: Reads, isWanted: (tag: string) => boolean): boolean {
  const uses = reads.tagUses()
  // A label that is only inherited has no uses, and a filter by tag would match nothing.
  for (const tag of uses.names()) if (isWanted(tag) && uses.count(tag) > 0) return true
  return reads
    .catalogue()
    .tags()
    .some(({ name }) => isWanted(name))
}
