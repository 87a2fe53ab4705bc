// Decides which addresses, ranges and reservations of a source move or give way to its rows. They are hidden from the
// planner of addresses, so that those rows are planned as additions. `place` then turns each such addition into a step
// that also ends or moves what was there.
import {
  type Allocation,
  addressBits,
  type Clearing,
  claimText,
  holdersOf,
  isDhcpLease,
  isImportedLease,
  isImportedScope,
  isPlaceholder,
  isShared,
  type MoveStep,
  type Span,
  spanOfCreation,
} from '../../../../ledger/index.js'
import { type Clause, clause, isClause } from '../../../clauses/clause.js'
import type { AddressItem, Item, RangeItem } from '../../../rows.js'
import { takenAs } from '../../addresses/overlaps.js'
import { withoutRanges } from '../../addresses/ranges.js'
import { isScopeItem } from '../../dhcp.js'
import type { NetworkPlanner } from '../../networks/networks.js'
import { refused, type Verdict } from '../../verdict.js'
import { entryName, spanOfEntry } from '../entry-rows.js'
import type { ListedPlaces } from '../listed-places.js'
import { SpanIndex } from '../span-index.js'
import type { SourceEntry, SourceTerms } from '../types.js'
import { ClearedAddresses } from './cleared-addresses.js'
import { isAnotherHost, isOtherDevice, likenessOf } from './host-identity.js'
import { type Move, pairHosts, placeKey, placeOfHost, rankMoves } from './host-pairs.js'
import { withInheritedTags } from './network-pairs.js'
import { staleTagsOf, withoutFormerFields } from './renamed-hosts.js'

type AllocationEntry = Extract<SourceEntry, { kind: 'allocation' }>
/** An entry that gives way, and the spans of the steps that take its addresses. */
type Yielding = { readonly entry: SourceEntry; readonly taken: Span[] }
type PlannedMove = Move & { readonly keepsPlace: boolean; isPlanned: boolean }
type Ownership = { readonly isOwned: boolean; readonly mayAdopt: boolean }
/** Plans a row as an edit of the allocation. */
type Compare = (stored: Allocation) => Verdict

const ENTRIES_NAMED_MAX = 3
const HOLDS_MAX = 1000

export class AddressSuccession {
  readonly cleared: ClearedAddresses
  /** By the `placeKey` of the destination. */
  readonly #moves = new Map<string, PlannedMove>()
  readonly #movingIds = new Set<number>()
  /** By the `placeKey` of the destination, why a host cannot move there. */
  readonly #blocked = new Map<string, Clause>()
  /** The hosts that must keep their addresses, because their own rows are refused. */
  readonly #pinnedIds = new Set<number>()
  readonly #pinned = new SpanIndex<AllocationEntry>()
  readonly #yielding = new SpanIndex<Yielding>()
  readonly #ranges: Yielding[] = []

  constructor(
    private readonly terms: SourceTerms,
    private readonly networks: NetworkPlanner,
    private readonly listed: ListedPlaces,
  ) {
    this.cleared = new ClearedAddresses(listed, networks)
  }

