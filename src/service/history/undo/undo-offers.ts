// Decides for which changes the history offers an undo. Later changes may still prevent that undo.
import { type Change, isRestorableDeletion, mergeIn } from '../../../ledger/index.js'
import { isOwnImport } from '../../access/ownership.js'
import type { Access } from '../../access.js'
import { visitInSlices } from '../../time-slicer.js'
import { iterateChangesOf, lastChangeOf, standingUndosOf } from './reads.js'
import { mayBeUndone } from './steps.js'

/** Of an action and of its undos, no more revisions than this are examined. */
const REVISIONS_MAX = 64

/** Changes of these kinds have no undo of their own, but are often a side effect of a change that has one. */
const INCIDENTAL: ReadonlySet<Change['entity']> = new Set([
  'allocation',
  'reservation',
  'range',
  'network',
  'number-pool',
  'grant',
])

/** An action, by any of its revisions, with some or all of the changes that the caller sees of it. */
export type ActionSample = { readonly revision: number; readonly changes: readonly Change[] }

/** @returns for each action, whether the history offers its undo */
export async function readActionOffers(
  access: Access,
  samples: readonly ActionSample[],
): Promise<boolean[]> {
  const { actions } = access.service.internal.store.reads
  const isOfImport = ({ revision }: ActionSample): boolean =>
    actions.of(revision)?.kind.startsWith('import') === true
  const changes = samples.flatMap(sample => (isOfImport(sample) ? [] : sample.changes))
  const isOffered = await readUndoOffers(access, changes)
  const isTolerated = (change: Change): boolean =>
    isOffered(change) || INCIDENTAL.has(change.entity)
  const offers: boolean[] = []
  const judge = (sample: ActionSample): boolean => {
    if (isOfImport(sample)) return mayUndoImport(access, sample.revision)
    const isUndoable = sample.changes.some(isOffered) && sample.changes.every(isTolerated)
    return isUndoable && hasChangesLeft(access, sample.revision)
  }
  await visitInSlices(access, samples, sample => offers.push(judge(sample)), 1)
  return offers
}

function mayUndoImport(access: Access, revision: number): boolean {
  const { actions, imports } = access.service.internal.store.reads
  const action = actions.of(revision)
  const stored = action?.kind === 'import' ? imports.import(action.uid ?? '') : null
  if (stored === null || !isOwnImport(access, stored)) return false
  return stored.state === 'applied' || stored.state === 'stopped'
}

/** False if the action is partly pruned, or if its undos have made as many changes as it did. */
function hasChangesLeft({ service }: Access, revision: number): boolean {
  const { store } = service.internal
  const { reads } = store
  const firstRevision = reads.actions.of(revision)?.firstRevision ?? revision
  if (firstRevision < reads.oldestRevision()) return false
  const undos = standingUndosOf(store, firstRevision, REVISIONS_MAX)
  if (undos.length === 0) return true
  const own = reads.actions.revisionsOf(firstRevision, { limit: REVISIONS_MAX })
  const countOf = (revisions: readonly number[]): number =>
    revisions.reduce((sum, one) => sum + (lastChangeOf(store, one)?.n ?? -1) + 1, 0)
  return countOf(undos) < countOf(own.length === 0 ? [revision] : own.map(({ id }) => id))
}

/**
 * A deletion cannot be judged by its own change. For example, that of a region cannot be undone. So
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
  const revisions = new Set(deletions.map(one => one.revision))
  // A revision can have thousands of changes, so this yields after each to let other requests run.
  function* examineRevisions(): Generator<null> {
    for (const revision of revisions) {
      const ofRevision: Change[] = []
      for (const change of iterateChangesOf(store, revision)) {
        ofRevision.push(change)
        yield null
      }
      const isMerge = mergeIn(ofRevision) !== null
      if (isMerge || isRestorableDeletion(ofRevision)) restorable.add(revision)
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
