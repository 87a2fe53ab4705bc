// Turns who may use which pool into rules with ranges: one for each set of pools that some client may use.
import { RULES_MAX } from '../../../lib/index.js'
import { canKeepOut, type Workshop } from './carry-denials.js'
import { allOf, anyOf, type Condition, holdsFor, not, ORDINARY, STATIC } from './conditions.js'
import { type Draft, draftsOf } from './rule-list.js'
import { harms, isBar, type Setting, type Settings } from './settings.js'
import type { FileHost } from './static-addresses.js'

export type Pool = {
  /** The pieces that are left of its ranges, as `first-last`. */
  readonly spans: readonly string[]
  readonly settings: Settings
}
/** The fixed address of a host that is not known by its MAC, which becomes a range for it alone. */
export type Pin = Pool & { readonly host: FileHost; readonly when: Condition }
export type Admission = {
  /** Who gets an address of each pool that is not open to all, while it has free ones. */
  readonly clients: ReadonlyMap<Pool, Condition>
  /** A client whose first pool is full may get an address of the second. */
  readonly overflows: readonly (readonly [first: Pool, second: Pool])[]
}
/** The clients that may use just these pools. */
type Cell = { readonly when: Condition; readonly pools: readonly Pool[] }

/** @param all in the order in which the old server tries them */
export function carryPools(
  all: readonly Pool[],
  { pins, denied }: { readonly pins: readonly Pin[]; readonly denied: Condition },
  workshop: Workshop,
): Admission {
  const pools = all.filter(({ spans }) => spans.length > 0)
  const barsOf = ({ settings }: Pool) => [...settings].flatMap(([k, all]) => (isBar(k) ? all : []))
  const kept = new Set(pools.flatMap(barsOf).filter(({ when }) => canKeepOut(when, workshop)))
  const admitted = new Map(
    pools.map(pool => [pool, allOf(barsOf(pool).map(bar => !kept.has(bar) || not(bar.when)))]),
  )
  const cells = kept.size > 0 ? cellsOf(admitted, denied, workshop) : null
  const ofCells = cells && draftsOfCells(cells, admitted, workshop)
  const sayable = pins.slice(0, RULES_MAX + 1).flatMap(pin => {
    const matches = workshop.form.matchesOf(pin.when)
    return matches?.length
      ? { pin, drafts: draftsOf(pin.when, matches, { ranges: pin.spans }) }
      : []
  })
  const ofPins = pins.length > RULES_MAX ? [] : sayable.flatMap(({ drafts }) => drafts)
  const hasBoth = ofCells !== null && workshop.rules.add([...ofPins, ...ofCells])
  const hasCells = hasBoth || (ofCells !== null && workshop.rules.add(ofCells))
  const hasPins = ofPins.length > 0 && (hasBoth || (!hasCells && workshop.rules.add(ofPins)))
  const isLost = (bar: Setting) => !hasCells || !kept.has(bar)
  for (const { source } of pools.flatMap(barsOf).filter(isLost))
    workshop.lose(source, harms.restriction, 'some')

  const clients = new Map<Pool, Condition>(hasPins ? sayable.map(({ pin }) => [pin, pin.when]) : [])
  if (!hasCells || cells === null) return { clients, overflows: [] }
  let earlier = anyOf([...clients.values()])
  for (const [pool, when] of admitted) {
    if (when !== true && cells.some(cell => cell.pools[0] === pool))
      clients.set(pool, allOf([when, not(earlier)]))
    earlier = anyOf([earlier, when])
  }
  const overflows = cells.flatMap(({ pools: [first, ...others] }) =>
    first && clients.has(first) ? others.map(second => [first, second] as const) : [],
  )
  return { clients, overflows }
}

/** @returns null if there are too many */
function cellsOf(
  admitted: ReadonlyMap<Pool, Condition>,
  denied: Condition,
  { form }: Workshop,
): Cell[] | null {
  let cells: Cell[] = [{ when: not(denied), pools: [] }]
  for (const [pool, may] of admitted) {
    form.effort.steps -= cells.length * admitted.size
    cells = cells
      .flatMap(({ when, pools }) => [
        { when: allOf([when, may]), pools: [...pools, pool] },
        { when: allOf([when, not(may)]), pools },
      ])
      .filter(({ when }) => form.plainMatchesOf(when)?.length !== 0)
    if (cells.length > RULES_MAX + 1 || form.effort.steps < 0) return null
  }
  return cells
}

/** Larger sets come first, so no rule needs to say which pools its clients may not use. */
function draftsOfCells(
  cells: readonly Cell[],
  admitted: ReadonlyMap<Pool, Condition>,
  { form }: Workshop,
): Draft[] | null {
  const served = cells.filter(({ pools }) => pools.length > 0)
  const [hasOutsiders, used] = [served.length < cells.length, served.flatMap(({ pools }) => pools)]
  const hasClosed = new Set(used).size < admitted.size
  // The ranges that no rule names go to all others.
  const rest =
    !hasOutsiders &&
    !hasClosed &&
    served.find(
      ({ when, pools }) =>
        (served.length === 1 || holdsFor(when, ORDINARY)) &&
        pools.every(pool => used.indexOf(pool) === used.lastIndexOf(pool)),
    )
  const drafts: Draft[] = []
  for (const cell of served.toSorted((one, other) => other.pools.length - one.pools.length)) {
    if (cell === rest) continue
    const when = allOf(cell.pools.map(pool => admitted.get(pool) ?? false))
    const matches = form.plainMatchesOf(when)
    if (matches === null) return null
    drafts.push(...draftsOf(when, matches, { ranges: cell.pools.flatMap(({ spans }) => spans) }))
  }
  if (!hasClosed || !hasOutsiders) return drafts
  return [...drafts, ...draftsOf(not(STATIC), [{ static: false }], { deny: true })]
}
