// Recognizes an entity that was changed after an import and then changed back, as by a site's deletion and its undo.
// Its revision is newer than the import's, so only the images in the history show that nothing differs.

import type { CommandContext } from '../../core/command-context.js'
import type { Change } from '../../core/history/change.js'
import { deepEqual } from '../../core/no-change.js'
import { oncePerCommand, spendReads } from '../../core/read-budget.js'
import { UNDO_RESERVATIONS_VERSION } from '../../declarations/command-versions.js'
import type { Image } from '../../declarations/image.js'
import { parseNumber } from '../../space/numbers/number-format.js'
import type { EditStep, UndoRecord } from './steps.js'

export type Subject = Pick<Change, 'entity' | 'entityId'>

/** These fields tell when an entity was written, not what it is. */
const BOOKKEEPING: ReadonlySet<string> = new Set(['revision', 'updated_at'])

/** False if the history of either revision has been pruned. */
export function isChangedBack(
  context: CommandContext,
  subject: Subject,
  { expected, actual }: { readonly expected: number; readonly actual: number },
): boolean {
  if (context.version < UNDO_RESERVATIONS_VERSION) return false
  const current = imageAt(context, subject, actual)
  const imported = current && imageAt(context, subject, expected)
  return current !== null && imported !== null && isSameState(imported, current)
}

/** @returns null if the entity is gone, or if it is a network, for which `revisionAsLeft` decides */
export function subjectOf(context: CommandContext, record: UndoRecord): Subject | null {
  if ('back' in record) return subjectOfEdit(context, record.back)
  if (!('made' in record)) return null
  if (record.made === 'number')
    return subject('number', context.rows.numberClaim(record.poolId, record.value))
  if (record.made === 'network' || record.made === 'scope' || record.made === 'kept') return null
  return subject(record.made === 'hold' ? 'allocation' : record.made, record)
}

function subjectOfEdit({ numbers, rows, state }: CommandContext, edit: EditStep): Subject | null {
  switch (edit.type) {
    case 'allocation.update':
      return subject('allocation', edit)
    case 'range.update':
      return subject('range', edit)
    case 'reservation.update':
      return subject('reservation', edit)
    case 'record.update':
      return subject('record', edit)
    case 'tag.update':
      return subject('tag', edit)
    case 'custom-field.update':
      return subject('custom-field', edit)
    case 'vrf.update':
      return subject('vrf', edit)
    case 'zone.update':
      return subject('zone', state.zones.byName(edit.name))
    case 'number-pool.update':
      return subject('number-pool', numbers.poolNamed(edit.name))
    case 'number.update': {
      const pool = numbers.poolNamed(edit.pool)
      const value = pool && parseNumber(pool, edit.value)
      if (pool === null || typeof value !== 'number') return null
      return subject('number', rows.numberClaim(pool.id, value))
    }
    case 'subnet.update':
    case 'pool.update':
    case 'region.update':
      return null
  }
}

function subject(entity: Change['entity'], found: { readonly id: number } | null): Subject | null {
  return found && { entity, entityId: found.id }
}

function imageAt(context: CommandContext, subject: Subject, revision: number): Image | null {
  if (subject.entity === 'network') {
    const changes = context.networkChangesOf(revision)
    return changes.findLast(({ entityId }) => entityId === subject.entityId)?.after ?? null
  }
  if (revision === context.revision) return null
  const images = oncePerCommand(context, `images ${revision}`, () => readImages(context, revision))
  return images.get(keyOf(subject)) ?? null
}

/** Leaves out the changes of the running undo, because its dry run does not keep them and must reach the same result. */
function readImages(context: CommandContext, revision: number): ReadonlyMap<string, Image | null> {
  const changes = context.rows.changesOf(revision)
  spendReads(context, 'images', changes.length)
  const others = changes.filter(({ origin }) => origin.userAgent !== context.origin.userAgent)
  return new Map(others.map(change => [keyOf(change), change.after]))
}

function keyOf({ entity, entityId }: Subject): string {
  return `${entity} ${entityId}`
}

function isSameState(one: Image, other: Image): boolean {
  return deepEqual(nonEmptyFields(one), nonEmptyFields(other), BOOKKEEPING)
}

/**
 * An image omits optional details until the first edit, and has them as empty values from then on. DHCP
 * settings always count, because an omitted one has its default: a scope without `dhcp_enabled` is enabled.
 */
function nonEmptyFields(image: Image): Image {
  const isEmpty = (value: unknown): boolean =>
    value === null ||
    value === false ||
    (typeof value === 'object' && Object.keys(value).length === 0)
  const counts = ([name, value]: [string, unknown]): boolean =>
    name.startsWith('dhcp_') ? value !== undefined : !isEmpty(value)
  return Object.fromEntries(Object.entries(image).filter(counts))
}
