// Plans the import of a file's numbers and number pools.

import { numberEntry, poolEntry } from '../../export/index.js'
import {
  type Details,
  holdersOf,
  isReservedNumber,
  type NumberClaim,
  type NumberKind,
  numberKinds,
  type RouteFormat,
  type VlanLink,
  VNI_MAX,
} from '../../ledger/index.js'
import {
  type HiddenPool,
  hiddenMarker,
  hiddenVlanPool,
  isMarkedHidden,
  qualifiedPoolName,
  tagValue,
} from '../../lib/index.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { ItemRow, NetworkItem, NumberItem, PoolItem } from '../rows.js'
import { type HolderPlanner, heldByOther } from './addresses/holders.js'
import { detailsOf } from './details.js'
import { entryFields } from './entry-fields.js'
import type { Labels } from './labels.js'
import type { Merger } from './merger.js'
import type { NumberPoolView, PlannedRow, PlanningState } from './types.js'
import { addVerdict, plannedRow, refused, unchangedVerdict, type Verdict } from './verdict.js'

const poolBase = { type: 'pool', description: null, administrator: null, format: null } as const
/**
 * Default pools for numbers outside any pool. Route targets and distinguishers have none, as their pools depend on the
 * administrator field: the 65000 of `65000:100`.
 */
const defaultPools: { readonly [Kind in NumberKind]?: PoolItem } = {
  vlan: { ...poolBase, name: 'vlans', kind: 'vlan', first: 1, last: 4094 },
  asn: { ...poolBase, name: 'asns', kind: 'asn', first: 1, last: 2 ** 32 - 1 },
  vni: { ...poolBase, name: 'vnis', kind: 'vni', first: 1, last: VNI_MAX },
}

export class NumberPlan {
  readonly #state: PlanningState
  /** Names of the pools this import creates. */
  readonly #newPoolNames = new Set<string>()
  /** Kind and value → the first row with that number. */
  readonly #firstRowByNumber = new Map<string, number>()
  /** Number and pool → a VLAN that this import creates. */
  readonly #newVlans = new Map<string, NumberItem>()
  /** The file's name of a NetBox's group → the name of its pool here. */
  readonly #groupNames = new Map<string, string>()

  constructor(
    readonly merger: Merger,
    readonly holders: HolderPlanner,
    readonly labels: Labels,
  ) {
    this.#state = merger.state
  }

  pool(wanted: PoolItem): Verdict {
    const item = wanted.slug === undefined ? wanted : this.#asGroup(wanted, wanted.slug)
    const repeated = this.merger.repeated(entryFields.pool, `pool ${item.name}`, item)
    if (repeated !== null) return repeated
    const known = this.#poolNamed(item.name)?.stored
    if (known !== undefined) {
      const target = { type: 'number-pool.update', name: known.name, ifRevision: null } as const
      return this.merger.verdict(entryFields.pool, poolEntry(known), item, {
        step:
          known.kind === item.kind ? set => ({ phase: 'vrf', command: { ...target, set } }) : null,
      })
    }
    if (item.name === '') return refused(uncoded('it has no name'))
    this.#newPoolNames.add(item.name)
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
    // Pools are created in the same phase as VRFs, before any number is allocated.
    return addVerdict({ phase: 'vrf', command })
  }

