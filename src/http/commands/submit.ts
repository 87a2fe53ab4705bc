// Submits a command for a request, with its Idempotency-Key and If-Match. Every write over HTTP goes through here.

import type { Allocation, Command, Network, Outcome, Result, Vrf } from '../../ledger/index.js'
import { expectResult, Refused, replayedFrom, resultOf } from '../../service/index.js'
import { ApiError } from '../answer/api-error.js'
import { replayHeaders } from '../answer/send.js'
import type { Call } from '../call.js'
import { idempotencyOf, ifMatchTags, revisionsOf } from '../request/request-headers.js'

/** The outcome of a command that was applied successfully. */
export type CommandResult = {
  readonly result: Result
  /** Response headers: IPAM-Original-Revision if the result was replayed for a repeated Idempotency-Key. */
  readonly headers: string[]
}

/**
 * @param body as sent by the client; hashed for the Idempotency-Key
 * @param part 0-based index, for requests that need several commands; each has its own idempotency record
 * @throws Refused, GatewayError, ApiError 400
 */
export async function submit(
  call: Call,
  command: Command,
  body: unknown,
  part = 0,
): Promise<CommandResult> {
  const scopeSuffix = scopeSuffixOf(part)
  const outcome = await submitOnce(call, command, body, scopeSuffix)
  const revision = 'ifRevision' in command ? alternativeRevision(call, outcome) : null
  if (revision === null) return resultOrThrow(call, outcome)
  // A command carries only one expected revision, but If-Match also listed the current one, so try again with that. The
  // second attempt needs its own idempotency key, because the first key would replay the refusal.
  const retry = { ...command, ifRevision: revision } as Command
  return resultOrThrow(
    call,
    await submitOnce(call, retry, body, `${scopeSuffix}\nif-match ${revision}`),
  )
}

/**
 * The outcome that this node has stored under the request's Idempotency-Key, which `submit` would replay.
 * @returns null if there is no key, or it is new @throws ApiError 400
 */
export function storedOutcome(call: Call, body: unknown, part: number): Outcome | null {
  const storedUnder = (scopeSuffix: string) => {
    const key = idempotencyOf(call, `${call.access.idempotencyScope}${scopeSuffix}`, body)
    return key && call.access.storedOutcome(key)
  }
  const first = storedUnder(scopeSuffixOf(part))
  const revision = first && alternativeRevision(call, first)
  return revision === null ? first : storedUnder(`${scopeSuffixOf(part)}\nif-match ${revision}`)
}

function scopeSuffixOf(part: number): string {
  return part === 0 ? '' : `\npart ${part}`
}

function submitOnce(
  call: Call,
  command: Command,
  body: unknown,
  scopeSuffix: string,
): Promise<Outcome> {
  const scope = `${call.access.idempotencyScope}${scopeSuffix}`
  return call.access.submit(command, idempotencyOf(call, scope, body))
}

/**
 * Submits the command that `plan` builds from the latest state. If `plan` fails with 404, the request may be a retry of
 * the request that deleted the entity. In that case, the outcome stored under its Idempotency-Key is returned.
 * @throws ApiError 404 from `plan`, and what `submit` throws
 */
export async function submitOrReplay(
  call: Call,
  plan: () => Command | Promise<Command>,
  body: unknown,
): Promise<CommandResult> {
  await call.awaitLinearizableRead()
  let command: Command
  try {
    command = await plan()
  } catch (error) {
    const stored = error instanceof ApiError && error.status === 404 && storedOutcome(call, body, 0)
    if (stored) return replay(call, stored)
    throw error
  }
  return submit(call, command, body)
}

/**
 * Turns a `storedOutcome` into a replayed result. `resultOrThrow` cannot do that: it recognises a replay by `revision`
 * differing from `originalRevision`, but here the two are equal if nothing has been written since.
 * @throws Refused
 */
export function replay(call: Call, stored: Outcome): CommandResult {
  const { originalRevision } = stored
  if (stored.ok) {
    call.access.warn(stored.warnings)
    call.access.action.note(stored)
    return { result: stored.result, headers: replayHeaders(originalRevision) }
  }
  const isReused = stored.refusal.code === 'idempotency-key-reused'
  throw new Refused(stored.refusal, isReused ? null : originalRevision)
}

/** If-Match may list several revisions. After a mismatch, returns the current revision if it is one of them. */
function alternativeRevision(call: Call, outcome: Outcome): number | null {
  if (outcome.ok || outcome.refusal.code !== 'revision-mismatch') return null
  if (call.request.headers['if-match'] === undefined) return null
  const { actual } = outcome.refusal
  return revisionsOf(ifMatchTags(call) ?? []).includes(actual) ? actual : null
}

/** @throws Refused */
export function resultOrThrow(call: Call, outcome: Outcome): CommandResult {
  call.access.revision = outcome.revision
  return { result: resultOf(outcome), headers: replayHeaders(replayedFrom(outcome)) }
}

/**
 * For a transaction that the server built itself. The client knows nothing of its steps, so this throws the refusal of
 * the failed step without the `step-refused` wrapper.
 */
export function throwWithoutStep(error: unknown): never {
  if (!(error instanceof Refused) || error.refusal.code !== 'step-refused') throw error
  throw new Refused(error.refusal.refusal, error.replayedFrom)
}

export function expectAllocation(result: Result): Allocation {
  return expectResult(result, 'allocation').allocation
}

export function expectNetwork(result: Result): Network {
  return expectResult(result, 'network').network
}

export function expectVrf(result: Result): Vrf {
  return expectResult(result, 'vrf').vrf
}
