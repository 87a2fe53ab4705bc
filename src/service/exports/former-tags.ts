// Tells a mistyped tag, site, tenant or role from one that nothing has any more. A firewall must be refused the first,
// and be sent an empty list for the second. A confined caller learns only of what they see or saw.
import { labelForm, type WantedLabel } from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import { type ChangeQuery, lostLabelKey, lostTagKey, type Reads } from '../../store/index.js'
import type { Access } from '../access.js'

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

/** @param tag `key` also stands for `key=value` */
export async function hasTagEverExisted(
  { view }: Access,
  tag: string,
  signal: AbortSignal,
): Promise<boolean> {
  const wanted = tag.normalize('NFC')
  if (view.reads.tagUses().count(wanted) > 0) return true
  if (existsNow(view.reads, one => `${one.normalize('NFC')}=`.startsWith(`${wanted}=`))) return true
  const { rows } = await view.finder.changes({ ...ANY_CHANGE, lost: lostTagKey(wanted) }, signal)
  return rows.length > 0
}

export async function hasLabelEverExisted(
  { view }: Access,
  label: WantedLabel,
  signal: AbortSignal,
): Promise<boolean> {
  const isLabel = (tag: string) => label.matches(tagValue([tag], label.key))
  if (view.reads.plan.networksLabelled(label).length > 0 || existsNow(view.reads, isLabel))
    return true
  const lost = lostLabelKey(label.key, labelForm(label.value))
  const { rows } = await view.finder.changes({ ...ANY_CHANGE, lost }, signal)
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
