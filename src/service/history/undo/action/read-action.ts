// Reads all changes of an action for its undo, within a limit on their number.
import type { Change } from '../../../../ledger/index.js'
import type { Access } from '../../../access.js'
import { ServiceRefused } from '../../../refusals.js'
import { visitInSlices } from '../../../time-slicer.js'
import { type ChangesToUndo, readChangesToUndo, readRevisionsToUndo } from '../large-revisions.js'
import type { NatUndo } from '../nat.js'
import { lastChangeOf } from '../reads.js'
import { requireWhole } from '../undo.js'

/** An undo keeps all changes of its action in memory. This is twice the console's largest bulk edit. */
export const UNDO_CHANGES_MAX = 10_000

/** `rename` is the event of a site's rename, whose own undo decides what the caller must see. */
export type ReadRevision = NatUndo & { readonly revision: number; readonly rename: Change | null }

/**
 * @param revision any revision of the action
 * @returns the action's revisions, oldest first @throws ServiceRefused, Refused, GatewayError
 */
export async function readAction(access: Access, revision: number): Promise<ReadRevision[]> {
  const named = await readChangesToUndo(access, revision)
  const { store } = access.service.internal
  const { actions } = store.reads
  const firstRevision = actions.of(revision)?.firstRevision ?? revision
  const oldestRevision = store.reads.oldestRevision()
  const others = actions
    .revisionsOf(firstRevision, { limit: UNDO_CHANGES_MAX + 1 })
    .map(({ id }) => id)
    .filter(id => id !== revision)
  const own = checked(access, named, revision)
  if (firstRevision < oldestRevision)
    throw new ServiceRefused({ code: 'partly-pruned', revision, oldestRevision })
  let count = named.changes.length
  await visitInSlices(access, others, (other: number): void => {
    count += (lastChangeOf(store, other)?.n ?? 0) + 1
    if (count > UNDO_CHANGES_MAX) throw tooLarge(access, named, revision)
  })
  const rest = await readRevisionsToUndo(access, others)
  return [own, ...rest.map(one => checked(access, one, revision))].sort(
    (one, other) => one.revision - other.revision,
  )
}

function checked(access: Access, read: ChangesToUndo, namedRevision: number): ReadRevision {
  const { revision, changes } = read
  const last = changes.at(-1)
  const isRename = last?.action === 'site.renamed'
  if (isRename) return { revision, rename: last, rest: changes, steps: [] }
  return { revision, rename: null, ...requireWhole(access, read, namedRevision) }
}

/** The size of another user's action would tell a team member how much of it is hidden from her. */
function tooLarge(access: Access, { changes }: ChangesToUndo, revision: number): ServiceRefused {
  const mayKnow = !access.rights?.visible || changes[0]?.origin.userId === access.caller?.user.id
  return new ServiceRefused(
    mayKnow
      ? { code: 'undo-too-large', max: UNDO_CHANGES_MAX }
      : { code: 'change-not-found', revision },
  )
}
