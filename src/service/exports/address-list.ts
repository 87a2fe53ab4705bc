// What a firewall's list covers, at one revision. The state moves on while it is read in slices, so the allocations
// that changed meanwhile are read again. If the networks changed, it begins anew.
import { rangeEntry } from '../../export/index.js'
import {
  type Allocation,
  type Family,
  intersectRanges,
  isImportedScope,
  type Network,
  networkRange,
  type Span,
  type Vrf,
} from '../../ledger/index.js'
import type { ChangePosition, Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { occupantPages } from '../addresses.js'
import { WHOLE_REVISION } from '../changes/position.js'
import { isLease } from '../hosts/host-names.js'
import { sortInSlices } from '../sort-in-slices.js'
import { TimeSlicer, visitInSlices } from '../time-slicer.js'
import { contains, type ExportSelection, overlaps, withHiddenNetworks } from './entries.js'

/** Before neighbours are joined. All are held in memory. */
export const ADDRESS_LIST_ENTRIES_MAX = 250_000
const ATTEMPTS_MAX = 3
const ROWS_PER_READ = 256
/** Beyond this, looking at a network's tags first saves nothing. */
const TAGS_COMPARED_MAX = 4096
/** A change of one of these may change the answer for addresses that have no change of their own. */
const PLAN_ENTITIES: readonly string[] = ['network', 'range', 'vrf', 'tag']
const ENTRY_KINDS = { address: 'address', run: 'range', block: 'block' } as const

export type AddressList =
  /** `spans` are in address order, IPv4 first, and neither overlap nor touch. */
  | { readonly revision: number; readonly spans: readonly Span[] }
  | { readonly failure: 'too-long' | 'plan-keeps-changing' }

type Selection = ExportSelection & { readonly vrf: Vrf }

/** @param select called for each attempt @throws the signal's reason */
export async function readAddressList(
  access: Access,
  select: () => Selection,
  signal: AbortSignal,
): Promise<AddressList> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const reading = new ListReading(access, select())
    const slicer = new TimeSlicer(access.service.internal.clock, signal)
    for (const _ of reading.steps()) {
      if (reading.size > ADDRESS_LIST_ENTRIES_MAX) return { failure: 'too-long' }
      const pause = slicer.pauseIfDue()
      if (pause === null) continue
      await pause
      if (reading.isOfReplacedState()) break
    }
    const { revision } = reading
    if (revision !== null) return { revision, spans: await joined(access, reading.spans()) }
  }
  return { failure: 'plan-keeps-changing' }
}

class ListReading {
  /** Set once everything is as it was at that revision. */
  revision: number | null = null
  readonly #reads: Reads
  /** For history and the counts of tags. What is listed comes from `#reads` alone. */
  readonly #whole: Reads
  readonly #byAllocation = new Map<number, Span>()
  readonly #others: Span[] = []

  constructor(
    private readonly access: Access,
    private readonly selection: Selection,
  ) {
    this.#reads = access.view.reads
    this.#whole = access.service.internal.store.reads
  }

  get size(): number {
    return this.#byAllocation.size + this.#others.length
  }

  spans(): Span[] {
    return [...this.#others, ...this.#byAllocation.values()]
  }

  /** By a snapshot. */
  isOfReplacedState(): boolean {
    return this.access.service.internal.store.reads !== this.#whole
  }

  /** Each yield is a chance to pause. */
  *steps(): Generator<void> {
    const { vrf, cidr } = this.selection
    const start = { revision: this.access.view.appliedIndex(), n: WHOLE_REVISION }
    for (const network of withHiddenNetworks(this.#reads, vrf)) {
      if (cidr === null || overlaps(cidr, network)) yield* this.#readNetwork(network)
      yield
    }
    yield* this.#catchUp(start)
  }

  *#readNetwork(network: Network): Generator<void> {
    const { kinds, cidr, vrf, filter } = this.selection
    const isWithin = cidr === null || contains(cidr, network)
    const within = networkRange(isWithin ? network : cidr)
    const isListed = kinds.has('network') && isWithin && !network.isOutside
    if (isListed && filter.network(network, vrf))
      this.#others.push({ family: network.family, ...within })
    for (const range of kinds.has('named-range')
      ? this.#reads.plan.rangesOf(network.id, within)
      : [])
      if (filter.other(rangeEntry(vrf.name, undefined, range), network.id))
        this.#others.push(this.#cut(range) ?? range)
    if (!this.#mayHaveAllocations(network)) return
    for (const page of occupantPages(this.#reads, network.id, within, ROWS_PER_READ)) {
      for (const occupant of page)
        if (occupant.kind === 'allocation') this.#note(occupant.allocation)
      yield
    }
  }

  #mayHaveAllocations({ id }: Network): boolean {
    const { kinds, filter } = this.selection
    if (!Object.values(ENTRY_KINDS).some(kind => kinds.has(kind))) return false
    const tags = this.#whole.tagUses().inNetwork(id) ?? new Map<string, number>()
    return tags.size > TAGS_COMPARED_MAX || filter.mayBeIn(id, [...tags.keys()])
  }

  *#catchUp(start: ChangePosition): Generator<void> {
    for (let position = start; ; yield) {
      const changes = this.#whole.changesAfter(position, ROWS_PER_READ)
      for (const { entity, entityId } of changes) {
        if (PLAN_ENTITIES.includes(entity)) return
        if (entity !== 'allocation') continue
        this.#byAllocation.delete(entityId)
        const allocation = this.#reads.allocation(entityId)
        if (allocation !== null) this.#note(allocation)
      }
      const last = changes[ROWS_PER_READ - 1]
      if (last === undefined) break
      position = last
    }
    this.revision = this.access.view.appliedIndex()
  }

  /** A lease is whoever plugged in, and so is a run that an import made of a DHCP range. */
  #note(allocation: Allocation): void {
    const { kinds, vrf, filter } = this.selection
    const isOfKind = allocation.vrfId === vrf.id && kinds.has(ENTRY_KINDS[allocation.kind])
    const isDynamic =
      isLease(allocation) || (allocation.kind === 'run' && isImportedScope(allocation))
    if (!isOfKind || allocation.status !== 'allocated' || isDynamic) return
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

async function joined(access: Access, spans: readonly Span[]): Promise<Span[]> {
  const result: { family: Family; first: bigint; last: bigint }[] = []
  await visitInSlices(access, await sortInSlices(access, spans, byAddress), span => {
    const before = result.at(-1)
    if (before?.family !== span.family || span.first > before.last + 1n) result.push({ ...span })
    else if (span.last > before.last) before.last = span.last
  })
  return result
}

function byAddress(a: Span, b: Span): number {
  return a.family - b.family || (a.first < b.first ? -1 : Number(a.first > b.first))
}