  /** @param entries those that the listing does not plainly have at their places */
  *pair(entries: readonly SourceEntry[], isDue: (entry: SourceEntry) => boolean): Generator<null> {
    const hosts = entries.filter(mayMove)
    if (hosts.length === 0) return
    const moves = yield* pairHosts(hosts, yield* this.listed.unsettledHostRows())
    const ownPlaces = new Set(hosts.map(placeOfHost))
    for (const [place, move] of moves) {
      if (!ownPlaces.has(place) && this.#hasArrived(move)) moves.delete(place)
      yield null
    }
    this.#blockMoves(moves)
    rankMoves(moves)
    for (const [place, move] of moves) {
      const entry = entryOf(move)
      const keepsPlace = !isDue(entry) || this.isInTheWay(entry)
      this.#moves.set(place, { ...move, keepsPlace, isPlanned: false })
      this.#movingIds.add(move.stored.id)
      this.giveWay(entry)
      yield null
    }
  }

  isMoving({ kind, stored }: SourceEntry): boolean {
    return kind === 'allocation' && this.#movingIds.has(stored.id)
  }

  isPinned({ kind, stored }: SourceEntry): boolean {
    return kind === 'allocation' && this.#pinnedIds.has(stored.id)
  }

  pin(entry: SourceEntry): void {
    if (entry.kind !== 'allocation') return
    this.#pinnedIds.add(entry.stored.id)
    this.#pinned.add(entry.vrf, entry.stored, entry)
  }

  /** Why the network is still needed by a host that cannot leave it; null if there is none. */
  whyNeeded(network: Extract<SourceEntry, { kind: 'network' }>): Clause | null {
    const { vrf, stored: outer } = network
    const isAdoptedBySubnet = ({ family, first }: Allocation): boolean =>
      this.listed
        .networksAt(vrf, { family, first, prefixLength: addressBits(family) })
        .some(({ cidr }) => cidr.prefixLength > outer.prefixLength)
    const host = this.#pinned
      .overlapping(vrf, spanOfEntry(network))
      .find(({ stored }) => stored.networkId === outer.id && !isAdoptedBySubnet(stored))
    return host ? clause('row-host-cannot-leave', { host: entryName(host) }) : null
  }

  /** Whether the row at the host's address describes another one, so that nothing may carry over. */
  isReplaced(entry: AllocationEntry): boolean {
    const { vrf, stored } = entry
    const address = { family: stored.family, value: stored.first }
    const row = this.listed.hostAt(vrf, address)
    if (row === null || isPlaceholder(stored)) return true
    // Another source still lists the host under its present name.
    if (isAnotherHost(stored, row) && this.terms.heirOf(entry) !== null) return true
    const place = placeKey(vrf, address)
    return this.#moves.has(place) || this.#blocked.has(place) || likenessOf(stored, row) === 'other'
  }

  /** Whether a row or the edge of a new network needs an address of the entry. */
  isInTheWay(entry: SourceEntry): boolean {
    return this.listed.covers(entry.vrf, spanOfEntry(entry)) || this.cleared.hasEdgeIn(entry)
  }

  giveWay(entry: SourceEntry): void {
    const yielding = { entry, taken: this.cleared.takeFrom(entry) }
    const { released, cancelled } = this.networks
    const hidden = entry.kind === 'allocation' ? released : cancelled
    hidden.add(entry.stored.id)
    this.#yielding.add(entry.vrf, spanOfEntry(entry), yielding)
    if (entry.kind === 'allocation' && entry.stored.kind === 'run') this.#ranges.push(yielding)
  }

  /** The hidden allocation that already is this piece of a range, and therefore stays. */
  pieceAt(vrf: string, piece: Span, { hostname }: RangeItem): AllocationEntry | null {
    const [found] = this.#yielding.overlapping(vrf, piece)
    if (found?.entry.kind !== 'allocation') return null
    const { stored } = found.entry
    const hasEnds = stored.first === piece.first && stored.last === piece.last
    const isHost =
      stored.kind === 'address' &&
      (Boolean(stored.details?.mac) || stored.hostname !== hostname || this.isMoving(found.entry))
    return hasEnds && !isHost ? found.entry : null
  }

  /** Why a row cannot have the address of an allocation that stays; null if it may be compared with it. */
  whyTaken(
    entry: AllocationEntry,
    item: AddressItem,
    { isOwned, mayAdopt }: Ownership,
  ): Clause | null {
    const { stored } = entry
    const blocked = this.#blocked.size === 0 ? null : this.#blocked.get(placeOfHost(entry))
    if (blocked) return blocked
    if (this.isPinned(entry)) return clause('row-host-cannot-leave', { host: entryName(entry) })
    const isInScope = isImportedScope(stored) && !isScopeItem(item)
    const hasOtherMac = !mayAdopt && item.mac !== null && isOtherDevice(stored, item.mac)
    if (isOwned || !(isInScope || hasOtherMac || isAnotherHost(stored, item))) return null
    // A source that adopts an allocation takes it as the row's host, unless its MAC address says otherwise.
    if (mayAdopt && likenessOf(stored, item) === 'renamed') return null
    return clause('row-other-host', { host: entryName(entry) })
  }

  /** A row without any tag counts as one whose key was removed, so its host keeps them. */
  staleTagsOf(stored: Allocation, item: AddressItem): readonly string[] {
    if (item.tags.length === 0) return []
    return staleTagsOf(stored.tags, item, () => this.terms.authorsOf(stored))
  }

  /** @param verdict that of a row which edits the source's own allocation */
  afterRename(verdict: Verdict, stored: Allocation, item: AddressItem): Verdict {
    // An allocation without a name or MAC address may have been a piece of a range.
    const isNamedNow = !stored.hostname && !stored.details?.mac && item.hostname !== null
    if (!isNamedNow && likenessOf(stored, item) !== 'renamed') return verdict
    return withoutFormerFields(verdict, stored, item, this.terms.authorsOf(stored))
  }

  /** Completes the verdict of a row that adds an address, a range or a reservation. */
  place(vrf: string, item: Item, verdict: Verdict, compare?: Compare): Verdict {
    const { step } = verdict
    const creation = step?.command
    const isCreation =
      creation?.type === 'allocation.create' || creation?.type === 'reservation.add'
    if (this.terms.id === null || step === null || !isCreation) return verdict
    const span = spanOfCreation(creation)
    if (span === null) return verdict
    const host = item.type === 'address' && !isScopeItem(item) ? item : null
    const place = placeKey(vrf, { family: span.family, value: span.first })
    if (host) this.cleared.noteAllocated(place)
    const blocked = host && this.#blocked.get(place)
    if (blocked) return refused(blocked)
    const yielding = this.#yielding.overlapping(vrf, span)
    const isAllocated = host && yielding.some(({ entry }) => entry.kind === 'allocation')
    const holds = isAllocated ? [] : this.#ownHoldsIn(vrf, span)
    const [held] = holds
    // The hold protects a released address from other hosts.
    if (host && held && likenessOf(held, host) !== 'same') return refused(takenAs.hold)
    const move = host && this.#moves.get(place)
    const returning = host && !move && held && mayReturn(held, this.terms.nowMs) ? held : null
    if (!move && holds.length + yielding.length === 0) return verdict
    const former = move ? move.stored : returning
    const edited = former && compare?.(former)
    if (edited?.result === 'refused') return edited
    for (const { taken } of yielding) taken.push(span)
    const entries = yielding.map(({ entry }) => entry)
    const clearing = clearingOf(entries, holds)
    const notes = entries
      .slice(0, ENTRIES_NAMED_MAX)
      .map(entry => clause('row-takes-place-of', { entry: entryName(entry) }))
    if (!host || !former || !edited) {
      const plain = item.type === 'range' ? inheritingRange(creation, item, entries) : creation
      const command = { type: 'source.replace', step: plain, ...clearing } as const
      if (holds.length > 0) notes.push(clause('row-ends-own-hold'))
      return { result: 'change', reason: [...notes, ...verdict.reason], step: { ...step, command } }
    }
    if (move) move.isPlanned = true
    const target = {
      id: former.id,
      vrf,
      ip: host.ip,
      ...(move?.keepsPlace && { keepsPlace: true }),
    }
    const command = { type: 'source.move', ...target, ...clearing, ...editOf(edited) } as MoveStep
    const why = move
      ? clause('row-moves-from', { ip: claimText(former) })
      : clause('row-gets-address-back')
    return {
      result: 'change',
      reason: [why, ...notes, ...edited.reason.filter(one => !isClause(one, 'row-exists'))],
      changes: edited.changes ?? [],
      step: { phase: 'address', command, ...(move && { rank: move.rank }) },
    }
  }

  /** Whether an entry gives way in the span, so that it is occupied until the steps of the addresses have run. */
  hasEntryIn(vrf: string, span: Span): boolean {
    return this.#yielding.overlapping(vrf, span).length > 0
  }

  /** Call it after the last row. @returns the unlisted parts that remain of ranges which rows have cut */
  finish(): AllocationEntry[] {
    // Other rows may have been planned on the assumption that the host leaves.
    for (const { isPlanned, stored } of this.#moves.values())
      if (!isPlanned) this.networks.refused.keepHost(stored.id)
    return this.#ranges.flatMap(({ entry, taken }) => {
      const { vrf, stored } = entry as AllocationEntry
      return (taken.length === 0 ? [] : withoutRanges(stored, taken))
        .map(
          gap => ({ ...stored, ...gap, kind: gap.first === gap.last ? 'address' : 'run' }) as const,
        )
        .filter(rest => !this.listed.hasRowIn(vrf, rest))
        .map(rest => entryOf({ vrf, stored: rest }))
    })
  }

