import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { attentionReason, type Status } from '../cluster/status'
import { useWaitText } from '../cluster/useWaitText'
import { useSentences } from '../errors/useSentences'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'

/** What needs attention in the cluster. Each item leads to the page where it is cured. */
export function ClusterTroubles({ status }: { readonly status: Status }): ReactNode {
  const word = useSentences()
  const waitText = useWaitText(status)
  const memberOf = ({ code, node_id: id }: Api.Attention) =>
    // These two name a node of another cluster.
    code === 'two-clusters' || code === 'former-member'
      ? undefined
      : status.members.find(({ node_id }) => node_id === id)
  return (
    <section id="cluster">
      <h2>{t('cluster')}</h2>
      <ul>
        {status.attention.map(item => {
          const { code, node_id: node, message } = item
          const member = memberOf(item)
          const reason = attentionReason(status, item)
          return (
            <li key={`${code} ${node} ${message}`}>
              <Link to={member ? `cluster/${member.node_id}` : 'cluster'}>
                {member ? t('nodeN', { node: member.node_id }) : t('cluster')}
              </Link>
              <p>
                {code === 'change-held' && member?.held
                  ? waitText(member)
                  : word(`attention.${code}`, { node, reason }, message)}
              </p>
            </li>
          )
        })}
      </ul>
    </section>
  )
}
