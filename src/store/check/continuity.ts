// Verifies that each change's `before` equals its entity's previous `after`. Changes are visited newest first, so an
// entity can be forgotten at its creation. Memory therefore depends on how many entities existed at the same time, plus
// one bit for each id, rather than on the length of the history.
import type { Change } from '../../ledger/index.js'
import { formatPosition } from '../tables/change-encoding.js'
import type { Findings, ReversedFindings } from './findings.js'
import { IdSet } from './id-set.js'
import { digestOf } from './image-digest.js'

/** A `Map` holds at most 2^24 entries, so the entities are spread over several. A power of two. */
const SHARDS = 16

/** A change whose predecessor has not been visited yet. */
type Successor = { readonly position: number; readonly beforeDigest: number }

/** Follows the entities of one kind. */
export class Continuity {
  readonly #entity: string
  readonly #findings: ReversedFindings
  readonly #seen = new IdSet()
  readonly #successors: Map<number, Successor>[] = []

  constructor(entity: string, findings: ReversedFindings) {
    this.#entity = entity
    this.#findings = findings
  }

  /** @returns whether this is the newest change of its entity */
  visit(position: number, { entityId: id, before, after }: Change): boolean {
    const isNewest = this.#seen.add(id)
    const successors = this.#shardOf(id)
    const successor = successors.get(id)
    if (successor !== undefined) {
      if (digestOf(after) !== successor.beforeDigest)
        this.#findings.add('history', this.#describeGap(id, successor))
    } else if (!isNewest && after !== null) {
      this.#findings.add(
        'history',
        `The change of ${this.#entity} ${id} after Change ${formatPosition(position)} does not begin where the one before it ended.`,
      )
    }
    if (before === null) successors.delete(id)
    else successors.set(id, { position, beforeDigest: digestOf(before) })
    return isNewest
  }

  /** Call after the oldest change, unless the history was pruned. */
  reportMissingCreations(findings: Findings): void {
    for (const successors of Object.values(this.#successors))
      for (const [id, oldest] of successors) findings.add('history', this.#describeGap(id, oldest))
  }

  #shardOf(id: number): Map<number, Successor> {
    const index = id & (SHARDS - 1)
    this.#successors[index] ??= new Map()
    return this.#successors[index]
  }

  #describeGap(id: number, { position }: Successor): string {
    return `Change ${formatPosition(position)} of ${this.#entity} ${id} does not begin where the one before it ended.`
  }
}
