// Decides whether a node keeps its search index up to date without waiting for the first query.
import { pathExists } from '../../lib/index.js'
import { searchIndexFile } from '../directory-layout.js'

/** A state with fewer rows is indexed in well under a second, so the indexing thread waits for the first query. */
const EARLY_INDEXING_ROWS = 20_000

export function isIndexedEarly(directory: string, searchableRowCount: number): boolean {
  return searchableRowCount >= EARLY_INDEXING_ROWS || pathExists(searchIndexFile(directory))
}
