// Undoes history entries. If it can, the node reverts the whole request that made an entry; otherwise the console
// sends the inverse request. An EntryGroup holds the entries of one user action.
// Undoing works only if the entity has not changed since.
import { call } from '../api/call'
import { type Entry, type EntryGroup, hasNetworkEntry, isReshaping, type Values } from './entry'

type Request = {
  readonly method: 'POST' | 'PUT' | 'DELETE'
  readonly path: string
  readonly body?: object
}
/** @returns null if there is nothing to revert */
type Inverse = (entry: Entry, before: Values, after: Values) => Request | null

/** Inverse requests for the changes that the node cannot undo itself, keyed by entity type and action. */
const inverses: { readonly [typeAndAction: string]: Inverse } = {
  'subnet CREATE': ({ entity_id: id }) => ({ method: 'DELETE', path: `api/v1/networks/net-${id}` }),
  'tag CREATE': ({ entity_id: id }) => ({ method: 'DELETE', path: `api/tags/${id}` }),
  'tag UPDATE': ({ entity_id: id }, before) => ({
    method: 'PUT',
    path: `api/tags/${id}`,
    body: pick(before, tagFields),
  }),
  'tag DELETE': (_, before) => ({
    method: 'POST',
    path: 'api/tags',
    body: pick(before, tagFields),
  }),
  'custom_field CREATE': ({ entity_id: id }) => ({
    method: 'DELETE',
    path: `api/custom-fields/${id}`,
  }),
  'custom_field DELETE': (_, before) => ({
    method: 'POST',
    path: 'api/custom-fields',
    body: pick(before, customFieldFields),
  }),
  'user UPDATE': ({ entity_id: id }, before, after) => {
    const changed = userFields.filter(name => before[name] !== after[name])
    if (changed.length === 0) return null
    return { method: 'PUT', path: `api/users/${id}`, body: pick(before, changed) }
  },
}

const tagFields = ['name', 'color', 'description']
const customFieldFields = [
  'entity_type',
  'field_name',
  'field_type',
  'is_required',
  'field_options',
]
const userFields = ['email', 'role', 'is_active']

const pick = (values: Values, fields: readonly string[]): Values =>
  Object.fromEntries(fields.filter(name => name in values).map(name => [name, values[name]]))

function inverseOf(entry: Entry): Request | null {
  const { entity_type: type, action, old_values: before, new_values: after } = entry
  return inverses[`${type} ${action}`]?.(entry, before ?? {}, after ?? {}) ?? null
}

export function canUndoGroup(group: EntryGroup): boolean {
  // A merge deletes networks, which do not come back.
  if (isReshaping(group.first)) return !hasNetworkEntry(group, 'DELETE')
  // What moved to another network goes back only with the reshaping that moved it.
  return group.entries.every(
    entry => entry.action !== 'MOVE' && (entry.can_undo || inverseOf(entry) !== null),
  )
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

/** The entries of networks that undoing the group deletes for good. */
export const networksLostByUndo = ({ first, entries }: EntryGroup): Entry[] =>
  isReshaping(first)
    ? []
    : entries.filter(({ entity_type: type, action }) => type === 'subnet' && action === 'CREATE')

/** Undoes the entries, newest first. @throws Refusal if an entity has changed since */
export async function undoGroup({ first, entries }: EntryGroup): Promise<void> {
  // The node takes the parts of a split, and all that moved, back in one command.
  if (isReshaping(first)) return call('POST', `api/v1/changes/${first.revision}/undo`, {})
  const undoneRevisions = new Set<number>()
  for (const entry of [...entries].reverse()) {
    const { revision, can_undo: canUndo } = entry
    if (canUndo && !undoneRevisions.has(revision))
      await call('POST', `api/v1/changes/${revision}/undo`, {})
    if (canUndo) undoneRevisions.add(revision)
    else await sendInverse(entry)
  }
}

async function sendInverse(entry: Entry): Promise<void> {
  const request = inverseOf(entry)
  if (request === null) return
  const { revision } = entry.new_values ?? {}
  const options = typeof revision === 'number' ? { ifMatch: revision } : {}
  await call(request.method, request.path, request.body, options)
}
