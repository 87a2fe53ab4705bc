// Turns write requests into ledger commands. A bulk request is atomic if its commands can share a transaction.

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
  forEachBody,
  idOf,
  readBody,
  readSent,
  repeatCheck,
  withoutUnchanged,
} from './bodies.js'
import { commonFields, showWhole } from './common.js'
import { type Context, contextOf } from './context.js'
import { entityTag } from './entity-tag.js'
import { invalidBody, notFound } from './errors.js'
import type { FieldTable } from './fields.js'
import { shownPart } from './lists.js'
import type { AnyKind, Stored } from './object-kind.js'
import { readPart, searchOf } from './query.js'
import { isRevisionMismatch, refusalError } from './refused.js'

/** How often an update is retried after a concurrent write. */
const ATTEMPTS_MAX = 10

const joinable: ReadonlySet<Command['type']> = new Set<TransactionStep['type']>([
  ...(['network.create', 'network.update', 'subnet.update'] as const),
  ...([
    'allocation.create',
    'allocation.update',
    'allocation.renew',
    'allocation.release',
  ] as const),
  ...(['number-pool.create', 'number.allocate', 'number.release'] as const),
])

/** A write request. `id` comes from the path, and is null for creates and bulk requests. */
export type WriteRequest = {
  readonly kind: AnyKind
  readonly call: Call
  readonly query: unknown
  readonly body: unknown
  readonly id: number | null
}

export function create(writing: WriteRequest): Promise<Answer> {
  const { kind } = writing
  const fields = { ...kind.fields, ...commonFields }
  return createAs(writing, fields, (input, context) => kind.create(input as never, context))
}

/**
 * @param fields the fields that a body may have
 * @param commandOf builds the command that creates one object
 * @param lookUps wait for the latest state only if one of these fields is set; by default, always wait
 */
export async function createAs(
  writing: WriteRequest,
  fields: FieldTable,
  commandOf: (input: Body, context: Context) => Command,
  lookUps?: readonly string[],
): Promise<Answer> {
  const { call, body } = writing
  const sent = readSent(body)
  const hasInput = (value: unknown) =>
    value != null && !(Array.isArray(value) && value.length === 0)
  const looksUp = (one: Body) => lookUps?.some(field => hasInput(one[field])) ?? true
  if (sent.bodies.some(looksUp)) await call.awaitNewest()
  const context = contextOf(call)
  const checkRepeat = repeatCheck(writing.kind.unique)
  const planned = forEachBody(sent, one => {
    const input = readBody(one, fields, context, true)
    checkRepeat(input)
    return { said: input, command: commandOf(input, context) }
  })
  const commands = planned.map(({ command }) => command)
  const { results, headers } = await submitCommands(writing, commands, sent.isList)
  const made = await finishCreating(writing, results, planned)
  return writtenAnswer(writing, made, { status: 201, headers, isList: sent.isList })
}

/** Runs each new object's `createRest` commands and returns the final objects. */
async function finishCreating(
  writing: Pick<WriteRequest, 'kind' | 'call' | 'body'>,
  results: readonly Result[],
  planned: readonly { readonly said: Body }[],
): Promise<readonly Stored[]> {
  const { kind, call } = writing
  const context = contextOf(call)
  const items: Stored[] = []
  for (const [n, result] of results.entries()) {
    const made = kind.made(result)
    const input = planned[n]?.said as never
    const rest = kind.createRest?.(made, input, context) ?? []
    const { results: last } = await submitCommands(writing, rest, false, { attempt: n + 1 })
    items.push(last.length === 0 ? made : kind.made(last.at(-1) as Result))
  }
  return items
}

export async function update(writing: WriteRequest): Promise<Answer> {
  const { kind, call, body, id } = writing
  const sent = readSent(body)
  if (sent.isList !== (id === null))
    throw invalidBody({ __all__: [`Expected ${id === null ? 'a list' : 'one object'}.`] })
  for (let attempt = 0; ; attempt += 1) {
    await call.awaitNewest()
    const context = contextOf(call)
    const checkRepeat = repeatCheck(kind.unique)
    const planned = forEachBody(sent, one => {
      const item = requireObject(kind, id ?? idOf(one), context)
      if (id !== null) checkIfMatch(call, item)
      const input = changesIn(one, kind, item, context)
      checkRepeat(input)
      const hasInput = Object.keys(input).length > 0
      return { item, commands: hasInput ? kind.update(item, input as never, context) : [] }
    })
    const commands = planned.flatMap(one => one.commands)
    const places = planned.flatMap((one, n) => one.commands.map(() => n))
    try {
      const decided = await submitCommands(writing, commands, sent.isList, { attempt, places })
      // Match results by id where possible, since a replayed outcome may have more steps than this attempt.
      const changed = new Map(decided.ofSteps.map(kind.made).map(item => [item.id, item]))
      let done = 0
      const items = planned.map(({ item, commands }) => {
        done += commands.length
        if (commands.length === 0) return item
        return changed.get(item.id) ?? kind.made(decided.results[done - 1] as Result)
      })
      const { headers } = decided
      return writtenAnswer(writing, items, { status: 200, headers, isList: sent.isList })
    } catch (error) {
      if (!isRevisionMismatch(error) || attempt === ATTEMPTS_MAX) throw error
    }
  }
}

