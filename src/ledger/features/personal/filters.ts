// Saved filters are named searches. At the limit, the user's oldest one is deleted.

import { isFailure } from '../../../lib/index.js'
import { checkBytes, checkLine, NAME_CHARACTERS_MAX } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid } from '../../core/decision.js'
import { findAsOwnerOrAdmin, notSignedIn } from '../../core/ownership.js'
import { imageOf } from '../../declarations/record.js'
import { CRITERIA_BYTES_MAX, SAVED_FILTERS_MAX } from './commands.js'
import { SavedFilter } from './entities.js'
import { readJsonObject } from './json.js'

export function createFilter(context: CommandContext, command: Command<'filter.create'>): Decision {
  const { rows, origin, timeMs: createdMs } = context
  const { name } = command
  const { userId } = origin
  if (userId === undefined) return notSignedIn()
  const refused =
    checkLine('name', name, NAME_CHARACTERS_MAX) ??
    checkBytes('criteria', command.criteria, CRITERIA_BYTES_MAX)
  if (refused !== null) return refused
  const parsed = readJsonObject(command.criteria)
  if (isFailure(parsed)) return invalid('criteria', '', parsed.reason)
  // Escaping lone surrogates can make this longer than the input.
  const criteria = JSON.stringify(parsed.object)
  const tooLarge = checkBytes('criteria', criteria, CRITERIA_BYTES_MAX)
  if (tooLarge !== null) return tooLarge
  evictOldestIfFull(context, userId)
  const filter = { id: rows.nextId('filter'), userId, name, criteria, createdMs }
  rows.personal.filters.save(filter)
  context.record('filter.created', 'filter', filter.id, null, imageOf(SavedFilter, filter))
  return answer({ type: 'filter', filter })
}

export function deleteFilter(context: CommandContext, { id }: Command<'filter.delete'>): Decision {
  const item = context.rows.personal.filters.byKey(id)
  const lookup = findAsOwnerOrAdmin(context, { noun: 'filter', id, item })
  if (isFailure(lookup)) return lookup
  remove(context, lookup.found)
  return done()
}

function evictOldestIfFull(context: CommandContext, userId: number): void {
  const [oldest, ...others] = context.rows.personal.filters.oldest(userId, SAVED_FILTERS_MAX)
  if (oldest !== undefined && others.length + 1 >= SAVED_FILTERS_MAX) remove(context, oldest)
}

function remove(context: CommandContext, filter: SavedFilter): void {
  context.rows.personal.filters.delete(filter.id)
  context.record('filter.deleted', 'filter', filter.id, imageOf(SavedFilter, filter), null)
}
