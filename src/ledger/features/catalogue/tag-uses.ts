// In-memory count of each tag's uses. Updated whenever a change is written to history, and recounted when a node
// starts.

import type { LoadedClaims } from '../../core/ports.js'
import type { Image } from '../../declarations/image.js'
import type { UndoList } from '../../space/undo-list.js'
import type { EntityKind } from '../kinds.js'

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
  /** The distinct tags in use, unordered. There may be as many as there are entities. */
  names(isWanted?: (tag: string) => boolean): Iterable<string>
  /** How many of a network's live allocations have each tag; null if none has any. */
  inNetwork(networkId: number): ReadonlyMap<string, number> | null
}

export class TagUses implements TagUsesView {
  readonly #counts = new Map<EntityKind, Map<string, number>>(
    taggableKinds.map(kind => [kind, new Map()]),
  )
  readonly #byNetwork = new Map<number, Map<string, number>>()
  readonly #undo: UndoList

  constructor(undo: UndoList) {
    this.#undo = undo
  }

  count(tag: string, kind?: TaggableKind): number {
    if (kind !== undefined) return this.#counts.get(kind)?.get(tag) ?? 0
    return taggableKinds.reduce((sum, taggable) => sum + this.count(tag, taggable), 0)
  }

  *names(isWanted: (tag: string) => boolean = () => true): Generator<string> {
    const maps = [...this.#counts.values()]
    for (const [index, counts] of maps.entries())
      for (const name of counts.keys())
        if (isWanted(name) && !maps.slice(0, index).some(earlier => earlier.has(name))) yield name
  }

  inNetwork(networkId: number): ReadonlyMap<string, number> | null {
    return this.#byNetwork.get(networkId) ?? null
  }

  /** Updates the counts from the entity's snapshots in history: `before` is null on creation, `after` on deletion. */
  changed(kind: EntityKind, before: Image | null, after: Image | null): void {
    const counts = this.#counts.get(kind)
    if (counts === undefined) return
    if (tagsIn(before).length === 0 && tagsIn(after).length === 0) return
    const update = (from: Image | null, to: Image | null) => {
      updateCounts(counts, tagsIn(from), tagsIn(to))
      if (kind !== 'allocation') return
      if (to !== null) this.#updateNetwork(Number(to.network_id), NO_TAGS, tagsIn(to))
      if (from !== null) this.#updateNetwork(Number(from.network_id), tagsIn(from), NO_TAGS)
    }
    update(before, after)
    this.#undo.push(() => update(after, before))
  }

  /** Counts the tags of an entity loaded at startup, or of `count` that have the same. */
  load(kind: TaggableKind, tags: readonly string[], count = 1): void {
    const counts = this.#counts.get(kind)
    if (counts !== undefined) addUses(counts, tags, count)
  }

  loadAllocations({ tags, networkId, count }: LoadedClaims): void {
    if (tags.length === 0) return
    this.load('allocation', tags, count)
    const counts = this.#byNetwork.get(networkId) ?? new Map<string, number>()
    addUses(counts, tags, count)
    this.#byNetwork.set(networkId, counts)
  }

  #updateNetwork(id: number, oldTags: readonly string[], newTags: readonly string[]): void {
    const counts = this.#byNetwork.get(id) ?? new Map<string, number>()
    updateCounts(counts, oldTags, newTags)
    if (counts.size > 0) this.#byNetwork.set(id, counts)
    else this.#byNetwork.delete(id)
  }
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
