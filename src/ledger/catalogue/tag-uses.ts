// In-memory count of each tag's uses. Updated from history's changes, and recounted when a node starts.
import type { Image } from '../entities.js'
import type { EntityKind } from '../kinds.js'
import type { UndoList } from '../undo-list.js'

const bearers = ['network', 'allocation', 'vrf', 'number-pool', 'number', 'tag'] as const
export type TaggableKind = (typeof bearers)[number]

/** The read-only view. */
export interface TagUsesView {
  /** Uses by one entity kind, or by all. Released claims do not count. */
  count(tag: string, bearer?: TaggableKind): number
  /** The distinct tags in use, unordered. There may be as many as there are entities. */
  names(): Iterable<string>
}

export class TagUses implements TagUsesView {
  readonly #counts = new Map<EntityKind, Map<string, number>>(
    bearers.map(bearer => [bearer, new Map()]),
  )
  readonly #undo: UndoList

  constructor(undo: UndoList) {
    this.#undo = undo
  }

  count(tag: string, bearer?: TaggableKind): number {
    if (bearer !== undefined) return this.#counts.get(bearer)?.get(tag) ?? 0
    return bearers.reduce((sum, one) => sum + this.count(tag, one), 0)
  }

  *names(): Generator<string> {
    const maps = [...this.#counts.values()]
    for (const [at, counts] of maps.entries())
      for (const name of counts.keys())
        if (!maps.slice(0, at).some(earlier => earlier.has(name))) yield name
  }

  /** Takes history images: `before` is null on creation, `after` on deletion. */
  changed(kind: EntityKind, before: Image | null, after: Image | null): void {
    const counts = this.#counts.get(kind)
    if (counts === undefined) return
    const [old, now] = [tagsIn(before), tagsIn(after)]
    if (old.length === 0 && now.length === 0) return
    replace(counts, old, now)
    this.#undo.push(() => replace(counts, now, old))
  }

  /** Counts the tags of an entity loaded at startup. */
  load(bearer: TaggableKind, tags: readonly string[]): void {
    const counts = this.#counts.get(bearer)
    if (counts !== undefined && tags.length > 0) replace(counts, NONE, tags)
  }
}

const NONE: readonly string[] = []

function tagsIn(image: Image | null): readonly string[] {
  if (image === null) return NONE
  const { tags, status = 'allocated' } = image
  return Array.isArray(tags) && status === 'allocated' ? tags : NONE
}

function replace(
  counts: Map<string, number>,
  old: readonly string[],
  now: readonly string[],
): void {
  for (const tag of now) counts.set(tag, (counts.get(tag) ?? 0) + 1)
  for (const tag of old) {
    const left = (counts.get(tag) ?? 0) - 1
    if (left > 0) counts.set(tag, left)
    else counts.delete(tag)
  }
}
