// Decides for which changes the history offers an undo. Later changes may still prevent that undo.
import { type Change, DELETION_VERSION, isRestorableDeletion } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { visitInSlices } from '../time-slicer.js'
import type { View } from '../view.js'
import { retainedChangesOf } from './reads.js'
import { mayBeUndone } from './steps.js'

export function canRestoreDeletions({ reads }: View): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= DELETION_VERSION
}

/**
 * A deletion cannot be judged by its own change. For example, a merge also deletes networks, but cannot be undone. So
 * this reads each revision that deleted a network, once.
 * @returns a test for any of `changes`
 */
export async function readUndoOffers(
  access: Access,
  changes: readonly Change[],
): Promise<(change: Change) => boolean> {
  const deletions = changes.filter(({ action }) => action === 'network.deleted')
  const restorable = new Set<number>()
  await visitInSlices(access, new Set(deletions.map(({ revision }) => revision)), revision => {
    const { store } = access.service.internal
    if (canRestoreDeletions(store) && isRestorableDeletion(retainedChangesOf(store, revision)))
      restorable.add(revision)
  })
  return change =>
    change.action === 'network.deleted'
      ? restorable.has(change.revision)
      : change.action === 'site.renamed' || mayBeUndone(change)
}
