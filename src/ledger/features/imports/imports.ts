// An import is planned by the node that read the file, and stored in parts; it is `filling` until all have arrived.
// The leader then applies it, a few steps per log entry. An undo reverts its changes, except to entities that were
// modified since. History records those changes, not the import itself.

import { isFailure } from '../../../lib/index.js'
import { checkBytes } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { isAdmin, isShownToToken, tokenOf, tokenOfRun } from '../../core/ownership.js'
import { PREVIEW_LIMIT_VERSION } from '../../declarations/command-versions.js'
import { SOURCE_IMPORTS_MAX, type SourceRun } from '../sources/entities.js'
import {
  checkMayBegin,
  checkMayResume,
  checkNotRunning,
  checkRun,
  recordRun,
} from '../sources/sources.js'
import {
  ABOUT_BYTES_MAX,
  IMPORT_PARTS_MAX,
  IMPORTS_MAX,
  importBytesOf,
  PART_CHARACTERS_MAX,
} from './commands.js'
import { type Import, type ImportState, partId } from './entities.js'
import { noExceptions } from './exceptions.js'
import { actionOfImport } from './import-action.js'
import { hasEffects, importsToDrop, isRunning } from './import-budget.js'

export function createImport(context: CommandContext, command: Command<'import.create'>): Decision {
  const { rows, origin, timeMs: createdMs, revision } = context
  const { uid, name, about, partCount, stepCount, source = null } = command
  if (partCount < 1 || partCount > IMPORT_PARTS_MAX)
    return invalid('parts', partCount, `must be from 1 to ${IMPORT_PARTS_MAX}`)
  const refused =
    checkBytes('about', about, ABOUT_BYTES_MAX) ??
    checkPart(command) ??
    (source && checkRun(context, source))
  if (refused !== null) return refused
  // A retry from a node that got no response.
  if (rows.imports.imports.byKey(uid) !== null) return done()
  const dropped = importsToDrop(context, importBytesOf(command))
  if (isFailure(dropped)) return dropped
  for (const old of dropped) remove(context, old.uid)
  const full = makeRoomAmong(
    context,
    source,
    one => context.version < PREVIEW_LIMIT_VERSION || !hasEffects(one),
  )
  if (full !== null) return full
  rows.imports.parts.save(newPart(uid, 0, command))
  rows.imports.imports.save({
    uid,
    userId: origin.userId ?? null,
    name,
    about,
    partCount,
    // Parts received so far: this command carries the first.
    filled: 1,
    stepCount,
    state: partCount === 1 ? 'planned' : 'filling',
    part: 0,
    step: 0,
    // Steps run so far, and how many of them were refused.
    taken: 0,
    refused: 0,
    // Entities created or changed, and how many of them an undo left in place.
    made: 0,
    kept: 0,
    actor: origin.actor,
    actorId: origin.userId ?? null,
    clientAddress: origin.clientAddress,
    createdMs,
    endedMs: null,
    revision,
    ...tokenOf(context),
    source,
    rowCount: command.rowCount ?? null,
    isCopy: command.isCopy ?? false,
  })
  return done()
}

export function fillImport(context: CommandContext, command: Command<'import.fill'>): Decision {
  const { imports, parts } = context.rows.imports
  const { uid, part } = command
  const found = findImport(context, uid, ['filling', 'planned'])
  if (isFailure(found)) return found
  const refused = checkPart(command)
  if (refused !== null) return refused
  if (part >= found.partCount || parts.byKey(partId(uid, part)) !== null) return done()
  parts.save(newPart(uid, part, command))
  const filled = found.filled + 1
  imports.save({ ...found, filled, state: filled === found.partCount ? 'planned' : 'filling' })
  return done()
}

export function applyImport(context: CommandContext, { uid }: Command<'import.apply'>): Decision {
  const found = findImport(context, uid, ['planned', 'stopped', 'applying', 'applied'])
  if (isFailure(found)) return found
  // If all steps have run, it was an undo that stopped, and only the undo can be resumed.
  if (found.state === 'stopped' && found.taken === found.stepCount && found.stepCount > 0)
    return refuse({ code: 'import-state', uid, state: found.state })
  const { source } = found
  if (found.state === 'planned')
    return source === null ? beginPlanned(context, found) : beginRun(context, found, source)
  // If the import is already running or applied, this does nothing.
  if (found.state !== 'stopped') return done()
  const refused = source && checkMayResume(context, source, uid)
  if (refused === null) begin(context, found, 'applying')
  return refused ?? done()
}

