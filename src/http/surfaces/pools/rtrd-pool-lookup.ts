// Looks up the route target / route distinguisher (RT/RD) pool named in the path, and lists its allocated values.
import type { NumberClaim, NumberKind, NumberPool } from '../../../ledger/index.js'
import type { Call } from '../../call.js'
import type { InnerListSource } from '../../lists/lists.js'
import { poolNameOf, poolNotFound } from '../../request/pool-names.js'
import { RtrdValue } from './rtrd-schemas.js'

export const RTRD_POOLS_PATH = '/api/v1/rtrd-pools'
/** The OpenAPI tag of these routes. */
export const RTRD_POOLS_DOCS_TAG = 'RT/RD pools'
/** Pools of other kinds do not exist for `/rtrd-pools`. */
export const RTRD_KINDS: readonly NumberKind[] = ['rt', 'rd']

/** @throws Refused */
export function findRtrdPool(call: Call): NumberPool {
  const name = poolNameOf(call, 'number')
  const pool = call.view.reads.numberPool(name)
  if (pool === null || !RTRD_KINDS.includes(pool.kind)) throw poolNotFound('number', name)
  return pool
}

/**
 * The name of the pool that a write request targets. An unknown name is not refused here: the request may be an
 * idempotent retry from before the pool was deleted, which the state machine answers with the original result.
 * @throws Refused if the pool is of another kind
 */
export async function rtrdPoolNameForWrite(call: Call): Promise<string> {
  const name = poolNameOf(call, 'number')
  // This node may be behind, so catch up before concluding that the pool is unknown.
  if (call.view.reads.numberPool(name) === null) await call.awaitRead()
  const pool = call.view.reads.numberPool(name)
  if (pool !== null && !RTRD_KINDS.includes(pool.kind)) throw poolNotFound('number', name)
  return name
}

/** The pool's allocated values, for a list inside a JSON object. The caller adds `head`, the JSON before the list. */
export function valueListSource(
  call: Call,
  pool: NumberPool,
): Omit<InnerListSource<NumberClaim>, 'head'> {
  const { reads, scans } = call.view
  return {
    count: () => reads.numberFigures(pool.id)?.allocated ?? 0,
    page: page => reads.numberPage(pool.id, page),
    scan: signal => scans.numbers(pool.id, signal),
    idOf: number => number.id,
    render: number => RtrdValue.toJson(number, { ...pool, reads }),
  }
}
