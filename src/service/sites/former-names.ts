// Finds out whether a name is one that a rename took away from a site.
import { type Change, labelForm, type SiteChange } from '../../ledger/index.js'
import { slugOf } from '../../lib/index.js'
import type { Access } from '../access.js'
import { ANY_CHANGE, searchChanges } from '../history/changes/search-changes.js'

/** A rename, or a deletion if `newName` is null. */
export type SiteEvent = Pick<SiteChange, 'id' | 'names' | 'newName'>

export type FormerName = {
  /** The revision of the rename. */
  readonly revision: number
  /** The value of the site's label before the rename. */
  readonly oldValue: string
  /** The value that the site's label has now, or had when the site was deleted. */
  readonly currentValue: string
}

/** The ledger's own record, oldest first. It outlives the history, but is empty before command version 20. */
export function recordedSiteEvents({ service }: Access): readonly SiteEvent[] {
  return service.internal.store.reads.rows.siteChanges
    .all()
    .filter(({ undoneBy }) => undoneBy === null)
}

/**
 * The recorded events and the renames in the history, oldest first. They are not limited to the caller's scope.
 * @throws the errors of the search index
 */
export async function readSiteEvents(access: Access, signal: AbortSignal): Promise<SiteEvent[]> {
  const events = new Map(recordedSiteEvents(access).map(event => [event.id, event]))
  const query = { ...ANY_CHANGE, actions: ['site.renamed'] } as const
  for await (const change of searchChanges(access.service.internal.store, query, signal)) {
    const event = eventOf(change)
    const names = new Set([...event.names, ...(events.get(event.id)?.names ?? [])])
    events.set(event.id, { ...event, names: [...names] })
  }
  return [...events.values()].sort((a, b) => a.id - b.id)
}

function eventOf({ revision, before, after }: Change): SiteEvent {
  const names = [String(before?.site), String(before?.name)]
  return { id: revision, names, newName: String(after?.site) }
}

/**
 * Yields the renames that took the name away from a site which has not got it back, newest first.
 * @param isName whether a site whose label has this value has the name
 */
export function* renamesAwayFrom(
  events: readonly SiteEvent[],
  name: string,
  isName: (value: string) => boolean,
): Generator<FormerName> {
  const form = labelForm(name)
  const isSpelling = (old: string): boolean => labelForm(old) === form || slugOf(old) === name
  /** For the form of a site's label at the time of the event, the value that the label has in the end. */
  const finalValues = new Map<string, string>()
  for (const { id, names, newName } of events.toReversed()) {
    const currentValue = newName === null ? null : (finalValues.get(labelForm(newName)) ?? newName)
    // Before this event, the new name belonged to no site or to another one.
    if (newName !== null) finalValues.delete(labelForm(newName))
    for (const old of names) finalValues.set(labelForm(old), currentValue ?? old)
    if (currentValue !== null && names.some(isSpelling) && !isName(currentValue))
      yield { revision: id, oldValue: names[0] ?? name, currentValue }
  }
}

/** Whether the caller sees anything of the site under its current name. */
export function seesRenamedSite(
  { rights, view: { reads } }: Access,
  { currentValue }: FormerName,
): boolean {
  if (!rights?.visible || reads.tagUses().count(`site=${currentValue}`) > 0) return true
  return reads.plan.networksLabelled(reads.plan.wantedLabel('site', currentValue)).length > 0
}
