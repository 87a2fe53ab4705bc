// Turns write requests into commands for the ledger (the replicated state machine). A bulk request is atomic if its
// commands can share a transaction. A "kind" is the definition of one NetBox object type.

import {
  BULK_STEPS_MAX,
  type Command,
  type Result,
  type TransactionStep,
} from '../../../ledger/index.js'
import { Refused } from '../../answer/fail.js'
import type { Call } from '../../call.js'
import { submit } from '../../commands/submit.js'
import { ifMatchRevision, ifMatchTags, revisionsOf } from '../../request/request-headers.js'
import type { Answer } from '../../route.js'
import {
  type Body,
  bulkItemId,
  createDuplicateCheck,
  forEachBody,
  readBody,
  readRequestBodies,
  withoutUnchanged,
} from './bodies.js'
import { commonFields, presentFullObject } from './common-fields.js'
import { type Context, contextOf } from './context.js'
import { entityTag } from './entity-tag.js'
import { invalidBody, notFound } from './errors.js'
import type { FieldTable } from './fields.js'
import { presentSelectedFields } from './lists.js'
import type { AnyKind, StoredObject } from './object-kind.js'
import { readFieldSelection, searchParamsOf } from './query.js'
import { isRevisionMismatch, refusalError } from './refusal-errors.js'

/** How many times an update is retried after a concurrent write. */
const ATTEMPTS_MAX = 10

const transactionStepTypes: ReadonlySet<Command['type']> = new Set<TransactionStep['type']>([
  'network.create',
  'network.update',
  'subnet.update',
  'allocation.create',
  'allocation.update',
  'allocation.renew',
  'allocation.release',
  'number-pool.create',
  'number.allocate',
  'number.release',
])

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
 * @param commandOf builds the command that creates one object
 * @param fieldsNeedingRead wait for the latest state only if one of these fields is set; by default, always wait
 */
export async function createWithCommand(
  request: WriteRequest,
  fields: FieldTable,
  commandOf: (input: Body, context: Context) => Command,
  fieldsNeedingRead?: readonly string[],
): Promise<Answer> {
  const { call, body } = request
  const sent = readRequestBodies(body)
  const hasInput = (value: unknown) =>
    value != null && !(Array.isArray(value) && value.length === 0)
  const needsRead = (itemBody: Body) =>
    fieldsNeedingRead?.some(field => hasInput(itemBody[field])) ?? true
  if (sent.bodies.some(needsRead)) await call.awaitLinearizableRead()
  const context = contextOf(call)
  const checkRepeat = createDuplicateCheck(request.kind.unique)
  const planned = forEachBody(sent, itemBody => {
    const input = readBody(itemBody, fields, context, true)
    checkRepeat(input)
    return { input, command: commandOf(input, context) }
  })
  const commands = planned.map(({ command }) => command)
  const { results, headers } = await submitCommands(request, commands, sent.isList)
  const created = await finishCreating(request, results, planned)
  return writeResponse(request, created, { status: 201, headers, isList: sent.isList })
}

/** Runs each new object's `afterCreate` commands and returns the final objects. */
async function finishCreating(
  request: Pick<WriteRequest, 'kind' | 'call' | 'body'>,
  results: readonly Result[],
  planned: readonly { readonly input: Body }[],
): Promise<readonly StoredObject[]> {
  const { kind, call } = request
  const context = contextOf(call)
  const items: StoredObject[] = []
  for (const [index, result] of results.entries()) {
    const created = kind.fromResult(result)
    const input = planned[index]?.input as never
    const followUps = kind.afterCreate?.(created, input, context) ?? []
    // `attempt` only keeps these commands apart from the request's earlier ones under its idempotency key.
    const { results: followUpResults } = await submitCommands(request, followUps, false, {
      attempt: index + 1,
    })
    items.push(
      followUpResults.length === 0 ? created : kind.fromResult(followUpResults.at(-1) as Result),
    )
  }
  return items
}

export async function update(request: WriteRequest): Promise<Answer> {
  const { kind, call, body, id } = request
  const sent = readRequestBodies(body)
  if (sent.isList !== (id === null))
    throw invalidBody({ __all__: [`Expected ${id === null ? 'a list' : 'one object'}.`] })
  for (let attempt = 0; ; attempt += 1) {
    await call.awaitLinearizableRead()
    const context = contextOf(call)
    const checkRepeat = createDuplicateCheck(kind.unique)
    const planned = forEachBody(sent, entry => {
      const item = requireObject(kind, id ?? bulkItemId(entry), context)
      if (id !== null) checkIfMatch(call, item)
      const input = changesIn(entry, kind, item, context)
      checkRepeat(input)
      const hasInput = Object.keys(input).length > 0
      return { item, commands: hasInput ? kind.update(item, input as never, context) : [] }
    })
    const commands = planned.flatMap(entry => entry.commands)
    const itemIndexes = planned.flatMap((entry, index) => entry.commands.map(() => index))
    try {
      const submitted = await submitCommands(request, commands, sent.isList, {
        attempt,
        itemIndexes,
      })
      // Match results by id where possible: a repeated idempotency key returns the original outcome, which may have
      // more steps than this attempt.
      const changed = new Map(
        submitted.stepResults.map(kind.fromResult).map(item => [item.id, item]),
      )
      let commandCount = 0
      const items = planned.map(({ item, commands }) => {
        commandCount += commands.length
        if (commands.length === 0) return item
        return (
          changed.get(item.id) ?? kind.fromResult(submitted.results[commandCount - 1] as Result)
        )
      })
      const { headers } = submitted
      return writeResponse(request, items, { status: 200, headers, isList: sent.isList })
    } catch (error) {
      if (!isRevisionMismatch(error) || attempt === ATTEMPTS_MAX) throw error
    }
  }
}