/** @throws WrongFields */
function changesIn(body: Body, kind: AnyKind, item: Stored, context: Context): Body {
  const { call } = context
  const { clearedByPut = [] } = kind
  const clears = call.request.method === 'PUT' && clearedByPut.every(field => body[field] == null)
  const cleared = clears ? Object.fromEntries(clearedByPut.map(field => [field, null])) : {}
  const shown = showWhole(kind, item, context)
  const changes = withoutUnchanged({ ...cleared, ...body }, shown)
  const input = readBody(changes, { ...kind.fields, ...commonFields }, context, false)
  // With an idempotency key, even a no-op must reach the ledger, which holds the original outcome.
  const hasKey = call.header('idempotency-key') !== undefined
  return hasKey ? { description: shown.description, ...input } : input
}

export async function remove(writing: WriteRequest): Promise<Answer> {
  const { kind, call, body, id } = writing
  const sent = id === null ? readSent(body) : { bodies: [{ id }], isList: false }
  const ids = forEachBody(sent, idOf)
  // With an idempotency key, skip the existence check: the first attempt may have deleted the object.
  await call.awaitNewest()
  const context = contextOf(call)
  if (call.header('idempotency-key') === undefined)
    for (const one of ids) requireObject(kind, one, context)
  const ifRevision = id === null ? null : ifMatchRevision(call)
  const commands = ids.flatMap(one => kind.remove(one, ifRevision, context))
  const { headers } = await submitCommands(writing, commands, sent.isList)
  return { status: 204, body: null, headers }
}

/** @throws ApiError 404 */
export function requireObject(kind: AnyKind, id: number, context: Context): Stored {
  const item = kind.find(id, context)
  if (item === null) throw notFound(kind.noun)
  return item
}

/** @throws Refused */
function checkIfMatch(call: Call, { revision: actual }: Stored): void {
  const expected = ifMatchRevision(call)
  if (expected !== null && !revisionsOf(ifMatchTags(call) ?? []).includes(actual))
    throw new Refused({ code: 'revision-mismatch', expected, actual })
}

type Decided = {
  readonly results: readonly Result[]
  /** Like `results`, but with transactions flattened into their steps. */
  readonly ofSteps: readonly Result[]
  readonly headers: readonly string[]
}

/**
 * Submits the commands, in one transaction if possible, and returns a result for each.
 * @param attempt the number of earlier submissions for this request
 * @param places each command's item index in the request; by default, one command per item
 * @throws ApiError, or Refused on a revision mismatch
 */
async function submitCommands(
  { kind, call, body }: Pick<WriteRequest, 'kind' | 'call' | 'body'>,
  commands: readonly Command[],
  isList: boolean,
  {
    attempt = 0,
    places = [],
  }: { readonly attempt?: number; readonly places?: readonly number[] } = {},
): Promise<Decided> {
  const count = commands.length
  const first = attempt * BULK_STEPS_MAX
  const joined = count > 1 ? joinedSteps(commands) : null
  const results: Result[] = []
  try {
    if (joined !== null) {
      const { steps, ends } = joined
      const decided = await submit(call, { type: 'transaction', steps }, body ?? null, first)
      const ofSteps = resultsIn(decided.result)
      return { ...decided, ofSteps, results: ends.map(end => ofSteps[end - 1] as Result) }
    }
    let headers: readonly string[] = []
    for (const [n, command] of commands.entries()) {
      const decided = await submit(call, command, body ?? null, first + n)
      results.push(decided.result)
      headers = decided.headers
    }
    return { results, ofSteps: results.flatMap(resultsIn), headers }
  } catch (error) {
    if (!(error instanceof Refused) || isRevisionMismatch(error)) throw error
    const fieldsOf = (refusal: Refused['refusal']) =>
      kind.refused?.(refusal, contextOf(call)) ?? null
    const commandAt = (step: number) => joined?.ends.findIndex(end => step < end) ?? results.length
    const placeOf = (step: number) => places[commandAt(step)] ?? commandAt(step)
    throw refusalError(error, {
      count: Array.isArray(body) ? body.length : 1,
      isList,
      fieldsOf,
      placeOf,
    })
  }
}

function resultsIn(result: Result): readonly Result[] {
  return result.type === 'transaction' ? result.results : [result]
}

/** Flattens commands into transaction steps, noting where each ends. @returns null if one cannot be a step */
function joinedSteps(commands: readonly Command[]) {
  const steps: TransactionStep[] = []
  const ends: number[] = []
  for (const command of commands) {
    const before = steps.length
    if (command.type === 'transaction')
      steps.push(...command.steps.map(step => shifted(step, before)))
    else if (joinable.has(command.type)) steps.push(command as TransactionStep)
    else return null
    ends.push(steps.length)
  }
  return { steps, ends }
}

/** Offsets a reference to an earlier step. On this surface, only `subnet.update` has one. */
function shifted(step: TransactionStep, by: number): TransactionStep {
  const isReference = step.type === 'subnet.update' && typeof step.id === 'object'
  return isReference ? { ...step, id: { step: step.id.step + by } } : step
}

type Form = {
  readonly status: number
  readonly isList: boolean
  readonly headers: readonly string[]
}

/** In the form of the body: one object, or a list. */
function writtenAnswer(
  { kind, call, query }: Pick<WriteRequest, 'kind' | 'call' | 'query'>,
  items: readonly Stored[],
  { status, isList, headers }: Form,
): Answer {
  const [context, part] = [contextOf(call), readPart(searchOf(query))]
  const shown = items.map(item => shownPart(kind, item, part, context))
  if (isList) return { status, body: JSON.stringify(shown), headers }
  const body = JSON.stringify(shown[0])
  const tag = ['ETag', `"${entityTag(items[0]?.revision ?? 0, body)}"`]
  return { status, body, headers: [...headers, ...tag] }
}
