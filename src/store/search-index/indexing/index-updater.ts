// Updates the search index in time slices: first by scanning the state's rows, then by following its history. Values
// always come from the current rows, so reordered or repeated changes do no harm. The history is a hash chain
// (`HistoryReader`). Its "anchor" is the last change that was pruned, and its "head" is the latest change.
import type { Change, Network } from '../../../ledger/index.js'
import type { Database } from '../../open.js'
import { parseChangeLine } from '../../tables/change-encoding.js'
import { IndexVacuum } from '../../vacuum/index-vacuum.js'
import {
  DEFAULT_VRF,
  type IndexedOccupant,
  KIND_ALLOCATION,
  KIND_GATEWAY,
  KIND_RESERVATION,
} from '../occupant.js'
import type { OtherVrfIndex } from '../other-vrf-index.js'
import { RegionBits, regionKeyOf } from '../region-bits.js'
import { OCCUPANT_INDEXES } from '../search-index-database.js'
import { AddressTable } from './address-table.js'
import { ChangeTable } from './change-table.js'
import { type HistoryBounds, HistoryReader } from './history-reader.js'
import type { IndexTransaction } from './index-transaction.js'
import { listingId } from './listing-row.js'
import { ListingTable } from './listing-table.js'
import type { OccupantRows } from './occupant-rows.js'
import { PHASES, type Phase, type Progress, ProgressRow } from './progress.js'

/** Time limit per slice, because an open read transaction blocks WAL resets. */
const SLICE_MS = 40
const PAGE_ROWS = 500
/** Larger, because each page becomes a segment of the full-text index, and segments must be merged. */
const WORDS_PAGE_ROWS = 8000
/** The changes that the occupants follow in one slice. */
const SLICE_CHANGES = 2000
const PRUNE_BATCH_ROWS = 2000
const PURGE_BATCH_ROWS = 500
const PERCENT_MAX = 99
/** Each phase's approximate share of the work, in percent. */
const PHASE_WEIGHTS: Readonly<Record<Phase, number>> = {
  claims: 35,
  reservations: 1,
  networks: 1,
  words: 18,
  indexes: 15,
  changes: 30,
}

export type IndexStatus = {
  /** Whether searches and lists can be answered. */
  readonly hasOccupants: boolean
  /** Whether history is indexed too. */
  readonly isCurrent: boolean
  readonly percent: number
}

export type IndexUpdaterSources = {
  readonly state: Database
  readonly rows: OccupantRows
  /** The index for VRFs other than the default. */
  readonly elsewhere: OtherVrfIndex
  readonly transaction: IndexTransaction
}

