// What the node finds wrong with the cluster, each with its cure.
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { useSentences } from '../errors/useSentences'
import { t } from '../ui/i18n'
import { attentionReason, type Status } from './status'

export function Attention({ status }: { readonly status: Status }): ReactNode {
  const word = useSentences()
  const isAdmin = useHasPermission('admin')
  // The headline, `RuleFailures`, `MembershipProgress` and, with its button, `PausedExpiry` say these.
  const saidElsewhere = [
    'removed',
    'rule-failed',
    'change-held',
    ...(isAdmin ? ['data-unconfirmed', 'effects-off'] : []),
  ]
  const items = status.attention.filter(({ code }) => !saidElsewhere.includes(code))
  if (items.length === 0) return null
  return (
    <ul className="attention" aria-label={t('needsAttention')}>
      {items.map(item => {
        const { code, node_id: node, message } = item
        const reason = attentionReason(status, item)
        return <li key={message}>{word(`attention.${code}`, { node, reason }, message)}</li>
      })}
    </ul>
  )
}
