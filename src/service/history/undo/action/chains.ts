// Follows each object through the revisions of an action. A "chain" has the net change of each revision that changed
// the object, oldest first.
import type { Change, Image } from '../../../../ledger/index.js'
import { valueAt } from '../../../../lib/index.js'
import { changedFields } from '../edits.js'
import { netChangesOf } from '../revision-plan.js'
import type { NetChange } from '../steps.js'

/** An undo recreates these with a new id, so the steps for their earlier changes would not find them. */
const RECREATED: ReadonlySet<Change['entity']> = new Set(['range', 'record', 'reservation'])

const ENDED: ReadonlySet<unknown> = new Set(['released', 'expired', 'cancelled', 'converted'])

export function objectKeyOf({ entity, id }: Pick<NetChange, 'entity' | 'id'>): string {
  return `${entity} ${id}`
}

/** Whether the object exists and has not been released, cancelled or the like. */
export function isLive(image: Image | null): boolean {
  return image !== null && !ENDED.has(image.status)
}

export class Chains {
  readonly #byObject = new Map<string, NetChange[]>()
  /** The revisions that changed several kinds of object. */
  readonly #mixed = new Set<number>()

  /** Call it for the revisions in order. */
  add(changes: readonly Change[]): void {
    for (const change of netChangesOf(changes)) {
      valueAt(this.#byObject, objectKeyOf(change), []).push(change)
      if (change.entity !== changes[0]?.entity) this.#mixed.add(change.revision)
    }
  }

  /** Whether a later revision of the action changed the object again. */
  isChangedAgain(change: NetChange): boolean {
    return (this.#of(change).at(-1)?.revision ?? 0) > change.revision
  }

  /** Whether something else changed the object between this revision and the action's previous change of it. */
  followsForeignChange(change: NetChange): boolean {
    const chain = this.#of(change)
    const index = chain.findIndex(({ revision }) => revision === change.revision)
    const [previous, own] = [chain[index - 1], chain[index]]
    return previous !== undefined && own !== undefined && !isContinuous(previous, own)
  }

  /**
   * Replaces all changes of an object that the action finally deleted by the deletion of its first state.
   * @param changes those of one revision
   */
  withEndingsFolded(changes: readonly Change[]): Change[] {
    return changes.flatMap((change): Change[] => {
      const chain = this.#of({ entity: change.entity, id: change.entityId })
      if (!this.#isFoldable(chain)) return [change]
      const [{ before }, last] = [chain[0] as NetChange, chain.at(-1) as NetChange]
      if (before === null || change.revision !== last.revision) return []
      return [{ ...change, before, after: last.after && { ...before, status: 'cancelled' } }]
    })
  }

  #isFoldable(chain: readonly NetChange[]): boolean {
    const last = chain.at(-1)
    if (last === undefined || chain.length < 2 || !RECREATED.has(last.entity)) return false
    const isPlain = (change: NetChange): boolean =>
      !this.#mixed.has(change.revision) && !this.followsForeignChange(change)
    return !isLive(last.after) && chain.every(isPlain)
  }

  #of(change: Pick<NetChange, 'entity' | 'id'>): readonly NetChange[] {
    return this.#byObject.get(objectKeyOf(change)) ?? []
  }
}

function isContinuous({ after }: NetChange, { before }: NetChange): boolean {
  if (after === null || before === null) return after === before
  if (after.revision !== undefined) return after.revision === before.revision
  return changedFields(after, before).length === 0
}