export class IndexUpdater {
  readonly #db: Database
  readonly #transaction: IndexTransaction
  readonly #rows: OccupantRows
  readonly #chain: HistoryReader
  readonly #addresses: AddressTable
  readonly #listing: ListingTable
  readonly #changes: ChangeTable
  readonly #otherVrfs: OtherVrfIndex
  /** A bitmap of which 10.X.Y.0/24 networks are regions. */
  readonly #regionBits: RegionBits
  readonly #progressRow: ProgressRow
  readonly #vacuum: IndexVacuum
  readonly #deletedNetworks: {
    readonly add: (id: number) => void
    readonly remove: (id: number) => void
    readonly list: () => readonly number[]
  }
  #progress: Progress | null
  #isBuildCommitted = false

  constructor(db: Database, { state, rows, elsewhere, transaction }: IndexUpdaterSources) {
    this.#db = db
    this.#transaction = transaction
    this.#rows = rows
    this.#chain = new HistoryReader(state)
    this.#addresses = new AddressTable(db)
    this.#listing = new ListingTable(db)
    this.#changes = new ChangeTable(db, rows)
    this.#otherVrfs = elsewhere
    this.#regionBits = new RegionBits(db)
    this.#vacuum = new IndexVacuum(db, () => transaction.commit())
    this.#progressRow = new ProgressRow(db)
    this.#progress = this.#progressRow.read()
    const add = db.prepare<[number]>('INSERT OR IGNORE INTO gone VALUES (?)')
    const remove = db.prepare<[number]>('DELETE FROM gone WHERE network_id = ?')
    const list = db.prepare<[], number>('SELECT network_id FROM gone').pluck()
    this.#deletedNetworks = {
      add: id => add.run(id),
      remove: id => remove.run(id),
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
    const progress = this.#progress
    const hasOccupants = progress?.phase === 'changes' && progress.position === ends.headPosition
    const isCurrent = hasOccupants && progress.historyPosition === ends.headPosition
    return { hasOccupants, isCurrent, percent: this.#percent(ends) }
  }

  /** Runs one slice. Call inside a transaction on the state. @param isSearchWaiting if so, history is left for later */
  advance(isSearchWaiting: boolean): void {
    this.#transaction.write(() => {
      const progress = this.#progress ?? this.#initialProgress()
      this.#saveProgress(this.#runSlice(progress, isSearchWaiting))
    })
  }

  /** Cleanup that can wait while queries are served. @returns whether more remains */
  tidy(): boolean {
    const progress = this.#progress
    if (progress?.phase !== 'changes') return false
    const hasRowsToDelete = this.#transaction.write(() => {
      const isPruned = this.#prune(progress)
      return this.#purgeDeletedNetwork() || !isPruned
    })
    // A crash must not undo the build, nor leave the index at a pruned change, from which it cannot continue.
    const hasPruned = this.#progress?.prunedTo !== progress.prunedTo
    if (hasPruned || !this.#isBuildCommitted) this.#transaction.commit()
    this.#isBuildCommitted = true
    return this.#vacuum.step() || hasRowsToDelete
  }

  #initialProgress(): Progress {
    const { cluster, anchorPosition, headPosition, headHash } = this.#chain.ends()
    return {
      cluster,
      phase: PHASES[0],
      cursor: 0,
      position: headPosition,
      hash: headHash,
      historyPosition: anchorPosition,
      prunedTo: anchorPosition,
    }
  }

  #runSlice(progress: Progress, isSearchWaiting: boolean): Progress {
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
        return this.#paged(progress, after => this.#addresses.addWords(after, WORDS_PAGE_ROWS))
      case 'indexes':
        return this.#paged(progress, createdCount => this.#createSqlIndex(createdCount))
      case 'changes':
        return this.#follow(progress, isSearchWaiting)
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
    this.#addresses.add(occupants.filter(isInDefaultVrf))
    this.#list(occupants)
    return occupants.at(-1)?.ref ?? null
  }

  #addNetworks(afterId: number): number | null {
    const networks = this.#rows.networks(afterId, PAGE_ROWS)
    this.#regionBits.write(new Map(networks.flatMap(regionEntry)))
    this.#addresses.add(this.#gatewaysOf(networks))
    return networks.at(-1)?.id ?? null
  }

  #createSqlIndex(createdCount: number): number | null {
    const index = OCCUPANT_INDEXES[createdCount]
    if (index === undefined) return null
    this.#db.exec(index)
    return createdCount + 1
  }

  #gatewaysOf(networks: readonly (Network | null)[]): IndexedOccupant[] {
    const gateways = networks.map(network => network && this.#rows.gateway(network))
    return gateways.filter(gateway => gateway !== null)
  }

  /** The occupants come first. History that is level with them stays so, which spares reading its lines twice. */
  #follow(progress: Progress, isSearchWaiting: boolean): Progress {
    const deadlineMs = performance.now() + SLICE_MS
    const { headPosition } = this.#chain.ends()
    const lines = this.#chain.after(progress.position, headPosition, SLICE_CHANGES)
    const changes = lines.map(({ line }) => parseChangeLine(line))
    const { position, hash } = lines.at(-1) ?? progress
    if (changes.length > 0) this.#refresh(new TouchedEntities(changes))
    const followed = { ...progress, position, hash }
    if (isSearchWaiting) return followed
    if (progress.historyPosition < progress.position) return this.#addHistory(followed, deadlineMs)
    this.#changes.add(changes)
    return { ...followed, historyPosition: position }
  }

  /** Adds at least a page, so that history catches up under constant writes too. */
  #addHistory(progress: Progress, deadlineMs: number): Progress {
    let { historyPosition } = progress
    do {
      const lines = this.#chain.after(historyPosition, progress.position, PAGE_ROWS)
      this.#changes.add(lines.map(({ line }) => parseChangeLine(line)))
      // No lines are left if they were pruned meanwhile.
      historyPosition = lines.at(-1)?.position ?? progress.position
    } while (historyPosition < progress.position && performance.now() < deadlineMs)
    return { ...progress, historyPosition }
  }

  #refresh({ allocations, reservations, networks, existence, regionKeys }: TouchedEntities): void {
    for (const [id, exists] of existence) {
      if (!exists) {
        this.#deletedNetworks.add(id)
        continue
      }
      // An undo creates a deleted network again, and its holds return without a change of their own.
      this.#deletedNetworks.remove(id)
      for (const holdId of this.#rows.holdIds(id)) allocations.add(holdId)
    }
    const reserved = [...reservations].map(id => this.#rows.reservation(id))
    this.#replace(
      KIND_RESERVATION,
      [...reservations],
      reserved.filter(row => row !== null),
    )
    const claims = this.#rows.claimsWithIds([...allocations])
    for (const claim of claims) networks.add(claim.networkId)
    this.#replace(KIND_ALLOCATION, [...allocations], claims)
    const gateways = this.#gatewaysOf([...networks].map(id => this.#rows.network(id)))
    this.#addresses.replace(KIND_GATEWAY, [...networks], gateways)
    // Several networks may have had the same CIDR in turn. Set its bit if any of them is a region now.
    const regions = new Map([...regionKeys.values()].map(key => [key, false]))
    const currentNetworks = [...regionKeys.keys()].map(id => this.#rows.network(id))
    for (const network of currentNetworks) {
      for (const [key] of network === null ? [] : regionEntry(network)) regions.set(key, true)
    }
    this.#regionBits.write(regions)
  }

  /** @param occupants those of `refs` that remain */
  #replace(kind: number, refs: readonly number[], occupants: readonly IndexedOccupant[]): void {
    if (refs.length === 0) return
    this.#addresses.replace(kind, refs, occupants.filter(isInDefaultVrf))
    this.#unlist(refs.map(ref => listingId({ kind, ref })))
    this.#list(occupants)
  }

  #list(occupants: readonly IndexedOccupant[]): void {
    this.#listing.add(occupants)
    this.#otherVrfs.add(occupants.filter(occupant => !isInDefaultVrf(occupant)))
  }

  #unlist(ids: readonly number[]): void {
    this.#otherVrfs.remove(this.#listing.remove(ids))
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
    const ids = this.#listing.ofNetwork(id, PURGE_BATCH_ROWS)
    this.#unlist(ids)
    if (
      this.#addresses.removeNetworkOccupants(id, PURGE_BATCH_ROWS) &&
      ids.length < PURGE_BATCH_ROWS
    ) {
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
        fraction(
          Math.max(0, progress.historyPosition - anchorPosition),
          headPosition - anchorPosition,
        )
    }
    return Math.min(PERCENT_MAX, Math.floor(percent))
  }
}

/** The entities touched by a slice's changes. */
class TouchedEntities {
  readonly allocations = new Set<number>()
  readonly reservations = new Set<number>()
  readonly networks = new Set<number>()
  /** For each network that was created or deleted: whether it exists afterwards. */
  readonly existence = new Map<number, boolean>()
  /** `RegionBits` keys by network id, for networks whose CIDR could be a region. */
  readonly regionKeys = new Map<number, number>()

  constructor(changes: readonly Change[]) {
    for (const change of changes) this.#add(change)
  }

  #add({ action, entity, entityId, before, after }: Change): void {
    if (entity === 'network') {
      this.networks.add(entityId)
      const key = regionKeyOf(after ?? before)
      if (key !== null) this.regionKeys.set(entityId, key)
    }
    if (entity === 'reservation') this.reservations.add(entityId)
    if (action === 'network.created') this.existence.set(entityId, true)
    if (action === 'network.deleted') this.existence.set(entityId, false)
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

function isInDefaultVrf({ vrfId }: IndexedOccupant): boolean {
  return vrfId === DEFAULT_VRF
}
