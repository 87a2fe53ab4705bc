// /ipam/preferences: one JSON document for each user, merged over the defaults.

import { type TSchema, Type } from '@sinclair/typebox'
import { type JsonObject, mergeJson, PREFERENCES_BYTES_MAX } from '../../../../ledger/index.js'
import { expectResult } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { noExtraFields, timestampOptions as time } from '../../../answer/schema-parts.js'
import { timestamp } from '../../../answer/timestamps.js'
import { submit } from '../../../commands/submit.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { defineRoute, type Route } from '../../../route.js'
import { callerIdOf, isTooDeep } from '../ownership.js'
import { ipamPaths } from '../paths.js'
import { SavedFilter } from './saved-filters.js'

const tag = 'Preferences'
const paths = ipamPaths('/preferences')
const THEME_CHARS_MAX = 100

const defaults: JsonObject = {
  dashboard_layout: {
    widgets: ['utilization', 'recent_activity', 'top_countries'],
    refresh_interval: 300,
  },
  notification_settings: {
    email_enabled: false,
    in_app_enabled: true,
    severity_threshold: 'warning',
  },
  theme_preference: 'pacific-blue',
}

/** An object with arbitrary client-defined content. */
const freeFormObject = (options: object) =>
  Type.Object({}, { additionalProperties: true, ...options }) as TSchema
const knownFields = {
  dashboard_layout: freeFormObject({}),
  notification_settings: freeFormObject({}),
  theme_preference: Type.String({ maxLength: THEME_CHARS_MAX }),
}

const Preferences = Type.Object(
  { saved_filters: Type.Array(SavedFilter.schema), ...knownFields },
  {
    title: 'Preferences',
    description: 'Other fields are returned as stored.',
    additionalProperties: true,
  },
)

const PreferencesChange = Type.Object(
  {
    dashboard_layout: Type.Optional(freeFormObject({ nullable: true })),
    notification_settings: Type.Optional(freeFormObject({ nullable: true })),
    theme_preference: Type.Optional({ ...knownFields.theme_preference, nullable: true }),
    saved_filters: Type.Optional(
      // `not: {}` rejects every value. A client may still send back what GET returned: unchanged fields are dropped.
      Type.Unsafe<never>({
        not: {},
        [ERROR_CLAUSE]: `they are made and deleted at ${paths[0]}/filters`,
        description: `Must stay the same: filters are changed at ${paths[0]}/filters.`,
      }),
    ),
  },
  { title: 'PreferencesChange', additionalProperties: true },
)

const readPreferences = defineRoute({
  method: 'GET',
  paths,
  id: 'readPreferences',
  tag,
  summary: 'Read your preferences',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'Your preferences.', schema: Preferences } },
  handle: call => {
    const { personal, rows } = call.view.reads
    const userId = callerIdOf(call)
    const stored = JSON.parse(rows.preferences.byKey(userId)?.document ?? '{}') as JsonObject
    const saved_filters = personal
      .filtersOf(userId)
      .map(filter => SavedFilter.toObject(filter, call))
    return { status: 200, body: JSON.stringify({ saved_filters, ...mergeJson(defaults, stored) }) }
  },
})

const changePreferences = defineRoute({
  method: 'PUT',
  paths,
  id: 'changePreferences',
  tag,
  summary: 'Change your preferences',
  description:
    'Objects are merged recursively; arrays and plain values are replaced; null clears a setting. Other keys are stored as they are. At most 50 KB in total.',
  permission: 'read',
  body: PreferencesChange,
  example: { theme_preference: 'dark' },
  answers: {
    200: {
      description: 'Saved.',
      schema: Type.Object(
        { success: Type.Literal(true), updated_at: Type.String(time) },
        { title: 'PreferencesChanged', ...noExtraFields },
      ),
    },
  },
  handle: async (call, { body }) => {
    const patch = patchOf(body)
    const { result, headers } = await submit(call, { type: 'preferences.merge', patch }, body)
    const updated_at = timestamp(expectResult(result, 'preferences').updatedMs)
    return { status: 200, body: JSON.stringify({ success: true, updated_at }), headers }
  },
})

/** @throws ApiError 400 */
function patchOf(body: object): string {
  if (isTooDeep(body)) throw invalidValueError('body', '…', 'its objects are nested too deeply')
  const patch = JSON.stringify(body)
  const bytes = Buffer.byteLength(patch)
  if (bytes <= PREFERENCES_BYTES_MAX) return patch
  throw invalidValueError(
    'body',
    '…',
    `it has ${bytes} bytes, and at most ${PREFERENCES_BYTES_MAX} are kept`,
  )
}

export const preferenceRoutes: readonly Route[] = [readPreferences, changePreferences]
