// Updates the search index in time slices: first by scanning the state's rows, then by following its history. Values
// always come from the current rows, so reordered or repeated changes do no harm. The history is a hash chain
// (`HistoryReader`). Its "anchor" is the last change that was pruned, and its "head" is the latest change.
import type { Change, Network } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { parseChangeLine } from '../tables/change-encoding.js'
import { AddressTable } from './address-table.js'
import { ChangeTable } from './change-table.js'
import { OCCUPANT_INDEXES } from './finder-database.js'
import { type HistoryBounds, HistoryReader } from './history-reader.js'
import { ListingTable } from './listing-table.js'
import {
  DEFAULT_VRF,
  type IndexedOccupant,
  KIND_ALLOCATION,
  KIND_GATEWAY,
  KIND_RESERVATION,
} from './occupant.js'
import type { OccupantRows } from './occupant-rows.js'
import type { OtherVrfIndex } from './other-vrf-index.js'
import { PHASES, type Phase, type Progress, ProgressRow } from './progress.js'
import { RegionBits, regionKeyOf } from './region-bits.js'

/** Time limit per slice, because an open read transaction blocks WAL resets. */
const SLICE_MS = 40
const PAGE_ROWS = 500
/** Maximum changes per slice. This bounds the re-reading of the rows they touched, which `SLICE_MS` does not cover. */
const SLICE_CHANGES = 1000
const PRUNE_BATCH_ROWS = 2000
const PURGE_BATCH_ROWS = 500
const PERCENT_MAX = 99
/** Each phase's approximate share of the work, in percent. */
const PHASE_WEIGHTS: Readonly<Record<Phase, number>> = {
  claims: 25,
  reservations: 1,
  networks: 1,
  words: 29,
  indexes: 4,
  changes: 40,
}

export type IndexStatus = { readonly isCurrent: boolean; readonly percent: number }

export type IndexUpdaterSources = {
  readonly state: Database
  readonly rows: OccupantRows
  /** The index for VRFs other than the default. */
  readonly elsewhere: OtherVrfIndex
}

