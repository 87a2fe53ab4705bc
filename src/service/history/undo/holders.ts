// Builds the transaction steps that give an allocation the holders that it had before a change.
import type { Command, Image, TransactionStep } from '../../../ledger/index.js'
import { undoAllocationEdit } from './edits.js'
import type { NetChange, UndoContext } from './steps.js'

export function holdersIn(image: Image | null): readonly string[] {
  return (image?.holders ?? []) as readonly string[]
}

/**
 * For an allocation that was live before and after the change.
 * @returns the undo steps, or a phrase explaining why the change cannot be undone
 */
export function undoHoldersAndEdit(
  change: NetChange,
  context: UndoContext,
): readonly TransactionStep[] | string {
  const { before, after } = change
  const leaving = leaves(change)
  const [joined] = leaving
  if (joined !== undefined && holdersIn(before).length === 0)
    return `${joined.name} became the first holder of ${after?.ip}, and letting go would release it`
  // Joins come first, or the last to let go would release the address.
  const holders = [...rejoins(change), ...leaving]
  const allEdits = undoAllocationEdit(change, context)
  if (holders.length === 0) return allEdits
  // A permanent holder that returns removes the expiry itself, and a renewal would make the others permanent too.
  const isPermanentAgain = before?.expires_at === null && rejoins(change).length > 0
  const edits = allEdits.filter(({ type }) => !isPermanentAgain || type !== 'allocation.renew')
  // Holders come and go while the address is shared.
  const steps = before?.shared ? [...edits, ...holders] : [...holders, ...edits]
  return [
    revisionCheck(change),
    ...steps.map(step => ('ifRevision' in step ? { ...step, ifRevision: null } : step)),
  ]
}

/** Those who let go of a shared address join it again. */
export function rejoins({ before, after }: NetChange): TransactionStep[] {
  const place = { networkId: Number(after?.network_id), place: { ip: String(after?.ip) } }
  // The shortest lease leaves an expiry as it is. History does not say who needed a permanent address for good.
  const ttlMs = before?.expires_at === null ? null : 1
  const nothing = { hostname: null, description: null, tags: [], ttlMs }
  return holdersIn(before)
    .filter(name => !holdersIn(after).includes(name))
    .map(holder => ({ type: 'allocation.create', ...place, ...nothing, holder }))
}

/** For an allocation that a change made live. Holders that joined a restored address in that change leave it first. */
export function releasesOf(
  change: NetChange,
  release: Command<'allocation.release'>,
): TransactionStep[] {
  const leaving = leaves(change)
  if (leaving.length === 0 || leaving.length === holdersIn(change.after).length) return [release]
  return [revisionCheck(change), ...leaving, { ...release, ifRevision: null }]
}

/** Those who joined a shared address let go of it. */
function leaves({ before, after }: NetChange): Command<'holder.release'>[] {
  const place = { networkId: Number(after?.network_id), pool: null, ip: String(after?.ip) }
  return holdersIn(after)
    .filter(name => !holdersIn(before).includes(name))
    .map(name => ({ type: 'holder.release', name, ...place }))
}

/** Joining and letting go carry no revision, so an empty edit checks it for them. */
function revisionCheck({ id, revision }: NetChange): TransactionStep {
  return { type: 'allocation.update', id, ifRevision: revision, set: {} }
}
