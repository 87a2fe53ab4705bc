// The storage interface for imports.
import type { RecordRows } from '../../records/rows.js'
import type { Import, ImportPart } from './entities.js'

export interface ImportRows {
  readonly imports: RecordRows<Import, string> & {
    count(): number
    /** All of them, of which there are at most `IMPORTS_MAX`. Of the same age, the lowest uid comes first. */
    newest(): Import[]
    /** The oldest import that is not being applied or undone, or null. @param userId only of this user */
    oldestIdle(userId?: number): Import | null
  }
  /** An import's rows and steps, stored in chunks. */
  readonly parts: RecordRows<ImportPart, string> & {
    /** Deletes all parts of the import with this uid. */
    deleteOf(uid: string): void
  }
}
