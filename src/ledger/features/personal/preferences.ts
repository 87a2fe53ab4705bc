// Each user's preferences are one JSON object, updated by merge patch.

import { isFailure } from '../../../lib/index.js'
import { checkBytes } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { notSignedIn } from '../../core/ownership.js'
import { imageOf } from '../../declarations/record.js'
import type { GenericEntityRows } from '../kinds.js'
import { PREFERENCES_BYTES_MAX } from './commands.js'
import { Preferences } from './entities.js'
import { type JsonObject, mergeJson, objectOr, ownJsonProperty, readJsonObject } from './json.js'

const FIELD = 'preferences'

export function mergePreferences(
  context: CommandContext,
  { patch }: Command<'preferences.merge'>,
): Decision {
  const { rows, origin, timeMs: updatedMs, revision } = context
  const { userId } = origin
  if (userId === undefined) return notSignedIn()
  const patchTooLarge = checkBytes(FIELD, patch, PREFERENCES_BYTES_MAX)
  if (patchTooLarge !== null) return patchTooLarge
  const parsed = readJsonObject(patch)
  if (isFailure(parsed)) return invalid(FIELD, '', parsed.reason)
  const before = rows.preferences.byKey(userId)
  const document = JSON.stringify(mergeJson(documentOf(before), parsed.object))
  const documentTooLarge = checkBytes(FIELD, document, PREFERENCES_BYTES_MAX)
  if (documentTooLarge !== null) return documentTooLarge
  const after = { userId, document, updatedMs, revision }
  if (changesNothing(context, { document: before?.document ?? '{}' }, { document }))
    return answer({ type: 'preferences', updatedMs: before?.updatedMs ?? updatedMs })
  rows.preferences.save(after)
  const images = [before && imageOf(Preferences, before), imageOf(Preferences, after)] as const
  context.record('preferences.updated', 'preferences', userId, ...images)
  return answer({ type: 'preferences', updatedMs })
}

/** Whether the user wants notifications in the app; yes by default. */
export function wantsInApp(
  { preferences }: Pick<GenericEntityRows, 'preferences'>,
  userId: number,
): boolean {
  const settings = ownJsonProperty(documentOf(preferences.byKey(userId)), 'notification_settings')
  return ownJsonProperty(objectOr(settings, {}), 'in_app_enabled') !== false
}

function documentOf(preferences: Preferences | null): JsonObject {
  return preferences === null ? {} : JSON.parse(preferences.document)
}
