// Filters a large network on the server, because the browser has loaded only part of it.
import { useQuery } from '@tanstack/react-query'
import { useDeferredValue } from 'react'
import { call } from '../api/call'
import type { TakenAddress } from '../api/types'
import type { Network } from '../networks/tree'
import { type Holder, readHolder } from './taken'

const LIMIT = 100

export type Found = { readonly holders: readonly Holder[]; readonly isAll: boolean }

/** @returns undefined if there is no search, or until the first results arrive */
export function useFound(network: Network, filter: string, isWanted: boolean): Found | undefined {
  const text = useDeferredValue(filter.trim())
  const { data } = useQuery({
    queryKey: ['addresses', network.id, 'found', text],
    queryFn: async ({ signal }): Promise<Found> => {
      const holders = await search(network, text, signal)
      return { holders, isAll: holders.length < LIMIT }
    },
    enabled: isWanted && text !== '',
    placeholderData: before => before,
    structuralSharing: false,
  })
  return isWanted && text !== '' ? data : undefined
}

async function search({ id }: Network, text: string, signal: AbortSignal): Promise<Holder[]> {
  const query = new URLSearchParams({ q: text, network: id, limit: String(LIMIT) })
  const path = `api/v1/search?${query}`
  const found = await call<{ taken: TakenAddress }[]>('GET', path, undefined, { signal })
  return found.map(({ taken }) => readHolder(taken))
}
