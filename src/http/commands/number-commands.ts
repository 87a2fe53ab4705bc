// Builds state machine commands from requests for number pools (VLAN ids, AS numbers, route targets, distinguishers).
import type { Command, NumberKind, RouteFormat } from '../../ledger/index.js'

type NewNumberPool = {
  readonly name: string
  readonly description?: string | null
  readonly format_type?: number | null
  readonly admin_value?: string | null
  readonly range_start: number
  readonly range_end: number
}

export function createNumberPoolCommand(
  kind: string,
  body: NewNumberPool,
): Command<'number-pool.create'> {
  return {
    type: 'number-pool.create',
    name: body.name,
    description: body.description ?? null,
    kind: kind as NumberKind,
    format: (body.format_type ?? null) as RouteFormat | null,
    administrator: body.admin_value ?? null,
    rangeStart: body.range_start,
    rangeEnd: body.range_end,
  }
}

type NewNumber = {
  readonly value?: string | null
  readonly description?: string | null
  readonly allocated_to?: string | null
  readonly name?: string | null
}

/** @param pool the pool's name or, in a transaction, a reference to the step that creates it */
export function allocateNumberCommand<Pool>(pool: Pool, body: NewNumber) {
  return {
    type: 'number.allocate' as const,
    pool,
    value: body.value ?? null,
    description: body.description ?? null,
    // Treat an empty string as absent: shell scripts send one for an unset variable.
    owner: body.allocated_to || null,
    ...(body.name ? { name: body.name } : {}),
  } satisfies Omit<Command<'number.allocate'>, 'pool'> & { pool: Pool }
}