  /** @returns the planned row, preceded by one for its pool if that must be created */
  number(fileRow: ItemRow, wanted: NumberItem): PlannedRow[] {
    const item = { ...wanted, pool: this.#nameHere(wanted.pool, Number(wanted.value)) }
    const { kind, value, name: numberName, description, owner } = item
    // Each VLAN group has its own ids; other numbers are unique across pools.
    const isPerPool = kind === 'vlan' && !!item.pool
    const key = isPerPool ? `${kind} ${value} ${item.pool}` : `${kind} ${value}`
    const earlierRow = this.#firstRowByNumber.get(key)
    if (earlierRow !== undefined)
      return [plannedRow(fileRow, refused(uncoded(`row ${earlierRow} has the same number`)))]
    this.#firstRowByNumber.set(key, fileRow.row)
    const number = Number(value.slice(value.lastIndexOf(':') + 1))
    const pool = this.#poolOf(item, number)
    if (pool?.stored.format != null && pool.text(number) !== value)
      return [plannedRow(fileRow, refused(uncoded(`no pool covers the number ${value}`)))]
    const claim = pool?.isAllocated(number) ? pool.claim(number) : null
    if (pool && claim) return [plannedRow(fileRow, this.#existing(pool, claim, item))]
    // Not left to the ledger, as the row would still make a pool.
    if (isReservedNumber({ kind }, number))
      return [
        plannedRow(fileRow, refused(uncoded('it is a reserved AS number, which nobody may use'))),
      ]
    // A value must be unique across all pools of its kind.
    const hasAllocatedIt = (one: NumberPoolView) =>
      one.isAllocated(number) && one.text(number) === value
    const otherPool = this.#state.numbers(kind).find(hasAllocatedIt)
    if (otherPool !== undefined && !isPerPool)
      return [plannedRow(fileRow, refused(clause('row-given-out', { pool: otherPool.pool })))]
    const defaultPool = item.hiddenPool ? hiddenPoolItem(item.hiddenPool) : defaultPools[kind]
    const name = item.pool ?? pool?.pool ?? defaultPool?.name ?? ''
    const holder = item.holders?.[0]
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
        ...(holder && { holder }),
      },
    } as const
    const row = plannedRow(
      fileRow,
      this.holders.added(addVerdict(step), fileRow.row, item, { pool: name }),
    )
    if (row.step === null) return [row]
    if (kind === 'vlan' && !this.#newVlans.has(`${number} ${name}`))
      this.#newVlans.set(`${number} ${name}`, item)
    if (pool !== undefined || this.#newPoolNames.has(name)) return [row]
    if (defaultPool === undefined || this.#poolNamed(name) !== undefined)
      return [plannedRow(fileRow, refused(uncoded(`no pool covers the number ${value}`)))]
    // VLAN ids are unique per layer-2 domain, which a pool stores as its `administrator`. So each VLAN group gets its
    // own domain.
    const isGroup = isPerPool && name !== defaultPool.name
    const newPool = { ...defaultPool, name, ...(isGroup && { administrator: name }) }
    const poolVerdict = this.pool(newPool)
    const poolRow = { ...fileRow, item: newPool, notes: [], cells: null }
    const reason = [clause('row-new-pool')]
    return [plannedRow(poolRow, { ...poolVerdict, reason }), row]
  }

  #existing(view: NumberPoolView, claim: NumberClaim, item: NumberItem): Verdict {
    const target = { pool: view.pool, value: view.text(claim.value), ifRevision: null }
    const verdict =
      heldByOther(item, holdersOf(claim)) ??
      this.merger.repeated(entryFields.number, `number ${claim.id}`, item) ??
      this.merger.verdict(entryFields.number, numberEntry(view.stored, claim), item, {
        step: set => ({ phase: 'number', command: { type: 'number.update', ...target, set } }),
      })
    return verdict.result === 'same'
      ? unchangedVerdict(clause('row-given-out', { pool: view.pool }))
      : verdict
  }

  /** A name is unique among the pools of all kinds. */
  #poolNamed(name: string): NumberPoolView | undefined {
    return numberKinds.names.flatMap(kind =>
      this.#state.numbers(kind).filter(({ pool }) => pool === name),
    )[0]
  }

  /** The VLAN that the row names, if it is there or this import creates it. Call it after all numbers are planned. */
  linkOf({ vlanId: number, vlan: wanted }: NetworkItem): VlanLink {
    if (number === null || wanted === undefined) return {}
    const named = this.#nameHere(wanted.pool, number)
    const view = this.#poolOf({ kind: 'vlan', pool: named, value: String(number) }, number)
    const pool = named ?? view?.pool ?? defaultPools.vlan?.name ?? ''
    const claim = view?.claim(number)
    const found = claim
      ? { name: claim.name, tags: claim.details?.tags }
      : this.#newVlans.get(`${number} ${pool}`)
    if (found === undefined || (wanted.name ?? found.name) !== found.name) return {}
    const site = siteOf(found)
    const isThere = (name: string | null): boolean => this.labels.isSameSite(name, site)
    return wanted.sites?.some(isThere) === false ? {} : { vlan: { pool, number } }
  }

  /** The group under the name of its pool, or else under a name that no pool has. */
  #asGroup(item: PoolItem, slug: string): PoolItem {
    const { kind, title } = item
    const isIt = ({ pool, details }: NumberPoolView) =>
      // Earlier releases imported a group as a pool of its name, without details.
      details === null
        ? pool === title
        : (details.customFields.slug ?? pool) === slug &&
          siteOf(details) === siteOf(item) &&
          !isMarkedHidden(details.customFields)
    const isTaken = this.#newPoolNames.has(item.name) || this.#poolNamed(item.name) !== undefined
    const name =
      this.#state.numbers(kind).find(isIt)?.pool ??
      (isTaken ? qualifiedPoolName(item.name, siteOf(item), kind) : item.name)
    this.#groupNames.set(item.name, name)
    const customFields = { ...item.customFields, ...(name !== slug && { slug }) }
    return { ...item, name, administrator: item.administrator && name, customFields }
  }

  /** A site's VLAN may be in the pool of those without one: earlier imports put it there, and its site can change. */
  #nameHere(name: string | null | undefined, number: number): string | null {
    if (!name) return null
    const siteless = hiddenVlanPool().name
    const details = this.#state
      .numbers('vlan')
      .find(({ pool }) => pool === siteless)
      ?.claim(number)?.details
    return (
      this.#groupNames.get(name) ??
      (details && hiddenVlanPool(siteOf(details)).name === name ? siteless : name)
    )
  }

  #poolOf(
    { kind, pool: name, value }: Pick<NumberItem, 'kind' | 'pool' | 'value'>,
    number: number,
  ): NumberPoolView | undefined {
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

function hiddenPoolItem({ rangeStart: first, rangeEnd: last, ...pool }: HiddenPool): PoolItem {
  return { ...poolBase, ...pool, first, last, customFields: hiddenMarker }
}

function siteOf({ tags = [] }: { readonly tags?: Details['tags'] | undefined }): string | null {
  return tagValue(tags, 'site')
}
