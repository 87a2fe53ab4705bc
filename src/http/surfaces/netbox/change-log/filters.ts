// Translates the filters of the change log into a search of the history, and a test for those that no index serves.
import { CHANGES_PER_REVISION, type ChangeAction } from '../../../../ledger/index.js'
import { ANY_CHANGE, type ChangeQuery, type SampledChange } from '../../../../service/index.js'
import { actionNames } from '../../../history/actions.js'
import { changeId } from '../../../history/change-id.js'
import type { Context } from '../context.js'
import { invalidBody, WrongValue } from '../errors.js'
import {
  byNumber,
  byPredicate,
  bySearch,
  byText,
  type Filter,
  type FilterTable,
  matcher,
} from '../lists/filters.js'
import type { ListQuery } from '../lists/query.js'
import { parseTime } from '../times.js'
import {
  type Action,
  actionLabels,
  actionOf,
  objectReprOf,
  requestIdOf,
  revisionOfRequest,
  typeOf,
} from './entries.js'
import { allSubjects, objectTypes, readableSubjects, type Subject } from './object-types.js'

const SECOND_MS = 1000
/** Each id becomes one SELECT of a compound statement, of which SQLite allows 500. */
const OBJECT_IDS_MAX = 200
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/

export type ChangeSelection = {
  readonly query: ChangeQuery
  /** Tests the results of `query`; null if they all match. */
  readonly matches: ((change: SampledChange) => boolean) | null
}

/** Conditions for the search index. Unless they are exact, the filter's test is applied to the results as well. */
type Narrowing = Partial<ChangeQuery> & { readonly isExact: boolean }
/** @throws WrongValue */
type Narrow = (values: readonly string[], context: Context) => Narrowing

export const changeFilters: FilterTable<SampledChange> = {
  id: byNumber(changeId),
  q: bySearch((change, context) => {
    const hostnames = [change.before, change.after].map(image => String(image?.hostname ?? ''))
    return [change.origin.actor, objectReprOf(change, context), ...hostnames]
  }),
  object_repr: byText(objectReprOf),
  user_name: byText(({ origin }) => origin.actor),
  user: byText(({ origin }) => (origin.userId === undefined ? null : origin.actor)),
  user_id: byNumber(({ origin }) => origin.userId ?? null),
  changed_object_id: byNumber(({ entityId }) => entityId),
  changed_object_type: byPredicate(text => {
    const type = objectTypes[parseObjectType(text)]
    return change => typeOf(change) === type
  }),
  action: byPredicate(text => {
    const action = parseAction(text)
    return change => actionOf(change.action) === action
  }),
  request_id: byPredicate(text => {
    const requestId = parseUuid(text)
    return change => requestIdOf(change) === requestId
  }),
}

export function changeFilterNamed(name: string): Filter<SampledChange> | undefined {
  return Object.hasOwn(changeFilters, name) ? changeFilters[name] : undefined
}

/** By parameter name, including its suffix. */
const narrowings: { readonly [parameter: string]: Narrow } = {
  changed_object_type: (values, context) => {
    const wanted = values.map(parseObjectType)
    const subjects = readableSubjects(context).filter(subject => wanted.includes(subject))
    return { subjects, isExact: true }
  },
  changed_object_id: values => {
    if (values.length > OBJECT_IDS_MAX) throw new WrongValue(`Give at most ${OBJECT_IDS_MAX} ids.`)
    return { subjectIds: [...new Set(values.map(parseId))], isExact: true }
  },
  changed_object_type_id: () => {
    throw new WrongValue(
      'Object types have no ids here; use changed_object_type, such as ipam.prefix.',
    )
  },
  action: values => {
    const wanted = values.map(parseAction)
    const all = Object.keys(actionNames) as ChangeAction[]
    return { actions: all.filter(action => wanted.includes(actionOf(action))), isExact: true }
  },
  user_id: values => ofOneUser(values.map(text => (text === 'null' ? undefined : parseId(text)))),
  // The name of a deleted user, or of one whom the caller may not look up, is compared with each entry instead.
  user: (values, { reads }) =>
    ofOneUser(values.map(name => reads.identities().userNamed(name)?.id)),
  time_after: values => ({ fromMs: Math.min(...values.map(parseTime)), isExact: true }),
  time_before: values => {
    const lastMs = Math.max(...values.map(parseTime))
    // Entries show whole seconds, so an entry's own time must include it.
    return { beforeMs: lastMs + (lastMs % SECOND_MS === 0 ? SECOND_MS : 1), isExact: true }
  },
  request_id: values => inRevisions(values.map(text => revisionOfRequest(parseUuid(text)))),
  id: values => inRevisions(values.map(revisionOfId)),
  id__gt: fromRevisionOf,
  id__gte: fromRevisionOf,
  id__lt: upToRevisionOf,
  id__lte: upToRevisionOf,
}

