// Decides for which changes the history offers an undo. Later changes may still prevent that undo.
import { type Change, isRestorableDeletion } from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import { visitInSlices } from '../../time-slicer.js'
import { iterateChangesOf } from './reads.js'
import { mayBeUndone } from './steps.js'

/**
 * A deletion cannot be judged by its own change. For example, a merge also deletes networks, but cannot be undone. So
 * this reads each revision that deleted a network or a number pool, once.
 * @returns a test for any of `changes`
 */
export async function readUndoOffers(
  access: Access,
  changes: readonly Change[],
): Promise<(change: Change) => boolean> {
  const deletions = changes.filter(isDeletion)
  const restorable = new Set<number>()
  const { store } = access.service.internal
  const version = store.reads.cluster()?.commandVersion ?? 1
  const revisions = new Set(deletions.map(one => one.revision))
  // A revision can have thousands of changes, so this yields after each to let other requests run.
  function* examineRevisions(): Generator<null> {
    for (const revision of revisions) {
      const ofRevision: Change[] = []
      for (const change of iterateChangesOf(store, revision)) {
        ofRevision.push(change)
        yield null
      }
      if (isRestorableDeletion(ofRevision, version)) restorable.add(revision)
    }
  }
  await visitInSlices(access, examineRevisions(), () => {})
  return change =>
    isDeletion(change)
      ? restorable.has(change.revision)
      : change.action === 'site.renamed' || mayBeUndone(change)
}

function isDeletion({ action }: Change): boolean {
  return action === 'network.deleted' || action === 'number-pool.deleted'
}
