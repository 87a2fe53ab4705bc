import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { connectionProblem, hasNoMajority } from '../api/call'
import { useSession } from '../api/session'
import { RemovedNode } from '../cluster/RemovedNode'
import { readStatus, statusKey } from '../cluster/useStatus'
import { useScopes } from '../dhcp/scopes'
import { t } from '../ui/i18n'
import { RetryButton, useUnshownFailure } from '../ui/Loading'
import { useLocation } from '../ui/route'

/** Says why the page may be out of date: the node is unreachable, the cluster cannot serve it, or a read has failed. */
export function ConnectionBanner(): ReactNode {
  const problem = connectionProblem.use()
  const isStale = hasNoMajority.use()
  const session = useSession()
  const failure = useUnshownFailure()
  // `ClusterState` polls the status. This only reads its answer, so that a single node is not asked for one.
  const { data: status } = useQuery({
    queryKey: statusKey,
    queryFn: ({ signal }) => readStatus(signal),
    enabled: false,
  })
  const isOnClusterPage = useLocation().path.split('/')[0] === 'cluster'
  if (status?.removed)
    return (
      !isOnClusterPage && (
        <p className="silent" role="alert">
          <RemovedNode status={status} />
        </p>
      )
    )
  if (!problem && !isStale && !failure) return null
  return (
    <p className="silent" role="alert">
      {problem === 'silent' ? (
        t('nodeNotResponding')
      ) : isStale ? (
        <>
          {t('lastKnownData')} {(session?.user || session?.open) && <DhcpHasStopped />}
        </>
      ) : problem ? (
        t('clusterUnavailable')
      ) : (
        <>
          {t('partNotLoaded')} {failure?.message} <RetryButton />
        </>
      )}
    </p>
  )
}

function DhcpHasStopped(): ReactNode {
  return useScopes({ any: true })?.some(({ enabled }) => enabled) ? (
    <b>{t('dhcpHasStopped')}</b>
  ) : null
}