export class IndexUpdater {
  readonly #db: Database
  readonly #rows: OccupantRows
  readonly #chain: HistoryReader
  readonly #addresses: AddressTable
  readonly #listing: ListingTable
  readonly #changes: ChangeTable
  readonly #otherVrfs: OtherVrfIndex
  /** A bitmap of which 10.X.Y.0/24 networks are regions. */
  readonly #regionBits: RegionBits
  readonly #progressRow: ProgressRow
  readonly #deletedNetworks: {
    readonly add: (id: number) => void
    readonly list: () => readonly number[]
  }
  #progress: Progress | null

  constructor(db: Database, { state, rows, elsewhere }: IndexUpdaterSources) {
    this.#db = db
    this.#rows = rows
    this.#chain = new HistoryReader(state)
    this.#addresses = new AddressTable(db)
    this.#listing = new ListingTable(db)
    this.#changes = new ChangeTable(db, rows)
    this.#otherVrfs = elsewhere
    this.#regionBits = new RegionBits(db)
    this.#progressRow = new ProgressRow(db)
    this.#progress = this.#progressRow.read()
    const add = db.prepare<[number]>('INSERT OR IGNORE INTO gone VALUES (?)')
    const list = db.prepare<[], number>('SELECT network_id FROM gone').pluck()
    this.#deletedNetworks = {
      add: id => add.run(id),
      list: () => list.all() as unknown as number[],
    }
  }

  /** Deleted networks with occupants still in the index. */
  deletedNetworks(): readonly number[] {
    return this.#deletedNetworks.list()
  }

  /** Whether the index belongs to this state. If not, it must be rebuilt. */
  matchesState(): boolean {
    const progress = this.#progress
    if (progress === null) return true
    const ends = this.#chain.ends()
    return (
      progress.cluster === ends.cluster && this.#chain.has(progress.position, progress.hash, ends)
    )
  }

  /** Whether the index has reached the latest change visible to this transaction. */
  status(): IndexStatus {
    const ends = this.#chain.ends()
    const isCurrent =
      this.#progress?.phase === 'changes' && this.#progress.position === ends.headPosition
    return { isCurrent, percent: this.#percent(ends) }
  }

  /** Runs one slice. Call inside a transaction on the state. */
  advance(): void {
    this.#db.transaction(() => {
      const progress = this.#progress ?? this.#initialProgress()
      this.#saveProgress(this.#runSlice(progress))
    })()
  }

  /** Cleanup that can wait while queries are served. @returns whether more remains */
  tidy(): boolean {
    const progress = this.#progress
    if (progress?.phase !== 'changes') return false
    return this.#db.transaction(() => {
      const isPruned = this.#prune(progress)
      return this.#purgeDeletedNetwork() || !isPruned
    })()
  }

  #initialProgress(): Progress {
    const { cluster, anchorPosition, anchorHash, headPosition } = this.#chain.ends()
    return {
      cluster,
      phase: PHASES[0],
      cursor: 0,
      position: anchorPosition,
      hash: anchorHash,
      rowsFrom: headPosition,
      prunedTo: anchorPosition,
    }
  }

  #runSlice(progress: Progress): Progress {
    switch (progress.phase) {
      case 'claims':
        return this.#paged(progress, after => this.#addAll(this.#rows.claims(after, PAGE_ROWS)))
      case 'reservations':
        return this.#paged(progress, after =>
          this.#addAll(this.#rows.reservations(after, PAGE_ROWS)),
        )
      case 'networks':
        return this.#paged(progress, after => this.#addNetworks(after))
      case 'words':
        return this.#paged(progress, after => this.#addresses.addWords(after, PAGE_ROWS))
      case 'indexes':
        return this.#paged(progress, createdCount => this.#createSqlIndex(createdCount))
      case 'changes':
        return this.#indexChanges(progress)
    }
  }

  #saveProgress(progress: Progress): void {
    this.#progressRow.write(progress)
    this.#progress = progress
  }

  /** @param add indexes the page after an id and returns its last id, or null at the end */
  #paged(progress: Progress, add: (afterId: number) => number | null): Progress {
    const deadlineMs = performance.now() + SLICE_MS
    let { cursor } = progress
    do {
      const last = add(cursor)
      if (last === null) return { ...progress, phase: nextPhase(progress.phase), cursor: 0 }
      cursor = last
    } while (performance.now() < deadlineMs)
    return { ...progress, cursor }
  }

  /** @returns the last occupant's allocation or reservation id (`ref`); null if there are none */
  #addAll(occupants: readonly IndexedOccupant[]): number | null {
    for (const occupant of occupants) {
      const table = occupant.vrfId === DEFAULT_VRF ? this.#addresses : this.#otherVrfs
      table.add(occupant)
      this.#listing.replace(occupant.kind, occupant.ref, occupant)
    }
    return occupants.at(-1)?.ref ?? null
  }

  #addNetworks(afterId: number): number | null {
    const networks = this.#rows.networks(afterId, PAGE_ROWS)
    this.#regionBits.write(new Map(networks.flatMap(regionEntry)))
    for (const network of networks) {
      const gateway = this.#rows.gateway(network)
      if (gateway !== null) this.#addresses.add(gateway)
    }
    return networks.at(-1)?.id ?? null
  }

  #createSqlIndex(createdCount: number): number | null {
    const index = OCCUPANT_INDEXES[createdCount]
    if (index === undefined) return null
    this.#db.exec(index)
    return createdCount + 1
  }

  #indexChanges(progress: Progress): Progress {
    const deadlineMs = performance.now() + SLICE_MS
    const touched = new TouchedEntities(progress.rowsFrom)
    let { position, hash } = progress
    let count = 0
    for (const row of this.#chain.after(progress.position)) {
      const change = parseChangeLine(row.line)
      this.#changes.add(change)
      touched.add(row.position, change)
      position = row.position
      hash = row.hash
      if (++count === SLICE_CHANGES || performance.now() > deadlineMs) break
    }
    this.#refresh(touched)
    return { ...progress, position, hash }
  }

  #refresh({ allocations, reservations, networks, deleted, regionKeys }: TouchedEntities): void {
    for (const id of reservations) {
      this.#replace(KIND_RESERVATION, id, this.#rows.reservation(id))
    }
    const claims = [...allocations].map(id => ({ id, claim: this.#rows.claim(id) }))
    for (const { claim } of claims) if (claim !== null) networks.add(claim.networkId)
    // Sort by address, which is the order of the full-text index's row ids. SQLite batches rows only while ids ascend.
    claims.sort((a, b) => compare(a.claim?.first ?? -1n, b.claim?.first ?? -1n))
    for (const { id, claim } of claims) this.#replace(KIND_ALLOCATION, id, claim)
    for (const id of networks) {
      const network = this.#rows.network(id)
      const gateway = network === null ? null : this.#rows.gateway(network)
      this.#addresses.replace(KIND_GATEWAY, id, gateway)
    }
    for (const id of deleted) this.#deletedNetworks.add(id)
    // Several networks may have had the same CIDR in turn. Set its bit if any of them is a region now.
    const regions = new Map([...regionKeys.values()].map(key => [key, false]))
    const currentNetworks = [...regionKeys.keys()].map(id => this.#rows.network(id))
    for (const network of currentNetworks) {
      for (const [key] of network === null ? [] : regionEntry(network)) regions.set(key, true)
    }
    this.#regionBits.write(regions)
  }

  #replace(kind: number, id: number, occupant: IndexedOccupant | null): void {
    const isInDefaultVrf = occupant?.vrfId === DEFAULT_VRF
    this.#addresses.replace(kind, id, isInDefaultVrf ? occupant : null)
    this.#otherVrfs.replace(kind, id, isInDefaultVrf ? null : occupant)
    this.#listing.replace(kind, id, occupant)
  }

  /** @returns whether all changes pruned from history are now gone from the index too */
  #prune(progress: Progress): boolean {
    const { anchorPosition } = this.#chain.ends()
    if (anchorPosition === progress.prunedTo) return true
    if (!this.#changes.prune(anchorPosition, PRUNE_BATCH_ROWS)) return false
    this.#changes.pruneDays()
    this.#saveProgress({ ...progress, prunedTo: anchorPosition })
    return true
  }

  /** Removes one batch of a deleted network's occupants from the index. @returns whether more may remain */
  #purgeDeletedNetwork(): boolean {
    const [id] = this.#deletedNetworks.list()
    if (id === undefined) return false
    const tables = [this.#addresses, this.#listing]
    if (tables.every(table => table.removeNetworkOccupants(id, PURGE_BATCH_ROWS))) {
      this.#db.prepare('DELETE FROM gone WHERE network_id = ?').run(id)
    }
    return true
  }

  #percent({ anchorPosition, headPosition, lastAllocationId }: HistoryBounds): number {
    const progress = this.#progress
    if (progress === null) return 0
    let percent = 0
    for (const phase of PHASES) {
      if (phase === progress.phase) break
      percent += PHASE_WEIGHTS[phase]
    }
    if (progress.phase === 'claims')
      percent += PHASE_WEIGHTS.claims * fraction(progress.cursor, lastAllocationId)
    if (progress.phase === 'changes') {
      percent +=
        PHASE_WEIGHTS.changes *
        fraction(progress.position - anchorPosition, headPosition - anchorPosition)
    }
    return Math.min(PERCENT_MAX, Math.floor(percent))
  }
}

