// Reads file imports. Each is stored in parts, which are batches of the file's rows.
import { type Import, type ImportPart, partId } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { SqliteImportRows } from '../tables/import-rows.js'

export interface ImportReads {
  import(uid: string): Import | null
  part(uid: string, part: number): ImportPart | null
  /** Each part's stored `ImportExceptions` JSON (the rows that did not go as planned), in part order. */
  partExceptions(uid: string): readonly string[]
  /** That of the first part alone, which has the warnings of the whole import. */
  firstExceptions(uid: string): string | null
  /** Up to `limit` imports that the leader is applying or undoing. */
  running(limit: number): readonly Import[]
  /** All, newest first. */
  newest(): readonly Import[]
}

export class SqliteImportReads implements ImportReads {
  readonly #rows: SqliteImportRows

  constructor(db: Database) {
    this.#rows = new SqliteImportRows(db)
  }

  import(uid: string): Import | null {
    return this.#rows.imports.byKey(uid)
  }

  part(uid: string, part: number): ImportPart | null {
    return this.#rows.parts.byKey(partId(uid, part))
  }

  partExceptions(uid: string): readonly string[] {
    return this.#rows.parts.news(uid)
  }

  firstExceptions(uid: string): string | null {
    return this.#rows.parts.firstNews(uid)
  }

  running(limit: number): readonly Import[] {
    return this.#rows.imports.underWay(limit)
  }

  newest(): readonly Import[] {
    return this.#rows.imports.newest()
  }
}
