// Number pools (VLAN ids, route targets and so on). Part of the slow reference model that the ledger is compared with.
// A claim is one allocated number.
import type {
  Command,
  NumberClaim,
  NumberFigures,
  NumberPool,
  Result,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import { edited } from './model-edits.js'
import { checkRevision, type Now, refuse } from './model-refused.js'
import type { ModelSpace } from './model-space.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

const isLive = (claim: NumberClaim) => claim.status === 'allocated'
/** Route targets (`rt`) and route distinguishers (`rd`) are written with a prefix, such as `65000:12`. */
const textOf = ({ administrator, kind }: NumberPool, value: number) =>
  kind === 'rt' || kind === 'rd' ? `${administrator}:${value}` : `${value}`

type Range = Pick<NumberPool, 'rangeStart' | 'rangeEnd'>

const overlap = (one: Range, other: Range) =>
  Math.max(one.rangeStart, other.rangeStart) <= Math.min(one.rangeEnd, other.rangeEnd)

function checkOrder({ rangeStart, rangeEnd }: Range): void {
  if (rangeEnd < rangeStart) refuse('invalid')
}

export class ModelNumbers {
  pools: NumberPool[] = []
  claims: NumberClaim[] = []
  private ids = { pool: 0, claim: 0 }

  /** @param now the log index, time and caller of the command being applied */
  constructor(
    private readonly space: ModelSpace,
    private readonly now: Now,
  ) {}

  /** Returns a function that restores the current state. */
  save(): () => void {
    const kept = { pools: [...this.pools], claims: [...this.claims], ids: { ...this.ids } }
    return () => {
      Object.assign(this, kept)
    }
  }

  figures(pool: NumberPool): NumberFigures {
    const total = pool.rangeEnd - pool.rangeStart + 1
    const allocated = this.claims.filter(claim => isLive(claim) && claim.poolId === pool.id).length
    return { total, allocated, available: this.free(pool).length }
  }

  create(command: Of<'number-pool.create'>): Result {
    const { type: _, details: __, ...facts } = command
    const holder = this.pools.find(pool => pool.name === facts.name)
    checkOrder(facts)
    if (holder) refuse('pool-exists')
    this.ids.pool += 1
    const { revision, timeMs } = this.now
    const times = { createdMs: timeMs, updatedMs: timeMs, revision }
    const pool: NumberPool = { id: this.ids.pool, ...facts, ...times, details: null }
    this.pools.push(pool)
    return this.answer(pool)
  }

  update(command: Of<'number-pool.update'>): Result {
    const old = this.find(command.name)
    checkRevision(command.ifRevision, old)
    this.checkRange(old, { ...old, ...command.set })
    const pool = edited(this.now, old, { ...old, ...command.set })
    this.pools = this.pools.map(other => (other.id === old.id ? pool : other))
    return this.answer(pool)
  }

  delete(command: Of<'number-pool.delete'>): Result {
    const pool = this.find(command.name)
    checkRevision(command.ifRevision, pool)
    const numbers = this.figures(pool).allocated
    if (numbers > 0 && !command.withContents && pool.kind !== 'rt' && pool.kind !== 'rd')
      refuse('pool-has-numbers')
    for (const claim of this.claims) {
      if (isLive(claim) && claim.poolId === pool.id) this.end(claim)
    }
    this.pools = this.pools.filter(other => other.id !== pool.id)
    return { type: 'none' }
  }

  allocate(command: Of<'number.allocate'>): Result {
    const { description, owner } = command
    const pool = this.find(command.pool)
    const lowest = this.free(pool).find(one => pool.kind !== 'vlan' || !this.isUsedBare(one))
    const value = command.value === null ? lowest : this.named(pool, command.value)
    if (value === undefined) return refuse('pool-exhausted')
    if (command.value === null && value !== this.free(pool)[0]) note('a VLAN number skipped')
    this.ids.claim += 1
    const { revision, timeMs: allocatedMs } = this.now
    const facts = {
      description,
      owner,
      name: command.name ?? null,
      status: 'allocated',
      allocatedMs,
      releasedMs: null,
      creatorId: null,
    } as const
    const number = { id: this.ids.claim, poolId: pool.id, value, ...facts, revision, details: null }
    this.claims.push(number)
    return { type: 'number', number, pool }
  }

  release(command: Of<'number.release'>): Result {
    const pool = this.find(command.pool)
    const claim = this.claims.find(
      one => isLive(one) && one.poolId === pool.id && textOf(pool, one.value) === command.value,
    )
    if (claim === undefined) return refuse('number-not-found')
    checkRevision(command.ifRevision, claim)
    return { type: 'number', number: this.end(claim), pool }
  }

  /** The live claim of that id, if it is one of a VLAN pool. */
  vlan(id: number | null): NumberClaim | undefined {
    const claim = this.claims.find(one => one.id === id && isLive(one))
    return this.pools.some(pool => pool.id === claim?.poolId && pool.kind === 'vlan')
      ? claim
      : undefined
  }

  private checkRange(old: NumberPool, pool: NumberPool): void {
    checkOrder(pool)
    const own = this.claims.filter(claim => isLive(claim) && claim.poolId === pool.id)
    if (own.some(({ value }) => value < pool.rangeStart || value > pool.rangeEnd))
      refuse('number-outside-pool')
    const other = this.pools
      .filter(one => one.kind === pool.kind && one.administrator === pool.administrator)
      .find(one => one.id !== pool.id && overlap(one, pool) && !overlap(one, old))
    if (other !== undefined) refuse('number-pools-overlap')
  }

  /** Whether a network has the number, and names no VLAN for it. */
  private isUsedBare(vlanId: number): boolean {
    return this.space.networks.some(
      ({ subnet }) => subnet?.vlanId === vlanId && this.vlan(subnet.vlanClaimId) === undefined,
    )
  }

  private free(pool: NumberPool): number[] {
    const taken = new Set(this.live(pool).map(claim => claim.value))
    const all = Array.from(
      { length: pool.rangeEnd - pool.rangeStart + 1 },
      (_, at) => pool.rangeStart + at,
    )
    return all.filter(number => !taken.has(number))
  }

  /** Live claims of all pools with the same kind and administrator field, which share one number space. */
  private live({ kind, administrator }: NumberPool): NumberClaim[] {
    const ids = this.pools
      .filter(pool => pool.kind === kind)
      .filter(pool => pool.administrator === administrator)
      .map(pool => pool.id)
    return this.claims.filter(claim => isLive(claim) && ids.includes(claim.poolId))
  }

  /** An explicitly requested number: it must be in the pool's range and free. */
  private named(pool: NumberPool, value: string): number {
    return this.free(pool).find(number => textOf(pool, number) === value) ?? refuse('number-taken')
  }

  /** Releases the claim. */
  private end(claim: NumberClaim): NumberClaim {
    const { revision, timeMs: releasedMs } = this.now
    const after = { ...claim, status: 'released', releasedMs, revision } as const
    this.claims = this.claims.map(old => (old.id === claim.id ? after : old))
    return after
  }

  private find(name: string): NumberPool {
    const pool = this.pools.find(pool => pool.name === name)
    return pool ?? refuse('pool-not-found')
  }

  private answer(pool: NumberPool): Result {
    return { type: 'number-pool', pool, figures: this.figures(pool) }
  }
}