  /** Somebody else has given the host its new address already, so the old one is only unlisted. */
  #hasArrived({ vrf, to, stored }: Move): boolean {
    const range = { first: to.value, last: to.value }
    const holder = this.networks.holderAt(vrf, to.family, range, null)
    if (holder?.kind !== 'allocation' || holder.allocation.kind !== 'address') return false
    const there = entryOf({ vrf, stored: holder.allocation })
    const isOwn = there.stored.sourceId === stored.sourceId && this.terms.heirOf(there) === null
    const row = this.listed.hostAt(vrf, to)
    return !isOwn && row !== null && !isAnotherHost(there.stored, row)
  }

  /** A host that cannot move keeps its address, so the host that wants that address cannot move either. */
  #blockMoves(moves: Map<string, Move>): void {
    for (const [destination, first] of moves) {
      let why = this.networks.refused.whyNotMoved(first.stored.id)
      if (why === undefined) continue
      let place = destination
      for (let move = moves.get(place); move !== undefined; move = moves.get(place)) {
        moves.delete(place)
        this.pin(entryOf(move))
        why = this.networks.refused.whyNotMoved(move.stored.id) ?? why
        if (why !== null) this.#blocked.set(place, why)
        why = clause('row-host-cannot-leave', { host: entryName(entryOf(move)) })
        place = placeOfHost(move)
      }
    }
  }

  #ownHoldsIn(vrf: string, span: Span): Allocation[] {
    const { state, yieldsHold } = this.networks
    const network = state.holdingNetwork(vrf, { family: span.family, value: span.first })
    const holders = network === null ? [] : state.holders(network, span, HOLDS_MAX)
    return holders.flatMap(one => (one.kind === 'hold' && yieldsHold(one.range) ? one.range : []))
  }
}

