// Number pools (VLAN ids, route targets and so on). Part of the slow reference model that the ledger is compared with.
// A claim is one allocated number.
import type {
  Command,
  NumberClaim,
  NumberFigures,
  NumberPool,
  Result,
  Warning,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import { edited } from './model-edits.js'
import { type Now, refuse } from './model-refused.js'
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
  const reason = `must not be below the start, ${rangeStart}`
  if (rangeEnd < rangeStart)
    refuse({ code: 'invalid', field: 'range_end', value: `${rangeEnd}`, reason })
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

  /** For a pool that was just created. */
  warningsOf(name: string): Warning[] {
    const vlanPools = this.pools.filter(({ kind }) => kind === 'vlan')
    const pool = vlanPools.find(one => one.name === name)
    const other =
      pool &&
      vlanPools.find(
        one => one !== pool && one.administrator === pool.administrator && overlap(one, pool),
      )
    return other ? [{ code: 'vlan-ids-shared', pool: name, other: other.name }] : []
  }

  create(command: Of<'number-pool.create'>): Result {
    const { type: _, details: __, ...facts } = command
    const holder = this.pools.find(pool => pool.name === facts.name)
    checkOrder(facts)
    if (holder) refuse({ code: 'pool-exists', kind: 'number', pool: facts.name, id: holder.id })
    this.ids.pool += 1
    const { revision, timeMs } = this.now
    const times = { createdMs: timeMs, updatedMs: timeMs, revision }
    const pool: NumberPool = { id: this.ids.pool, ...facts, ...times, details: null }
    this.pools.push(pool)
    return this.answer(pool)
  }

  update(command: Of<'number-pool.update'>): Result {
    const old = this.find(command.name)
    this.checkRevision(command.ifRevision, old.revision)
    this.checkRange(old, { ...old, ...command.set })
    const pool = edited(this.now, old, { ...old, ...command.set })
    this.pools = this.pools.map(other => (other.id === old.id ? pool : other))
    return this.answer(pool)
  }

  delete(command: Of<'number-pool.delete'>): Result {
    const pool = this.find(command.name)
    this.checkRevision(command.ifRevision, pool.revision)
    const numbers = this.figures(pool).allocated
    if (numbers > 0 && !command.withContents && pool.kind !== 'rt' && pool.kind !== 'rd')
      refuse({ code: 'pool-has-numbers', pool: pool.name, numbers })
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
    if (value === undefined) {
      const exhausted = { pool: pool.name, wanted: '1', free: '0' }
      return refuse({ code: 'pool-exhausted', kind: 'number', ...exhausted })
    }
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
      creatorId: this.now.userId,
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
    if (claim === undefined) {
      return refuse({ code: 'number-not-found', pool: pool.name, value: command.value })
    }
    this.checkRevision(command.ifRevision, claim.revision)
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
    const values = own.map(({ value }) => value).sort((a, b) => a - b)
    for (const value of [...values.slice(0, 1), ...values.slice(-1)])
      if (value < pool.rangeStart || value > pool.rangeEnd)
        refuse({ code: 'number-outside-pool', pool: pool.name, value: textOf(pool, value) })
    const other = this.pools
      .filter(one => one.kind === pool.kind && one.administrator === pool.administrator)
      .find(one => one.id !== pool.id && overlap(one, pool) && !overlap(one, old))
    if (other === undefined) return
    const ends = { first: textOf(other, other.rangeStart), last: textOf(other, other.rangeEnd) }
    refuse({ code: 'number-pools-overlap', pool: pool.name, other: other.name, ...ends })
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
    const { rangeStart, rangeEnd } = pool
    for (let number = rangeStart; number <= rangeEnd; number += 1) {
      if (textOf(pool, number) !== value) continue
      const claim = this.live(pool).find(one => one.value === number)
      if (claim === undefined) return number
      const holder = this.pools.find(other => other.id === claim.poolId)?.name
      const owner = claim.owner === null ? '' : ` (${claim.owner})`
      const text = `${pool.kind === 'vlan' ? 'VLAN ' : ''}${value}${claim.name === null ? '' : ` '${claim.name}'`} of pool ${holder}${owner}`
      const isShared = pool.kind === 'vlan' && claim.poolId !== pool.id
      return refuse({
        code: 'number-taken',
        pool: pool.name,
        value,
        holder: text,
        holderPoolId: claim.poolId,
        ...(isShared && { obstacle: 'same-domain' }),
      })
    }
    const ends = `${textOf(pool, rangeStart)} to ${textOf(pool, rangeEnd)}`
    const reason = `must be from ${ends}, in that spelling`
    return refuse({ code: 'invalid', field: 'value', value, reason })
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
    return pool ?? refuse({ code: 'pool-not-found', kind: 'number', pool: name })
  }

  private answer(pool: NumberPool): Result {
    return { type: 'number-pool', pool, figures: this.figures(pool) }
  }

  private checkRevision(expected: number | null, actual: number): void {
    if (expected !== null && expected !== actual)
      refuse({ code: 'revision-mismatch', expected, actual })
  }
}
