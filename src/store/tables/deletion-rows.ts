// Tracks deleted networks and number pools whose allocations (claims) are still being released. Empty except just after
// a large deletion.
import type { Allocation, PendingPoolDeletion } from '../../ledger/index.js'
import { assert, unreachable } from '../../lib/index.js'
import { FieldReader } from '../codec/field-reader.js'
import type { Database, Statement } from '../open.js'
import { storedTables } from '../records/stored-tables.js'

export const DELETION_COLUMNS = 'kind, id, revision, time_ms, number_pool'

const NETWORK = 0
const NUMBER_POOL = 1
/** In SQLite, LIMIT -1 means no limit. */
const ALL_ROWS = -1

type DeletionRaw = [
  kind: number,
  id: number,
  revision: number,
  timeMs: number,
  numberPool: string | null,
]

/** All pending deletions, in (revision, kind, id) order. */
export function readDeletions(db: Database): PendingPoolDeletion[] {
  return selectDeletions(db).all(ALL_ROWS).map(deletionOf)
}

/** The pending deletions, as maps from the id of a network or number pool to the time it was deleted. */
export type DeletedPools = {
  readonly networks: ReadonlyMap<number, number>
  readonly numberPools: ReadonlyMap<number, number>
}

export class DeletionRows {
  readonly #put: Statement<DeletionRaw>
  readonly #delete: Statement<[number, number]>
  readonly #select: Statement<[number], DeletionRaw>

  constructor(db: Database) {
    this.#put = db.prepare(`REPLACE INTO deletions (${DELETION_COLUMNS}) VALUES (?, ?, ?, ?, ?)`)
    this.#delete = db.prepare('DELETE FROM deletions WHERE kind = ? AND id = ?')
    this.#select = selectDeletions(db)
  }

  save(deletion: PendingPoolDeletion): void {
    this.#put.run(...deletionToRaw(deletion))
  }

  /** Removes the record of a deletion whose claims have all been released. */
  end(deletion: PendingPoolDeletion): void {
    const [kind, id] = deletionToRaw(deletion)
    this.#delete.run(kind, id)
  }

  deletions(limit: number): PendingPoolDeletion[] {
    return this.#select.all(limit).map(deletionOf)
  }
}

/** Returns a reader for the pending deletions visible to this connection. */
export function deletedPoolsReader(db: Database): () => DeletedPools {
  const select = selectDeletions(db)
  return () => {
    const networks = new Map<number, number>()
    const numberPools = new Map<number, number>()
    for (const [kind, id, , timeMs] of select.all(ALL_ROWS)) {
      if (kind === NETWORK) networks.set(id, timeMs)
      else numberPools.set(id, timeMs)
    }
    return { networks, numberPools }
  }
}

/** Presents a claim as released if its network was deleted. @param deleted deletion time by network id */
export function releasedIfNetworkDeleted(
  row: Allocation,
  deleted: ReadonlyMap<number, number>,
): Allocation {
  const releasedMs = row.status === 'allocated' ? deleted.get(row.networkId) : undefined
  return releasedMs === undefined ? row : { ...row, status: 'released', releasedMs }
}

function selectDeletions(db: Database): Statement<[number], DeletionRaw> {
  return db
    .prepare<[number], DeletionRaw>(
      `SELECT ${DELETION_COLUMNS} FROM deletions INDEXED BY deletions_by_revision
       WHERE revision >= 0 ORDER BY revision, kind, id LIMIT ?`,
    )
    .raw() as Statement<[number], DeletionRaw>
}

function deletionOf([kind, id, revision, timeMs, numberPool]: DeletionRaw): PendingPoolDeletion {
  if (kind === NETWORK) return { timeMs, revision, kind: 'network', networkId: id }
  assert(kind === NUMBER_POOL && numberPool !== null, `deletion of ${id} is of a network or pool`)
  const fields = new FieldReader(JSON.parse(numberPool), 'A deleted number pool')
  const pool = storedTables.numberPools.read(fields)
  fields.end()
  return { timeMs, revision, kind: 'number-pool', pool }
}

function deletionToRaw(deletion: PendingPoolDeletion): DeletionRaw {
  const { kind, revision, timeMs } = deletion
  switch (kind) {
    case 'network':
      return [NETWORK, deletion.networkId, revision, timeMs, null]
    case 'number-pool': {
      const { pool } = deletion
      return [
        NUMBER_POOL,
        pool.id,
        revision,
        timeMs,
        JSON.stringify(storedTables.numberPools.pack(pool)),
      ]
    }
    default:
      return unreachable(deletion, 'deletion')
  }
}
