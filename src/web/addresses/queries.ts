// Fetches addresses in fixed-size chunks ("stretches") as they come into view.
import { useQueries } from '@tanstack/react-query'
import { useMemo } from 'react'
import { call } from '../api/call'
import type { NetworkAddresses } from '../api/types'
import { formatAddress } from '../networks/cidr'
import type { Branch, Network } from '../networks/tree'
import { type Holder, readHolder, Taken } from './taken'

/** Addresses per request: 16 pages. */
export const STRETCH = 4096n

export type LoadedAddresses = {
  readonly taken: Taken
  /** Whether this address's chunk has been loaded. */
  readonly knows: (address: bigint) => boolean
}

export const stretchOf = (network: Network, address: bigint): bigint =>
  address - ((address - network.start) % STRETCH)

/** @param stretches start addresses of the chunks to load */
export function useTaken(branch: Branch, stretches: readonly bigint[]): LoadedAddresses {
  const { network } = branch
  const found = useQueries({
    queries: stretches.map(first => ({
      queryKey: ['addresses', network.id, String(first)],
      queryFn: ({ signal }: { signal: AbortSignal }) => readStretch(network, first, signal),
      structuralSharing: false,
    })),
    combine: results => results.map(({ data }) => data),
  })
  return useMemo(() => {
    const known = new Set(stretches.filter((_, at) => found[at] !== undefined))
    return {
      taken: new Taken(
        branch,
        found.flatMap(holders => holders ?? []),
      ),
      knows: address => known.has(stretchOf(network, address)),
    }
  }, [branch, network, stretches, found])
}

async function readStretch(
  { id, version, start, end }: Network,
  first: bigint,
  signal: AbortSignal,
): Promise<readonly Holder[]> {
  const left = end - first
  const query = new URLSearchParams({
    from: formatAddress(version, first < start ? start : first),
    count: String(left < STRETCH ? left : STRETCH),
  })
  const path = `api/v1/networks/${id}/addresses?${query}`
  const { taken } = await call<NetworkAddresses>('GET', path, undefined, { signal })
  return taken.map(readHolder)
}
