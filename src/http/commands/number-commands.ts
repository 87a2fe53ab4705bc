// Builds state machine commands from requests for number pools (VLAN ids, VNIs, AS numbers, route targets, distinguishers).

import type { Command, NumberKind, NumberPool, RouteFormat } from '../../ledger/index.js'
import { becauseIt, omitUndefined, parseAsdot } from '../../lib/index.js'
import { invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { poolNotFound } from '../request/pool-names.js'
import { ifMatchRevision } from '../request/request-headers.js'
import { holderOf } from './holder-fields.js'

type NewNumberPool = {
  readonly name: string
  readonly description?: string | null
  readonly format_type?: number | null
  readonly admin_value?: string | null
  readonly range_start: number | string
  readonly range_end: number | string
}

/** The only format of route targets and distinguishers with room for an AS number such as `1.10`. */
const FOUR_OCTET_FORMAT = 2

export function createNumberPoolCommand(
  kind: string,
  body: NewNumberPool,
): Command<'number-pool.create'> {
  const administrator = body.admin_value ?? null
  return {
    type: 'number-pool.create',
    name: body.name,
    description: body.description ?? null,
    kind: kind as NumberKind,
    format: (body.format_type ?? null) as RouteFormat | null,
    administrator:
      administrator !== null && body.format_type === FOUR_OCTET_FORMAT
        ? plainValue(administrator)
        : administrator,
    rangeStart: rangeLimit(kind, 'range_start', body.range_start),
    rangeEnd: rangeLimit(kind, 'range_end', body.range_end),
  }
}

type PoolChanges = Command<'number-pool.update'>['set']
type PoolPatch = Partial<
  Pick<NewNumberPool, 'description' | 'admin_value' | 'range_start' | 'range_end'>
>

/** @throws ApiError 400 */
export async function updatePoolCommand(
  call: Call,
  name: string,
  patch: PoolPatch,
): Promise<Command<'number-pool.update'>> {
  const ifRevision = ifMatchRevision(call)
  const { description, ...compared } = patch
  const needsPool = Object.keys(compared).length > 0
  const pool = needsPool ? (await call.awaitLinearizableRead()).reads.numberPool(name) : undefined
  if (pool === null) throw poolNotFound('number', name)
  const set = { ...omitUndefined({ description }), ...(pool && poolChangesOf(pool, compared)) }
  return { type: 'number-pool.update', name, ifRevision, set }
}

/**
 * Omits a domain or range that the pool already has. A client may send back what it read, and that must also work while
 * the cluster's command version cannot change these fields.
 * @throws ApiError 400
 */
export function poolChangesOf(pool: NumberPool, patch: PoolPatch): PoolChanges {
  const { range_start: start = pool.rangeStart, range_end: end = pool.rangeEnd } = patch
  const rangeStart = rangeLimit(pool.kind, 'range_start', start)
  const rangeEnd = rangeLimit(pool.kind, 'range_end', end)
  return omitUndefined({
    administrator: patch.admin_value === pool.administrator ? undefined : patch.admin_value,
    rangeStart: rangeStart === pool.rangeStart ? undefined : rangeStart,
    rangeEnd: rangeEnd === pool.rangeEnd ? undefined : rangeEnd,
  })
}

/** @throws ApiError 400 */
function rangeLimit(kind: string, field: string, value: number | string): number {
  if (typeof value === 'number') return value
  const asn = kind === 'asn' ? parseAsdot(value) : null
  if (asn !== null) return asn
  const why = kind === 'asn' ? 'it must be from 1.0 to 65535.65535' : becauseIt('type-integer')
  throw invalidValueError(field, value, why)
}

/** `1.10` becomes `65546`, and `1.10:7` becomes `65546:7`. Anything else is left for the ledger to judge. */
export function plainValue(value: string | number): string {
  return String(value).replace(/^[^:]+/, first => String(parseAsdot(first) ?? first))
}

type NewNumber = {
  readonly value?: string | number | null
  readonly description?: string | null
  readonly allocated_to?: string | null
  readonly name?: string | null
  readonly holder?: string
}

/** @param pool the pool's name or, in a transaction, a reference to the step that creates it */
export function allocateNumberCommand<Pool>(pool: Pool, body: NewNumber) {
  return {
    type: 'number.allocate' as const,
    pool,
    value: body.value == null ? null : plainValue(body.value),
    description: body.description ?? null,
    // Treat an empty string as absent: shell scripts send one for an unset variable.
    owner: body.allocated_to || null,
    ...(body.name ? { name: body.name } : {}),
    ...holderOf(body),
  } satisfies Omit<Command<'number.allocate'>, 'pool'> & { pool: Pool }
}
