// In-memory count of each tag's uses. Updated whenever a change is written to history, and recounted when a node
// starts.

import { aggregateTagsIn } from '../../core/catalogue/aggregate-fields.js'
import type { LoadedClaims } from '../../core/ports.js'
import type { Image } from '../../declarations/image.js'
import type { UndoList } from '../../space/undo-list.js'
import type { EntityKind } from '../kinds.js'
import { type TagSubset, TagSubsets } from './tag-subsets.js'

export const taggableKinds = [
  'network',
  'range',
  'allocation',
  'vrf',
  'number-pool',
  'number',
  'tag',
] as const
export type TaggableKind = (typeof taggableKinds)[number]

/** The read-only view. */
export interface TagUsesView {
  /** Uses by one entity kind, or by all. Released allocations and numbers do not count. */
  count(tag: string, kind?: TaggableKind): number
  /** Uses by a part of one entity kind. */
  countIn(tag: string, subset: TagSubset): number
  /** The distinct tags in use, unordered. There may be as many as there are entities. */
  names(isWanted?: (tag: string) => boolean): Iterable<string>
  /** How many of a network's live allocations have each tag; null if none has any. */
  inNetwork(networkId: number): ReadonlyMap<string, number> | null
  /** The part of `inNetwork` that is on runs and blocks. */
  onRunsAndBlocksIn(networkId: number): ReadonlyMap<string, number> | null
}

export class TagUses implements TagUsesView {
  readonly #counts = new Map<EntityKind, Map<string, number>>(
    taggableKinds.map(kind => [kind, new Map()]),
  )
  /** The tags that aggregates have apart from their networks. */
  readonly #ofAggregates = new Map<string, number>()
  readonly #byNetwork = new Map<number, Map<string, number>>()
  readonly #runsAndBlocksByNetwork = new Map<number, Map<string, number>>()
  readonly #bySubset = new Map<TagSubset, Map<string, number>>()
  readonly subsets = new TagSubsets()
  readonly #undo: UndoList

  constructor(undo: UndoList) {
    this.#undo = undo
  }

  count(tag: string, kind?: TaggableKind): number {
    if (kind !== undefined) return this.#counts.get(kind)?.get(tag) ?? 0
    const ofAggregates = this.#ofAggregates.get(tag) ?? 0
    return taggableKinds.reduce((sum, taggable) => sum + this.count(tag, taggable), ofAggregates)
  }

  countIn(tag: string, subset: TagSubset): number {
    return this.#bySubset.get(subset)?.get(tag) ?? 0
  }

  *names(isWanted: (tag: string) => boolean = () => true): Generator<string> {
    const maps = [...this.#counts.values(), this.#ofAggregates]
    for (const [index, counts] of maps.entries())
      for (const name of counts.keys())
        if (isWanted(name) && !maps.slice(0, index).some(earlier => earlier.has(name))) yield name
  }

  inNetwork(networkId: number): ReadonlyMap<string, number> | null {
    return this.#byNetwork.get(networkId) ?? null
  }

  onRunsAndBlocksIn(networkId: number): ReadonlyMap<string, number> | null {
    return this.#runsAndBlocksByNetwork.get(networkId) ?? null
  }

  /** Updates the counts from the entity's snapshots in history: `before` is null on creation, `after` on deletion. */
  changed(kind: EntityKind, before: Image | null, after: Image | null): void {
    const counts = this.#counts.get(kind)
    if (counts === undefined) return
    if (kind === 'number-pool' && after !== null)
      this.subsets.addPool(Number(after.id), String(after.kind))
    if (tagsIn(before).length === 0 && tagsIn(after).length === 0) return
    const update = (from: Image | null, to: Image | null) => {
      updateCounts(counts, tagsIn(from), tagsIn(to))
      if (kind === 'network') this.changeAggregate(from?.aggregate, to?.aggregate)
      if (to !== null) this.#updateParts(kind, to, NO_TAGS, tagsIn(to))
      if (from !== null) this.#updateParts(kind, from, tagsIn(from), NO_TAGS)
    }
    update(before, after)
    this.#undo.push(() => update(after, before))
  }

  /** Counts the tags of an entity loaded at startup, or of `count` that have the same. */
  load(kind: TaggableKind, tags: readonly string[], subset: TagSubset | null, count = 1): void {
    if (tags.length === 0) return
    addUses(countsAt(this.#counts, kind), tags, count)
    if (subset !== null) addUses(countsAt(this.#bySubset, subset), tags, count)
  }

  /** Takes the values of a network's field `aggregate`. */
  changeAggregate(before: unknown, after: unknown): void {
    updateCounts(this.#ofAggregates, aggregateTagsIn(before), aggregateTagsIn(after))
  }

  loadAllocations({ tags, networkId, kind, count }: LoadedClaims): void {
    if (tags.length === 0) return
    const subset = kind === 'address' ? null : 'run-or-block'
    this.load('allocation', tags, subset, count)
    addUses(countsAt(this.#byNetwork, networkId), tags, count)
    if (subset !== null) addUses(countsAt(this.#runsAndBlocksByNetwork, networkId), tags, count)
  }

  /** Updates the counts of the entity's subset and network. */
  #updateParts(
    kind: EntityKind,
    image: Image,
    oldTags: readonly string[],
    newTags: readonly string[],
  ): void {
    const subset = this.subsets.ofImage(kind, image)
    if (subset !== null) updateCountsAt(this.#bySubset, subset, oldTags, newTags)
    if (kind !== 'allocation') return
    const networkId = Number(image.network_id)
    updateCountsAt(this.#byNetwork, networkId, oldTags, newTags)
    if (subset !== null) updateCountsAt(this.#runsAndBlocksByNetwork, networkId, oldTags, newTags)
  }
}

function countsAt<Key>(table: Map<Key, Map<string, number>>, key: Key): Map<string, number> {
  const counts = table.get(key) ?? new Map<string, number>()
  table.set(key, counts)
  return counts
}

function updateCountsAt<Key>(
  table: Map<Key, Map<string, number>>,
  key: Key,
  oldTags: readonly string[],
  newTags: readonly string[],
): void {
  const counts = countsAt(table, key)
  updateCounts(counts, oldTags, newTags)
  if (counts.size === 0) table.delete(key)
}

const NO_TAGS: readonly string[] = []

/** None once an allocation or number has ended. */
export function tagsIn(image: Image | null): readonly string[] {
  if (image === null) return NO_TAGS
  const { tags, status = 'allocated' } = image
  return Array.isArray(tags) && status === 'allocated' ? tags : NO_TAGS
}

function addUses(counts: Map<string, number>, tags: readonly string[], uses: number): void {
  for (const tag of tags) counts.set(tag, (counts.get(tag) ?? 0) + uses)
}

function updateCounts(
  counts: Map<string, number>,
  oldTags: readonly string[],
  newTags: readonly string[],
): void {
  addUses(counts, newTags, 1)
  for (const tag of oldTags) {
    const remaining = (counts.get(tag) ?? 0) - 1
    if (remaining > 0) counts.set(tag, remaining)
    else counts.delete(tag)
  }
}
