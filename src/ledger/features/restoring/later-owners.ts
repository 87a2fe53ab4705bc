// Tells whether the object that has a value now got it after an old value was stored. The history has no index by
// object, so this follows the object's revisions backwards: each change names the revision of the one before it.
import { isAfter, type Moment } from '../../core/catalogue/site-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Change } from '../../core/history/change.js'
import {
  HISTORY_READS_MAX,
  oncePerCommand,
  readsSpent,
  spendReads,
} from '../../core/read-budget.js'
import type { Image } from '../../declarations/image.js'

/** The object that has a value now. */
export type Owner = Pick<Change, 'entity' | 'entityId' | 'revision'> & {
  readonly createdMs: number
  /** What a refusal calls it; null if the caller may not see it. */
  readonly name: string | null
}

/** The history has been pruned, or the command has read as much of it as it may. */
const UNKNOWN = Symbol('unknown')

/** Whether the owner was created after that moment. What an undo has created only took the place of an older object. */
export function isNewcomer(context: CommandContext, owner: Owner, since: Moment): boolean {
  if (isUnchanged(owner, since) || isWrittenByThisUndo(context, owner)) return false
  const sinceMs = timeOf(context, since)
  if (owner.createdMs < sinceMs) return false
  const first = firstChangeSince(context, owner, since)
  if (first === UNKNOWN) return owner.createdMs > sinceMs
  if (first === null || first.before !== null || first.revision === since.revision) return false
  return context.rows.actions.of(first.revision)?.kind !== 'undo'
}

/**
 * Whether the owner lacked the value just before that moment. If the history cannot tell, a later change counts as the
 * one that gave it the value.
 * @param hasValue whether an earlier image of the owner has the value
 */
export function hasGained(
  context: CommandContext,
  owner: Owner,
  since: Moment,
  hasValue: (image: Image) => boolean,
): boolean {
  // The undo takes back everything that the revision did, so this owner's turn is still to come.
  const isUndo = context.isUndo || context.backgroundAction?.kind === 'import-undo'
  const isUndoneToo = isUndo && owner.revision === since.revision
  if (isUndoneToo || isUnchanged(owner, since) || isWrittenByThisUndo(context, owner)) return false
  const first = firstChangeSince(context, owner, since)
  if (first === UNKNOWN)
    return owner.revision >= since.revision || owner.createdMs > timeOf(context, since)
  return first !== null && (first.before === null || !hasValue(first.before))
}

/** A moment with a time may be earlier than its revision, so revisions alone do not decide then. */
function isUnchanged({ revision }: Owner, since: Moment): boolean {
  return revision < since.revision && since.timeMs === undefined
}

/** The undo of an import takes several revisions. */
function isWrittenByThisUndo(context: CommandContext, { revision }: Owner): boolean {
  if (revision === context.revision) return true
  const running = context.backgroundAction
  const action = running?.kind === 'import-undo' ? context.rows.actions.of(revision) : null
  return action !== null && action.kind === running?.kind && action.uid === running.uid
}

/** 0 if the history no longer tells. */
function timeOf(context: CommandContext, { revision, timeMs }: Moment): number {
  const [change] = timeMs === undefined ? firstChangesIn(context, revision).values() : []
  return timeMs ?? change?.timeMs ?? 0
}

/** @returns null if the owner has not changed since */
function firstChangeSince(
  context: CommandContext,
  { entity, entityId, revision: latest }: Owner,
  since: Moment,
): Change | null | typeof UNKNOWN {
  const key = `${entity} ${entityId}`
  return oncePerCommand(
    context,
    `${key} from ${since.revision} ${since.timeMs} to ${latest}`,
    () => {
      let first: Change | null = null
      for (let revision = latest; revision >= since.revision || since.timeMs !== undefined;) {
        const change = firstChangesIn(context, revision).get(key)
        if (change === undefined)
          return revision < since.revision && first !== null ? first : UNKNOWN
        if (!isAfter({ id: revision, timeMs: change.timeMs }, since)) break
        first = change
        const earlier = Number(change.before?.revision)
        if (!(earlier < revision)) break
        revision = earlier
      }
      return first
    },
  )
}

/** Each object's first change in the revision, by its entity and id. It is empty once the command's budget is spent. */
function firstChangesIn(context: CommandContext, revision: number): ReadonlyMap<string, Change> {
  return oncePerCommand(context, `first changes in ${revision}`, () => {
    const mayRead = readsSpent(context, 'images') <= HISTORY_READS_MAX
    const changes = mayRead ? context.rows.changesOf(revision) : []
    spendReads(context, 'images', changes.length)
    return new Map(changes.toReversed().map(one => [`${one.entity} ${one.entityId}`, one]))
  })
}
