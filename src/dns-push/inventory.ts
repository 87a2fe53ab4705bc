// What ipam publishes and what the state owns in the zones of one run, and whether removals are allowed.
import { type Facts, hasValues, isResendDue, type OwnedSet } from './compare.js'
import type { PushState } from './push-state.js'
import {
  keyOf,
  RECORD_TYPES,
  type RecordType,
  type WantedSet,
  type WantedSnapshot,
} from './record-set.js'
import { RemovalGuard, WINDOW_MS } from './removal-guard.js'

export class Inventory {
  readonly #state: PushState
  readonly #zones: ReadonlySet<string>
  readonly #holdKey: string
  readonly #guard: RemovalGuard
  #wanted = new Map<string, WantedSet>()
  /** The keys of the state that belong to this run, without those in `#forced`. */
  readonly #owned = new Set<string>()
  /** The part of `#owned` that ipam no longer publishes. */
  readonly #unwanted = new Set<string>()
  /** The removals that --force has approved. */
  readonly #forced = new Set<string>()
  /** The part of `#owned` that was added within the guard's window, oldest first, with the time of each. */
  readonly #recent = new Map<string, number>()
  readonly #recentUnwanted = new Set<string>()
  /** The names of the first push into an empty state. The guard protects them at once. */
  readonly #firstNames: ReadonlySet<string>
  readonly #carryOver: string | null

  /** @param carryOver the cluster to which the state may pass @throws PushError */
  constructor(
    state: PushState,
    first: WantedSnapshot,
    force: boolean,
    carryOver: string | null = null,
  ) {
    this.#state = state
    this.#carryOver = carryOver
    this.#zones = new Set(first.zones)
    this.#holdKey = [...this.#zones].sort().join(' ')
    this.#guard = new RemovalGuard(force ? null : (state.holds.get(this.#holdKey) ?? null))
    if (force) for (const key of state.sets.keys()) this.#forced.add(key)
    const added = [...state.sets].filter(([, set]) => isRecent(set.addedMs))
    added.sort(([, one], [, other]) => (one.addedMs ?? 0) - (other.addedMs ?? 0))
    for (const [key, { addedMs = 0 }] of added) this.#recent.set(key, addedMs)
    this.replace(first)
    const firstSets = this.ownedCount === 0 ? [...first.sets.values()] : []
    this.#firstNames = new Set(firstSets.map(set => set.name))
  }

  get zones(): ReadonlySet<string> {
    return this.#zones
  }

  get ownedCount(): number {
    return this.#owned.size + this.#forced.size
  }

  /** Why removals are held back, or null if they are not. */
  get hold(): string | null {
    const peak = this.#guard.heldPeak
    if (peak === null) return null
    const lost = peak - this.#owned.size + this.#unwanted.size
    return `ipam no longer publishes ${lost} of ${peak} record sets, which is more than 20%`
  }

  /** @throws PushError */
  replace({ clusterId, sets }: WantedSnapshot): void {
    this.#state.requireCluster(clusterId, this.#carryOver)
    this.#wanted = new Map(sets)
    this.#recount([...this.#state.sets.keys(), ...this.#forced])
  }

