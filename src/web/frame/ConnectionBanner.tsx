import type { ReactNode } from 'react'
import { connectionProblem } from '../api/call'
import { t } from '../look/i18n'

/** A banner that explains stalled requests: the node is unreachable, or it responds but the cluster cannot serve them. */
export function ConnectionBanner(): ReactNode {
  const reason = connectionProblem.use()
  if (!reason) return null
  return (
    <p className="silent" role="alert">
      {t(reason === 'silent' ? 'nodeNotResponding' : 'clusterUnavailable')}
    </p>
  )
}
