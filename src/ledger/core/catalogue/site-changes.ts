// Records the renames and deletions of sites. A site is only a label, and a rename reaches only live objects, so this is
// how a released or deleted object can be traced to its site later.
import { RESTORE_VERSION, STALE_VALUE_VERSION } from '../../declarations/command-versions.js'
import { count, maybe, text, texts, time } from '../../declarations/field.js'
import { type RecordOf, record } from '../../declarations/record.js'
import { labelFormAt } from '../../space/networks/tag-forms.js'
import type { CommandContext } from '../command-context.js'

/** Older ones are forgotten, because restoring an object with a site label reads them all. */
const SITE_CHANGES_MAX = 5_000
/** How much of the history an upgrade searches for earlier renames. All nodes do that at once, so it must be quick. */
const HISTORY_SEARCHED = 20_000

export const SiteChange = record({
  /** The revision of the rename or deletion. */
  id: count,
  timeMs: time,
  /** The spellings of the label's value that the site had. */
  names: texts,
  /** null if the site was deleted. */
  newName: maybe(text),
  /** The revision that undid the deletion. The row is then kept only so that the history can name both. */
  undoneBy: maybe(count),
})
export type SiteChange = RecordOf<typeof SiteChange>

/** When an object was last live. */
export type Moment = {
  readonly revision: number
  /** Needed if the object's revision may be later than its end, as it is once an address hold has ended. */
  readonly timeMs?: number
}

/** Whether the object missed an event. `id` is the event's revision, and one in the moment's own revision counts. */
export function isAfter({ id, timeMs }: Pick<SiteChange, 'id' | 'timeMs'>, since: Moment): boolean {
  return id >= since.revision || timeMs > (since.timeMs ?? timeMs)
}

export type TracedSite = {
  readonly name: string
  /** The site that has this name now is not the one that the object belonged to. */
  readonly isAnotherSite: boolean
}

export function recordSiteChange(
  { rows, version, revision, timeMs }: CommandContext,
  names: readonly string[],
  newName: string | null,
): void {
  if (version < RESTORE_VERSION || names.every(name => name === newName)) return
  rows.siteChanges.save({ id: revision, timeMs, names, newName, undoneBy: null })
  for (const { id } of rows.siteChanges.all().slice(0, -SITE_CHANGES_MAX))
    rows.siteChanges.delete(id)
}

/** The site exists again, so its name has not passed to another. */
export function recordUndoneDeletion({ rows, revision }: CommandContext, id: number): void {
  const deletion = rows.siteChanges.byKey(id)
  if (deletion !== null) rows.siteChanges.save({ ...deletion, undoneBy: revision })
}

/** Called when the cluster reaches `RESTORE_VERSION`. Until then, only the history has recorded renames. */
export function recordEarlierRenames({ rows }: CommandContext): void {
  for (const { revision: id, timeMs, before, after } of rows.recentChanges(
    'site.renamed',
    HISTORY_SEARCHED,
  )) {
    const names = [String(before?.site)]
    const newName = String(after?.site)
    const isNew = names[0] !== newName && rows.siteChanges.byKey(id) === null
    if (isNew) rows.siteChanges.save({ id, timeMs, names, newName, undoneBy: null })
  }
}

/**
 * Follows a label through the changes after that moment. For example, after `bonn` has become `cologne`, and `trier` has
 * become `bonn`, a host of the old `bonn` belongs to `cologne`.
 * @param changes oldest first
 */
export function traceSite(
  { catalogue, tagUses, version }: Pick<CommandContext, 'catalogue' | 'tagUses' | 'version'>,
  changes: readonly SiteChange[],
  label: string,
  since: Moment,
): TracedSite {
  let name = label
  let wasDeleted = false
  let isAnotherSite = false
  /** While the site was deleted, any change of its name concerned another site. */
  let deletedUntil = 0
  const formOf = labelFormAt(version)
  // A site with a display name is a site of its own, however much its slug resembles another.
  const isMeant = (other: string | null): boolean =>
    other === name ||
    (other !== null &&
      formOf(other) === formOf(name) &&
      !catalogue.tagNamed(`site=${name}`)?.details?.title)
  for (const { id, timeMs, names, newName, undoneBy } of changes) {
    if (id < deletedUntil) continue
    if (undoneBy !== null) {
      if (version >= STALE_VALUE_VERSION && id >= since.revision && names.some(isMeant))
        deletedUntil = undoneBy
      continue
    }
    if (!isAfter({ id, timeMs }, since)) continue
    if (!names.some(isMeant)) isAnotherSite ||= isMeant(newName)
    else if (newName === null) wasDeleted = true
    else name = newName
    // Later changes of that name concern another site, which may have given the name up again.
    if (version >= STALE_VALUE_VERSION && (wasDeleted || isAnotherSite))
      return { name, isAnotherSite: tagUses.count(`site=${name}`, 'network') > 0 }
  }
  return {
    name,
    isAnotherSite: isAnotherSite || (wasDeleted && tagUses.count(`site=${name}`, 'network') > 0),
  }
}
