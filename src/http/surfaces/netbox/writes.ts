// Turns write requests into commands for the ledger (the replicated state machine), and their results into responses.
// A "kind" is the definition of one NetBox object type.

import type { Command, Result } from '../../../ledger/index.js'
import { Refused } from '../../../service/index.js'
import type { Call } from '../../call.js'
import { ifMatchRevision, ifMatchTags, revisionsOf } from '../../request/request-headers.js'
import type { Answer } from '../../route.js'
import {
  type Body,
  bulkItemId,
  createDuplicateCheck,
  forEachBody,
  mergeBodies,
  readBody,
  readRequestBodies,
  withoutUnchanged,
} from './bodies.js'
import { commonFields, presentFullObject, withDefaultValues } from './common-fields.js'
import { type Context, contextOf } from './context.js'
import { entityTag } from './entity-tag.js'
import { invalidBody, notFound } from './errors.js'
import type { FieldTable } from './fields.js'
import { presentObjects } from './lists/lists.js'
import { readFieldSelection, searchParamsOf } from './lists/query.js'
import type { AnyKind, StoredObject } from './object-kind.js'
import { submitPlanned } from './submission.js'

/** A write request. `id` comes from the path, and is null for creates and bulk requests. */
export type WriteRequest = {
  readonly kind: AnyKind
  readonly call: Call
  readonly query: unknown
  readonly body: unknown
  readonly id: number | null
}

export function create(request: WriteRequest): Promise<Answer> {
  const { kind } = request
  const fields = { ...kind.fields, ...commonFields }
  return createWithCommand(request, fields, (input, context) =>
    kind.create(input as never, context),
  )
}

/**
 * @param fields the fields that a body may have
 * @param commandOf builds the commands that create one object
 * @param fieldsNeedingRead wait for the latest state only if one of these fields is set; by default, always wait
 */
export async function createWithCommand(
  request: WriteRequest,
  fields: FieldTable,
  commandOf: (input: Body, context: Context) => Command | readonly Command[],
  fieldsNeedingRead?: readonly string[],
): Promise<Answer> {
  const { kind, body } = request
  const sent = readRequestBodies(body)
  const hasInput = (value: unknown) =>
    value != null && !(Array.isArray(value) && value.length === 0)
  const needsRead = (itemBody: Body) =>
    fieldsNeedingRead?.some(field => hasInput(itemBody[field])) ?? true
  const plan = (context: Context) => {
    const checkRepeat = createDuplicateCheck(kind.unique)
    return forEachBody(sent, itemBody => {
      const input = readBody(itemBody, fields, context, true)
      checkRepeat(input)
      return [commandOf(withDefaultValues(input, kind, context), context)].flat()
    })
  }
  const { results, headers } = await submitPlanned(request, plan, sent.bodies.some(needsRead))
  const objects = [...objectsIn(kind, results).values()]
  const created = kind.createdFor?.(sent.bodies, objects) ?? objects
  return writeResponse(request, created, { status: 201, headers, isList: sent.isList })
}

/**
 * The last state of each object by id, in the order of the request. Taken from the results alone, because a retry with
 * an Idempotency-Key gets them without a plan.
 */
function objectsIn(kind: AnyKind, results: readonly Result[]): ReadonlyMap<number, StoredObject> {
  const objects = results.flatMap(result => kind.fromResult(result) ?? [])
  return new Map(objects.map(item => [item.id, item]))
}

