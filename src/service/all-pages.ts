// Reads all rows of a query that gives one page at a time.
import type { PageRequest } from '../store/index.js'

const PAGE_ROWS = 128

/** In id order. Each page shows the state when it is read. */
export function* allPages<Row extends { readonly id: number }>(
  readPage: (page: PageRequest) => readonly Row[],
): Generator<Row, void, void> {
  for (let afterId = 0; ;) {
    const page = readPage({ afterId, limit: PAGE_ROWS })
    yield* page
    const last = page[PAGE_ROWS - 1]
    if (last === undefined) return
    afterId = last.id
  }
}
