// The storage interface for import sources.
import type { RecordRows } from '../../declarations/rows.js'
import type { Source } from './entities.js'

export interface SourceRows extends RecordRows<Source> {
  byName(name: string): Source | null
  count(): number
}
