// The lists that a scan (a long read) can go through, and their pagination. Shared by worker and in-memory scans.
import type {
  Allocation,
  Network,
  NumberClaim,
  NumberKind,
  NumberPool,
} from '../../ledger/index.js'
import { assert, unreachable } from '../../lib/index.js'
import type { AllocationFilter, PageRequest } from '../reads/reads.js'
import type { ScanQueries } from './scan-queries.js'
import type { ZonePart } from './zone-parts.js'

type RowSource =
  | { readonly table: 'networks'; readonly vrfId: number }
  | { readonly table: 'allocations'; readonly filter: AllocationFilter }
  | { readonly table: 'misplaced-claims' }
  | { readonly table: 'pools' }
  | { readonly table: 'blocks'; readonly networkId: number }
  | { readonly table: 'number-pools'; readonly kinds: readonly NumberKind[] }
  | { readonly table: 'numbers'; readonly poolId: number }

export type ScanSource = RowSource | { readonly table: 'zone'; readonly zoneId: number }

type Row = Network | Allocation | NumberPool | NumberClaim
export type ScanRow = Row | ZonePart
export type ScanPage = readonly ScanRow[]

const PAGE_ROWS = 500

/** @returns a function that returns the next page on each call, and an empty page at the end */
export function pageReader(pages: ScanQueries, source: ScanSource): () => ScanPage {
  if (source.table === 'zone') {
    const parts = pages.zoneParts(source.zoneId, PAGE_ROWS)
    return () => {
      const { done, value } = parts.next()
      return done ? [] : [value]
    }
  }
  let afterId = 0
  return () => {
    const page = readPage(pages, source, { afterId, limit: PAGE_ROWS })
    const last = page.at(-1)
    if (last !== undefined) afterId = positionOf(source, last)
    return page
  }
}

/** The total row count for lists that report one up front; null for the others. */
export function countRows(pages: ScanQueries, source: ScanSource): number | null {
  if (source.table === 'blocks') return pages.blockCount(source.networkId)
  return source.table === 'numbers' ? pages.numberCount(source.poolId) : null
}

function readPage(pages: ScanQueries, source: RowSource, page: PageRequest): Row[] {
  switch (source.table) {
    case 'networks':
      return pages.networks(source.vrfId, page)
    case 'allocations':
      return pages.allocations(source.filter, page)
    case 'misplaced-claims':
      return pages.misplacedClaims(page)
    case 'pools':
      return pages.pools(page)
    case 'blocks':
      return pages.blocks(source.networkId, page)
    case 'number-pools':
      return pages.numberPools(source.kinds, page)
    case 'numbers':
      return pages.numbers(source.poolId, page)
    default:
      return unreachable(source, 'source of a scan')
  }
}

/** Pools and blocks are paged by pool id and block id rather than row id. */
function positionOf({ table }: RowSource, row: Row): number {
  if (table === 'pools') {
    const pool = (row as Network).pool
    assert(pool !== null, 'a page of pools has networks with a pool')
    return pool.id
  }
  if (table === 'blocks') {
    const { blockId } = row as Allocation
    assert(blockId !== null, 'a block of a pool has a number of its own')
    return blockId
  }
  return row.id
}
