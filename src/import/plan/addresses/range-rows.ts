// Plans the rows of ranges. A range is imported in pieces, around the gateway and the addresses that have their own rows.

import {
  type Address,
  type AddressRange,
  formatAddress,
  formatCidr,
  isImportedLease,
  networkRange,
  rangeContains,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import { ROWS_MAX } from '../../limits.js'
import { tooLarge } from '../../refusal.js'
import type { AddressItem, ItemRow, RangeItem } from '../../rows.js'
import { isScopeItem, rangeAround } from '../dhcp.js'
import type { Merger } from '../merger.js'
import { type EnclosingNetwork, type NetworkPlanner, rangeOfHolder } from '../networks/networks.js'
import { cutAroundOthers } from '../sources/succession/range-cuts.js'
import type { Holder, PlannedRow } from '../types.js'
import { plannedRow, refused, unchangedVerdict, type Verdict } from '../verdict.js'
import { type AddressIndex, ascending } from './address-index.js'
import type { AddressPlanner } from './addresses.js'
import { allocationVerdict, hasEnds, obstacleVerdict, overlapVerdict } from './existing.js'
import type { NamedRangePlanner } from './named-ranges.js'
import { nearlyFills, PlannedRanges, splitAroundHoles } from './ranges.js'

export class RangeRows {
  /** By VRF and family. */
  readonly #ranges = new Map<string, PlannedRanges>()
  /** The addresses cut out of ranges so far. Only ranges that overlap can have more than the file has rows. */
  #holeCount = 0
  private readonly networks: NetworkPlanner
  private readonly merger: Merger

  /** @param index has the addresses with rows of their own */
  constructor(
    private readonly addresses: AddressPlanner,
    private readonly index: AddressIndex,
    private readonly namedRanges: NamedRangePlanner,
  ) {
    this.networks = addresses.networks
    this.merger = addresses.merger
  }

  /** Whether one of the ranges planned so far has the address. */
  has(vrf: string, { family, value }: Address): boolean {
    const range = { first: value, last: value }
    return (this.#ranges.get(`${vrf} ${family}`)?.rowAt(range) ?? null) !== null
  }

  /** A DHCP scope that has leases or hosts in it, or had leases, is a named range. @returns null for any other row */
  planUsedScope(
    row: number,
    vrf: string,
    item: AddressItem | RangeItem,
    range: AddressRange,
    network: EnclosingNetwork | null,
  ): Verdict | null {
    if (network === null || !isScopeItem(item)) return null
    const [named] = 'known' in network ? this.networks.state.ranges(network.known, range) : []
    const holders = [...this.networks.holdersIn(vrf, network.cidr.family, range, network)]
    const [holder] = holders
    if (item.own && holder && hasEnds(holder, range)) return null
    const [first, last] = 'ip' in item ? [item.ip, item.ip] : [item.first, item.last]
    const asRange = { ...item, type: 'named-range', name: null, first, last } as const
    if (named?.tags.includes(IMPORTED_TAG) && rangeContains(named, range))
      return this.namedRanges.existing(vrf, asRange, network, named)
    const plan = () => this.namedRanges.plan(row, vrf, asRange, network)
    if (holder?.kind === 'allocation' && isImportedLease(holder.allocation)) return plan()
    const mayBeRange = !holder && !named && !('known' in network && network.known.pool)
    // A source can follow a run, but not a named range.
    const isFollowed = Boolean(this.merger.source)
    if (mayBeRange && !isFollowed && this.namedRanges.coversKept(vrf, asRange)) return plan()
    return item.own || item.type === 'address' ? null : rangeAround(holders, range, plan)
  }

  /** Splits the range around addresses that have their own rows. @returns one row per piece */
  *plan(
    wanted: ItemRow,
    vrf: string,
    item: RangeItem,
    network: EnclosingNetwork,
  ): Generator<PlannedRow> {
    const { family, value } = addressFrom(item.first)
    const range = { first: value, last: addressFrom(item.last).value }
    const fault = this.#whyRangeDoesNotFit(vrf, range, network)
    if (fault !== null) return yield plannedRow(wanted, refused(fault))
    // An existing run may have the gateway inside it.
    const holder = this.networks.holderAt(vrf, family, range, network)
    if (holder?.kind === (item.isHold ? 'hold' : 'allocation') && hasEnds(holder, range)) {
      const site = { vrf, network: network.cidr }
      if (family === 4 && isScopeItem(item) && !item.own)
        yield* this.addresses.dynamic.clear(wanted, vrf, range)
      return yield plannedRow(
        wanted,
        overlapVerdict(this.merger, site, holder, { family, ...range }, item),
      )
    }
    const ownPieces = splitAroundHoles(range, this.#holes(vrf, item, range, network))
    const cuts = this.merger.source
      ? ownPieces.map(piece => cutAroundOthers(this.networks, vrf, item, piece, network))
      : null
    const pieces = cuts?.flatMap(cut => cut.pieces) ?? ownPieces
    const skipped = cuts?.flatMap(cut => cut.others) ?? []
    for (const holder of skipped) this.merger.source?.noteCovered(vrf, holder)
    // A DHCP server skips an address that is in use, so its scope is in conflict only with a hold, which will end.
    const others = skipped.filter(({ kind }) => kind === 'hold' || !isScopeItem(item))
    for (const other of others) yield this.#obstacleRow(wanted, item, other)
    if (pieces.length + others.length === 0)
      yield plannedRow(
        wanted,
        unchangedVerdict(uncoded('all of its addresses have rows of their own')),
      )
    const isWhole =
      pieces.length === 1 && pieces[0]?.first === value && pieces[0].last === range.last
    const note = isWhole ? [] : [uncoded('without addresses that have rows of their own')]
    // A table may have meant the addresses that can be used.
    if (wanted.cells !== null && !isScopeItem(item) && nearlyFills(range, network.cidr))
      note.push(clause('row-fills', { cidr: formatCidr(network.cidr) }))
    for (const piece of pieces) {
      const first = formatAddress(family, piece.first)
      const last = formatAddress(family, piece.last)
      const part = { ...item, first, last }
      if (family === 4 && isScopeItem(item) && !item.own)
        yield* this.addresses.dynamic.clear(wanted, vrf, piece)
      const fields = { ...wanted, item: part, notes: [...wanted.notes, ...note] }
      yield plannedRow(fields, this.#planRangePiece(wanted.row, vrf, part, piece, network))
    }
  }

  #obstacleRow(wanted: ItemRow, item: RangeItem, holder: Holder): PlannedRow {
    const { family } = addressFrom(item.first)
    const range = rangeOfHolder(holder)
    const first = formatAddress(family, range.first)
    const last = formatAddress(family, range.last)
    return plannedRow(
      { ...wanted, item: { ...item, first, last } },
      obstacleVerdict(holder, family),
    )
  }

  /** @returns why the range does not fit in the network, or null if it does */
  #whyRangeDoesNotFit(vrf: string, range: AddressRange, network: EnclosingNetwork): Clause | null {
    const cidr = formatCidr(network.cidr)
    if (!rangeContains(networkRange(network.cidr), range)) return clause('row-leaves', { cidr })
    const blockRow = this.addresses.prefixes.blockAt(vrf, network.cidr, range)
    if (blockRow !== null) return uncoded(`some of it is in the block of row ${blockRow}`)
    const inside = this.networks.inside(vrf, network.cidr, range)
    return inside === null ? null : clause('row-holds-network', { cidr: formatCidr(inside.cidr) })
  }

  /** The addresses that the range must leave out: those with their own rows, and the gateway. */
  #holes(
    vrf: string,
    item: RangeItem,
    range: AddressRange,
    network: EnclosingNetwork,
  ): readonly bigint[] {
    const sorted = this.index.within(vrf, network.cidr.family, range)
    this.#holeCount += sorted.length
    if (this.#holeCount > ROWS_MAX) throw tooLarge('has too many ranges that overlap')
    const value = this.networks.gatewayOf(network)
    if (
      value === null ||
      (item.own && this.addresses.prefixes.gatewayMark(network, range).overGateway)
    )
      return sorted
    return sorted.includes(value) ? sorted : [...sorted, value].sort(ascending)
  }

  #planRangePiece(
    row: number,
    vrf: string,
    item: RangeItem,
    range: AddressRange,
    network: EnclosingNetwork,
  ): Verdict {
    const first = addressFrom(item.first)
    const key = `${vrf} ${first.family}`
    const ranges = this.#ranges.get(key) ?? new PlannedRanges()
    this.#ranges.set(key, ranges)
    const overlappingRow = ranges.take({ ...range, row })
    if (overlappingRow !== null) return refused(clause('row-overlaps-row', { row: overlappingRow }))
    const { source } = this.merger
    const site = { vrf, network: network.cidr }
    const stored = source?.keepPiece(vrf, { family: first.family, ...range }, item)
    if (stored) return allocationVerdict(this.merger, site, stored, item)
    const verdict = this.#planNewPiece(row, vrf, item, range, network)
    return source?.addressSuccession.place(vrf, item, verdict) ?? verdict
  }

  #planNewPiece(
    row: number,
    vrf: string,
    item: RangeItem,
    range: AddressRange,
    network: EnclosingNetwork,
  ): Verdict {
    const first = addressFrom(item.first)
    const asScope = this.planUsedScope(row, vrf, item, range, network)
    if (asScope !== null) return asScope
    const holder = this.networks.holderAt(vrf, first.family, range, network)
    const site = { vrf, network: network.cidr }
    const where = this.addresses.prefixes.gatewayMark(network, range)
    return holder === undefined
      ? this.addresses.holders.inNetwork(
          this.addresses.add(site, item, where),
          row,
          item,
          vrf,
          network.cidr,
        )
      : overlapVerdict(this.merger, site, holder, { ...first, ...range }, item)
  }
}
