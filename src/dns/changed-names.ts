// When each name last changed, learnt from the history as questions come. So applying a command does nothing for it.
import {
  type Change,
  DamagedHistoryError,
  parentNameOf,
  recordsOf,
  type Zone,
  type ZoneView,
} from '../ledger/index.js'
import { publisherOf, type Reads, type View, WHOLE_REVISION } from '../service/index.js'

/** Names share slots by their hash, which bounds the memory. A clash only costs an answer that was still good. */
const SLOTS = 1 << 17
/** For one question. After more, every zone that changed counts as changed in all its names. */
const CHANGES_MAX = 1000

/** FNV-1a. */
export function slotOf(name: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < name.length; at++) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193)
  return (hash ^ (hash >>> 15)) & (SLOTS - 1)
}

/** Follows one load of the state. Its revisions may be later than the true ones, but never earlier. */
export class ChangedNames {
  readonly #slots = new Float64Array(SLOTS)
  /** By id. */
  readonly #wholeZones = new Map<number, number>()
  /** When any name of any reverse zone may last have changed. */
  #reverseZones = 0
  /** A snapshot, and loading again after a throw, make a new table. */
  readonly #zones: ZoneView
  #revision: number

  constructor(view: View) {
    this.#zones = view.reads.zones()
    this.#revision = view.appliedIndex()
  }

  /** Up to which it knows the changes. */
  get revision(): number {
    return this.#revision
  }

  /** When an allocation or record last changed a name of this slot, or one below it. */
  ofSlot(slot: number): number {
    return this.#slots[slot] as number
  }

  /** When any name of the zone may last have changed. Changes of zones raise the floor. */
  ofZone({ id, name, floor }: Zone): number {
    const ofKind = name.endsWith('.arpa') ? this.#reverseZones : 0
    return Math.max(floor, ofKind, this.#wholeZones.get(id) ?? 0)
  }

  /** @returns false if this is another load of the state, about which it knows nothing */
  catchUp(view: View): boolean {
    const [reads, revision] = [view.reads, view.appliedIndex()]
    if (reads.zones() !== this.#zones) return false
    if (revision === this.#revision) return true
    const since = this.#revision
    const changes = changesSince(reads, since)
    if (changes === null) this.#markChangedZones(since, revision)
    // A PTR is found through the tree of networks, and a new zone can hide the PTR that a released host had.
    else if (changes.some(({ entity }) => entity === 'network' || entity === 'zone'))
      this.#reverseZones = revision
    for (const change of changes ?? [])
      if (change.entity === 'allocation') this.#markHost(change)
      else if (change.entity === 'record') this.#markRecord(change)
    this.#revision = revision
    return true
  }

  #markChangedZones(since: number, revision: number): void {
    for (const id of this.#wholeZones.keys())
      if (this.#zones.byId(id) === null) this.#wholeZones.delete(id)
    for (const { id, changed } of this.#zones.all())
      if (changed > since) this.#wholeZones.set(id, revision)
  }

  #markHost({ before, after, revision }: Change): void {
    for (const image of [before, after]) {
      const publisher = image && publisherOf(image)
      if (publisher === null) continue
      for (const { name, zone, type } of recordsOf(publisher, this.#zones, () => false)) {
        // The names above a host's PTR always exist.
        if (type === 'PTR') this.#slots[slotOf(name)] = revision
        else this.#markUpwards(name, zone, revision)
      }
    }
  }

  #markRecord({ before, after, revision }: Change): void {
    for (const image of [before, after]) {
      const zone = image && this.#zones.longestFor(String(image.name))
      if (image === null || zone === null) continue
      // A delegation changes the answer for every name below it.
      if (image.type === 'NS') this.#wholeZones.set(zone.id, revision)
      else this.#markUpwards(String(image.name), zone, revision)
    }
  }

  /** The names above it may exist only through it. The zone's own always exists. */
  #markUpwards(name: string, zone: Zone, revision: number): void {
    this.#slots[slotOf(name)] = revision
    for (let rest = parentNameOf(name); rest.length > zone.name.length; rest = parentNameOf(rest))
      this.#slots[slotOf(rest)] = revision
  }
}

/** null if they are too many, or the history cannot tell. */
function changesSince(reads: Reads, revision: number): readonly Change[] | null {
  try {
    if (revision + 1 < reads.oldestRevision()) return null
    const changes = reads.changesAfter({ revision, n: WHOLE_REVISION }, CHANGES_MAX + 1)
    return changes.length > CHANGES_MAX ? null : changes
  } catch (error) {
    if (error instanceof DamagedHistoryError) return null
    throw error
  }
}
