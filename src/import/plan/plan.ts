// Compares a file's rows with the current state and decides what an import would do for each. Writes nothing.

import { DEFAULT_VRF_NAME } from '../../ledger/index.js'
import { clause, type Sentence } from '../clauses/clause.js'
import type { Mentioned } from '../completeness/mentioned.js'
import { OTHER_ROWS_MAX } from '../limits.js'
import type { PackedRows } from '../packed-rows.js'
import type { Item, ItemRow } from '../rows.js'
import { type KeptAddress, Mentions } from './addresses/mentions.js'
import { withRefusedLinks } from './addresses/nat.js'
import { keepEditedRows } from './edited-export.js'
import { separateReservedClouds } from './networks/cloud-vrfs.js'
import type { PlacedItem } from './networks/implied-networks.js'
import { RefusedNetworks } from './networks/refused-networks.js'
import { Planner } from './planner.js'
import type { SourcePlan } from './sources/source-plan.js'
import { placeVpcs } from './sources/vpc-placement.js'
import type { PlannedRow, PlanningState, PlanOptions } from './types.js'
import { UnreadValues } from './unread-values.js'

const defaultOptions: PlanOptions = { vrf: DEFAULT_VRF_NAME, existing: 'fill' }

/** Planned first, in this order, as other rows depend on them regardless of their position in the file. */
const earlyTypes: readonly Item['type'][] = [
  'tag',
  'vrf',
  'pool',
  'number',
  'network',
  'ip-pool',
  'region',
  'block',
  'zone',
]

type Keeping = { readonly mentioned: readonly Mentioned[]; found: readonly KeptAddress[] }

/**
 * Yields rows in file order, with implicitly created objects inserted where first needed. To save memory, it remembers
 * only the row index of each address. Yields null during the early passes, so that other work can run.
 * @param notes gets the notes on the file as a whole, after the last row
 * @param siteNames gets the sites that the file names
 * @param keeping its `found` then gets the mentioned addresses that could be handed out
 */
export function* makePlan(
  fileRows: PackedRows,
  state: PlanningState,
  options: PlanOptions = defaultOptions,
  notes: Sentence[] = [],
  refusedNetworks = new RefusedNetworks(),
  keeping: Keeping = { mentioned: [], found: [] },
  siteNames = new Set<string>(),
): Generator<PlannedRow | null> {
  const { vrf, source } = options
  const vpcs =
    source && (yield* placeVpcs(fileRows, state, { vrf, sourceId: source.id }, refusedNetworks))
  const wanted = yield* keepEditedRows(fileRows, state, vrf)
  const rows = vpcs?.rows ?? (yield* separateReservedClouds(wanted, state, vrf))
  const planner = new Planner(rows, state, options, refusedNetworks, siteNames)
  const mentions = new Mentions(planner.addresses, keeping.mentioned)
  const unreadValues = new UnreadValues()
  const finishRows = (row: ItemRow, planned: Iterable<PlannedRow>): Iterable<PlannedRow> => {
    // A source reserves no address that the text of a row mentions, because a later listing may describe it otherwise.
    const finished =
      planner.source?.withMarks(vrfOf(row), planned) ?? mentions.watch(row, vrfOf(row), planned)
    return withRefusedLinks(unreadValues.watch(row, finished))
  }
  const vrfOf = ({ item }: ItemRow) => planner.vrfs.nameHere('vrf' in item ? item.vrf : null)
  const plannedEarly = new Map<number, readonly PlannedRow[]>()
  yield* planner.vrfs.list(rows)
  for (const type of earlyTypes) {
    if (type === 'network') yield* planner.joinNetworkRows()
    if (type === 'network' && source && vpcs) yield* planner.beginSource(source, fileRows, vpcs)
    for (const [at, row] of rows.ofType(type)) {
      if (row.item.type === 'zone' && row.item.networks === null) yield* planner.beginZoneFile(row)
      plannedEarly.set(at, [...planner.plan(at, row)])
      yield null
    }
  }
  yield* planner.planImplied()
  yield* planner.beginSite()
  for (const [at, row] of planner.late.giveToZones())
    plannedEarly.set(at, [...(plannedEarly.get(at) ?? []), row])
  // Indexing the addresses first is only needed if the file has ranges.
  const [range] = rows.ofType('range')
  for (const [at, row] of range === undefined ? [] : rows.ofType('address', 'reservation')) {
    const item = row.item as PlacedItem
    planner.addresses.indexEarly(at, planner.vrfs.nameHere(item.vrf), item)
    yield null
  }
  for (const [at, row] of rows.all()) {
    // A row without an item already has its result: the parser refused or skipped it.
    if (!('item' in row)) {
      const reason = vpcs?.reasons.get(at) ?? row.reason
      yield { changes: [], step: null, ...row, reason, ...planner.source?.verdictOfSkipped(at) }
      continue
    }
    const isEarly = earlyTypes.includes(row.item.type)
    if (!isEarly) yield* plannedEarly.get(at) ?? []
    const planned = isEarly ? (plannedEarly.get(at) ?? []) : planner.plan(at, row)
    yield* finishRows(row, planned)
    // A row that waits yields nothing.
    if ('natInside' in row.item) yield null
  }
  for (const [row, planned] of planner.planWaiting()) yield* finishRows(row, planned)
  for (const note of yield* planner.finish()) notes.push([note])
  notes.push(...unreadValues.notes)
  if (planner.source !== null) {
    keeping.found = yield* keptBySource(planner.source, mentions, planner.vrfs.nameHere(null))
    return
  }
  keeping.found = yield* mentions.finish(planner.vrfs.nameHere(null))
  notes.push(...mentions.notes)
  if (mentions.isCut) notes.push([clause('row-too-many-mentions', { max: OTHER_ROWS_MAX })])
}

/** The addresses of refused rows, and, if lines could not be read, all that the listing mentions. */
function* keptBySource(
  source: SourcePlan,
  mentions: Mentions,
  defaultVrf: string,
): Generator<null, KeptAddress[]> {
  if (source.isComplete) return source.refusedAddresses
  const finding = mentions.finish(defaultVrf)
  // The named ranges are left out, because a later run could not remove them.
  for (let next = finding.next(); ; next = finding.next()) {
    if (next.done) return [...source.refusedAddresses, ...next.value]
    yield null
  }
}
