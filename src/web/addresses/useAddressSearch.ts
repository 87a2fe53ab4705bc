// Filters a large network on the server, because the browser has loaded only part of it.

import { useQuery } from '@tanstack/react-query'
import { useDeferredValue } from 'react'
import { call } from '../api/call'
import type { Api, TakenAddress } from '../api/types'
import type { Network } from '../networks/tree'
import { type Occupant, parseOccupant } from './taken'

const LIMIT = 100

/** `holders` are the matching allocations, reservations and so on. `isComplete` is false if there may be more. */
export type Found = { readonly holders: readonly Occupant[]; readonly isComplete: boolean }

/** @returns undefined if there is no search, or until the first results arrive */
export function useAddressSearch(
  network: Network,
  filter: string,
  isEnabled: boolean,
): Found | undefined {
  const text = useDeferredValue(filter.trim())
  const { data } = useQuery({
    queryKey: ['addresses', network.id, 'found', text],
    queryFn: async ({ signal }): Promise<Found> => {
      const holders = await search(network, text, signal)
      return { holders, isComplete: holders.length < LIMIT }
    },
    enabled: isEnabled && text !== '',
    placeholderData: before => before,
    structuralSharing: false,
  })
  return isEnabled && text !== '' ? data : undefined
}

async function search({ id }: Network, text: string, signal: AbortSignal): Promise<Occupant[]> {
  const query = new URLSearchParams({ q: text, network: id, limit: String(LIMIT) })
  const path = `api/v1/search?${query}`
  const found = await call<(Api.SearchResult & { taken: TakenAddress })[]>('GET', path, undefined, {
    signal,
  })
  return found.map(({ taken }) => parseOccupant(taken))
}
