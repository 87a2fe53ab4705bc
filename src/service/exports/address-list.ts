// What a firewall's list covers, at one revision. The state moves on while it is read in slices, so the allocations
// that changed meanwhile are read again. If the networks changed, it begins anew. The search index answers from a
// revision at or after the start, so an allocation that it does not propose either never matched or is read again.
import { rangeEntry } from '../../export/index.js'
import {
  type Allocation,
  intersectRanges,
  type Network,
  networkRange,
  type Span,
} from '../../ledger/index.js'
import type { ChangePosition, Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { occupantPages } from '../addresses/addresses.js'
import { WHOLE_REVISION } from '../history/changes/position.js'
import { findCandidates } from '../search/candidates.js'
import { TimeSlicer } from '../time-slicer.js'
import { CoveredSpace } from './covered-space.js'
import { ENTRY_KINDS, type ListSelection, listedKindOf } from './list-entries.js'
import { ExportNarrowing } from './narrowing.js'
import { type ScopeGap, ScopeGapSearch } from './scope-gaps.js'
import { contains, overlaps } from './selection.js'
import { joinSpans } from './spans.js'

/** Before neighbours are joined. All are held in memory. */
export const ADDRESS_LIST_ENTRIES_MAX = 250_000
const ATTEMPTS_MAX = 3
const ROWS_PER_READ = 256
/** A change of one of these may change the answer for addresses that have no change of their own. */
const PLAN_ENTITIES: readonly string[] = ['network', 'range', 'vrf', 'tag']

export type AddressList =
  /** `spans` are in address order, IPv4 first, and neither overlap nor touch. */
  | { readonly revision: number; readonly spans: readonly Span[] }
  | { readonly failure: 'too-long' | 'plan-keeps-changing' }
  | ScopeGap

/** @param select called for each attempt @throws the signal's reason */
export async function readAddressList(
  access: Access,
  select: () => ListSelection,
  signal: AbortSignal,
): Promise<AddressList> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const selection = select()
    const reading = new ListReading(access, selection)
    // The reading has begun, so a network that grows after this check causes another attempt.
    const { visibility } = access
    const gap =
      visibility && (await new ScopeGapSearch(access, visibility, selection, signal).find())
    if (gap !== null) return gap
    await reading.consultIndex(signal)
    if (reading.isOfReplacedState()) continue
    const slicer = new TimeSlicer(access.service.internal.clock, signal)
    for (const _ of reading.steps()) {
      if (reading.size > ADDRESS_LIST_ENTRIES_MAX) return { failure: 'too-long' }
      const pause = slicer.pauseIfDue()
      if (pause === null) continue
      await pause
      if (reading.isOfReplacedState()) break
    }
    const { revision } = reading
    if (revision !== null) return { revision, spans: await reading.spans() }
  }
  return { failure: 'plan-keeps-changing' }
}

class ListReading {
  /** Set once everything is as it was at that revision. */
  revision: number | null = null
  readonly #reads: Reads
  /** For history. What is listed comes from `#reads` alone. */
  readonly #whole: Reads
  readonly #byAllocation = new Map<number, Span>()
  readonly #covered: CoveredSpace
  readonly #start: ChangePosition
  readonly #narrowing: ExportNarrowing
  /** The allocations to read; null to read them network by network. */
  #candidateIds: Iterable<number> | null = null

  constructor(
    private readonly access: Access,
    private readonly selection: ListSelection,
  ) {
    this.#reads = access.view.reads
    this.#whole = access.service.internal.store.reads
    this.#start = { revision: access.view.appliedIndex(), n: WHOLE_REVISION }
    this.#narrowing = new ExportNarrowing(access, selection)
    this.#covered = new CoveredSpace(access, selection.filter)
  }

