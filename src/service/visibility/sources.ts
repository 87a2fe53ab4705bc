// Sources as a confined caller reads them: only the entries that it sees are listed and counted.
import type { SourceEntryPage, SourceReads } from '../../store/index.js'
import type { Visibility } from './visibility.js'

/** How many rows are read at once, as some of them may be hidden. */
const BATCH_ROWS = 256
const EVERYTHING: SourceEntryPage = { afterId: 0, limit: Number.POSITIVE_INFINITY }

export function scopedSources(visibility: Visibility): SourceReads {
  const { sources } = visibility.whole
  const networks = shownOnly(sources.networks, row => visibility.showsNetwork(row))
  const allocations = shownOnly(sources.allocations, row => visibility.showsContent(row))
  const reservations = shownOnly(sources.reservations, row => visibility.showsContent(row))
  return {
    // A source belongs to its owner, not to a place. Code that shows one must get it from `requireSeenSource`.
    byId: sources.byId,
    byName: sources.byName,
    all: sources.all,
    networks,
    allocations,
    reservations,
    counts: id => {
      const rows = [networks, allocations, reservations].flatMap(read =>
        read(id, EVERYTHING).map(row => row.missingSinceMs !== undefined),
      )
      return { entries: rows.length, missing: rows.filter(isMissing => isMissing).length }
    },
  }
}

function shownOnly<Row extends { readonly id: number }>(
  read: (sourceId: number, page: SourceEntryPage) => readonly Row[],
  isShown: (row: Row) => boolean,
): typeof read {
  return (sourceId, page) => {
    const found: Row[] = []
    let afterId: number | undefined = page.afterId
    while (afterId !== undefined && found.length < page.limit) {
      const rows = read(sourceId, { ...page, afterId, limit: BATCH_ROWS })
      found.push(...rows.filter(isShown))
      afterId = rows[BATCH_ROWS - 1]?.id
    }
    return found.slice(0, page.limit)
  }
}
