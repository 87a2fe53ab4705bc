// Submits the commands of a write request as one log entry, so that it is applied all or nothing.

import { BULK_STEPS_MAX, type Command, type Outcome, type Result } from '../../../ledger/index.js'
import { type IsOutdated, planAndRetry, Refused } from '../../../service/index.js'
import type { Call } from '../../call.js'
import { replay, storedOutcome, submit } from '../../commands/submit.js'
import { type Context, contextOf } from './context.js'
import { type ForItem, joinSteps } from './joined-steps.js'
import type { AnyKind } from './object-kind.js'
import { refusalError } from './refusal-errors.js'

/** How many times a request is planned again after a concurrent write. */
const RETRIES_MAX = 10

type Request = { readonly kind: AnyKind; readonly call: Call; readonly body: unknown }

/**
 * Returns the commands for each item of the request.
 * @param isRetry whether the request was seen before, and so may have deleted what it names
 * @throws ApiError, Refused
 */
type Planner = (context: Context, isRetry: boolean) => readonly (readonly Command[])[]

/** `results` has those of all commands and steps, in order. */
type Submitted = { readonly results: readonly Result[]; readonly headers: readonly string[] }

/** @param needsRead false if the plan does not depend on the latest state @throws ApiError, Refused */
export async function submitPlanned(
  request: Request,
  plan: Planner,
  needsRead = true,
): Promise<Submitted> {
  const { kind, call, body } = request
  return planAndRetry({
    retriesMax: RETRIES_MAX,
    outdatedIf: kind.outdatedIf,
    mayRace: true,
    plan: async (attempt, isOutdated) => {
      // Each log entry needs its own number ("part") under the request's idempotency key.
      const part = attempt * BULK_STEPS_MAX
      // Nothing but the read checks the caller of a request that is answered from the store.
      if (needsRead || attempt > 0 || storedOutcome(call, body ?? null, part) !== null)
        await call.awaitLinearizableRead()
      const stored = storedOutcome(call, body ?? null, part)
      const entries =
        stored !== null && isSettled(stored, isOutdated)
          ? [{ stored, itemIndexes: [] }]
          : entriesOf(call, plan(contextOf(call), stored !== null), stored)
      return { entries, part }
    },
    submit: ({ entries, part }, isOutdated) => submitEntries(request, entries, part, isOutdated),
  })
}

/**
 * Whether an earlier request with this Idempotency-Key has decided the attempt. It is then not planned again, since the
 * plan would meet the request's own effects: what it created exists, and what it deleted is missing.
 */
function isSettled(stored: Outcome, isOutdated: IsOutdated): boolean {
  if (stored.ok) return stored.result.type === 'transaction'
  return stored.refusal.code === 'idempotency-key-reused' || isOutdated(stored.refusal)
}

/** A log entry's command, or its outcome if that is known, with the index of the item that each of its steps is for. */
type Entry = ({ readonly command: Command } | { readonly stored: Outcome }) & {
  readonly itemIndexes: readonly number[]
}

/** Joins the commands into one entry, unless an earlier try of the request has stored a single command. */
function entriesOf(call: Call, plan: ReturnType<Planner>, stored: Outcome | null): Entry[] {
  const commands = plan.flatMap((own, itemIndex) => own.map(command => ({ command, itemIndex })))
  // A request that was begun command by command is finished that way.
  if (commands.length === 0 || stored?.ok === true) return commands.map(separateEntry)
  // Only a stored transaction tells a retry that the whole request is done.
  const marksWhole = call.header('idempotency-key') !== undefined
  if (commands.length === 1 && !marksWhole) return commands.map(separateEntry)
  const steps = joinSteps(commands)
  const command = { type: 'transaction', steps: steps.map(step => step.command) } as const
  return [{ command, itemIndexes: steps.map(step => step.itemIndex) }]
}

function separateEntry({ command, itemIndex }: ForItem<Command>): Entry {
  return { command, itemIndexes: [itemIndex] }
}

/** @throws ApiError; Refused if the request is to be planned again */
async function submitEntries(
  { kind, call, body }: Request,
  entries: readonly Entry[],
  firstPart: number,
  isOutdated: IsOutdated,
): Promise<Submitted> {
  const results: Result[] = []
  let headers: readonly string[] = []
  for (const [index, entry] of entries.entries()) {
    const { itemIndexes } = entry
    try {
      const submitted =
        'stored' in entry
          ? replay(call, entry.stored)
          : await submit(call, entry.command, body ?? null, firstPart + index)
      const { result } = submitted
      results.push(...(result.type === 'transaction' ? result.results : [result]))
      headers = submitted.headers
    } catch (error) {
      if (!(error instanceof Refused) || isOutdated(error.refusal)) throw error
      throw refusalError(error, call.view.reads, {
        count: Array.isArray(body) ? body.length : 1,
        isList: Array.isArray(body),
        fieldsOf: refusal => kind.refusalErrors?.(refusal, contextOf(call)) ?? null,
        itemIndexOf: step => itemIndexes[step] ?? itemIndexes[0] ?? 0,
      })
    }
  }
  return { results, headers }
}
