// Plans a file's numbers and number pools.
import { isReservedNumber, type NumberKind, type RouteFormat } from '../../ledger/index.js'
import type { ItemRow, NumberItem, PoolItem } from '../rows.js'
import { detailsOf } from './details.js'
import type { NumberPoolView, PlannedRow, State } from './types.js'
import { add, plannedRow, refused, same, type Verdict } from './verdict.js'

const poolBase = { type: 'pool', description: null, administrator: null, format: null } as const
/**
 * Default pools for numbers outside any pool. Route targets and distinguishers have none, as their pools depend on the
 * administrator field.
 */
const defaultPools: { readonly [Kind in NumberKind]?: PoolItem } = {
  vlan: { ...poolBase, name: 'vlans', kind: 'vlan', first: 1, last: 4094 },
  asn: { ...poolBase, name: 'asns', kind: 'asn', first: 1, last: 2 ** 32 - 1 },
}

export class NumberPlan {
  readonly #state: State
  /** Names of the pools this import creates. */
  readonly #pools = new Set<string>()
  /** Kind and value → the first row with that number. */
  readonly #seen = new Map<string, number>()

  constructor(state: State) {
    this.#state = state
  }

  pool(item: PoolItem): Verdict {
    if (this.#pools.has(item.name)) return same('the file has it twice')
    const known = this.#state.numbers(item.kind).some(({ pool }) => pool === item.name)
    if (known) return same()
    this.#pools.add(item.name)
    const { name, description, kind, administrator, first, last } = item
    const command = {
      type: 'number-pool.create' as const,
      name,
      description,
      kind,
      administrator,
      format: item.format as RouteFormat | null,
      rangeStart: first,
      rangeEnd: last,
      ...detailsOf(item),
    }
    return add({ phase: 'network', command })
  }

  /** @returns the planned row, preceded by one for its pool if that must be created */
  number(wanted: ItemRow, item: NumberItem): PlannedRow[] {
    const { kind, value, name: numberName, description, owner } = item
    // Each VLAN group has its own ids; other numbers are unique across pools.
    const isPerPool = kind === 'vlan' && !!item.pool
    const key = isPerPool ? `${kind} ${value} ${item.pool}` : `${kind} ${value}`
    const seen = this.#seen.get(key)
    if (seen !== undefined) return [plannedRow(wanted, refused(`row ${seen} has the same number`))]
    this.#seen.set(key, wanted.row)
    const number = Number(value.slice(value.lastIndexOf(':') + 1))
    const pool = this.#poolOf(item, number)
    if (pool?.isAllocated(number))
      return [plannedRow(wanted, same(`pool ${pool.pool} has given it out`))]
    if (isReservedNumber({ kind }, number))
      return [plannedRow(wanted, refused('it is a reserved AS number, which nobody may use'))]
    // A value must be unique across all pools of its kind.
    const hasAllocatedIt = (one: NumberPoolView) =>
      one.isAllocated(number) && one.text(number) === value
    const other = this.#state.numbers(kind).find(hasAllocatedIt)
    if (other !== undefined && !isPerPool)
      return [plannedRow(wanted, refused(`pool ${other.pool} has given it out`))]
    const defaultPool = defaultPools[kind]
    const name = item.pool ?? pool?.pool ?? defaultPool?.name ?? ''
    const step = {
      phase: 'number',
      command: {
        type: 'number.allocate' as const,
        pool: name,
        value,
        description,
        owner,
        ...(numberName === null ? {} : { name: numberName }),
        ...detailsOf(item),
      },
    } as const
    const row = plannedRow(wanted, add(step))
    if (pool !== undefined || this.#pools.has(name)) return [row]
    if (defaultPool === undefined || this.#state.numbers(kind).some(({ pool }) => pool === name))
      return [plannedRow(wanted, refused(`no pool covers the number ${value}`))]
    // VLAN ids are unique per layer-2 domain, which a pool stores as its `administrator`. So each VLAN group gets its
    // own domain.
    const isGroup = isPerPool && name !== defaultPool.name
    const newPool = { ...defaultPool, name, administrator: isGroup ? name : null }
    const poolVerdict = this.pool(newPool)
    const poolRow = { ...wanted, item: newPool, notes: [], cells: null }
    const reason = 'there is no pool for these numbers yet'
    return [plannedRow(poolRow, { ...poolVerdict, reason }), row]
  }

  #poolOf({ kind, pool: name, value }: NumberItem, number: number): NumberPoolView | undefined {
    const pools = this.#state.numbers(kind)
    if (name) return pools.find(({ pool }) => pool === name)
    const coveringPools = pools.filter(
      one => one.first <= number && number <= one.last && one.text(number) === value,
    )
    const defaultName = defaultPools[kind]?.name
    return (
      coveringPools.find(one => one.pool === defaultName && one.isAllocated(number)) ??
      coveringPools[0]
    )
  }
}