export async function update(request: WriteRequest): Promise<Answer> {
  const { kind, call, body, id } = request
  const sent = readRequestBodies(body)
  if (sent.isList !== (id === null))
    throw invalidBody({ __all__: [`Expected ${id === null ? 'a list' : 'one object'}.`] })
  const unchanged = new Map<number, StoredObject>()
  const { results, headers } = await submitPlanned(request, context => {
    const checkRepeat = createDuplicateCheck(kind.unique)
    unchanged.clear()
    return forEachBody(sent, entry => {
      const item = requireObject(kind, id ?? bulkItemId(entry), context)
      if (id !== null) checkIfMatch(call, item)
      // An object that is named twice is changed once, where it is named first.
      const entries = sent.bodies.filter(other => other.id === entry.id)
      if (entries[0] !== entry) return []
      const input = changesIn(entries.reduce(mergeBodies), kind, item, context)
      checkRepeat(input)
      const hasInput = Object.keys(input).length > 0
      const commands = hasInput ? kind.update(item, input as never, context) : []
      if (commands.length === 0) unchanged.set(item.id, item)
      return commands
    })
  })
  const ids = id === null ? sent.bodies.map(bulkItemId) : [id]
  const changed = objectsIn(kind, results)
  // A tag that was not in the catalogue gets a new id by its first change, so it is found by position.
  const changedIds = [...new Set(ids)].filter(itemId => !unchanged.has(itemId))
  const atPositionOf = (itemId: number) => [...changed.values()][changedIds.indexOf(itemId)]
  const items = ids.flatMap(
    itemId => changed.get(itemId) ?? unchanged.get(itemId) ?? atPositionOf(itemId) ?? [],
  )
  return writeResponse(request, items, { status: 200, headers, isList: sent.isList })
}

/** Parses the fields of `body` that differ from the stored object. @throws WrongFields */
function changesIn(body: Body, kind: AnyKind, item: StoredObject, context: Context): Body {
  const { call } = context
  const current = presentFullObject(kind, item, context)
  const changes = {
    ...withoutUnchanged(body, current),
    ...kind.impliedChanges?.(item, body, context),
  }
  const input = readBody(changes, { ...kind.fields, ...commonFields }, context, false)
  // With an idempotency key, even a no-op must reach the ledger, which holds the original outcome. Adding the
  // unchanged description ensures that a command is submitted.
  const hasKey = call.header('idempotency-key') !== undefined
  return hasKey ? { description: current.description, ...input } : input
}

export async function remove(request: WriteRequest): Promise<Answer> {
  const { kind, call, body, id } = request
  const sent = id === null ? readRequestBodies(body) : { bodies: [{ id }], isList: false }
  const ids = forEachBody(sent, bulkItemId)
  const ifMatch = id === null ? null : ifMatchRevision(call)
  const withContents = searchParamsOf(request.query).get('with_contents')?.toLowerCase() === 'true'
  const { headers } = await submitPlanned(request, (context, isRetry) =>
    ids.map(itemId => {
      // No check that it exists: the first request may have deleted it.
      if (isRetry) return [kind.remove(itemId, ifMatch, context, withContents)].flat()
      const item = requireObject(kind, itemId, context)
      if (ifMatch !== null) checkIfMatch(call, item)
      const ifRevision = ifMatch === null ? null : item.revision
      return [kind.remove(itemId, ifRevision, context, withContents)].flat()
    }),
  )
  return { status: 204, body: null, headers }
}

/** @throws ApiError 404 */
export function requireObject(kind: AnyKind, id: number, context: Context): StoredObject {
  const item = kind.find(id, context)
  if (item === null) throw notFound(kind.noun)
  return item
}

/** @throws Refused */
function checkIfMatch(call: Call, { revision: actual }: StoredObject): void {
  const expected = ifMatchRevision(call)
  if (expected !== null && !revisionsOf(ifMatchTags(call) ?? []).includes(actual))
    throw new Refused({ code: 'revision-mismatch', expected, actual })
}

type AnswerOptions = {
  readonly status: number
  readonly isList: boolean
  readonly headers: readonly string[]
}

/** Responds with one object or a list, matching the request body. */
async function writeResponse(
  { kind, call, query }: Pick<WriteRequest, 'kind' | 'call' | 'query'>,
  items: readonly StoredObject[],
  { status, isList, headers }: AnswerOptions,
): Promise<Answer> {
  const [context, fieldSelection] = [contextOf(call), readFieldSelection(searchParamsOf(query))]
  const bodies = await presentObjects(kind, items, fieldSelection, context)
  if (isList) return { status, body: JSON.stringify(bodies), headers }
  const body = JSON.stringify(bodies[0])
  const tag = ['ETag', `"${entityTag(items[0]?.revision ?? 0, body)}"`]
  return { status, body, headers: [...headers, ...tag] }
}
