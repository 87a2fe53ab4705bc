// The query parameters that list the history by action, and the kinds of change that /api/v1 shows.
import { Type } from '@sinclair/typebox'
import { CHANGES_PER_REVISION, type ChangeAction } from '../../ledger/index.js'
import { invalidValueError } from '../answer/api-error.js'
import { actionNames } from './actions.js'

/** The kinds of change that /api/v1 shows. */
export const shownActions = (Object.keys(actionNames) as ChangeAction[]).filter(
  action => actionNames[action].event !== undefined,
)

export const REVISION_MAX = Math.floor(Number.MAX_SAFE_INTEGER / CHANGES_PER_REVISION) - 1

export const revisionParameter = (description: string) =>
  Type.Optional(Type.Integer({ minimum: 1, maximum: REVISION_MAX, description }))

export const actionOfParameter = revisionParameter(
  'Only the changes of the action to which this revision belongs. Not with `group_by`.',
)

/** @throws ApiError 400 */
export function actionFilterOf(query: {
  readonly action_of?: number
  readonly group_by?: string
}): { readonly actionOf?: number } {
  const { action_of: actionOf } = query
  if (actionOf === undefined) return {}
  if (query.group_by) throw invalidValueError('action_of', actionOf, 'cannot be used with group_by')
  return { actionOf }
}

export const groupByParameter = (description: string) =>
  Type.Optional(Type.Unsafe<'revision'>(Type.String({ enum: ['revision'], description })))

export const siteField = Type.Optional(
  Type.String({
    description: 'With `group_by`: the name of the site that the revision deleted or restored.',
  }),
)
