// Undoes the latest change to an address.

import { call } from '../api/call'
import type { Change, CustomValues, FieldSnapshot, Permission } from '../api/types'
import { isHostField } from '../dhcp/scope'
import { withLabelRemovals } from '../networks/labels'
import { type CustomChanges, previousValues } from '../parts/customValues'
import { refresh, restore, undoAllocation, undoRenewal } from './actions'
import { hoursUntil } from './durations'
import { undoRevision } from './move'

/** `needs` is the permission required to run it. */
type Undo = { readonly needs: Permission; readonly run: () => Promise<void> }

/** Maps history field names to PATCH field names, where they differ. */
const patchNames: { readonly [field: string]: string } = { allocated_to: 'assigned_to' }
const editableFields = new Set([
  'hostname',
  'description',
  'tags',
  'mac_address',
  'allocated_to',
  'device_type',
  'location',
])

/** Where the host went or came from, if the change is half of a move. */
export function otherEndOf({ action, after }: Change): string | undefined {
  const ip =
    action === 'ip_released' ? after?.moved_to : action === 'ip_allocated' && after?.moved_from
  return typeof ip === 'string' ? ip : undefined
}

/** @returns undefined if the change cannot be undone */
export function undoOf(change: Change): Undo | undefined {
  const { action, resource: id, before, after } = change
  // Half of a move would leave the host with two addresses, or none.
  if (otherEndOf(change) !== undefined)
    return { needs: 'allocate', run: () => undoRevision(change.revision) }
  // A lease is its client's doing, which would go on using the address.
  if (before?.dhcp || after?.dhcp) return undefined
  const network_id = String((after ?? before)?.network_id)
  switch (action) {
    case 'ip_released':
      return { needs: 'allocate', run: () => restore({ id, network_id }) }
    case 'ip_allocated':
      return { needs: 'release', run: () => undoAllocation({ id, network_id }) }
    case 'ip_updated': {
      const differs = (name: string) =>
        JSON.stringify(before?.[name]) !== JSON.stringify(after?.[name])
      if (
        Object.keys({ ...before, ...after })
          .filter(isHostField)
          .some(differs)
      )
        return { needs: 'update', run: () => undoRevision(change.revision) }
      const changed = Object.keys(after ?? {}).filter(
        name => editableFields.has(name) && differs(name),
      )
      const tags = withLabelRemovals(tagsOf(after), tagsOf(before))
      const previous = changed.map(name => [
        patchNames[name] ?? name,
        name === 'tags' ? tags : (before?.[name] ?? null),
      ])
      const custom = formerCustomFields(before, after)
      if (previous.length === 0 && custom === undefined) return undefined
      const run = async (): Promise<void> => {
        const body = { ...Object.fromEntries(previous), ...(custom && { custom_fields: custom }) }
        await call({ method: 'PATCH', path: '/api/v1/allocations/{id}', params: { id }, body })
        await refresh(network_id)
      }
      return { needs: 'update', run }
    }
    case 'ip_renewed': {
      const ends = typeof before?.expires_at === 'string' ? before.expires_at : null
      if (ends !== null && hoursUntil(ends) <= 0) return undefined
      return { needs: 'allocate', run: () => undoRenewal(network_id, [{ id, ends }]) }
    }
    default:
      return undefined
  }
}

const tagsOf = (snapshot: FieldSnapshot | null): readonly string[] =>
  (snapshot?.tags ?? []) as readonly string[]

/** Previous values of the changed custom fields; undefined if none changed. */
function formerCustomFields(
  before: FieldSnapshot | null,
  after: FieldSnapshot | null,
): CustomChanges | undefined {
  const [previous, current] = [before, after].map(
    snapshot => (snapshot?.custom_fields ?? {}) as CustomValues,
  )
  const changed = Object.entries({ ...previous, ...current }).filter(
    ([name]) => previous?.[name] !== current?.[name],
  )
  return changed.length > 0 ? previousValues(Object.fromEntries(changed), previous) : undefined
}