/** @throws ApiError 400 for an unknown filter or a wrong value */
export function selectChanges(
  { filters }: Pick<ListQuery, 'filters'>,
  context: Context,
): ChangeSelection {
  let query: ChangeQuery = { ...ANY_CHANGE, subjects: readableSubjects(context) }
  const remaining = new Map(filters)
  for (const [parameter, values] of filters) {
    const { isExact, ...conditions } = narrow(parameter, values, context)
    // Two filters can set the same condition, as `user` and `user_id` do. The later one is then only tested.
    const isTaken = Object.keys(conditions).some(
      name => name !== 'subjects' && query[name as keyof ChangeQuery] != null,
    )
    if (isTaken) continue
    query = { ...query, ...conditions }
    if (isExact) remaining.delete(parameter)
  }
  return {
    query,
    matches: remaining.size === 0 ? null : matcher(changeFilterNamed, remaining, context),
  }
}

function narrow(parameter: string, values: readonly string[], context: Context): Narrowing {
  try {
    const narrowing = Object.hasOwn(narrowings, parameter) ? narrowings[parameter] : undefined
    return narrowing?.(values, context) ?? { isExact: false }
  } catch (error) {
    if (error instanceof WrongValue) throw invalidBody({ [parameter]: [error.message] })
    throw error
  }
}

function ofOneUser([userId, ...others]: readonly (number | undefined)[]): Narrowing {
  return userId === undefined || others.length > 0 ? { isExact: false } : { userId, isExact: true }
}

function inRevisions(revisions: readonly number[]): Narrowing {
  const olderThan = { revision: Math.max(...revisions) + 1, n: 0 }
  return { fromRevision: Math.min(...revisions), olderThan, isExact: false }
}

function fromRevisionOf(ids: readonly string[]): Narrowing {
  return { fromRevision: Math.min(...ids.map(revisionOfId)), isExact: false }
}

function upToRevisionOf(ids: readonly string[]): Narrowing {
  return { olderThan: { revision: Math.max(...ids.map(revisionOfId)) + 1, n: 0 }, isExact: false }
}

function revisionOfId(text: string): number {
  return Math.floor(parseId(text) / CHANGES_PER_REVISION)
}

function parseId(text: string): number {
  if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text)
  throw new WrongValue('A valid integer is required.')
}

function parseUuid(text: string): string {
  if (UUID.test(text.toLowerCase())) return text.toLowerCase()
  throw new WrongValue('Enter a valid UUID.')
}

/** Labels are accepted too, because NetBox's MCP server tells its users to send `created`. */
function parseAction(text: string): Action {
  const actions = Object.keys(actionLabels) as Action[]
  const wanted = text.toLowerCase()
  const action = actions.find(
    name => name === wanted || actionLabels[name].toLowerCase() === wanted,
  )
  if (action === undefined) throw new WrongValue(`It must be one of ${actions.join(', ')}.`)
  return action
}

function parseObjectType(text: string): Subject {
  const subject = allSubjects.find(name => objectTypes[name].name === text.toLowerCase())
  if (subject !== undefined) return subject
  const names = allSubjects.map(name => objectTypes[name].name)
  throw new WrongValue(`The change log has only these object types: ${names.join(', ')}.`)
}
