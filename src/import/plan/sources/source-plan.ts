// The part of a plan that only a source's run has: which entries the source may change, which are missing, and which
// it removes.
import {
  type Allocation,
  type Cidr,
  cidrContains,
  formatAddress,
  formatCidr,
  holdersOf,
  type ImportCommand,
  isDhcpLease,
  parseAddress,
  type Reservation,
  type Span,
} from '../../../ledger/index.js'
import { type Clause, clause, type Sentence } from '../../clauses/clause.js'
import { OTHER_ROWS_MAX } from '../../limits.js'
import type { PackedRows } from '../../packed-rows.js'
import type { AddressItem, RangeItem, RowType } from '../../rows.js'
import { addressesOfRow } from '../addresses/kept-plan.js'
import type { KeptAddress } from '../addresses/mentions.js'
import { isReservedForCloud } from '../networks/cloud-networks.js'
import { cidrFrom, type NetworkPlanner } from '../networks/networks.js'
import type { VrfPlanner } from '../networks/vrfs.js'
import type { Holder, PlannedRow } from '../types.js'
import { refused, type Verdict, withFirstStep } from '../verdict.js'
import { entryName, rowOf, shownAs, spanOfEntry, stepOn } from './entry-rows.js'
import { type Matches, requireEnoughMatches } from './guards.js'
import { ListedPlaces } from './listed-places.js'
import { requireNoRenamedVrf } from './renamed-vrfs.js'
import { AddressSuccession } from './succession/address-succession.js'
import { nameKey } from './succession/host-identity.js'
import { NetworkSuccession } from './succession/network-succession.js'
import type { SourceEntry, SourceTerms } from './types.js'
import { UnlistedEntries } from './unlisted-entries.js'
import type { VpcPlacement } from './vpc-placement.js'

/** What an entry's row will say, and the step that comes with that. */
type Mark = { readonly entry: SourceEntry; readonly command: ImportCommand; readonly why: Clause }
/** How an entry counts for the guards. `stays`: it is not listed, but does not become missing either. */
type Fate = 'listed' | 'stays' | 'missing'

export class SourcePlan {
  readonly addressSuccession: AddressSuccession
  readonly networkSuccession: NetworkSuccession
  /** They may be in use, so those that are free get import reservations. */
  readonly refusedAddresses: KeptAddress[] = []
  readonly #listed: ListedPlaces
  readonly #unlisted: UnlistedEntries
  /** By `keyOf`, the marks that no row has taken yet. */
  readonly #marks = new Map<string, Mark>()
  /** The entries that go to other sources. */
  readonly #handedOver = new Set<string>()
  /** By the index of a row without an address, the entry that it names. */
  readonly #namedEntries = new Map<number, SourceEntry>()
  #rowsWithoutPlace: ReadonlyMap<string, number> = new Map()

