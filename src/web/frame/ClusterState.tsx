import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useEffect } from 'react'
import { connectionProblem, hasNoMajority } from '../api/call'
import { queryClient } from '../api/client'
import { useHasPermission, useSession } from '../api/session'
import { isJoining, isNonVoter } from '../cluster/status'
import { readStatus, statusKey } from '../cluster/useStatus'
import { useHasStopped } from '../dhcp/useHasStopped'
import { t } from '../ui/i18n'

const POLL_MS = 5_000

/** Shows the node count and whether any node is unreachable or degraded. */
export function ClusterState(): ReactNode {
  const isReachable = connectionProblem.use() === null
  const session = useSession()
  const mode = session?.mode
  const mayRead = useHasPermission('read')
  const status = useQuery({
    queryKey: statusKey,
    queryFn: ({ signal }) => readStatus(signal),
    enabled: mode === 'cluster' && mayRead,
    refetchInterval: POLL_MS,
    staleTime: POLL_MS,
  })
  const data = mode === 'standalone' ? standaloneStatus : status.data
  const hasStopped = useHasStopped(
    mode === 'cluster' && !mayRead && Boolean(session?.grants.length),
  )
  const isLeaderless = data?.leader_id === null || hasStopped
  useEffect(() => void switchReads(isLeaderless), [isLeaderless])
  if (!data) return null
  if (status.data?.removed)
    return (
      <span className="cluster" role="status">
        <i className="away" />
        <span>{t('nodeRemovedShort')}</span>
      </span>
    )
  // A node that has yet to start for the first time is not missing.
  const absent = status.data?.members.filter(one => !one.reachable && !isJoining(one)) ?? []
  const isVoterAbsent = !absent.every(isNonVoter)
  const isDegraded = status.data?.attention.some(({ code }) =>
    ['link-down', 'slow-disk', 'stuck', 'not-serving'].includes(code),
  )
  const isHealthy = isReachable && !isDegraded && !isVoterAbsent && data.leader_id !== null
  return (
    <span className="cluster" role="status">
      <i className={!isHealthy ? 'ill' : absent.length > 0 ? 'away' : 'well'} />
      <span>
        {isVoterAbsent
          ? t('nodesMissing', { n: absent.length, all: data.members.length })
          : absent.length > 0
            ? t('nonVotersMissing', { n: absent.length })
            : t('nodes', { n: data.members.length })}
      </span>
    </span>
  )
}

/** Reads everything again: the last known state instead of waiting for a leader, and the true one once it is back. */
async function switchReads(isLeaderless: boolean): Promise<void> {
  if (hasNoMajority.get() === isLeaderless) return
  hasNoMajority.set(isLeaderless)
  await queryClient.cancelQueries()
  await queryClient.invalidateQueries()
}

/** A standalone node has no cluster status, so this stands in for it. */
const standaloneStatus = { leader_id: 1, members: [{ node_id: 1 }] }
