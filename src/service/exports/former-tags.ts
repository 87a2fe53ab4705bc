// Tells a mistyped tag, site, tenant or role from one that nothing has any more. A firewall must be refused the first,
// and be sent an empty list for the second. The old name of a renamed site is refused too, because its hosts still
// exist. A confined caller learns only of what they see or saw.
import { labelForm, type WantedLabel } from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import { type ChangeQuery, lostLabelKey, lostTagKey, type Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { siteRenameAt } from '../sites/rename-history.js'

export const ANY_CHANGE: ChangeQuery = {
  userId: null,
  actions: null,
  entities: null,
  address: null,
  fromMs: null,
  beforeMs: null,
  skip: 0,
  limit: 1,
}

/** `known` includes a name that nothing has any more. */
export type NameHistory = 'known' | 'unknown' | 'renamed'

/** @param tag `key` also stands for `key=value` */
export async function tagHistoryOf(
  access: Access,
  tag: string,
  signal: AbortSignal,
): Promise<NameHistory> {
  const { reads } = access.view
  const wanted = tag.normalize('NFC')
  if (reads.tagUses().count(wanted) > 0) return 'known'
  if (existsNow(reads, one => `${one.normalize('NFC')}=`.startsWith(`${wanted}=`))) return 'known'
  return historyOfLoss(access, lostTagKey(wanted), tagValue([wanted], 'site'), signal)
}

export async function labelHistoryOf(
  access: Access,
  label: WantedLabel,
  signal: AbortSignal,
): Promise<NameHistory> {
  const { reads } = access.view
  const { key, value } = label
  const isLabel = (tag: string) => label.matches(tagValue([tag], key))
  if (reads.plan.networksLabelled(label).length > 0 || existsNow(reads, isLabel)) return 'known'
  return historyOfLoss(
    access,
    lostLabelKey(key, labelForm(value)),
    key === 'site' ? value : null,
    signal,
  )
}

/** @param site null if the name is not that of a site */
async function historyOfLoss(
  access: Access,
  lost: string,
  site: string | null,
  signal: AbortSignal,
): Promise<NameHistory> {
  const [seen] = (await access.view.searchIndex.changes({ ...ANY_CHANGE, lost }, signal)).rows
  if (seen === undefined) return 'unknown'
  if (site === null) return 'known'
  if (siteRenameAt(access, seen.revision) !== null) return 'renamed'
  // A rename also affects networks that inherit the site from a parent whose changes the caller cannot see.
  const { store } = access.service.internal
  const query = { ...ANY_CHANGE, lost: lostLabelKey('site', labelForm(site)) }
  const [latest] = (await store.searchIndex.changes(query, signal)).rows
  if (latest?.action !== 'site.renamed') return 'known'
  const { plan } = access.view.reads
  return plan.networksLabelled(plan.wantedLabel('site', site)).length > 0 ? 'known' : 'renamed'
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
