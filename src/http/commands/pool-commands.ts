// Builds state machine commands from address pool requests, for /api/v1/ip-pools and for transactions.

import { type Command, type Family, type PlacementStrategy, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { ApiError, invalidValueError, quoted } from '../answer/api-error.js'
import { ttlMs } from '../answer/timestamps.js'
import { holderOf, permanenceOf } from './holder-fields.js'

type NewPool = {
  readonly name: string
  readonly description?: string | null
  readonly strategy?: PlacementStrategy
}

/** @param cidr a CIDR validated by `checkedCidr` or, in a transaction, a reference to an earlier step */
export function createPoolCommand<CidrOrStep>(body: NewPool, cidr: CidrOrStep) {
  return {
    type: 'pool.create' as const,
    name: body.name,
    cidr,
    description: body.description ?? null,
    strategy: body.strategy ?? 'first',
  } satisfies Omit<Command<'pool.create'>, 'cidr'> & { cidr: CidrOrStep }
}

/**
 * @param prefix prefix for field names in errors, e.g. 'steps[3].create_pool.'
 * @returns the CIDR unchanged
 * @throws ApiError 400 if it is invalid or its family does not match pool_type
 */
export function checkedCidr(cidr: string, poolType: string | undefined, prefix: string): string {
  const parsed = parseCidr(cidr)
  if (isFailure(parsed))
    throw new ApiError(
      400,
      'invalid',
      `Invalid CIDR notation ${quoted(cidr)} for ${prefix}cidr: ${parsed.reason.text}.`,
      { field: `${prefix}cidr`, value: cidr },
    ).withWhy(parsed.reason)
  if (poolType !== undefined && poolType !== poolTypeOf(parsed.family))
    throw invalidValueError(
      `${prefix}pool_type`,
      poolType,
      `${cidr} is ${poolTypeOf(parsed.family)}`,
    )
  return cidr
}

const poolTypeOf = (family: Family) => `ipv${family}`

type NewBlock = {
  readonly prefix_length: number
  readonly description?: string | null
  readonly allocated_to?: string | null
  readonly ttl_hours?: number | null
  readonly holder?: string
}

/** @param pool the pool's name or, in a transaction, a reference to the step that creates it */
export function allocateBlockCommand<Pool>(pool: Pool, body: NewBlock) {
  return {
    type: 'block.allocate' as const,
    pool,
    prefixLength: body.prefix_length,
    description: body.description ?? null,
    // Treat an empty string as absent: shell scripts send one for an unset variable.
    owner: body.allocated_to || null,
    ttlMs: ttlMs(body.ttl_hours ?? null),
    ...holderOf(body),
    ...permanenceOf(body),
  } satisfies Omit<Command<'block.allocate'>, 'pool'> & { pool: Pool }
}
