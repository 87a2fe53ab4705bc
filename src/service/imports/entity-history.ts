// Reads the past changes of single entities, for the questions that a source's run has about them.
import type { FieldAuthors } from '../../import/index.js'
import { type Allocation, allocationImage, type Change, type Image } from '../../ledger/index.js'
import type { Reads } from '../../store/index.js'

/** Older changes are not read, and their authors remain unknown. */
const REVISIONS_MAX = 50
const CACHED_REVISIONS_MAX = 100
const PAGE_SIZE = 200

export class EntityHistory {
  readonly #revisions = new Map<number, ReadonlyMap<string, readonly Change[]>>()

  constructor(private readonly reads: Reads) {}

  /** A host that has moved brought its fields along, so its former allocations count too. */
  authorsOf(stored: Allocation): FieldAuthors {
    const authors = new Map<string, 'source' | 'person'>()
    const current = valuesIn(allocationImage(stored))
    let host: Allocation | null = stored
    let { revision } = stored
    for (let moves = 0; host !== null && moves < REVISIONS_MAX; moves++) {
      const formerId: number | undefined = host.details?.movedFrom?.id
      let isTraced = false
      for (const change of this.#changesOf('allocation', host.id, revision)) {
        isTraced = change.before === null
        revision = change.revision
        if (isTraced && formerId !== undefined) break
        const agent = change.origin.userAgent ?? ''
        // The undo of an import only brings back a value that somebody wrote earlier.
        if (agent.startsWith('undo of import ')) continue
        const before = valuesIn(change.before)
        for (const [key, value] of valuesIn(change.after)) {
          const isWritten = before.get(key) !== value && current.get(key) === value
          if (isWritten && !authors.has(key))
            authors.set(key, this.#isOfSource(change) ? 'source' : 'person')
        }
      }
      host = isTraced && formerId !== undefined ? this.reads.allocation(formerId) : null
    }
    return authors
  }

  /** The names that the VRF has lost after that revision. */
  formerNamesOf(vrfId: number, sinceRevision: number): string[] {
    const vrf = this.reads.vrf(vrfId)
    if (vrf === null || vrf.revision <= sinceRevision) return []
    return [...this.#changesOf('vrf', vrfId, vrf.revision)]
      .filter(({ revision }) => revision > sinceRevision)
      .flatMap(({ before }) => (typeof before?.name === 'string' ? before.name : []))
      .filter(name => name !== vrf.name)
  }

  /** An import without a source is a person's edit. The history of earlier releases tells that only for a creation. */
  #isOfSource({ revision, before, after }: Change): boolean {
    if (before === null) return after?.source_id !== undefined
    return (this.reads.actions.of(revision)?.sourceName ?? null) !== null
  }

  /** From that revision backwards, as far as the history has them. Each change names the revision before it. */
  *#changesOf(entity: Change['entity'], id: number, revision: number): Generator<Change> {
    let next: unknown = revision
    for (let count = 0; typeof next === 'number' && count < REVISIONS_MAX; count++) {
      const changes: readonly Change[] = this.#changesIn(next).get(`${entity} ${id}`) ?? []
      yield* changes.toReversed()
      next = changes[0]?.before?.revision
    }
  }

  #changesIn(revision: number): ReadonlyMap<string, readonly Change[]> {
    const cached = this.#revisions.get(revision)
    if (cached !== undefined) return cached
    const byEntity = new Map<string, Change[]>()
    for (const change of this.#read(revision)) {
      const key = `${change.entity} ${change.entityId}`
      byEntity.set(key, [...(byEntity.get(key) ?? []), change])
    }
    if (this.#revisions.size >= CACHED_REVISIONS_MAX) this.#revisions.clear()
    this.#revisions.set(revision, byEntity)
    return byEntity
  }

  *#read(revision: number): Generator<Change> {
    let position = { revision: revision + 1, n: 0 }
    const found: Change[] = []
    for (let isDone = false; !isDone;) {
      const page = this.reads.changesBefore(position, PAGE_SIZE)
      const own = page.filter(change => change.revision === revision)
      found.push(...own)
      isDone = own.length < PAGE_SIZE
      position = own.at(-1) ?? position
    }
    yield* found.reverse()
  }
}

/** By the keys of `FieldAuthors`. */
function valuesIn(image: Image | null): Map<string, unknown> {
  const values = new Map<string, unknown>()
  for (const [name, value] of Object.entries(image ?? {})) {
    if (value === null) continue
    if (Array.isArray(value)) for (const item of value) values.set(`${name} ${item}`, true)
    else if (typeof value !== 'object') values.set(name, value)
    else for (const [key, field] of Object.entries(value)) values.set(`${name} ${key}`, field)
  }
  return values
}
