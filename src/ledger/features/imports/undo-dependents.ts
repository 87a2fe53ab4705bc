// Keeps the ranges, reservations, DHCP scope and parent of an imported network while an undo cannot delete that network.
// An undo runs backwards, so it reaches a range before it knows whether any host will remain in the network. The
// range's undo record is therefore moved into that of its network, and both are decided together.
// Import reservations wait in the same way. In a network that the import did not create, they wait for the end of the
// undo, and stay if an imported host has stayed there.

import { keeperOf, keptIn } from '../../core/claims/import-reservations.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Network } from '../../core/entities.js'
import { isPredecessor } from '../../core/taken.js'
import {
  STAYING_RESERVATIONS_VERSION,
  UNDO_RESERVATIONS_VERSION,
} from '../../declarations/command-versions.js'
import { type Import, type ImportPart, partId } from './entities.js'
import type { WhyKept } from './exceptions.js'
import { checkNetworkCanGo } from './give-back.js'
import { refuseUngrantedStep } from './grants.js'
import { findMentioned, nodeOf } from './import-kept.js'
import { parseUndoRecords, undoRecordsText } from './part-text.js'
import type { RowUndoRecord } from './steps.js'

type NetworkRecord = RowUndoRecord & { readonly made: 'network'; readonly id: number }
type LoadedPart = { readonly part: ImportPart; readonly records: RowUndoRecord[] }
type Owner = { readonly loaded: LoadedPart; readonly record: RowUndoRecord }

/** Limits the size of a part. Further reservations are cancelled without waiting for their networks. */
const PART_DEPENDENTS_MAX = 20_000

export function standsForReservations({ wholeNetworkId }: RowUndoRecord): boolean {
  return wholeNetworkId !== undefined
}

/** One record for each reservation that a deferred record stands for, so that batches and grant checks apply to each. */
export function reservationRecords(
  context: CommandContext,
  { row, revision, wholeNetworkId = 0 }: RowUndoRecord,
  uid: string,
): RowUndoRecord[] {
  const node = context.space.node(wholeNetworkId)
  return (node === null ? [] : keptIn(context, node, node.range))
    .filter(({ holder }) => holder === keeperOf(uid))
    .map(({ id }) => ({ row, revision, made: 'kept', id, isDeferred: true }))
}

function madeNetwork(record: RowUndoRecord): record is NetworkRecord {
  return 'made' in record && record.made === 'network'
}

function dependentCountOf({ records }: LoadedPart): number {
  return records.reduce((sum, { dependents }) => sum + (dependents?.length ?? 0), 0)
}

/** Moves undo records to their networks during one batch. */
export class Deferrals {
  readonly #partsByNetwork = new Map<number, LoadedPart>()
  readonly #parts = new Map<number, LoadedPart | null>()
  readonly #changed = new Set<LoadedPart>()
  #waiting: Set<number> | undefined
  #partsLoaded = 0
  #highestNetworkId = 0

  /** @param batch the part that is being undone, which the caller saves */
  constructor(
    private readonly context: CommandContext,
    private readonly current: Import,
    private readonly batch: LoadedPart,
  ) {}

  /** @returns false unless the record is of a range, reservation or scope in a network that the same import created */
  defer(record: RowUndoRecord): boolean {
    const network = record.isDeferred ? undefined : this.#networkOf(record)
    const owner = network && this.#recordThatMade(network)
    if (owner === undefined) return false
    const isReservation = 'made' in record && record.made === 'reservation'
    if (isReservation && dependentCountOf(owner.loaded) >= PART_DEPENDENTS_MAX) return false
    this.#addDependent(owner, { ...record, isDeferred: true })
    return true
  }

  /**
   * Replaces the records of a network's import reservations with a single one, so that no part grows with their number.
   * @returns false unless the record is of an import reservation that still exists
   */
  deferReservation(record: RowUndoRecord): boolean {
    const { context } = this
    if (context.version < UNDO_RESERVATIONS_VERSION || record.isDeferred) return false
    const reservation =
      'made' in record && record.made === 'kept' && findMentioned(context, record.id)
    const network = reservation ? nodeOf(context, reservation)?.network : undefined
    if (network === undefined) return false
    const deferred = { ...record, isDeferred: true, wholeNetworkId: network.id } as const
    const owner = this.#recordThatMade(network)
    if (owner !== undefined) {
      if (!owner.record.dependents?.some(standsForReservations)) this.#addDependent(owner, deferred)
      return true
    }
    const first = this.#part(0)
    if (first === null) return false
    if (!this.#waitingNetworkIds().has(network.id)) {
      this.#waitingNetworkIds().add(network.id)
      first.records.unshift(deferred)
      this.#changed.add(first)
    }
    return true
  }

