import { useQuery } from '@tanstack/react-query'
import { callPage } from '../api/call'
import { NO_MAJORITY } from './scopes'

const POLL_MS = 5_000

/** Whether DHCP has stopped for lack of a majority. For a member, who may not read the cluster's status, only a scope tells. */
export function useHasStopped(isAsked: boolean): boolean {
  const { data } = useQuery({
    // Read again with the tree, so that a first scope starts the polling.
    queryKey: ['networks', 'dhcp-stopped'],
    queryFn: async ({ signal }) => {
      const query = { level: 'none', any: true } as const
      return (await callPage({ path: '/api/v1/dhcp/scopes', query }, { signal })).rows
    },
    enabled: isAsked,
    refetchInterval: ({ state }) => state.data?.length !== 0 && POLL_MS,
  })
  return isAsked && (data ?? []).some(scope => scope.not_served_code === NO_MAJORITY)
}
