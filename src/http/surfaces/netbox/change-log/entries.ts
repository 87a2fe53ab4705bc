// Presents a change in the history as an entry of NetBox's change log.
import { Type } from '@sinclair/typebox'
import type { ChangeAction, Image } from '../../../../ledger/index.js'
import { type SampledChange, visitInSlices } from '../../../../service/index.js'
import { timestamp } from '../../../answer/timestamps.js'
import { withoutHiddenNetwork } from '../../../history/audit-logs-entry.js'
import { changeId } from '../../../history/change-id.js'
import type { ResponseObject } from '../common-fields.js'
import { type Context, urlOf } from '../context.js'
import { presentSelectedFields } from '../lists/lists.js'
import type { FieldSelection } from '../lists/query.js'
import { type ObjectType, objectTypes, type Subject } from './object-types.js'

export const CHANGE_LOG_PATH = 'core/object-changes'
/** A request id is a UUID that ends with the revision, so it is the same on every node and after a restore. */
const REQUEST_ID_PREFIX = '00000000-0000-8000-8000-'
const REVISION_DIGITS = 12
const BRIEF_FORM: FieldSelection = { isBrief: true, only: null, without: [] }

export const actionLabels = { create: 'Created', update: 'Updated', delete: 'Deleted' } as const
export type Action = keyof typeof actionLabels

const objectOrNull = Type.Object({}, { additionalProperties: true, nullable: true })

/** Every field is optional, because `fields` and `omit` can leave it out. */
export const entrySchema = Type.Partial(
  Type.Object({
    id: Type.Integer({ format: 'int64' }),
    url: Type.String(),
    display_url: Type.String(),
    display: Type.String(),
    time: Type.String(),
    user: objectOrNull,
    user_name: Type.String(),
    request_id: Type.String(),
    action: Type.Object({ value: Type.String(), label: Type.String() }),
    changed_object_type: Type.String(),
    changed_object_id: Type.Integer(),
    changed_object: objectOrNull,
    object_repr: Type.String(),
    message: Type.String(),
    prechange_data: objectOrNull,
    postchange_data: objectOrNull,
  }),
  { title: 'Object change', additionalProperties: false },
)

export function actionOf(action: ChangeAction): Action {
  // An address pool is part of its network, which exists before and after it.
  if (action.startsWith('pool.')) return 'update'
  if (/\.(created|allocated|restored)$/.test(action)) return 'create'
  return /\.(deleted|released|expired)$/.test(action) ? 'delete' : 'update'
}

export function typeOf({ subject }: SampledChange): ObjectType {
  return objectTypes[subject as Subject]
}

export function objectReprOf(change: SampledChange, context: Context): string {
  return typeOf(change).describe(change.after ?? change.before ?? {}, context).display
}

export function requestIdOf({ revision }: SampledChange): string {
  return `${REQUEST_ID_PREFIX}${revision.toString(16).padStart(REVISION_DIGITS, '0')}`
}

/** @returns 0, which no revision has, for a UUID that is not one of our request ids */
export function revisionOfRequest(requestId: string): number {
  const revision = Number.parseInt(requestId.slice(-REVISION_DIGITS), 16)
  const isPossible = Number.isSafeInteger(changeId({ revision, n: 0 }))
  return requestId.startsWith(REQUEST_ID_PREFIX) && isPossible ? revision : 0
}

/** As in NetBox, entries have no brief form, so only `fields` and `omit` apply. */
export async function presentEntries(
  changes: readonly SampledChange[],
  { only, without }: FieldSelection,
  context: Context,
): Promise<readonly ResponseObject[]> {
  for (const { kind } of new Set(changes.map(typeOf))) await kind.prepareRead?.(context)
  const isSelected = ([name]: [string, unknown]) =>
    (only === null || only.includes(name)) && !without.includes(name)
  const entries: ResponseObject[] = []
  await visitInSlices(context.call.access, changes, change => {
    const entry = presentEntry(change, context)
    entries.push(Object.fromEntries(Object.entries(entry).filter(isSelected)))
  })
  return entries
}

function presentEntry(change: SampledChange, context: Context): ResponseObject {
  const { name, kind, describe } = typeOf(change)
  const { actor, userId } = change.origin
  const id = changeId(change)
  const url = urlOf(context, CHANGE_LOG_PATH, id)
  const action = actionOf(change.action)
  const objectRepr = objectReprOf(change, context)
  const current = kind.find(change.entityId, context)
  const shown = withoutHiddenNetwork(context.reads, change)
  const dataOf = (side: 'before' | 'after') => {
    const image: Image | null = change[side]
    if (image === null) return null
    const { display: _, ...fields } = describe(image, context)
    return { ...shown[side], ...fields }
  }
  return {
    id,
    url,
    display_url: url,
    display: `${kind.noun} ${objectRepr} ${actionLabels[action].toLowerCase()} by ${actor}`,
    time: timestamp(change.timeMs),
    user:
      userId === undefined
        ? null
        : {
            id: userId,
            url: urlOf(context, 'users/users', userId),
            display: actor,
            username: actor,
          },
    user_name: actor,
    request_id: requestIdOf(change),
    action: { value: action, label: actionLabels[action] },
    changed_object_type: name,
    changed_object_id: change.entityId,
    changed_object: current && presentSelectedFields(kind, current, BRIEF_FORM, context),
    object_repr: objectRepr,
    message: '',
    // The history has an image of a released address too, but NetBox's clients expect none.
    prechange_data: action === 'create' ? null : dataOf('before'),
    postchange_data: action === 'delete' ? null : dataOf('after'),
  }
}
