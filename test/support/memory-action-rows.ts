// ActionRows in a plain Map: the part of MemoryRows that joins revisions into actions.
import type {
  ActionKey,
  ActionRevision,
  ActionRows,
  RevisionWindow,
} from '../../src/ledger/index.js'
import { MemoryRecordRows } from './memory-record-rows.js'

export class MemoryActionRows extends MemoryRecordRows<ActionRevision> implements ActionRows {
  constructor() {
    super(({ id }) => id)
  }

  of(revision: number): ActionRevision | null {
    return this.byKey(revision)
  }

  revisionsOf(firstRevision: number, window: RevisionWindow): ActionRevision[] {
    return this.#newest(row => row.firstRevision === firstRevision, window)
  }

  undosOf(firstRevision: number, window: RevisionWindow): ActionRevision[] {
    return this.#newest(row => row.undoneAction === firstRevision, window)
  }

  newestWith({ uid, kind, userId }: ActionKey): ActionRevision | null {
    const matches = (row: ActionRevision): boolean =>
      row.uid === uid && row.kind === kind && row.userId === userId
    return this.#newest(matches, { limit: 1 })[0] ?? null
  }

  deleteBefore(revision: number): void {
    for (const id of this.map.keys()) if (id < revision) this.map.delete(id)
  }

  #newest(
    matches: (row: ActionRevision) => boolean,
    { before = Number.MAX_SAFE_INTEGER, limit }: RevisionWindow,
  ): ActionRevision[] {
    const rows = this.all().filter(row => row.id < before && matches(row))
    return rows.reverse().slice(0, limit)
  }
}
