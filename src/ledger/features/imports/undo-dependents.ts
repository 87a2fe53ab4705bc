// Keeps the ranges, DHCP scope and parent of an imported network for as long as an undo cannot delete that network.
// An undo runs backwards, so it reaches a range before it knows whether any host will remain in the network. The
// range's undo record is therefore moved into that of its network, and both are decided together.

import type { CommandContext } from '../../core/command-context.js'
import type { Network } from '../../core/entities.js'
import { type Import, type ImportPart, partId } from './entities.js'
import { checkNetworkCanGo } from './give-back.js'
import { refuseUngrantedStep } from './grants.js'
import { parseUndoRecords, undoRecordsText } from './part-text.js'
import type { RowUndoRecord, WhyKept } from './steps.js'

type NetworkRecord = RowUndoRecord & { readonly made: 'network'; readonly id: number }
type LoadedPart = { readonly part: ImportPart; readonly records: RowUndoRecord[] }

function madeNetwork(record: RowUndoRecord): record is NetworkRecord {
  return 'made' in record && record.made === 'network'
}

/** Moves undo records to their networks during one batch. */
export class Deferrals {
  readonly #partsByNetwork = new Map<number, LoadedPart>()
  readonly #changed = new Set<LoadedPart>()
  #partsLoaded = 0
  #highestNetworkId = 0

  /** @param batch the part that is being undone, which the caller saves */
  constructor(
    private readonly context: CommandContext,
    private readonly current: Import,
    private readonly batch: LoadedPart,
  ) {}

  /** @returns false unless the record is of a range or scope in a network that the same import created */
  defer(record: RowUndoRecord): boolean {
    const network = record.isDeferred ? undefined : this.#networkOf(record)
    if (network === undefined || network.createdMs < this.current.createdMs) return false
    const loaded = this.#partThatMade(network.id)
    if (loaded === undefined) return false
    const index = loaded.records.findIndex(one => madeNetwork(one) && one.id === network.id)
    const owner = loaded.records[index]
    if (owner === undefined) return false
    const deferred = { ...record, isDeferred: true } as const
    loaded.records[index] = { ...owner, dependents: [deferred, ...(owner.dependents ?? [])] }
    if (loaded !== this.batch) this.#changed.add(loaded)
    return true
  }

  save(): void {
    const { rows, version } = this.context
    for (const { part, records } of this.#changed)
      rows.imports.parts.save({ ...part, done: undoRecordsText(records, version) })
  }

  #networkOf(record: RowUndoRecord): Network | undefined {
    const { space, rows } = this.context
    if (!('made' in record)) return undefined
    if (record.made === 'scope') return space.node(record.id)?.network
    const range = record.made === 'range' ? rows.ranges.byKey(record.id) : null
    return range === null ? undefined : space.node(range.networkId)?.network
  }

  /** Networks are created before addresses and with rising ids, so only the first parts have to be read. */
  #partThatMade(networkId: number): LoadedPart | undefined {
    const { context, current, batch } = this
    while (this.#highestNetworkId < networkId && this.#partsLoaded < current.part) {
      const part = context.rows.imports.parts.byKey(partId(current.uid, this.#partsLoaded++))
      if (part === null) continue
      const isBatch = part.id === batch.part.id
      const loaded = isBatch ? batch : { part, records: parseUndoRecords(part.done) }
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
