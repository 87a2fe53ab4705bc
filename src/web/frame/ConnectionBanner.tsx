import type { ReactNode } from 'react'
import { connectionProblem, hasNoMajority } from '../api/call'
import { useSession } from '../api/session'
import { useScopes } from '../dhcp/scopes'
import { t } from '../ui/i18n'
import { RetryButton, useUnshownFailure } from '../ui/Loading'

/** Says why the page may be out of date: the node is unreachable, the cluster cannot serve it, or a read has failed. */
export function ConnectionBanner(): ReactNode {
  const problem = connectionProblem.use()
  const isStale = hasNoMajority.use()
  const session = useSession()
  const failure = useUnshownFailure()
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
