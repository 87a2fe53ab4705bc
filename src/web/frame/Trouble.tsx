import type { ReactNode } from 'react'
import { connectionProblem } from '../api/call'
import { t } from '../look/words'

/** A banner that explains stalled requests: the node is unreachable (`silent`) or the cluster is unavailable. */
export function Trouble(): ReactNode {
  const reason = connectionProblem.use()
  if (!reason) return null
  return (
    <p className="silent" role="alert">
      {t(reason === 'silent' ? 'noAnswer' : 'noDecision')}
    </p>
  )
}
