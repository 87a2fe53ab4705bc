// Plans the commands that give a VRF its route distinguisher (RD) and route targets, as typed or from pools.
import type { Static } from '@sinclair/typebox'
import {
  formatNumber,
  type NumberPool,
  type TransactionStep,
  VALUE_CHARACTERS_MAX,
  type Vrf,
} from '../../../../ledger/index.js'
import {
  because,
  canonicalRouteValue,
  hiddenMarker,
  hiddenTargetPool,
  parseRouteValue,
  type RouteKind,
  routeValuesIn,
  type StoredFieldDefaults,
  storedFieldChanges,
  storedFieldsOf,
  targetsIn,
} from '../../../../lib/index.js'
import { type Reads, Refused } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { allocateNumberCommand } from '../../../commands/number-commands.js'
import { poolNotFound } from '../../../request/pool-names.js'
import type { VrfPatch } from './vrf-schemas.js'

type Body = Static<typeof VrfPatch>
type PoolField = 'rd_pool' | 'import_target_pool' | 'export_target_pool'

/** The caller runs `steps` and then stores `customFields` in the VRF, all in one transaction. */
export type Routing = {
  readonly steps: readonly TransactionStep[]
  readonly customFields: StoredFieldDefaults
}

const DIRECTIONS = ['import', 'export'] as const

/** @param old null for a new VRF @throws ApiError 400, Refused */
export function planRouting(reads: Reads, body: Body, old: Vrf | null): Routing {
  const stored = old?.details?.customFields
  const storedTargets = routeValuesIn(stored, 'rt')
  const typed = {
    import: body.import_targets?.map(text => readValue('import_targets', text, storedTargets)),
    export: body.export_targets?.map(text => readValue('export_targets', text, storedTargets)),
  }
  const added = new Set([...(typed.import ?? []), ...(typed.export ?? [])])
  for (const target of storedTargets) added.delete(target)
  const allocations = new Allocations(reads, body.name ?? old?.name ?? null)
  for (const target of added) allocations.recordTarget(target)

  const changes: { [field: string]: string | null | undefined } = {
    rd: planRd(body, old, allocations),
  }
  for (const direction of DIRECTIONS) {
    const field = `${direction}_targets` as const
    const poolField = `${direction}_target_pool` as const
    const pool = body[poolField]
    if (typed[direction] === undefined && pool === undefined) continue
    const targets = new Set(typed[direction] ?? targetsIn(stored, direction))
    if (pool !== undefined) targets.add(allocations.takeNext(poolField, pool, 'rt'))
    changes[field] = joinTargets(field, [...targets])
  }
  return { steps: allocations.steps, customFields: storedFieldChanges(changes, storedFieldsOf.vrf) }
}

/** @returns null to remove it, and undefined to leave it as it is */
function planRd(body: Body, old: Vrf | null, allocations: Allocations): string | null | undefined {
  const { rd, rd_pool: pool } = body
  if (pool !== undefined && rd) throw invalidValueError('rd_pool', pool, because('value-or-pool'))
  if (pool !== undefined) return allocations.takeNext('rd_pool', pool, 'rd')
  if (rd === undefined) return undefined
  return rd?.trim() ? readValue('rd', rd, routeValuesIn(old?.details?.customFields, 'rd')) : null
}

/** @param stored may be sent back although they do not parse, because the NetBox API and imports accept any text */
function readValue(field: string, text: string, stored: readonly string[]): string {
  if (parseRouteValue(text) !== null || stored.includes(text)) return canonicalRouteValue(text)
  const isNumberTooLarge = parseRouteValue(text.replace(/:\d+\s*$/, ':0')) !== null
  throw invalidValueError(field, text, because(isNumberTooLarge ? 'route-number' : 'route-value'))
}

function joinTargets(field: string, targets: readonly string[]): string | null {
  const text = targets.join(' ')
  if (text.length <= VALUE_CHARACTERS_MAX) return text || null
  const why = because('route-targets-max', { n: text.length, max: VALUE_CHARACTERS_MAX })
  throw invalidValueError(field, text, why)
}

/** Collects the steps that allocate one request's values. */
class Allocations {
  readonly steps: TransactionStep[] = []
  /** The route targets that `steps` allocate, which the pools still report as free. */
  readonly #targets = new Set<string>()
  /** By pool name, so that both directions get the same value from one pool. */
  readonly #taken = new Map<string, string>()
  readonly #newPools = new Set<string>()

  constructor(
    private readonly reads: Reads,
    private readonly vrfName: string | null,
  ) {}

  /** The ledger refuses the step if the value has been allocated, or given to a VRF, since it was read here. */
  takeNext(field: PoolField, name: string, kind: RouteKind): string {
    const pool = this.reads.numberPool(name)
    if (pool === null) throw poolNotFound('number', name)
    if (pool.kind !== kind) throw invalidValueError(field, name, because(`pool-of-${kind}`))
    const taken = this.#taken.get(name)
    if (taken !== undefined) return taken
    const value = this.reads
      .freeNumbers(pool.id, this.#targets.size + 1)
      .map(number => formatNumber(pool, number))
      .find(free => kind === 'rd' || !this.#targets.has(free))
    if (value === undefined)
      throw new Refused({
        code: 'pool-exhausted',
        kind: 'number',
        pool: name,
        wanted: '1',
        free: '0',
      })
    const step = allocateNumberCommand(name, { value, allocated_to: this.vrfName })
    this.steps.push({ ...step, unlessUsed: true })
    this.#taken.set(name, value)
    if (kind === 'rt') this.#targets.add(value)
    return value
  }

  /**
   * Allocates a typed target unless it is allocated already, because the NetBox API shows only allocated targets. As in
   * that API, a target that no pool covers goes into a hidden pool.
   */
  recordTarget(target: string): void {
    const { administrator, number } = parseRouteValue(target) ?? {}
    // No pool can have the reserved AS number 0.
    if (number === undefined || administrator === '0') return
    const covering = this.reads.plan
      .numberPools(['rt'])
      .filter(pool => pool.administrator === administrator)
      .filter(pool => pool.rangeStart <= number && number <= pool.rangeEnd)
    if (covering.some(({ id }) => this.reads.numberAt(id, number) !== null)) return
    const pool = narrowest(covering)?.name ?? this.#createHiddenPool(target)
    if (pool === null) return
    this.steps.push(allocateNumberCommand(pool, { value: target }))
    this.#targets.add(target)
  }

  /** @returns its name; null if another pool has that name */
  #createHiddenPool(target: string): string | null {
    const pool = hiddenTargetPool(target)
    if (pool === null || this.reads.numberPool(pool.name) !== null) return null
    const details = { customFields: hiddenMarker }
    if (!this.#newPools.has(pool.name))
      this.steps.push({ type: 'number-pool.create', description: null, ...pool, details })
    this.#newPools.add(pool.name)
    return pool.name
  }
}

/** A hidden pool covers every number, so a user's pool is preferred to it. */
function narrowest(pools: readonly NumberPool[]): NumberPool | undefined {
  const sizeOf = ({ rangeStart, rangeEnd }: NumberPool): number => rangeEnd - rangeStart
  return [...pools].sort((a, b) => sizeOf(a) - sizeOf(b))[0]
}
