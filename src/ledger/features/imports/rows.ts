// The storage interface for imports.
import type { RecordRows } from '../../declarations/rows.js'
import type { Import, ImportPart } from './entities.js'

export interface ImportRows {
  readonly imports: RecordRows<Import, string> & {
    /** All of them, of which there are at most twice `IMPORTS_MAX`. Of the same age, the lowest uid comes first. */
    newest(): Import[]
  }
  /** An import's rows and steps, stored in chunks. */
  readonly parts: RecordRows<ImportPart, string> & {
    /** Deletes all parts of the import with this uid. */
    deleteOf(uid: string): void
  }
}