  /** @throws the signal's reason */
  async consultIndex(signal: AbortSignal): Promise<void> {
    const { kinds, vrf, cidr, filter } = this.selection
    if (!Object.values(ENTRY_KINDS).some(kind => kinds.has(kind))) this.#candidateIds = []
    else if (filter.terms.length > 0) {
      const groups = [...filter.terms]
      groups.push([{ type: 'vrf', id: vrf.id }])
      if (cidr !== null)
        groups.push([{ type: 'overlaps', span: { family: cidr.family, ...networkRange(cidr) } }])
      const found = await findCandidates(this.access.view, { groups, order: 'id' }, signal)
      this.#candidateIds = found?.ids ?? null
    }
  }

  get size(): number {
    return this.#byAllocation.size + this.#covered.size
  }

  async spans(): Promise<Span[]> {
    const covered = await this.#covered.spans()
    return joinSpans(this.access, [...covered, ...this.#byAllocation.values()])
  }

  /** By a snapshot. */
  isOfReplacedState(): boolean {
    return this.access.service.internal.store.reads !== this.#whole
  }

  /** Each yield is a chance to pause. */
  *steps(): Generator<void> {
    const { vrf, cidr, kinds } = this.selection
    const needsNetworks =
      this.#candidateIds === null || kinds.has('network') || kinds.has('named-range')
    for (const network of needsNetworks ? this.#narrowing.networks(vrf) : []) {
      if (cidr === null || overlaps(cidr, network)) yield* this.#readNetwork(network)
      yield
    }
    for (const id of this.#candidateIds ?? []) {
      this.#readAllocation(id)
      yield
    }
    yield* this.#catchUp(this.#start)
  }

  *#readNetwork(network: Network): Generator<void> {
    const { kinds, cidr, vrf, filter } = this.selection
    const isWithin = cidr === null || contains(cidr, network)
    const within = networkRange(isWithin ? network : cidr)
    if (kinds.has('network') && isWithin && !network.isOutside)
      this.#covered.addNetwork(network, filter.network(network, vrf))
    const listsRanges = kinds.has('named-range')
    const needsRanges = listsRanges || this.#covered.coversPartOf(network)
    for (const range of needsRanges ? this.#reads.plan.rangesOf(network.id, within) : []) {
      const isListed =
        listsRanges && filter.other(rangeEntry(vrf.name, undefined, range), network.id)
      this.#covered.addRange(range, this.#cut(range) ?? range, isListed)
    }
    const mayHaveEntries = this.#candidateIds === null && this.#narrowing.mayHaveAddresses(network)
    if (!mayHaveEntries && !this.#covered.mayExcludeAllocationsOf(network)) return
    for (const page of occupantPages(this.#reads, network.id, within, ROWS_PER_READ)) {
      for (const occupant of page)
        if (occupant.kind === 'allocation') this.#note(occupant.allocation)
      yield
    }
  }

  #readAllocation(id: number): void {
    this.#byAllocation.delete(id)
    this.#covered.removeAllocation(id)
    const allocation = this.#reads.allocation(id)
    if (allocation !== null) this.#note(allocation)
  }

  *#catchUp(start: ChangePosition): Generator<void> {
    for (let position = start; ; yield) {
      const changes = this.#whole.changesAfter(position, ROWS_PER_READ)
      for (const { entity, entityId } of changes) {
        if (PLAN_ENTITIES.includes(entity)) return
        if (entity === 'allocation') this.#readAllocation(entityId)
      }
      const last = changes[ROWS_PER_READ - 1]
      if (last === undefined) break
      position = last
    }
    this.revision = this.access.view.appliedIndex()
  }

  #note(allocation: Allocation): void {
    const { kinds, vrf, filter } = this.selection
    this.#covered.addAllocation(allocation)
    const kind = listedKindOf(allocation)
    if (kind === null || !kinds.has(kind) || allocation.vrfId !== vrf.id) return
    const span = filter.occupant({ kind: 'allocation', allocation }) ? this.#cut(allocation) : null
    if (span !== null) this.#byAllocation.set(allocation.id, span)
  }

  /** The part that lies in the selection's CIDR. */
  #cut({ family, first, last }: Span): Span | null {
    const { cidr } = this.selection
    if (cidr === null) return { family, first, last }
    const part = family === cidr.family && intersectRanges({ first, last }, networkRange(cidr))
    return part ? { family, ...part } : null
  }
}
