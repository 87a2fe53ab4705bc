// Decides which 256-address pages the grid shows: the non-empty ones and those the user expanded.
import { useQuery } from '@tanstack/react-query'
import { useCallback, useMemo, useState } from 'react'
import { call } from '../api/call'
import type { NetworkAddresses } from '../api/types'
import { formatAddress, parseAddress } from '../networks/cidr'
import { gapsOf, type Network, type TreeNode } from '../networks/tree/tree'
import { ADDRESSES_PER_PAGE, isPaged, pageOf } from './grid/lines'

type Pages = {
  /** Sorted start addresses of the pages to show. */
  readonly pages: readonly bigint[]
  readonly open: (page: bigint) => void
  /** Free address count of every page, in order; null if there are too many pages. */
  readonly free: readonly number[] | null
}
/** `filled` has the start address of each page with at least one taken address. */
type PageScan = { readonly filled: readonly bigint[]; readonly free: readonly number[] | null }

const emptyScan: PageScan = { filled: [], free: null }
/** Maximum requests when scanning a large network. Each one skips ahead to the next taken address. */
const REQUESTS_MAX = 64
/** Addresses per request of that scan. */
const SCAN_SIZE = 4096n
/** Up to this size, every answer has the free count of every page, so one address is enough to ask for. */
const COUNTED_SIZE_MAX = 65_536n

export function usePages(branch: TreeNode, isShown: boolean): Pages {
  const { network, children } = branch
  const [opened, setOpened] = useState<ReadonlySet<bigint>>(new Set())
  const { data: scan = emptyScan } = useQuery({
    queryKey: ['addresses', network.id, 'pages'],
    queryFn: ({ signal }) => findPages(network, signal),
    // Only a network larger than one page is split into pages.
    enabled: isShown && isPaged(network),
    structuralSharing: false,
  })
  const pages = useMemo(() => {
    if (!isPaged(network)) return []
    const isInsideChild = (page: bigint): boolean =>
      children.some(
        ({ network: { start, end } }) => start <= page && page + ADDRESSES_PER_PAGE <= end,
      )
    const filled = scan.filled.filter(page => !isInsideChild(page))
    // Always show the first page that no child network covers.
    const [firstGap] = children.length > 0 ? gapsOf(branch) : [network]
    const first = firstGap ? [pageOf(network, firstGap.start)] : []
    const all = new Set([...first, ...filled, ...opened])
    return [...all].sort((a, b) => (a < b ? -1 : 1))
  }, [branch, network, children, scan, opened])
  const open = useCallback(
    (page: bigint) => setOpened(before => (before.has(page) ? before : new Set([...before, page]))),
    [],
  )
  return { pages, open, free: scan.free }
}

async function findPages(network: Network, signal: AbortSignal): Promise<PageScan> {
  const { id, version, start, end } = network
  const filled = new Set<bigint>()
  const size = end - start <= COUNTED_SIZE_MAX ? 1n : SCAN_SIZE
  let from: bigint | undefined = start
  for (let requestCount = 0; requestCount < REQUESTS_MAX && from !== undefined; requestCount++) {
    const remaining: bigint = end - from
    const count = remaining < size ? remaining : size
    const chunk: NetworkAddresses = await call(
      {
        method: 'GET',
        path: '/api/v1/networks/{id}/addresses',
        params: { id },
        query: { from: formatAddress(version, from), count: Number(count) },
      },
      { signal },
    )
    if (chunk.pages) return { filled: nonEmptyPages(network, chunk.pages), free: chunk.pages }
    for (const { ip } of chunk.taken) filled.add(pageOf(network, parseAddress(ip)?.value ?? from))
    const next: bigint | undefined =
      chunk.next === null ? undefined : parseAddress(chunk.next)?.value
    from = next === undefined ? undefined : pageOf(network, next)
  }
  return { filled: [...filled], free: null }
}

function nonEmptyPages({ start, version }: Network, free: readonly number[]): bigint[] {
  return free.flatMap((count, page) =>
    count < usableCount(version, free.length, page)
      ? [start + BigInt(page) * ADDRESSES_PER_PAGE]
      : [],
  )
}

/** Usable addresses in a page: all but the network's first address and, in IPv4, its broadcast address. */
export function usableCount(version: Network['version'], pageCount: number, page: number): number {
  const hasBroadcast = version === 4 && page === pageCount - 1
  return Number(ADDRESSES_PER_PAGE) - (page === 0 ? 1 : 0) - (hasBroadcast ? 1 : 0)
}
