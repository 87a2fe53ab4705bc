// Submits a command to the ledger (the replicated state machine) and waits for its outcome. Every write goes through
// here.
import type { Allocation, Command, Network, Outcome, Result, Vrf } from '../../ledger/index.js'
import { idempotencyScope, originOf, principalOf } from '../access/caller.js'
import { ApiError } from '../answer/api-error.js'
import { Refused } from '../answer/fail.js'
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
  const revision = alternativeRevision(call, command, outcome)
  if (revision === null) return resultOrThrow(call, outcome)
  // Use a different idempotency key: the first one would replay the refusal.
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
  const key = idempotencyOf(call, `${idempotencyScope(call)}${scopeSuffixOf(part)}`, body)
  return key && call.app.store.reads.storedOutcome(key.scopeHash)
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
  return call.app.gateway.submit(command, {
    origin: originOf(call),
    principal: principalOf(call),
    idempotency: idempotencyOf(call, `${idempotencyScope(call)}${scopeSuffix}`, body),
    timeoutMs: call.timeoutMs,
  })
}

/**
 * Looks up the id for a command. If there is none, but the request has an Idempotency-Key, gives an id that nothing has:
 * the request may be a retry, and only the ledger knows its first outcome. It refuses a new request as not found.
 * @throws ApiError 404 from `find`
 */
export function idForRetry(call: Call, find: () => number): number {
  try {
    return find()
  } catch (error) {
    const isNotFound = error instanceof ApiError && error.status === 404
    if (isNotFound && call.header('idempotency-key') !== undefined) return 0
    throw error
  }
}

/** If-Match may list several revisions. After a mismatch, returns the current revision if it is one of them. */
function alternativeRevision(call: Call, command: Command, outcome: Outcome): number | null {
  if (outcome.ok || outcome.refusal.code !== 'revision-mismatch') return null
  if (!('ifRevision' in command) || call.header('if-match') === undefined) return null
  const { actual } = outcome.refusal
  return revisionsOf(ifMatchTags(call) ?? []).includes(actual) ? actual : null
}

/**
 * Submits a command on the server's own behalf, with no permission check or idempotency key.
 * @param actor the name recorded in history; default: the caller
 */
export async function submitInternal(
  call: Call,
  command: Command,
  actor?: string,
): Promise<CommandResult> {
  const outcome = await call.app.gateway.submit(command, {
    origin: originOf(call, actor),
    principal: null,
    idempotency: null,
    timeoutMs: call.timeoutMs,
  })
  return resultOrThrow(call, outcome)
}

/** @throws Refused */
export function resultOrThrow(call: Call, outcome: Outcome): CommandResult {
  call.revision = outcome.revision
  const headers =
    outcome.originalRevision === outcome.revision
      ? []
      : ['IPAM-Original-Revision', String(outcome.originalRevision)]
  if (!outcome.ok) throw new Refused(outcome.refusal, headers)
  return { result: outcome.result, headers }
}

export type ResultOf<Type extends Result['type']> = Extract<Result, { readonly type: Type }>

/** @throws Error when the result is of another type, which is a bug */
export function expectResult<Type extends Result['type']>(
  result: Result,
  type: Type,
): ResultOf<Type> {
  if (result.type === type) return result as ResultOf<Type>
  throw new Error(`The ledger returned ${result.type} where ${type} was expected.`)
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