  /** @param fileRows as they were read, before any VPC was refused */
  constructor(
    private readonly terms: SourceTerms,
    fileRows: PackedRows,
    readonly vpcs: VpcPlacement,
    private readonly networks: NetworkPlanner,
    vrfs: VrfPlanner,
  ) {
    this.#listed = new ListedPlaces(networks, vrfs, fileRows)
    this.#unlisted = new UnlistedEntries(terms, networks, this.#listed, vpcs)
    this.addressSuccession = new AddressSuccession(terms, networks, this.#listed)
    this.networkSuccession = new NetworkSuccession(networks, this.#listed, this.addressSuccession)
    networks.yieldsHold = held => held.sourceId === terms.id && !this.#listed.hasHolds
  }

  get isComplete(): boolean {
    return this.#unlisted.isComplete
  }

  /** Call it before any network is planned, because the rows are planned without what is removed. @throws ListingRefused */
  *match(): Generator<null> {
    yield* this.#listed.read()
    const matches: Matches = { owned: 0, listed: 0, newlyMissing: 0 }
    /** By the id of each of the source's networks, whether it remains. */
    const ownNetworks = new Map<number | null, boolean>()
    // A cloud's own addresses are a part of their subnet. They are neither counted nor reported apart from it.
    const isPart = ({ kind, stored }: SourceEntry): boolean =>
      kind === 'reservation' && stored.isCloud === true && ownNetworks.has(stored.networkId)
    const unsettled: SourceEntry[] = []
    for (const entry of this.terms.ownedEntries()) {
      yield null
      if (entry === null) continue
      if (entry.kind === 'network') ownNetworks.set(entry.stored.id, true)
      if (entry.kind === 'reservation' && entry.stored.isKept) this.#planKept(entry)
      else if (entry.kind === 'reservation' && this.#givesWayToVpc(entry.stored))
        this.#unlisted.remove(entry, clause('row-vpc-fits'))
      else if (!this.#isSettled(entry)) unsettled.push(entry)
      else {
        this.#clearMark(entry)
        if (!isPart(entry)) count(matches, 'listed')
      }
    }
    requireNoRenamedVrf(this.terms, this.networks.state, unsettled, this.#listed.vrfNames)
    yield* this.#pair(unsettled)
    const named = yield* this.#pinNamed(unsettled)
    /** The free parts of a refused VPC have one reason, and count as one entry. */
    const reasons = new Set<string | null>()
    for (const entry of unsettled) {
      yield null
      const { kind, stored } = entry
      const endsWithNetwork = kind === 'reservation' && !ownNetworks.get(stored.networkId)
      if (isPart(entry) && (endsWithNetwork || this.#listed.mayBeLeftOut(entry))) continue
      const fate = this.#decide(entry, named)
      if (kind === 'network') ownNetworks.set(stored.id, fate !== 'missing')
      const isFreePart = kind === 'reservation' && isReservedForCloud(stored.reason)
      if (isFreePart && reasons.has(stored.reason)) continue
      if (isFreePart) reasons.add(stored.reason)
      const isNews = this.#unlisted.isComplete && stored.missingSinceMs === undefined
      count(matches, fate === 'missing' && !isNews ? 'stays' : fate)
    }
    if (!this.terms.force) requireEnoughMatches(this.terms.name, matches)
  }

  /** Whether a row may change the entry. With `adopt`, this plans the adoption of an entry that the source can take. */
  claim(entry: SourceEntry): boolean {
    if (this.owns(entry.stored)) return !this.#handedOver.has(keyOfEntry(entry))
    if (!this.terms.adopt || !this.#mayAdopt(entry)) {
      this.terms.noteListed(entry)
      return false
    }
    const command = stepOn('source.adopt', entry)
    this.#marks.set(keyOfEntry(entry), { entry, command, why: clause('row-adopted') })
    return true
  }

  /** A range covers another owner's entry. If that owner drops it, the source takes it over, so that it is never free. */
  noteCovered(vrf: string, holder: Holder): void {
    if (holder.kind === 'allocation')
      this.terms.noteListed({ kind: 'allocation', vrf, stored: holder.allocation })
    if (holder.kind === 'reservation')
      this.terms.noteListed({ kind: 'reservation', vrf, stored: holder.reservation })
  }

  owns({ sourceId }: SourceEntry['stored']): boolean {
    return sourceId === this.terms.id
  }

  /** Why the row of a host cannot have the address of this allocation; null if it may be compared with it. */
  whyTaken(entry: SourceEntry & { kind: 'allocation' }, item: AddressItem): Sentence | null {
    const isHandedOver = this.#handedOver.size > 0 && this.#handedOver.has(keyOfEntry(entry))
    const isOwned = this.owns(entry.stored) && !isHandedOver
    const mayAdopt = !isOwned && this.terms.adopt && this.#mayAdopt(entry)
    const why = this.addressSuccession.whyTaken(entry, item, { isOwned, mayAdopt })
    if (!why) return null
    const source = this.owns(entry.stored) ? null : this.terms.ownerNameOf(entry)
    return source === null ? [why] : [why, clause('row-of-source', { source })]
  }

  /** The source's allocation that already is this piece of a range. */
  keepPiece(vrf: string, piece: Span, item: RangeItem): Allocation | null {
    const entry = this.addressSuccession.pieceAt(vrf, piece, item)
    if (entry !== null) this.#clearMark(entry)
    return entry?.stored ?? null
  }

  /** For a row that the reader has left out. @returns null if that is harmless */
  verdictOfSkipped(at: number): Verdict | null {
    const entry = this.#namedEntries.get(at)
    return entry ? refused(clause('row-names-entry', { entry: entryName(entry) })) : null
  }

  /** Passes on planned rows, and adds to each the mark of its entry. */
  *withMarks(vrf: string, planned: Iterable<PlannedRow>): Generator<PlannedRow> {
    for (const row of planned) {
      if (row.result === 'refused') this.#protectRefused(vrf, row)
      const mayHaveMark = this.#marks.size > 0 && row.result !== 'refused' && row.result !== 'add'
      const key = mayHaveMark ? keyOf(row.type, vrf, row.value) : ''
      const mark = this.#marks.get(key)
      this.#marks.delete(key)
      yield mark === undefined ? row : { ...row, ...withFirstStep(row, mark.command, mark.why) }
    }
  }

  /** The rows of the entries that have none in the listing. @returns the notes on the listing */
  *finish(): Generator<PlannedRow, Clause[]> {
    for (const { entry, command, why } of this.#marks.values())
      yield rowOf(entry, { result: 'change', reason: [why], step: { phase: 'source', command } })
    this.networkSuccession.finish()
    yield* this.addressSuccession.cleared.rows()
    for (const rest of this.addressSuccession.finish()) {
      const { family, first, last } = rest.stored
      const ends = { first: formatAddress(family, first), last: formatAddress(family, last) }
      yield this.#unlisted.restRow(rest, { type: 'source.remove-rest', vrf: rest.vrf, ...ends })
    }
    yield* this.#unlisted.rows(entry => this.#emptiesLater(entry))
    return this.#unlisted.isComplete ? [] : [clause('row-listing-incomplete')]
  }

  /** Whether the network has entries that move or give way, and no listed network around it could take them. */
  #emptiesLater(entry: SourceEntry): boolean {
    const { kind, vrf, stored } = entry
    if (kind !== 'network' || !this.addressSuccession.hasEntryIn(vrf, spanOfEntry(entry)))
      return false
    const hasOuterRow = this.#listed
      .networksAt(vrf, stored)
      .some(({ cidr }) => cidr.prefixLength < stored.prefixLength)
    // Listed hosts go to the parent before they are edited, so that an undo finds them as their steps left them.
    const hasHostsForParent =
      this.networks.enclosing(vrf, stored) !== null &&
      this.#listed.hasRowIn(vrf, spanOfEntry(entry))
    return !hasOuterRow && !hasHostsForParent
  }

  #protectRefused(vrf: string, row: PlannedRow): void {
    if (row.type === 'network') this.#unlisted.keepAround(vrf, cidrFrom(row.value))
    const takesAddresses = ['address', 'range', 'reservation'].includes(row.type)
    if (takesAddresses && this.refusedAddresses.length < OTHER_ROWS_MAX)
      this.refusedAddresses.push(...addressesOfRow(vrf, row))
    if (takesAddresses) this.#noteObstacle(vrf, row)
  }

  /**
   * An address that is reserved or lies in a range must stay taken whoever has it now. A refused host alone makes the
   * source no heir, because the entry there is another host, which its owner must still be able to move or rename.
   */
  #noteObstacle(vrf: string, { type, value }: PlannedRow): void {
    const address = parseAddress(value)
    if (address === null) return
    const span = { family: address.family, first: address.value, last: address.value }
    if (type !== 'reservation' && !this.#listed.hasRangeIn(vrf, span)) return
    const holder = this.networks.holderAt(vrf, span.family, span, null)
    if (holder !== undefined) this.noteCovered(vrf, holder)
  }

  /** An import reservation stands for a refused row. It gives way to that row by itself, and otherwise ends with it. */
  #planKept(entry: SourceEntry): void {
    const isNeeded = !this.isComplete || this.#listed.covers(entry.vrf, spanOfEntry(entry))
    if (!isNeeded) this.#unlisted.remove(entry, clause('row-no-longer-refused'))
  }

  #isSettled(entry: SourceEntry): boolean {
    const isListed = this.#listed.settle(entry) && !this.#isFormerHostAtRouter(entry)
    return isListed || this.#protectsRefusedVpc(entry)
  }

  /** A router keeps the name that a person gave it, but not that of a host which the source had at its address. */
  #isFormerHostAtRouter({ kind, vrf, stored }: SourceEntry): boolean {
    const hasName = kind === 'allocation' && stored.kind === 'address' && stored.hostname !== null
    if (!hasName || this.#listed.routersIn(vrf, stored).length === 0) return false
    return this.terms.authorsOf(stored).get('hostname') === 'source'
  }

  *#pair(unsettled: readonly SourceEntry[]): Generator<null> {
    if (unsettled.length === 0) return
    this.#rowsWithoutPlace = yield* this.#listed.rowsWithoutPlace()
    const isDue = (entry: SourceEntry): boolean => this.#unlisted.isDue(entry)
    const free: SourceEntry[] = []
    for (const entry of unsettled) {
      if (!this.#listed.mayBeLeftOut(entry) && this.terms.heirOf(entry) === null) free.push(entry)
      yield null
    }
    yield* this.networkSuccession.pair(free, isDue)
    // A line that was not read may still list a host at its old address.
    if (this.isComplete) yield* this.addressSuccession.pair(free, isDue)
  }

  /** Finds the entries that rows without an address name. Their networks must stay too, so this precedes all decisions. */
  *#pinNamed(unsettled: readonly SourceEntry[]): Generator<null, Set<SourceEntry>> {
    const named = new Set<SourceEntry>()
    if (this.#rowsWithoutPlace.size === 0) return named
    const succession = this.addressSuccession
    for (const entry of unsettled) {
      yield null
      const isResized = entry.kind === 'network' && this.networks.resized.has(entry.stored.id)
      if (isResized || succession.isMoving(entry) || succession.isPinned(entry)) continue
      const namedAt = this.#rowNaming(entry)
      if (namedAt === undefined) continue
      this.#namedEntries.set(namedAt, entry)
      succession.pin(entry)
      named.add(entry)
    }
    return named
  }

  /** Plans an entry that the listing does not plainly have at its place. */
  #decide(entry: SourceEntry, named: ReadonlySet<SourceEntry>): Fate {
    const { kind, vrf, stored } = entry
    const succession = this.addressSuccession
    if (kind === 'network' && this.networks.resized.has(stored.id)) {
      this.#clearMark(entry)
      return 'listed'
    }
    const isCovered = kind !== 'network' && this.#listed.covers(vrf, spanOfEntry(entry))
    // The listing of another site may have the same host names, so a host that leaves an address counts as missing.
    if (succession.isMoving(entry)) return isCovered ? 'listed' : 'missing'
    if (named.has(entry)) return 'stays'
    if (succession.isPinned(entry)) return isCovered ? 'listed' : 'stays'
    const isHost = kind === 'allocation' && stored.kind === 'address'
    if (isHost && !succession.isReplaced(entry)) {
      this.#clearMark(entry)
      return 'listed'
    }
    if (!isCovered && this.#listed.mayBeLeftOut(entry)) return 'stays'
    if (this.#handOver(entry)) return 'stays'
    const isBlock = kind === 'allocation' && stored.kind === 'block'
    if (kind !== 'network' && !isBlock && succession.isInTheWay(entry)) {
      succession.giveWay(entry)
      return 'listed'
    }
    this.#unlisted.plan(entry, kind === 'network' ? succession.whyNeeded(entry) : null)
    return 'missing'
  }

  /** A row that has the entry's name but no address is more likely a fault in a template than a removal. */
  #rowNaming({ kind, stored }: SourceEntry): number | undefined {
    const hostname = kind === 'allocation' ? stored.hostname : null
    const name = hostname ?? (kind === 'reservation' ? stored.reason : stored.description)
    return name ? this.#rowsWithoutPlace.get(nameKey(name)) : undefined
  }

  #handOver(entry: SourceEntry): boolean {
    const heir = this.#unlisted.isComplete ? this.terms.heirOf(entry) : null
    if (heir === null) return false
    const target = { kind: entry.kind, id: entry.stored.id, ifRevision: entry.stored.revision }
    const command = { type: 'source.hand-over', ...target, toSourceId: heir.id } as const
    const why = clause('row-handed-over', { source: heir.name })
    this.#handedOver.add(keyOfEntry(entry))
    this.#marks.set(keyOfEntry(entry), { entry, command, why })
    return true
  }

  #mayAdopt(entry: SourceEntry): boolean {
    if (this.terms.hasSource(entry.stored) || !this.#listed.has(entry)) return false
    if (entry.kind === 'reservation') return true
    const isLease = entry.kind === 'allocation' && isDhcpLease(entry.stored)
    return !isLease && holdersOf(entry.stored).length === 0
  }

  #clearMark(entry: SourceEntry): void {
    if (entry.stored.missingSinceMs === undefined) return
    const command = stepOn('source.mark-listed', entry)
    this.#marks.set(keyOfEntry(entry), { entry, command, why: clause('row-listed-again') })
  }

  /** Whether an earlier run has reserved it for a VPC that is still refused. */
  #protectsRefusedVpc({ kind, vrf, stored }: SourceEntry): boolean {
    if (kind !== 'reservation' || stored.isCloud || vrf !== this.vpcs.vrf) return false
    return this.vpcs.refused.some(({ cidr }) => cidrContains(cidr, stored))
  }

  /** Whether an earlier run has reserved it for a refused VPC, and a listed network now takes its place. */
  #givesWayToVpc(stored: Reservation): boolean {
    const { vrf, accepted } = this.vpcs
    const { state, refused } = this.networks
    if (stored.isCloud || accepted.length === 0 || stored.vrfId !== state.vrfIdOf(vrf)) return false
    if (refused.whyNotRemoved('reservation', stored.id) !== null) return false
    const entry = { kind: 'reservation', vrf, stored } as const
    if (this.#listed.has(entry)) return false
    const overlapping = accepted.filter(cidr => overlap(cidr, stored))
    if (!this.#protectsRefusedVpc(entry)) return overlapping.length > 0
    const isNew = (cidr: string): boolean =>
      state.network(vrf, cidr) === null && refused.whyNotMade(vrf, cidr) === null
    return overlapping.map(cidr => formatCidr(cidr)).some(isNew)
  }
}

function count(matches: Matches, fate: Fate): void {
  matches.owned++
  if (fate === 'listed') matches.listed++
  if (fate === 'missing') matches.newlyMissing++
}

function overlap(one: Cidr, other: Cidr): boolean {
  return cidrContains(one, other) || cidrContains(other, one)
}

function keyOf(type: RowType, vrf: string, value: string): string {
  return `${type} ${value} ${vrf}`
}

function keyOfEntry(entry: SourceEntry): string {
  const { type, value } = shownAs(entry)
  return keyOf(type, entry.vrf, value)
}
