import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { call, connectionProblem } from '../api/call'
import { useSession } from '../api/session'
import type { ClusterStatus } from '../api/types'
import { t } from '../look/i18n'

const POLL_MS = 15_000

/** Shows the node count and whether any node is unreachable. */
export function ClusterState(): ReactNode {
  const isReachable = connectionProblem.use() === null
  const mode = useSession()?.mode
  const status = useQuery({
    queryKey: ['cluster'],
    queryFn: ({ signal }) =>
      call<ClusterStatus>('GET', 'api/v1/cluster/status', undefined, { signal }),
    enabled: mode === 'cluster',
    refetchInterval: POLL_MS,
    staleTime: POLL_MS,
  })
  const data = mode === 'standalone' ? standaloneStatus : status.data
  if (!data) return null
  const unreachableCount = data.members.filter(({ active }) => active === false).length
  const isHealthy = isReachable && unreachableCount === 0 && data.leader_id !== null
  return (
    <span className="cluster" role="status">
      <i className={isHealthy ? 'well' : 'ill'} />
      <span>
        {unreachableCount > 0
          ? t('nodesMissing', { n: unreachableCount, all: data.members.length })
          : t('nodes', { n: data.members.length })}
      </span>
    </span>
  )
}

/** A standalone node has no cluster status, so this stands in for it. */
const standaloneStatus = { leader_id: 1, members: [{ node_id: 1, active: true }] }