/** The entities touched by a slice's changes, ignoring changes that the initial row scan covered. */
class TouchedEntities {
  readonly allocations = new Set<number>()
  readonly reservations = new Set<number>()
  readonly networks = new Set<number>()
  readonly deleted = new Set<number>()
  /** `RegionBits` keys by network id, for networks whose CIDR could be a region. */
  readonly regionKeys = new Map<number, number>()
  /** The history's position when the row scan began. */
  readonly #scanStartPosition: number

  constructor(scanStartPosition: number) {
    this.#scanStartPosition = scanStartPosition
  }

  add(position: number, { action, entity, entityId, before, after }: Change): void {
    if (position <= this.#scanStartPosition) return
    if (entity === 'network') {
      this.networks.add(entityId)
      const key = regionKeyOf(after ?? before)
      if (key !== null) this.regionKeys.set(entityId, key)
    }
    if (entity === 'reservation') this.reservations.add(entityId)
    if (action === 'network.deleted') this.deleted.add(entityId)
    if (entity !== 'allocation') return
    this.allocations.add(entityId)
    // An allocation that ended or moved may have covered its old network's gateway.
    if (typeof before?.network_id === 'number') this.networks.add(before.network_id)
  }
}

/** The network's entry for `RegionBits`, if it is a region. */
function regionEntry({ first, region }: Network): [number, true][] {
  if (region === null) return []
  // The key is X * 256 + Y of 10.X.Y.0.
  return [[(Number(first) >>> 8) & 0xffff, true]]
}

function nextPhase(phase: Phase): Phase {
  return PHASES[PHASES.indexOf(phase) + 1] ?? phase
}

function fraction(done: number, total: number): number {
  return total <= 0 ? 0 : Math.min(1, done / total)
}

function compare(a: bigint, b: bigint): number {
  if (a === b) return 0
  return a < b ? -1 : 1
}
