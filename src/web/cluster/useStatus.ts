// Polls the cluster status.
import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { useHasPermission } from '../api/session'
import { hasPendingChange, type Status } from './status'

/** The status is polled faster while a member is joining or leaving. */
const IDLE_POLL_MS = 5_000
const CHANGING_POLL_MS = 700

export const statusKey = ['cluster']

export const readStatus = (signal: AbortSignal): Promise<Status> =>
  call({ method: 'GET', path: '/api/v1/cluster/status' }, { signal })

/** undefined while loading, and for a member, who may not read it. */
export function useStatus(): Status | undefined {
  const mayRead = useHasPermission('read')
  const { data } = useQuery({
    queryKey: statusKey,
    enabled: mayRead,
    queryFn: ({ signal }) => readStatus(signal),
    refetchInterval: ({ state }) => (isChanging(state.data) ? CHANGING_POLL_MS : IDLE_POLL_MS),
  })
  return mayRead ? data : undefined
}

const isChanging = (status: Status | undefined): boolean =>
  status?.members.some(hasPendingChange) === true
