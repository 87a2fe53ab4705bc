// An in-memory ImportRows: file imports and their parts, which are batches of the file's rows.
import type { Import, ImportPart, ImportRows, Source, SourceRows } from '../../src/ledger/index.js'
import { MemoryRecordRows } from './memory-record-rows.js'

class MemoryImports extends MemoryRecordRows<Import, string> {
  constructor(private readonly sources: SourceRows) {
    super(({ uid }) => uid)
  }

  newest(): Import[] {
    return this.all().sort((a, b) => b.createdMs - a.createdMs || (a.uid < b.uid ? -1 : 1))
  }

  ofSource(name: string): Import[] {
    return this.newest().filter(({ source }) => source?.name === name)
  }

  withoutSource(): Import[] {
    return this.newest().filter(({ source }) => this.sources.byKey(source?.id ?? 0) === null)
  }
}

export class MemorySourceRows extends MemoryRecordRows<Source> implements SourceRows {
  constructor() {
    super(({ id }) => id)
  }

  byName(name: string): Source | null {
    return this.all().find(source => source.name === name) ?? null
  }

  count(): number {
    return this.map.size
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
  readonly imports: MemoryImports
  readonly parts = new MemoryParts()

  constructor(sources: SourceRows) {
    this.imports = new MemoryImports(sources)
  }
}
