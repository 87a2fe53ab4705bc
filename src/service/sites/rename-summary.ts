// Summarizes a site's rename: from its plan for a preview, and from history once it is applied.

import { type Change, tagsIn } from '../../ledger/index.js'
import { tagValue } from '../../lib/index.js'
import type { Access } from '../access.js'
import { iterateChangesOf } from '../history/undo/reads.js'
import { ServiceRefused } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'
import type { PlannedRename } from './rename.js'
import { formerLabelOf } from './rename-history.js'

/** `value` is what follows `site=` in the tag. */
type Names = { readonly value: string; readonly name: string }

export type RenameSummary = {
  readonly from: Names
  readonly to: Names
  /** The values of the old label, sorted. */
  readonly spellings: readonly string[]
  /** The kind of each changed object. */
  readonly kinds: readonly string[]
  /** The pools that had no label before. */
  readonly poolNames: readonly string[]
}

export function summaryOfPlan({
  command,
  definition,
  spellings,
  namesakePools,
}: PlannedRename): RenameSummary {
  const { from, to, title, relabels } = command
  const [old = ''] = from
  const kinds = relabels.flatMap(({ kind, ids }) => ids.map(() => kind))
  return {
    from: { value: old, name: definition?.details?.title ?? old },
    to: { value: to, name: title ?? to },
    spellings: [...new Set(spellings)].sort(),
    kinds: definition === null ? kinds : [...kinds, 'tag'],
    poolNames: namesakePools.map(({ name }) => name),
  }
}

/** @param revision of the caller's own rename @throws ServiceRefused if a retry comes after history was pruned */
export async function readRenameSummary(access: Access, revision: number): Promise<RenameSummary> {
  const changes: Change[] = []
  const recorded = iterateChangesOf(access.service.internal.store, revision)
  await visitInSlices(access, recorded, change => changes.push(change))
  const event = changes.at(-1)
  if (event === undefined) throw new ServiceRefused({ code: 'change-not-found', revision })
  const spellings = [
    String(event.before?.site),
    ...changes.flatMap(change => formerLabelOf(change) ?? []),
  ]
  return {
    from: { value: String(event.before?.site), name: String(event.before?.name) },
    to: { value: String(event.after?.site), name: String(event.after?.name) },
    spellings: [...new Set(spellings)].sort(),
    kinds: changes.slice(0, -1).map(({ entity }) => entity),
    poolNames: changes
      .filter(({ entity, before }) => entity === 'number-pool' && !tagValue(tagsIn(before), 'site'))
      .map(({ after }) => String(after?.name)),
  }
}
