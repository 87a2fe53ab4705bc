import type { ReactNode } from 'react'
import { connectionProblem } from '../api/call'
import { t } from '../look/words'

/**
 * A banner that explains stalled requests: the node is unreachable (`noAnswer`), or it responds but the cluster cannot
 * serve them (`noDecision`).
 */
export function Trouble(): ReactNode {
  const reason = connectionProblem.use()
  if (!reason) return null
  return (
    <p className="silent" role="alert">
      {t(reason === 'silent' ? 'noAnswer' : 'noDecision')}
    </p>
  )
}