  /** @returns the affected names */
  change(sets: ReadonlyMap<string, WantedSet | null>): Set<string> {
    const names = new Set<string>()
    for (const [key, set] of sets) {
      const name = (set ?? this.#wanted.get(key))?.name
      if (name !== undefined) names.add(name)
      if (set === null) this.#wanted.delete(key)
      else this.#wanted.set(key, set)
    }
    this.#recount(sets.keys())
    return names
  }

  /** Must be called after the name's entries in the state have changed. */
  recountName(name: string): void {
    this.#recount(RECORD_TYPES.map(type => keyOf({ name, type })))
  }

  isInFirstPush(name: string): boolean {
    return this.#firstNames.has(name)
  }

  mayRemove(set: OwnedSet): boolean {
    const key = keyOf(set)
    // The set may have been published again since its comparison began.
    return !this.#wanted.has(key) && (this.#guard.heldPeak === null || this.#forced.has(key))
  }

  factsOf(name: string): Omit<Facts, 'answers'> {
    const wanted: { [Type in RecordType]?: WantedSet } = {}
    const owned: { [Type in RecordType]?: OwnedSet } = {}
    for (const type of RECORD_TYPES) {
      const key = keyOf({ name, type })
      const set = this.#wanted.get(key)
      const entry = this.#entryOf(key)
      if (set !== undefined) wanted[type] = set
      if (entry !== undefined) owned[type] = entry
    }
    return { wanted, owned }
  }

  /** @param which `outdated` selects the names whose entries differ from ipam's sets, or must be sent again */
  names(which: 'all' | 'outdated', nowMs: number): Set<string> {
    const sets = [...this.#wanted.values()].filter(
      set => which === 'all' || isOutdated(this.#entryOf(keyOf(set)), set, nowMs),
    )
    const names = new Set(alternatingZones(sets).map(set => set.name))
    for (const key of [...this.#unwanted, ...this.#forced]) {
      const entry = this.#entryOf(key)
      if (entry !== undefined) names.add(entry.name)
    }
    return names
  }

  /** Entries of other zones are left alone, unless one of this run's zones now publishes the set. */
  #entryOf(key: string): OwnedSet | undefined {
    const entry = this.#state.sets.get(key)
    return entry && (this.#zones.has(entry.zone) || this.#wanted.has(key)) ? entry : undefined
  }

  #recount(keys: Iterable<string>): void {
    for (const key of keys) {
      const entry = this.#entryOf(key)
      const isOwned = entry !== undefined
      const isUnwanted = isOwned && !this.#wanted.has(key)
      if (!isUnwanted) this.#forced.delete(key)
      const isForced = this.#forced.has(key)
      setMembership(this.#owned, key, isOwned && !isForced)
      setMembership(this.#unwanted, key, isUnwanted && !isForced)
      const addedMs = isForced ? undefined : entry?.addedMs
      if (isRecent(addedMs)) this.#recent.set(key, addedMs)
      else this.#recent.delete(key)
      setMembership(this.#recentUnwanted, key, isUnwanted && this.#recent.has(key))
    }
    for (const [key, addedMs] of this.#recent) {
      if (isRecent(addedMs)) break
      this.#recent.delete(key)
      this.#recentUnwanted.delete(key)
    }
    this.#guard.judge(
      { owned: this.#owned.size, unwanted: this.#unwanted.size },
      { owned: this.#recent.size, unwanted: this.#recentUnwanted.size },
      performance.now(),
    )
    this.#state.putHold(this.#holdKey, this.#guard.heldPeak)
  }
}

/** A time in the future means that the clock was wrong, and must not keep a set from being protected. */
function isRecent(addedMs: number | undefined): addedMs is number {
  return addedMs !== undefined && Math.abs(Date.now() - addedMs) < WINDOW_MS
}

function isOutdated(entry: OwnedSet | undefined, set: WantedSet, nowMs: number): boolean {
  if (entry === undefined || entry.intended !== undefined) return true
  const isEqual = hasValues(entry, set.values) && entry.ttl === set.ttl && entry.zone === set.zone
  return !isEqual || isResendDue(entry, nowMs)
}

/** BIND applies the updates of one zone one after another, but those of different zones at the same time. */
function alternatingZones(sets: readonly WantedSet[]): WantedSet[] {
  const counts = new Map<string, number>()
  const ranked = sets.map(set => {
    const rank = counts.get(set.zone) ?? 0
    counts.set(set.zone, rank + 1)
    return { set, rank }
  })
  const progress = ({ set, rank }: (typeof ranked)[number]) => rank / (counts.get(set.zone) ?? 1)
  return ranked.sort((left, right) => progress(left) - progress(right)).map(({ set }) => set)
}

function setMembership(keys: Set<string>, key: string, isMember: boolean): void {
  if (isMember) keys.add(key)
  else keys.delete(key)
}