function entryOf({ vrf, stored }: Pick<Move, 'vrf' | 'stored'>): AllocationEntry {
  return { kind: 'allocation', vrf, stored }
}

/** A lease is its server's choice for a while, and a shared address has several hosts. */
function mayMove(entry: SourceEntry): entry is AllocationEntry {
  if (entry.kind !== 'allocation' || entry.stored.kind !== 'address') return false
  const { stored } = entry
  const isOfDhcp = isDhcpLease(stored) || isImportedLease(stored) || isImportedScope(stored)
  return !isOfDhcp && !(isShared(stored) && holdersOf(stored).length > 0)
}

/** Otherwise the host gets a new allocation at the held address. */
function mayReturn({ kind, expiresMs, details }: Allocation, nowMs: number): boolean {
  return kind === 'address' && (expiresMs ?? Infinity) > nowMs && details?.movedTo === undefined
}

function clearingOf(entries: readonly SourceEntry[], holds: readonly Allocation[]): Clearing {
  const reservationIds = entries.flatMap(({ kind, stored }) =>
    kind === 'reservation' ? stored.id : [],
  )
  return {
    ...(reservationIds.length > 0 && { reservationIds }),
    ...(holds.length > 0 && { endsHolds: true }),
  }
}

function editOf({ step }: Verdict): Pick<MoveStep, 'edit'> {
  if (step?.command.type !== 'allocation.update') return {}
  const { type: _, id: __, ifRevision: ___, ...edit } = step.command
  return { edit }
}

/** A range that grows, shrinks or is cut keeps the fields that its row does not supply. */
function inheritingRange<Creation extends { readonly type: string }>(
  creation: Creation & { readonly facts?: object },
  item: RangeItem,
  entries: readonly SourceEntry[],
): Creation {
  const stored = entries
    .flatMap(entry => (entry.kind === 'allocation' ? entry.stored : []))
    .find(one => one.kind === 'run' && !isPlaceholder(one))
  if (stored === undefined || isImportedScope(stored) !== isScopeItem(item)) return creation
  const description = item.description ?? stored.description
  const owner = item.owner ?? stored.owner
  const customFields = { ...stored.details?.customFields, ...item.customFields }
  const facts = {
    ...creation.facts,
    ...(owner !== null && { owner }),
    ...(Object.keys(customFields).length > 0 && { customFields }),
  }
  return {
    ...creation,
    ...(description !== null && { description }),
    ...(Object.keys(facts).length > 0 && { facts }),
    tags: withInheritedTags(item, stored.tags),
  }
}
