// Finds the groups that earlier undos of an action have undone. The history of those undos tells: a group is undone if
// they changed its objects. A "mark" identifies an object in both histories, although an undo may give it a new id.
import type { Change, Image } from '../../../../ledger/index.js'
import { valueAt } from '../../../../lib/index.js'
import type { Access } from '../../../access.js'
import { visitInSlices } from '../../../time-slicer.js'
import { iterateChangesOf } from '../reads.js'
import type { NetChange } from '../steps.js'
import type { Group } from './action-plan.js'
import { isLive, objectKeyOf } from './chains.js'

/** The fields that identify the objects which return with a new id. */
const IDENTIFYING: { readonly [Entity in Change['entity']]?: readonly string[] } = {
  range: ['vrf_id', 'first', 'last'],
  record: ['name', 'type', 'data'],
  zone: ['name'],
  reservation: ['network_id', 'ip', 'cidr'],
  number: ['pool_id', 'value'],
}

/** @param undos revisions that undid the action or a part of it */
export async function groupsUndoneBy(
  access: Access,
  undos: readonly number[],
  groups: readonly Group[],
): Promise<ReadonlySet<Group>> {
  const undone = new Set<Group>()
  if (undos.length === 0) return undone
  const counts = new Map<string, number>()
  const add = (mark: string): unknown => counts.set(mark, (counts.get(mark) ?? 0) + 1)
  function* changes(): Generator<Change> {
    for (const undo of undos) yield* iterateChangesOf(access.service.internal.store, undo)
  }
  await visitInSlices(access, changes(), ({ entity, entityId: id, before, after }): void => {
    add(objectKeyOf({ entity, id }))
    const mark = isLive(before) ? null : identityOf(entity, after)
    if (mark !== null) add(mark)
  })
  // Marks are used up, so an object that was changed twice counts as undone only if both changes were.
  const takeMark = (change: NetChange): boolean => {
    const mark = markOf(change)
    const count = counts.get(mark) ?? 0
    counts.set(mark, count - 1)
    return count > 0
  }
  await visitInSlices(access, groups, (group: Group): void => {
    const byRevision = new Map<number, boolean[]>()
    for (const change of group.changes)
      valueAt(byRevision, change.revision, []).push(takeMark(change))
    if ([...byRevision.values()].every(found => found.includes(true))) undone.add(group)
  })
  return undone
}

function markOf(change: NetChange): string {
  const identity = isLive(change.after) ? null : identityOf(change.entity, change.before)
  return identity ?? objectKeyOf(change)
}

function identityOf(entity: Change['entity'], image: Image | null): string | null {
  const fields = IDENTIFYING[entity]
  if (fields === undefined || image === null) return null
  return JSON.stringify([entity, ...fields.map(field => image[field])])
}
