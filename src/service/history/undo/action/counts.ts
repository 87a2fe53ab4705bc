// Counts what an undo does to each kind of object.
import type { CustomFields } from '../../../../ledger/index.js'
import { isMarkedHidden } from '../../../../lib/index.js'
import type { NetChange } from '../steps.js'
import type { Group } from './action-plan.js'
import { isLive, objectKeyOf } from './chains.js'

export type Effect = 'released' | 'restored' | 'reverted' | 'deleted'

/** For each effect, the number of objects of each kind, such as `allocation` or `network`. */
export type UndoCounts = Record<Effect, Record<string, number>>

const RELEASED_KINDS: ReadonlySet<string> = new Set(['allocation', 'reservation', 'number'])

export function noCounts(): UndoCounts {
  return { released: {}, restored: {}, reverted: {}, deleted: {} }
}

export function addCount(counts: UndoCounts, effect: Effect, kind: string): void {
  counts[effect][kind] = (counts[effect][kind] ?? 0) + 1
}

/** What undoing the creation of such an object does. */
export function removalOf(kind: string): Effect {
  return RELEASED_KINDS.has(kind) ? 'released' : 'deleted'
}

export function totalOf(counts: UndoCounts): number {
  return Object.values(counts)
    .flatMap(byKind => Object.values(byKind))
    .reduce((sum, count) => sum + count, 0)
}

/** An object that the action changed several times counts once, and not at all if the action created and ended it. */
export function countsOf(groups: Iterable<Group>): UndoCounts {
  const counts = noCounts()
  for (const { changes } of groups) {
    const objects = new Map<string, NetChange>()
    for (const change of changes) {
      const later = objects.get(objectKeyOf(change)) ?? change
      objects.set(objectKeyOf(change), { ...later, before: change.before })
    }
    for (const change of objects.values()) {
      const effect = effectOf(change)
      // The event of a site's rename is recorded for the cluster.
      const kind = change.entity === 'cluster' ? 'site' : change.entity
      if (effect !== null) addCount(counts, effect, kind)
    }
  }
  return counts
}

function effectOf({ entity, before, after }: NetChange): Effect | null {
  // A pool that was only created to hold a number stays.
  const customFields = after?.custom_fields as CustomFields | undefined
  if (entity === 'number-pool' && before === null && isMarkedHidden(customFields)) return null
  if (isLive(before)) return isLive(after) ? 'reverted' : 'restored'
  return isLive(after) ? removalOf(entity) : null
}