function beginPlanned(context: CommandContext, found: Import): Decision {
  const full =
    context.version < PREVIEW_LIMIT_VERSION
      ? null
      : makeRoomAmong(context, found.source, hasEffects)
  if (full === null) begin(context, found, 'applying')
  return full ?? done()
}

/** No import of the source is running, so there is always room for this one. */
function beginRun(context: CommandContext, found: Import, run: SourceRun): Decision {
  const refused = checkMayBegin(context, run)
  if (refused !== null) return refused
  context.backgroundAction = actionOfImport(context, found)
  const { id } = recordRun(context, run, found)
  return beginPlanned(context, { ...found, source: { ...run, id } })
}

export function undoImport(context: CommandContext, { uid }: Command<'import.undo'>): Decision {
  const found = findImport(context, uid, ['applied', 'stopped', 'undoing', 'undone'])
  if (isFailure(found)) return found
  if (found.state !== 'applied' && found.state !== 'stopped') return done()
  const refused = found.source && checkNotRunning(context, found.source.name)
  if (refused !== null) return refused
  begin(context, { ...found, part: found.partCount, step: 0, kept: 0 }, 'undoing')
  return done()
}

export function deleteImport(context: CommandContext, { uid }: Command<'import.delete'>): Decision {
  const found = findImport(context, uid, ['filling', 'planned', 'stopped', 'applied', 'undone'])
  if (isFailure(found)) return found
  remove(context, uid)
  return done()
}

/** Starts the apply or undo on the caller's behalf. */
function begin(context: CommandContext, found: Import, state: ImportState): void {
  const { rows, origin, revision } = context
  const { actor, clientAddress } = origin
  const caller = { actor, actorId: origin.userId ?? null, clientAddress }
  rows.imports.imports.save({
    ...found,
    ...caller,
    ...tokenOfRun(context, found),
    state,
    endedMs: null,
    revision,
  })
}

/**
 * Deletes the oldest of the counted imports until one more fits. An existing source has a limit of its own. All other
 * imports share `IMPORTS_MAX`, including the previews of a source that does not exist yet.
 */
function makeRoomAmong(
  context: CommandContext,
  run: SourceRun | null,
  isCounted: (one: Import) => boolean,
): Refused | null {
  const { imports } = context.rows.imports
  const source = run?.id ? context.rows.sources.byKey(run.id) : null
  const peers =
    source === null
      ? imports.withoutSource()
      : imports.ofSource(source.name).filter(one => one.source?.id === source.id)
  const counted = peers.filter(isCounted)
  const max = source === null ? IMPORTS_MAX : SOURCE_IMPORTS_MAX
  const excess = counted.length + 1 - max
  if (excess <= 0) return null
  // Whoever depends on grants gives up their own first, and so cannot push out everybody else's.
  const rankOf = ({ userId }: Import) => (userId === context.rights?.userId ? 0 : 1)
  const idle = counted
    .filter(one => !isRunning(one))
    .sort((a, b) => rankOf(a) - rankOf(b) || a.createdMs - b.createdMs || a.revision - b.revision)
  if (idle.length < excess) return refuse({ code: 'too-many-imports', max })
  for (const { uid } of idle.slice(0, excess)) remove(context, uid)
  return null
}

function remove({ rows }: CommandContext, uid: string): void {
  rows.imports.imports.delete(uid)
  rows.imports.parts.deleteOf(uid)
}

/** Only admins can find another user's import. */
function findImport(
  context: CommandContext,
  uid: string,
  states: readonly ImportState[],
): Import | Refused {
  const found = context.rows.imports.imports.byKey(uid)
  const isOwn = found?.userId === (context.origin.userId ?? null) && isShownToToken(context, found)
  if (found === null || !(isOwn || isAdmin(context)))
    return refuse({ code: 'import-not-found', uid })
  return states.includes(found.state)
    ? found
    : refuse({ code: 'import-state', uid, state: found.state })
}

function checkPart({ rows, steps }: { readonly rows: string; readonly steps: string }) {
  return (
    checkBytes('rows', rows, PART_CHARACTERS_MAX) ?? checkBytes('steps', steps, PART_CHARACTERS_MAX)
  )
}

/** `done` will list what an undo must revert, and `news` the rows that did not go as planned. */
function newPart(
  uid: string,
  part: number,
  { rows, steps }: { readonly rows: string; readonly steps: string },
) {
  return { id: partId(uid, part), rows, steps, done: '[]', news: JSON.stringify(noExceptions) }
}
