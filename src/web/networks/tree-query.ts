// The network trees of all VRFs (the "forest"), fetched once and kept current by the change feed.
import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { buildNetworkTree, type NetworkTreeData, readNetwork } from './tree'

export const networkTreeKey = ['networks']

/** @param isSessionRequest if true, a 401 fails the query instead of opening the sign-in dialog */
const forestFetcher =
  (isSessionRequest: boolean) =>
  async ({ signal }: { readonly signal: AbortSignal }): Promise<NetworkTreeData> => {
    const options = { signal, isSessionRequest }
    const [rows, outside] = await Promise.all([
      call({ method: 'GET', path: '/api/v1/networks/tree' }, options),
      call({ method: 'GET', path: '/api/v1/networks/outside' }, options),
    ])
    return buildNetworkTree(rows.map(readNetwork), outside)
  }
const query = {
  queryKey: networkTreeKey,
  structuralSharing: false, // the data has bigints, so it is not plain JSON
}

export const useNetworkTree = (): NetworkTreeData | undefined =>
  useQuery({ ...query, queryFn: forestFetcher(false) }).data

/** Prefetches while the session is still loading. If sign-in is required, the tree is fetched again afterwards. */
export const prefetchNetworkTree = (): Promise<void> =>
  queryClient.prefetchQuery({ ...query, queryFn: forestFetcher(true) })
