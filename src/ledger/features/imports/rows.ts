// The storage interface for imports.
import type { RecordRows } from '../../declarations/rows.js'
import type { Import, ImportPart } from './entities.js'

export interface ImportRows {
  readonly imports: RecordRows<Import, string> & {
    /** All of them. Of the same age, the lowest uid comes first. */
    newest(): Import[]
    /** Those that name this source, in the same order. They include the imports of a forgotten source of that name. */
    ofSource(name: string): Import[]
    /** Those that belong to no existing source, in the same order. */
    withoutSource(): Import[]
  }
  /** An import's rows and steps, stored in chunks. */
  readonly parts: RecordRows<ImportPart, string> & {
    /** Deletes all parts of the import with this uid. */
    deleteOf(uid: string): void
  }
}