  /**
   * Call this for a record that could not be undone.
   * @returns whether it is of a host whose network had reservations waiting for the end of the undo, which now stay
   */
  keepReservationsBeside(record: RowUndoRecord): boolean {
    const { version, rows } = this.context
    if (version < UNDO_RESERVATIONS_VERSION) return false
    const host =
      'made' in record && record.made === 'allocation' ? rows.allocation(record.id) : null
    if (host === null || !this.#waitingNetworkIds().delete(host.networkId)) return false
    const first = this.#part(0) as LoadedPart
    first.records.splice(
      first.records.findIndex(one => one.wholeNetworkId === host.networkId),
      1,
    )
    this.#changed.add(first)
    return true
  }

  save(): void {
    const { rows, version } = this.context
    this.#changed.delete(this.batch)
    for (const { part, records } of this.#changed)
      rows.imports.parts.save({ ...part, done: undoRecordsText(records, version) })
  }

  /** The networks whose reservations wait at the start of the first part, which is undone last. */
  #waitingNetworkIds(): Set<number> {
    this.#waiting ??= new Set(this.#part(0)?.records.flatMap(one => one.wholeNetworkId ?? []))
    return this.#waiting
  }

  #recordThatMade({ id, createdMs }: Network): Owner | undefined {
    const loaded = createdMs < this.current.createdMs ? undefined : this.#partThatMade(id)
    const record = loaded?.records.find(one => madeNetwork(one) && one.id === id)
    return loaded && record && { loaded, record }
  }

  #addDependent({ loaded, record }: Owner, dependent: RowUndoRecord): void {
    const dependents = [dependent, ...(record.dependents ?? [])]
    loaded.records[loaded.records.indexOf(record)] = { ...record, dependents }
    this.#changed.add(loaded)
  }

  #part(index: number): LoadedPart | null {
    const id = partId(this.current.uid, index)
    if (id === this.batch.part.id) return this.batch
    if (!this.#parts.has(index)) {
      const part = this.context.rows.imports.parts.byKey(id)
      this.#parts.set(index, part && { part, records: parseUndoRecords(part.done) })
    }
    return this.#parts.get(index) ?? null
  }

  #networkOf(record: RowUndoRecord): Network | undefined {
    const { space, rows, version } = this.context
    // The earlier steps of a source can be undone only after this one has brought back what it replaced.
    if (!('made' in record) || record.took?.some(isPredecessor)) return undefined
    if (record.made === 'scope') return space.node(record.id)?.network
    if (record.made === 'reservation' && version >= STAYING_RESERVATIONS_VERSION) {
      const found = rows.reservation(record.id)
      return found?.status === 'active' ? space.node(found.networkId ?? 0)?.network : undefined
    }
    const range = record.made === 'range' ? rows.ranges.byKey(record.id) : null
    return range === null ? undefined : space.node(range.networkId)?.network
  }

  /** Networks are created before addresses and with rising ids, so only the first parts have to be read. */
  #partThatMade(networkId: number): LoadedPart | undefined {
    while (this.#highestNetworkId < networkId && this.#partsLoaded < this.current.part) {
      const loaded = this.#part(this.#partsLoaded++)
      if (loaded === null) continue
      for (const { id } of loaded.records.filter(madeNetwork)) {
        this.#partsByNetwork.set(id, loaded)
        this.#highestNetworkId = id
      }
    }
    return this.#partsByNetwork.get(networkId)
  }
}

/** @returns null if the undo should go ahead, as it always does for a record that created no network */
export function whyNetworkStays(
  context: CommandContext,
  record: RowUndoRecord,
  uid: string,
): WhyKept | null {
  if (!madeNetwork(record)) return null
  const { id, dependents } = record
  const node = context.space.node(id)
  if (node === null) return null
  // A subnet with a lower id existed without this parent, so it loses nothing that it had before the import.
  const hasNewerSubnet = node.children.some(child => child.network.id > id)
  if (dependents === undefined && !hasNewerSubnet) return null
  const refused =
    refuseUngrantedStep(context, { type: 'network.delete', id, ifRevision: null }) ??
    checkNetworkCanGo(context, node, record, uid)
  if (refused?.ok === false) return refused.refusal
  return hasNewerSubnet ? { code: 'subnet-stays' } : null
}
