// The lines of the address grid: rows of cells, and in a large network a heading for each "page" of 256 addresses.
import type { Network } from '../../networks/tree/tree'

/** Addresses per page. */
export const ADDRESSES_PER_PAGE = 256n

/** A row of cells, a page heading, or a run of collapsed pages (`gap`). `at` is the line's first address. */
export type Line =
  | { readonly kind: 'cells'; readonly at: bigint; readonly count: number }
  | { readonly kind: 'page'; readonly at: bigint }
  | { readonly kind: 'gap'; readonly at: bigint; readonly end: bigint }

export const isPaged = ({ start, end }: Network): boolean => end - start > ADDRESSES_PER_PAGE
/** The first address of the page that contains `address`. */
export const pageOf = (network: Network, address: bigint): bigint =>
  address - ((address - network.start) % ADDRESSES_PER_PAGE)

/**
 * @param pages sorted start addresses of the pages to show; each gap between them collapses into one line
 * @param columns cells per row
 */
export function linesOf(network: Network, pages: readonly bigint[], columns: number): Line[] {
  const lines: Line[] = []
  const addCells = (first: bigint, end: bigint): void => {
    for (let at = first; at < end; at += BigInt(columns)) {
      const remaining = Number(end - at)
      lines.push({ kind: 'cells', at, count: Math.min(columns, remaining) })
    }
  }
  if (!isPaged(network)) {
    addCells(network.start, network.end)
    return lines
  }
  let next = network.start
  for (const page of pages) {
    if (page > next) lines.push({ kind: 'gap', at: next, end: page })
    lines.push({ kind: 'page', at: page })
    next = page + ADDRESSES_PER_PAGE
    addCells(page, next)
  }
  if (next < network.end) lines.push({ kind: 'gap', at: next, end: network.end })
  return lines
}

/** Index of the line that contains the address. */
export function lineWith(lines: readonly Line[], address: bigint): number {
  return lines.findLastIndex(line => line.at <= address && line.kind !== 'page')
}
