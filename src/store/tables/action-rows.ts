// The rows that join revisions into actions. The ledger's `ActionRows` documents the methods.
import {
  type ActionKey,
  type ActionRevision,
  type ActionRows,
  actionKinds,
  type RevisionWindow,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

type WindowSelect = PreparedSelect<[action: number, before: number, limit: number], ActionRevision>

export class ActionTable extends RecordTable<ActionRevision> implements ActionRows {
  readonly #revisionsOf: WindowSelect
  readonly #undosOf: WindowSelect
  readonly #newestWith: PreparedSelect<[string, number, number | null], ActionRevision>
  readonly #deleteBefore: Statement<[number]>

  constructor(db: Database) {
    super(db, storedTables.actionRevisions)
    this.#revisionsOf = this.select('WHERE first_revision = ? AND id < ? ORDER BY id DESC LIMIT ?')
    this.#undosOf = this.select('WHERE undone_action = ? AND id < ? ORDER BY id DESC LIMIT ?')
    this.#newestWith = this.select(
      'WHERE uid = ? AND kind = ? AND user_id IS ? ORDER BY id DESC LIMIT 1',
    )
    this.#deleteBefore = db.prepare('DELETE FROM action_revisions WHERE id < ?')
  }

  of(revision: number): ActionRevision | null {
    return this.byKey(revision)
  }

  revisionsOf(firstRevision: number, { before, limit }: RevisionWindow): ActionRevision[] {
    return this.#revisionsOf.all(firstRevision, before ?? Number.MAX_SAFE_INTEGER, limit)
  }

  undosOf(firstRevision: number, { before, limit }: RevisionWindow): ActionRevision[] {
    return this.#undosOf.all(firstRevision, before ?? Number.MAX_SAFE_INTEGER, limit)
  }

  newestWith({ uid, kind, userId }: ActionKey): ActionRevision | null {
    return this.#newestWith.get(uid, actionKinds.codeOf(kind), userId)
  }

  deleteBefore(revision: number): void {
    this.#deleteBefore.run(revision)
  }
}
