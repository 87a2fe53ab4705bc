// The budget of bytes for stored imports, for each user and in all: which older ones make room for a new one.
import { isFailure } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { PROMISE_VERSION } from '../../declarations/command-versions.js'
import {
  IMPORTS_BYTES_MAX,
  importBytesOf,
  isBeingUploaded,
  USER_IMPORT_BYTES_MAX,
} from './commands.js'
import type { Import } from './entities.js'

/**
 * The imports to delete for a new one of this size. Previews go before imports that can still be undone, those of
 * sources before those of people, the caller's before those of others, and the oldest first. Whoever depends on grants takes nobody else's undo away.
 */
export function importsToDrop(context: CommandContext, bytes: number): Import[] | Refused {
  if (context.version < PROMISE_VERSION) return []
  const isOwn = ({ userId }: Import) => userId === (context.origin.userId ?? null)
  const rankOf = (one: Import) =>
    (canBeUndone(one) ? 4 : 0) + (one.source === null ? 2 : 0) + (isOwn(one) ? 0 : 1)
  const mayGo = (one: Import) =>
    !isUnderWay(one, context.timeMs) && (isOwn(one) || !canBeUndone(one) || !context.rights)
  const stored = context.rows.imports.imports
    .newest()
    .filter(one => importBytesOf(one) > 0)
    .sort((a, b) => rankOf(a) - rankOf(b) || a.createdMs - b.createdMs || a.revision - b.revision)
  const own = shed(stored.filter(isOwn), mayGo, { bytes: 0, max: USER_IMPORT_BYTES_MAX })
  if (isFailure(own)) return own
  const left = stored.filter(one => !own.includes(one))
  const more = shed(left, mayGo, { bytes, max: IMPORTS_BYTES_MAX })
  return isFailure(more) ? more : [...own, ...more]
}

/** The first imports without which the others and `bytes` more take at most `max`. */
function shed(
  imports: readonly Import[],
  mayGo: (one: Import) => boolean,
  { bytes, max }: { readonly bytes: number; readonly max: number },
): Import[] | Refused {
  let excess = imports.reduce((sum, one) => sum + importBytesOf(one), bytes - max)
  const dropped: Import[] = []
  for (const one of imports.filter(mayGo)) {
    if (excess <= 0) break
    dropped.push(one)
    excess -= importBytesOf(one)
  }
  return excess <= 0 ? dropped : refuse({ code: 'imports-too-large', maxMib: max / 2 ** 20 })
}

function canBeUndone({ state }: Import): boolean {
  return state === 'applied' || state === 'stopped'
}

export function isRunning({ state }: Import): boolean {
  return state === 'applying' || state === 'undoing'
}

/** False for a preview and for an import that was undone, which can be deleted without losing an undo. */
export function hasEffects(one: Import): boolean {
  return canBeUndone(one) || isRunning(one)
}

function isUnderWay(one: Import, nowMs: number): boolean {
  return isRunning(one) || isBeingUploaded(one, nowMs)
}
