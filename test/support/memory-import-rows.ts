// An in-memory ImportRows: file imports and their parts, which are batches of the file's rows.
import type { Import, ImportPart, ImportRows } from '../../src/ledger/index.js'
import { MemoryRecordRows } from './memory-record-rows.js'

class MemoryImports extends MemoryRecordRows<Import, string> {
  constructor() {
    super(({ uid }) => uid)
  }

  newest(): Import[] {
    return this.all().sort((a, b) => b.createdMs - a.createdMs || (a.uid < b.uid ? -1 : 1))
  }
}

class MemoryParts extends MemoryRecordRows<ImportPart, string> {
  constructor() {
    super(({ id }) => id)
  }

  /** Deletes all parts of the import. */
  deleteOf(uid: string): void {
    for (const id of [...this.map.keys()]) if (id.startsWith(`${uid}/`)) this.map.delete(id)
  }
}

export class MemoryImportRows implements ImportRows {
  readonly imports = new MemoryImports()
  readonly parts = new MemoryParts()
}