/** Parses the fields of `body` that differ from the stored object. @throws WrongFields */
function changesIn(body: Body, kind: AnyKind, item: StoredObject, context: Context): Body {
  const { call } = context
  // A PUT that sets none of these fields clears them all.
  const { clearedByPut = [] } = kind
  const clears = call.request.method === 'PUT' && clearedByPut.every(field => body[field] == null)
  const cleared = clears ? Object.fromEntries(clearedByPut.map(field => [field, null])) : {}
  const current = presentFullObject(kind, item, context)
  const changes = withoutUnchanged({ ...cleared, ...body }, current)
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
  await call.awaitLinearizableRead()
  const context = contextOf(call)
  // With an idempotency key, skip the existence check: the first attempt may have deleted the object.
  if (call.header('idempotency-key') === undefined)
    for (const itemId of ids) requireObject(kind, itemId, context)
  const ifRevision = id === null ? null : ifMatchRevision(call)
  const commands = ids.flatMap(itemId => kind.remove(itemId, ifRevision, context))
  const { headers } = await submitCommands(request, commands, sent.isList)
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

type Submitted = {
  readonly results: readonly Result[]
  /** Like `results`, but with transactions flattened into their steps. */
  readonly stepResults: readonly Result[]
  readonly headers: readonly string[]
}

/**
 * Submits the commands, in one transaction if possible, and returns a result for each.
 * @param attempt the number of earlier submissions for this request
 * @param itemIndexes each command's item index in the request; by default, one command per item
 * @throws ApiError, or Refused on a revision mismatch
 */
async function submitCommands(
  { kind, call, body }: Pick<WriteRequest, 'kind' | 'call' | 'body'>,
  commands: readonly Command[],
  isList: boolean,
  {
    attempt = 0,
    itemIndexes = [],
  }: { readonly attempt?: number; readonly itemIndexes?: readonly number[] } = {},
): Promise<Submitted> {
  const count = commands.length
  // Each submitted command needs its own number ("part") under the request's idempotency key.
  const firstPart = attempt * BULK_STEPS_MAX
  const joined = count > 1 ? joinedSteps(commands) : null
  const results: Result[] = []
  try {
    if (joined !== null) {
      const { steps, ends } = joined
      const submitted = await submit(call, { type: 'transaction', steps }, body ?? null, firstPart)
      const stepResults = resultsIn(submitted.result)
      return { ...submitted, stepResults, results: ends.map(end => stepResults[end - 1] as Result) }
    }
    let headers: readonly string[] = []
    for (const [index, command] of commands.entries()) {
      const submitted = await submit(call, command, body ?? null, firstPart + index)
      results.push(submitted.result)
      headers = submitted.headers
    }
    return { results, stepResults: results.flatMap(resultsIn), headers }
  } catch (error) {
    if (!(error instanceof Refused) || isRevisionMismatch(error)) throw error
    const fieldsOf = (refusal: Refused['refusal']) =>
      kind.refusalErrors?.(refusal, contextOf(call)) ?? null
    const commandAt = (step: number) => joined?.ends.findIndex(end => step < end) ?? results.length
    const itemIndexOf = (step: number) => itemIndexes[commandAt(step)] ?? commandAt(step)
    throw refusalError(error, {
      count: Array.isArray(body) ? body.length : 1,
      isList,
      fieldsOf,
      itemIndexOf,
    })
  }
}

function resultsIn(result: Result): readonly Result[] {
  return result.type === 'transaction' ? result.results : [result]
}

/**
 * Flattens commands into transaction steps. `ends[i]` is the index just past the last step of command i.
 * @returns null if a command cannot be a step
 */
function joinedSteps(commands: readonly Command[]) {
  const steps: TransactionStep[] = []
  const ends: number[] = []
  for (const command of commands) {
    const before = steps.length
    if (command.type === 'transaction')
      steps.push(...command.steps.map(step => shiftStepReference(step, before)))
    else if (transactionStepTypes.has(command.type)) steps.push(command as TransactionStep)
    else return null
    ends.push(steps.length)
  }
  return { steps, ends }
}

/** Offsets a reference to an earlier step. In this API, only `subnet.update` has one. */
function shiftStepReference(step: TransactionStep, offset: number): TransactionStep {
  const isReference = step.type === 'subnet.update' && typeof step.id === 'object'
  return isReference ? { ...step, id: { step: step.id.step + offset } } : step
}

type AnswerOptions = {
  readonly status: number
  readonly isList: boolean
  readonly headers: readonly string[]
}

/** Responds with one object or a list, matching the request body. */
function writeResponse(
  { kind, call, query }: Pick<WriteRequest, 'kind' | 'call' | 'query'>,
  items: readonly StoredObject[],
  { status, isList, headers }: AnswerOptions,
): Answer {
  const [context, fieldSelection] = [contextOf(call), readFieldSelection(searchParamsOf(query))]
  const bodies = items.map(item => presentSelectedFields(kind, item, fieldSelection, context))
  if (isList) return { status, body: JSON.stringify(bodies), headers }
  const body = JSON.stringify(bodies[0])
  const tag = ['ETag', `"${entityTag(items[0]?.revision ?? 0, body)}"`]
  return { status, body, headers: [...headers, ...tag] }
}
