// Fetches addresses in fixed-size chunks as they come into view.

import { useQueries, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { formatAddress } from '../networks/cidr'
import type { Network, TreeNode } from '../networks/tree/tree'
import { networkTreeKey } from '../networks/tree/tree-query'
import { useData } from '../parts/useData'
import type { NamedRange } from './ranges/ranges'
import { type Occupant, parseOccupant, TakenIndex } from './taken'

/** Addresses per request. */
const CHUNK_SIZE = 1024n

export type LoadedAddresses = {
  /** The occupied ranges ("holders") in the loaded chunks. */
  readonly taken: TakenIndex
  /** Whether this address's chunk has been loaded. */
  readonly isLoaded: (address: bigint) => boolean
}

/** The first address of the chunk that contains `address`. */
export const chunkOf = (network: Network, address: bigint): bigint =>
  address - ((address - network.start) % CHUNK_SIZE)

/**
 * Loads the occupied addresses of a network.
 * @param branch the network's node in the tree of networks
 * @param chunks start addresses of the chunks to load
 */
export function useTaken(
  branch: TreeNode,
  chunks: readonly bigint[],
  ranges: readonly NamedRange[],
): LoadedAddresses {
  const { network } = branch
  const { data: details } = useNetworkDetails(network.id)
  const isAllUsable = Boolean(details?.all_usable || details?.outside)
  const chunkHolders = useQueries({
    queries: chunks.map(first => ({
      queryKey: ['addresses', network.id, String(first)],
      queryFn: ({ signal }: { signal: AbortSignal }) => readChunk(network, first, signal),
      // The data contains bigints, so it is not plain JSON.
      structuralSharing: false,
    })),
    combine: results => results.map(({ data }) => data),
  })
  return useMemo(() => {
    const loaded = new Set(chunks.filter((_, index) => chunkHolders[index] !== undefined))
    return {
      taken: new TakenIndex(
        branch,
        chunkHolders.flatMap(holders => holders ?? []),
        { ranges, isAllUsable },
      ),
      isLoaded: address => loaded.has(chunkOf(network, address)),
    }
  }, [branch, network, chunks, chunkHolders, ranges, isAllUsable])
}

/** The network's fields that the tree omits. A hidden network has only these. */
export const useNetworkDetails = (id: string) =>
  useQuery({
    queryKey: [...networkTreeKey, id],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/networks/{id}', params: { id } }, { signal }),
  })

export const useCounts = ({ id }: Network): Api.AddressCounts | undefined =>
  useData(['addresses', id, 'counts'], {
    path: '/api/v1/networks/{id}/address-counts',
    params: { id },
  })

async function readChunk(
  { id, version, start, end }: Network,
  first: bigint,
  signal: AbortSignal,
): Promise<readonly Occupant[]> {
  const remaining = end - first
  const { taken } = await call(
    {
      method: 'GET',
      path: '/api/v1/networks/{id}/addresses',
      params: { id },
      query: {
        from: formatAddress(version, first < start ? start : first),
        count: Number(remaining < CHUNK_SIZE ? remaining : CHUNK_SIZE),
      },
    },
    { signal },
  )
  return taken.map(parseOccupant)
}
