// Recognizes the rename of a site in history, and plans its undo.
import type { Change } from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import type { Access } from '../access.js'
import { readChangesToUndo } from '../history/undo/large-revisions.js'
import { lastChangeOf } from '../history/undo/reads.js'
import { ServiceRefused } from '../refusals.js'
import { carrierKey, type PlannedRename, planSiteRename } from './rename.js'

/** The event is the last change of its revision, so pruning removes it last. It is not limited to the caller's scope. */
export function siteRenameAt({ service }: Access, revision: number): Change | null {
  const last = lastChangeOf(service.internal.store, revision)
  return last?.action === 'site.renamed' ? last : null
}

/**
 * The undo renames the site back, including whatever has joined it since. Reverting only the original objects would
 * split the site in two.
 * @throws Refused, ServiceRefused
 */
export async function planSiteRenameUndo(access: Access, event: Change): Promise<PlannedRename> {
  const { revision, before, after } = event
  const { changes, isComplete } = await readChangesToUndo(access, revision)
  const { reads } = access.service.internal.store
  if (!isComplete)
    throw new ServiceRefused({
      code: 'partly-pruned',
      revision,
      oldestRevision: reads.oldestRevision(),
    })
  const byObject = new Map(
    changes.map(change => [carrierKey(change.entity, change.entityId), formerLabelOf(change)]),
  )
  const site = reads.plan.wantedLabel('site', String(after?.site))
  const former = { value: String(before?.site), byObject }
  const planned = await planSiteRename(access, site, String(before?.name), former)
  const { command, definition } = planned
  // The name may meanwhile belong to a different site.
  const isSameSite =
    (definition !== null && byObject.has(carrierKey('tag', definition.id))) ||
    command.relabels.some(({ kind, ids }) => ids.some(id => byObject.has(carrierKey(kind, id))))
  if (!isSameSite) throw new ServiceRefused({ code: 'changed-since', revision })
  return { ...planned, command: { ...command, undoes: revision } }
}

export function formerLabelOf({ before }: Change): string | null {
  return Array.isArray(before?.tags) ? tagValue(before.tags, 'site') : null
}
