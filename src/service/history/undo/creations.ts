// Builds the steps that undo the creation of a network, pool or VRF. The ledger checks that it is still empty.

import type { CreatedKind, Image } from '../../../ledger/index.js'
import { changedFields } from './edits.js'
import type { NetChange, UndoStep } from './steps.js'

type Images = Pick<NetChange, 'entity' | 'before' | 'after'>

/** Containers go after their contents, and a network or VRF goes before the numbers that it uses. */
const REMOVAL_ORDER: readonly NetChange['entity'][] = ['network', 'vrf', 'number', 'number-pool']

/** @returns null unless the change is a creation that `creation.undo` can take back */
export function createdKindOf({ entity, before, after }: Images): CreatedKind | null {
  if (after === null) return null
  if (entity === 'vrf' || entity === 'number-pool') return before === null ? entity : null
  if (entity !== 'network') return null
  if (before === null) return 'network'
  const addsPool = before.pool_id === undefined && after.pool_id !== undefined
  const isOfPool = (field: string): boolean => /^(pool_|revision$|updated_at$)/.test(field)
  return addsPool && changedFields(before, after).every(isOfPool) ? 'pool' : null
}

export function undoCreation({ id, revision, after }: NetChange, kind: CreatedKind): UndoStep {
  // The step that switches a new network's DHCP scope off has checked the revision, and has changed it.
  const ifRevision = kind === 'network' && hasScope(after) ? null : revision
  return { command: { type: 'creation.undo', kind, id, ifRevision, revision }, frees: true }
}

/**
 * Orders the changes for their undo. A scope keeps its ranges from being deleted, so that of a new network becomes a
 * change of its own, which is undone first.
 * @param changes latest first
 */
export function inRemovalOrder(changes: readonly NetChange[]): readonly NetChange[] {
  const created = changes.filter(change => createdKindOf(change) !== null)
  if (created.length === 0) return changes
  const scopes = created
    .filter(({ before, after }) => before === null && hasScope(after))
    .map(change => ({ ...change, before: omitScope(change.after) }))
  const rankOf = (change: NetChange): number =>
    change.before === null || createdKindOf(change) === 'pool'
      ? REMOVAL_ORDER.indexOf(change.entity)
      : -1
  const ordered = [...scopes, ...changes.toSorted((a, b) => rankOf(a) - rankOf(b))]
  return ordered.map(change => ({ ...change, isWithCreation: true }))
}

function hasScope(image: Image | null): boolean {
  return Object.keys(image ?? {}).some(field => field.startsWith('dhcp_'))
}

function omitScope(image: Image | null): Image {
  const fields = Object.entries(image ?? {})
  return Object.fromEntries(fields.filter(([field]) => !field.startsWith('dhcp_')))
}
