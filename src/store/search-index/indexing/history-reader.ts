// Reads the state's history, a hash chain of changes, for the search index.
import type { Database, Statement } from '../../open.js'
import type { ChangeRow } from '../../reads/reads.js'
import { parseChangeLine } from '../../tables/change-encoding.js'
import { ChangeLines, type ChangeRaw } from '../../tables/change-lines.js'

/** Where the stored history begins (the anchor) and ends (the head). */
export type HistoryBounds = {
  /** The cluster's UUID; empty if there is no cluster yet. */
  readonly cluster: string
  /** Position of the last change that was pruned; 0 when none was. */
  readonly anchorPosition: number
  readonly anchorHash: Uint8Array
  /** Position of the newest change. */
  readonly headPosition: number
  readonly headHash: Uint8Array
  readonly changeCount: number
  /** The last id given to an allocation. */
  readonly lastAllocationId: number
}

type EndsRaw = Omit<HistoryBounds, 'cluster'> & { readonly cluster: string | null }

export class HistoryReader {
  readonly #ends: Statement<[], EndsRaw>
  readonly #lines: ChangeLines

  constructor(db: Database) {
    this.#ends = db.prepare(
      `SELECT cluster, anchor_position AS anchorPosition, anchor_hash AS anchorHash,
         head_position AS headPosition, head_hash AS headHash, change_count AS changeCount,
         last_allocation_id AS lastAllocationId FROM state`,
    )
    this.#lines = new ChangeLines(db)
  }

  ends(): HistoryBounds {
    const raw = this.#ends.get()
    if (raw === undefined) throw new Error('The state table is empty.')
    const uuid = raw.cluster === null ? '' : String(JSON.parse(raw.cluster).clusterUuid)
    return { ...raw, cluster: uuid }
  }

  /** Up to `limit` lines after `position`, and none after `lastPosition`. */
  after(position: number, lastPosition: number, limit: number): ChangeRaw[] {
    return this.#lines.between(position + 1, lastPosition, limit)
  }

  at(position: number): ChangeRow | null {
    const raw = this.#lines.at(position)
    return raw === null ? null : { ...parseChangeLine(raw.line), hash: raw.hash }
  }

  /** Whether the change at `position` has this hash. Also works for the last pruned change. */
  has(position: number, hash: Uint8Array, ends: HistoryBounds): boolean {
    const storedHash =
      position === ends.anchorPosition ? ends.anchorHash : this.#lines.at(position)?.hash
    return storedHash !== undefined && Buffer.compare(storedHash, hash) === 0
  }
}
