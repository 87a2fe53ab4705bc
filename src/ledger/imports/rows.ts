// The storage interface for imports.
import type { RecordRows } from '../records/rows.js'
import type { Import, ImportPart } from './entities.js'

export interface ImportRows {
  readonly imports: RecordRows<Import, string> & {
    count(): number
    /** The oldest import that is not being applied or undone, or null. */
    oldestIdle(): Import | null
  }
  readonly parts: RecordRows<ImportPart, string> & {
    deleteOf(uid: string): void
  }
}
