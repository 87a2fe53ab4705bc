// Writes an import plan to the replicated state. A large plan is split into parts, one command each.

import { randomBytes } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import type { PlanParts } from '../../../import/index.js'
import type { IdempotencyKey, Import, ImportsCommand } from '../../../ledger/index.js'
import { GatewayError, Refused } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { type CommandResult, resultOrThrow } from '../../commands/submit.js'
import type { ImportMetadata } from './imports-view.js'

/** Maximum number of parts in flight. */
const PARTS_IN_FLIGHT_MAX = 4
const RETRIES_MAX = 5
const RETRY_PAUSE_MS = 500
/** The command version of the newest step that a plan may contain. All nodes must apply it identically. */
const PLAN_VERSION = 8

export type Plan = {
  /** The file name. */
  readonly name: string | null
  readonly about: ImportMetadata
  readonly parts: PlanParts
}
/** `headers` are for the response. */
export type StoredPlan = { readonly uid: string; readonly headers: readonly string[] }

/**
 * The ledger decides whether the key is new. If it is not, the result is the import of the earlier try.
 * @throws GatewayError, Refused, ApiError 404
 */
export async function storePlan(
  call: Call,
  plan: Plan,
  key: IdempotencyKey | null,
): Promise<StoredPlan> {
  const upload = key && { key: key.scopeHash, plan: plan.parts.digest }
  const create = createCommand(
    upload === null ? plan : { ...plan, about: { ...plan.about, upload } },
  )
  const { headers } = await submitWithRetry(call, create, key)
  const isReplay = headers.length > 0
  if (upload === null || !isReplay) {
    await fill(call, create.uid, plan.parts)
    return { uid: create.uid, headers }
  }
  const earlier = importWithKey(call, upload.key)
  if (earlier.state !== 'filling') return { uid: earlier.uid, headers }
  // The earlier try was cut off, or is still at work. Its parts may be mixed only with those of the same plan.
  if (uploadOf(earlier)?.plan === upload.plan) {
    await fill(call, earlier.uid, plan.parts)
    return { uid: earlier.uid, headers }
  }
  await submitWithRetry(call, create)
  await submitWithRetry(call, { type: 'import.delete', uid: earlier.uid })
  await fill(call, create.uid, plan.parts)
  return { uid: create.uid, headers: [] }
}

function createCommand({ name, about, parts }: Plan) {
  return {
    type: 'import.create',
    uid: randomBytes(6).toString('hex'),
    name,
    about: JSON.stringify(about),
    partCount: parts.count,
    stepCount: parts.stepCount,
    ...parts.part(0),
  } as const
}

function uploadOf({ about }: Import): ImportMetadata['upload'] {
  return (JSON.parse(about) as ImportMetadata).upload
}

/** @throws ApiError 404 */
function importWithKey({ view }: Call, key: string): Import {
  const found = view.reads.imports.newest().find(stored => uploadOf(stored)?.key === key)
  if (found !== undefined) return found
  throw new ApiError(
    404,
    'import-not-found',
    'An earlier try with this Idempotency-Key made an import that has been deleted since; send the file with a new key.',
  )
}

/** Stores the parts after the first. */
async function fill(call: Call, uid: string, parts: PlanParts): Promise<void> {
  let nextPart = 1
  const sendRemainingParts = async () => {
    while (nextPart < parts.count) {
      const part = nextPart++
      await submitWithRetry(call, { type: 'import.fill', uid, part, ...parts.part(part) })
    }
  }
  try {
    await Promise.all(Array.from({ length: PARTS_IN_FLIGHT_MAX }, sendRemainingParts))
  } catch (error) {
    // Another try with the same key has stored the rest, and its client has applied the import already.
    if (!(error instanceof Refused) || error.refusal.code !== 'import-state') throw error
  }
}

/** Retries transient errors such as a leader election; the commands are idempotent. @throws GatewayError, Refused */
async function submitWithRetry(
  call: Call,
  command: ImportsCommand,
  idempotency: IdempotencyKey | null = null,
): Promise<CommandResult> {
  for (let retriesLeft = RETRIES_MAX; ; retriesLeft--) {
    try {
      const outcome = await call.access.submit(command, idempotency, PLAN_VERSION)
      return resultOrThrow(call, outcome)
    } catch (error) {
      const isTransient = error instanceof GatewayError && transientCodes.has(error.code)
      if (!isTransient || retriesLeft === 0 || call.app.draining) throw error
      await wait(RETRY_PAUSE_MS)
    }
  }
}

const transientCodes: ReadonlySet<GatewayError['code']> = new Set([
  'no-leader',
  'timeout',
  'overloaded',
])
