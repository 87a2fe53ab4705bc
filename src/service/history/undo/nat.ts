// A move points the host's NAT links at its new allocation, wherever their outside addresses lie. So its undo takes them
// back in the same way, and needs no right to edit or see those addresses.
import type { Change, CustomFields, Image, TransactionStep } from '../../../ledger/index.js'
import { changedFields } from './edits.js'

export type NatUndo = {
  /** They run after the hosts are back. */
  readonly steps: readonly TransactionStep[]
  /** The changes that they do not cover. */
  readonly rest: readonly Change[]
}

export function undoNatLinks(changes: readonly Change[]): NatUndo {
  const ended = idsOf(changes, ({ before, after }) => isLive(before) && !isLive(after))
  const begun = idsOf(changes, ({ before, after }) => !isLive(before) && isLive(after))
  const steps = new Map<number, TransactionStep>()
  const rest: Change[] = []
  for (const change of changes) {
    const id = Number(fieldsOf(change.before).nat_inside)
    const fromId = Number(fieldsOf(change.after).nat_inside)
    if (ended.has(id) && begun.has(fromId) && changesOnlyNat(change))
      steps.set(fromId, { type: 'allocation.relink', id, fromId })
    else rest.push(change)
  }
  return { steps: [...steps.values()], rest }
}

function idsOf(changes: readonly Change[], matches: (change: Change) => boolean): Set<number> {
  const found = changes.filter(change => change.entity === 'allocation' && matches(change))
  return new Set(found.map(({ entityId }) => entityId))
}

export function changesOnlyNat({ entity, before, after }: Change): boolean {
  return (
    entity === 'allocation' &&
    changedFields(before, after).every(field => ['custom_fields', 'revision'].includes(field)) &&
    changedFields(fieldsOf(before), fieldsOf(after)).length === 1
  )
}

const fieldsOf = (image: Image | null): CustomFields => (image?.custom_fields ?? {}) as CustomFields
const isLive = (image: Image | null): boolean => image?.status === 'allocated'
