// Rows of file imports, of their parts, which are batches of the file's rows, and of their sources.
import {
  type Import,
  type ImportPart,
  type ImportRows,
  importStates,
  partId,
  type Source,
  type SourceRows,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordTable } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

const UNDER_WAY = `(${importStates.codeOf('applying')}, ${importStates.codeOf('undoing')})`

export class SqliteImportRows implements ImportRows {
  readonly imports: ImportTable
  readonly parts: PartTable

  constructor(db: Database) {
    this.imports = new ImportTable(db)
    this.parts = new PartTable(db)
  }
}

class ImportTable extends RecordTable<Import, string> {
  readonly #underWay: PreparedSelect<[number], Import>
  readonly #newest: PreparedSelect<[], Import>
  readonly #ofSource: PreparedSelect<[string], Import>
  readonly #withoutSource: PreparedSelect<[], Import>

  constructor(db: Database) {
    super(db, storedTables.imports)
    this.#underWay = this.select(`WHERE state IN ${UNDER_WAY} ORDER BY revision, uid LIMIT ?`)
    this.#newest = this.select('ORDER BY created_ms DESC, uid')
    this.#ofSource = this.select('WHERE source_name = ? ORDER BY created_ms DESC, uid')
    this.#withoutSource = this.select(
      `WHERE rowid IN (SELECT rowid FROM imports INDEXED BY imports_by_source
         WHERE NOT EXISTS (SELECT 1 FROM sources WHERE id = source_id))
       ORDER BY created_ms DESC, uid`,
    )
  }

  underWay(limit: number): Import[] {
    return this.#underWay.all(limit)
  }

  /** All imports, newest first. */
  newest(): Import[] {
    return this.#newest.all()
  }

  ofSource(name: string): Import[] {
    return this.#ofSource.all(name)
  }

  withoutSource(): Import[] {
    return this.#withoutSource.all()
  }
}

export class SourceTable extends RecordTable<Source> implements SourceRows {
  readonly count: () => number
  readonly #byName: PreparedSelect<[string], Source>

  constructor(db: Database) {
    super(db, storedTables.sources)
    this.count = this.prepareCount('')
    this.#byName = this.select('WHERE name = ?')
  }

  byName(name: string): Source | null {
    return this.#byName.get(name)
  }
}

class PartTable extends RecordTable<ImportPart, string> {
  readonly #deleteParts: Statement<[string, string]>
  readonly #news: Statement<[string, string], string>

  constructor(db: Database) {
    super(db, storedTables.importParts)
    this.#deleteParts = db.prepare('DELETE FROM import_parts WHERE id BETWEEN ? AND ?')
    this.#news = db
      .prepare<[string, string], string>(
        'SELECT news FROM import_parts WHERE id BETWEEN ? AND ? ORDER BY id',
      )
      .pluck() as Statement<[string, string], string>
  }

  /** For each part, JSON that lists the rows that did not go as planned. */
  news(uid: string): string[] {
    return this.#news.all(...partIdRange(uid))
  }

  firstNews(uid: string): string | null {
    const id = partId(uid, 0)
    return this.#news.get(id, id) ?? null
  }

  /** Deletes all parts of the import. */
  deleteOf(uid: string): void {
    this.#deleteParts.run(...partIdRange(uid))
  }
}

/** The range of ids that an import's parts can have. A part's id looks like `uid/0007`. */
function partIdRange(uid: string): [first: string, last: string] {
  return [`${uid}/`, `${uid}/9999`]
}
