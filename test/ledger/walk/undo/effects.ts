// What a log entry did to each object, read from the changes that it recorded.
import type { Change, CustomFields, Image } from '../../../../src/ledger/index.js'
import { endsOf, isWithin } from '../scope-judge.js'

/** An image is null if the object did not exist or was not in use, so a restore looks like a creation. */
export type Effect = Pick<Change, 'entity' | 'entityId' | 'action' | 'before' | 'after'>

const ENDED_STATUS = /^(released|expired|cancelled|converted)$/

/** One effect for each object, because an entry is judged by its result. */
export function effectsOf(changes: readonly Change[]): Effect[] {
  const effects = new Map<string, Effect>()
  for (const { entity, entityId, action, before, after } of changes) {
    const key = `${entity} ${entityId}`
    const first = effects.get(key) ?? { action, before: ifInUse(before) }
    effects.set(key, { ...first, entity, entityId, after: ifInUse(after) })
  }
  return [...effects.values()]
}

/**
 * The former images of what the object continues: itself, the host that moved or moved back to it, the reservation that was converted
 * to it, or the networks that were split or merged into it. It may keep what they had.
 */
export function sourcesOf(effect: Effect, changes: readonly Change[]): Image[] {
  const { entity, entityId, before, after } = effect
  // A merged network also has the fields of the networks that it replaces.
  const hasGrown = entity === 'network' && after !== null && after.cidr !== before?.cidr
  const merged = changes.flatMap(({ action, before: old }) => {
    if (!hasGrown || action !== 'network.deleted' || old === null) return []
    return isWithin(endsOf(String(old.cidr)), endsOf(String(after.cidr))) ? [old] : []
  })
  if (before !== null) return [before, ...merged]
  return changes.flatMap(other => {
    const old = ifInUse(other.before)
    if (old === null) return []
    if (other.entity === 'network')
      return entity === 'network' && old.cidr !== other.after?.cidr ? [old] : []
    // What a new network does not cover of a reservation is reserved again.
    if (entity === 'reservation') return other.after?.made_network_id === undefined ? [] : [old]
    if (entity !== 'allocation') return []
    if (other.entity === 'reservation') return other.after?.allocation_id === entityId ? [old] : []
    if (other.entity !== 'allocation' || ifInUse(other.after) !== null) return []
    const hasMovedHere = other.after?.moved_to === after?.ip && old.ip === after?.moved_from
    const hasMovedBack = old.moved_from === after?.ip && effect.action === 'allocation.restored'
    return hasMovedHere || hasMovedBack ? [old] : []
  })
}

export function fieldsOf(image: Image | null): CustomFields {
  return (image?.custom_fields ?? {}) as CustomFields
}

export function ifInUse(image: Image | null): Image | null {
  return ENDED_STATUS.test(String(image?.status)) ? null : image
}
