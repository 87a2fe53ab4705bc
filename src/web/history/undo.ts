// Undoes history entries. If it can, the node reverts the whole request that made an entry; otherwise the console
// sends the inverse request. An EntryGroup holds the entries of one user action.
// Undoing works only if the entity has not changed since.

import { undoOfRevision } from '../addresses/move'
import { call } from '../api/call'
import type { Method, Path, Request, Write } from '../api/request'
import type { Api } from '../api/types'
import {
  deletesNetwork,
  deletesNumberPool,
  type Entry,
  type EntryGroup,
  hasNetworkEntry,
  isReshaping,
  renamesSite,
  type Values,
} from './entry'

/** Sends a request. */
type Send = (options: { readonly ifMatch?: number }) => Promise<unknown>
/** @returns null if there is nothing to revert */
type Inverse = (entry: Entry, before: Values, after: Values) => Send | null

const sender =
  <M extends Method, P extends Path<M>>(request: Request<M, P>): Send =>
  options =>
    call<M, P>(request, options)

/** Inverse requests for the changes that the node cannot undo itself, keyed by entity type and action. */
const inverses: { readonly [typeAndAction: string]: Inverse } = {
  'subnet CREATE': ({ entity_id: id }) =>
    sender({ method: 'DELETE', path: '/api/v1/networks/{id}', params: { id: `net-${id}` } }),
  'tag CREATE': ({ entity_id: id }) =>
    sender({ method: 'DELETE', path: '/api/tags/{id}', params: { id: String(id) } }),
  'tag UPDATE': ({ entity_id: id }, before) =>
    sender({
      method: 'PUT',
      path: '/api/tags/{id}',
      params: { id: String(id) },
      body: pick<Api.TagChange>(before, tagFields),
    }),
  'tag DELETE': (_, before) =>
    sender({ method: 'POST', path: '/api/tags', body: pick<Api.NewTag>(before, tagFields) }),
  'custom_field CREATE': ({ entity_id: id }) =>
    sender({ method: 'DELETE', path: '/api/custom-fields/{id}', params: { id: String(id) } }),
  'custom_field DELETE': (_, before) =>
    sender({
      method: 'POST',
      path: '/api/custom-fields',
      body: pick<Api.NewCustomField>(before, customFieldFields),
    }),
  'user UPDATE': ({ entity_id: id }, before, after) => {
    const changed = userFields.filter(name => before[name] !== after[name])
    if (changed.length === 0) return null
    return sender({
      method: 'PUT',
      path: '/api/users/{id}',
      params: { id: String(id) },
      body: pick<Api.UserChange>(before, changed),
    })
  },
}

const tagFields = ['name', 'color', 'description'] as const
const customFieldFields = [
  'entity_type',
  'field_name',
  'field_type',
  'is_required',
  'field_options',
] as const
const userFields = ['email', 'role', 'is_active'] as const

const pick = <Body>(values: Values, fields: readonly (keyof Body & string)[]): Body =>
  Object.fromEntries(
    fields.filter(name => name in values).map(name => [name, values[name]]),
  ) as Body

function inverseOf(entry: Entry): Send | null {
  const { entity_type: type, action, old_values: before, new_values: after } = entry
  return inverses[`${type} ${action}`]?.(entry, before ?? {}, after ?? {}) ?? null
}

/** Whether the node reverts all entries of the group in one command, including those that it could not revert alone. */
export const isUndoneAsWhole = (first: Entry): boolean =>
  isReshaping(first) || renamesSite(first) || deletesNetwork(first) || deletesNumberPool(first)

export function canUndoGroup(group: EntryGroup): boolean {
  // A merge deletes networks, which do not come back.
  if (isReshaping(group.first)) return !hasNetworkEntry(group, 'DELETE')
  // What moved to another network goes back only with the reshaping that moved it.
  if (group.entries.some(({ action }) => action === 'MOVE')) return false
  if (isUndoneAsWhole(group.first)) return group.first.can_undo
  // The node refuses to revert a request that created networks with contents, as the undo of a deletion does. Sending
  // the inverse requests would delete only the empty networks.
  if (hasNetworkEntry(group, 'CREATE') && group.entries.some(entry => entry.can_undo)) return false
  return group.entries.every(entry => entry.can_undo || inverseOf(entry) !== null)
}

const idPrefixes: { readonly [type in Entry['entity_type']]?: string } = {
  subnet: 'net',
  range: 'range',
  ip: 'alloc',
  number: 'num',
}

/** The id of what the entry changed, as /api/v1 writes it. */
export const subjectIdOf = ({ entity_type: type, entity_id: id }: Entry): string =>
  typeof id === 'string' ? id : `${idPrefixes[type] ?? type}-${id}`

/** The entries of networks that undoing the group deletes. */
export const networksLostByUndo = ({ first, entries }: EntryGroup): Entry[] =>
  isReshaping(first)
    ? []
    : entries.filter(({ entity_type: type, action }) => type === 'subnet' && action === 'CREATE')

/** Whether the group's sample leaves out entries for which the console must send the inverse request. */
export const needsAllEntries = ({ first, entries }: EntryGroup): boolean =>
  !isUndoneAsWhole(first) && entries.some(entry => entry.omitted !== undefined && !entry.can_undo)

/** What to preview. It is empty if the undo takes several requests, because each depends on those before it. */
export function undoRequestsOf({ first, entries }: EntryGroup): Write[] {
  const isOneRequest =
    isUndoneAsWhole(first) ||
    entries.every(entry => entry.can_undo && entry.revision === first.revision)
  return isOneRequest ? [undoOfRevision(first.revision)] : []
}

/** Undoes the entries, newest first. @throws Refusal if an entity has changed since */
export async function undoGroup({ first, entries }: EntryGroup): Promise<void> {
  if (isUndoneAsWhole(first)) return undoRevision(first.revision)
  const undoneRevisions = new Set<number>()
  for (const entry of [...entries].reverse()) {
    const { revision, can_undo: canUndo } = entry
    if (canUndo && !undoneRevisions.has(revision)) await undoRevision(revision)
    if (canUndo) undoneRevisions.add(revision)
    else await sendInverse(entry)
  }
}

async function undoRevision(revision: number): Promise<void> {
  await call(undoOfRevision(revision))
}

async function sendInverse(entry: Entry): Promise<void> {
  const send = inverseOf(entry)
  if (send === null) return
  const { revision } = entry.new_values ?? {}
  const options = typeof revision === 'number' ? { ifMatch: revision } : {}
  await send(options)
}
