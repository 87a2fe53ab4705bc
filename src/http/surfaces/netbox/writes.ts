// From one body or a list of them to commands and their answer. A list is done wholly or not at all wherever the
// ledger takes its commands in one transaction.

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
  withoutShown,
} from './bodies.js'
import { commonFields, showWhole } from './common.js'
import { type Context, contextOf } from './context.js'
import { entityTag } from './entity-tag.js'
import { invalidBody, notFound } from './errors.js'
import type { FieldTable } from './fields.js'
import { shownPart } from './lists.js'
import type { AnyKind, Stored } from './object-kind.js'
import { readPart, searchOf } from './query.js'
import { isOvertaken, refusalError } from './refused.js'

/** How often a change is decided anew because others write too. */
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

/** A request to write. `id`: of the object in its path; null: a list names its own. */
export type Writing = {
  readonly kind: AnyKind
  readonly call: Call
  readonly query: unknown
  readonly body: unknown
  readonly id: number | null
}

export function create(writing: Writing): Promise<Answer> {
  const { kind } = writing
  const fields = { ...kind.fields, ...commonFields }
  return createAs(writing, fields, (said, context) => kind.create(said as never, context))
}

/**
 * @param fields that a body may have
 * @param commandOf makes an object of that kind
 * @param lookUps fields for which the newest state is read if they say anything; default: it is read in any case
 */
export async function createAs(
  writing: Writing,
  fields: FieldTable,
  commandOf: (said: Body, context: Context) => Command,
  lookUps?: readonly string[],
): Promise<Answer> {
  const { call, body } = writing
  const sent = readSent(body)
  const isSaid = (value: unknown) => value != null && !(Array.isArray(value) && value.length === 0)
  const looksUp = (one: Body) => lookUps?.some(field => isSaid(one[field])) ?? true
  if (sent.bodies.some(looksUp)) await call.awaitNewest()
  const context = contextOf(call)
  const checkRepeat = repeatCheck(writing.kind.unique)
  const planned = forEachBody(sent, one => {
    const said = readBody(one, fields, context, true)
    checkRepeat(said)
    return { said, command: commandOf(said, context) }
  })
  const commands = planned.map(({ command }) => command)
  const { results, headers } = await decide(writing, commands, sent.isList)
  const made = await completed(writing, results, planned)
  return writtenAnswer(writing, made, { status: 201, headers, isList: sent.isList })
}

/** New objects with what they take besides. */
async function completed(
  writing: Pick<Writing, 'kind' | 'call' | 'body'>,
  results: readonly Result[],
  planned: readonly { readonly said: Body }[],
): Promise<readonly Stored[]> {
  const { kind, call } = writing
  const context = contextOf(call)
  const items: Stored[] = []
  for (const [n, result] of results.entries()) {
    const made = kind.made(result)
    const said = planned[n]?.said as never
    const rest = kind.createRest?.(made, said, context) ?? []
    const { results: last } = await decide(writing, rest, false, { attempt: n + 1 })
    items.push(last.length === 0 ? made : kind.made(last.at(-1) as Result))
  }
  return items
}

export async function update(writing: Writing): Promise<Answer> {
  const { kind, call, body, id } = writing
  const sent = readSent(body)
  if (sent.isList !== (id === null))
    throw invalidBody({ __all__: [`Expected ${id === null ? 'a list' : 'one object'}.`] })
  for (let attempt = 0; ; attempt += 1) {
    await call.awaitNewest()
    const context = contextOf(call)
    const checkRepeat = repeatCheck(kind.unique)
    const planned = forEachBody(sent, one => {
      const item = required(kind, id ?? idOf(one), context)
      if (id !== null) checkIfMatch(call, item)
      const said = changesIn(one, kind, item, context)
      checkRepeat(said)
      const isSaid = Object.keys(said).length > 0
      return { item, commands: isSaid ? kind.update(item, said as never, context) : [] }
    })
    const commands = planned.flatMap(one => one.commands)
    const places = planned.flatMap((one, n) => one.commands.map(() => n))
    try {
      const decided = await decide(writing, commands, sent.isList, { attempt, places })
      // By id where it stays: the first answer to a repeated request may have had more steps.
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
      if (!isOvertaken(error) || attempt === ATTEMPTS_MAX) throw error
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
  const changes = withoutShown({ ...cleared, ...body }, shown)
  const said = readBody(changes, { ...kind.fields, ...commonFields }, context, false)
  // A request with a key must reach the ledger even if it changes nothing: its first answer is there.
  const hasKey = call.header('idempotency-key') !== undefined
  return hasKey ? { description: shown.description, ...said } : said
}

export async function remove(writing: Writing): Promise<Answer> {
  const { kind, call, body, id } = writing
  const sent = id === null ? readSent(body) : { bodies: [{ id }], isList: false }
  const ids = forEachBody(sent, idOf)
  // Only the ledger knows the first answer to a request that is sent once more.
  await call.awaitNewest()
  const context = contextOf(call)
  if (call.header('idempotency-key') === undefined)
    for (const one of ids) required(kind, one, context)
  const ifRevision = id === null ? null : ifMatchRevision(call)
  const commands = ids.flatMap(one => kind.remove(one, ifRevision, context))
  const { headers } = await decide(writing, commands, sent.isList)
  return { status: 204, body: null, headers }
}

/** @throws ApiError 404 */
export function required(kind: AnyKind, id: number, context: Context): Stored {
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
  /** With one for each step of a transaction. */
  readonly ofSteps: readonly Result[]
  readonly headers: readonly string[]
}

/**
 * One result for each command. @param attempt how often the request was decided before
 * @param places which item of the list each command is for; default: one command each
 * @throws ApiError; Refused revision-mismatch
 */
async function decide(
  { kind, call, body }: Pick<Writing, 'kind' | 'call' | 'body'>,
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
    if (!(error instanceof Refused) || isOvertaken(error)) throw error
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

/** Their steps one after the other, and behind which each command ends. @returns null when one cannot be a step */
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

/** Of the steps that this surface makes, only these name earlier ones. */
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
  { kind, call, query }: Pick<Writing, 'kind' | 'call' | 'query'>,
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
