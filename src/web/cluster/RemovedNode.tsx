// What a node says once it has been removed. It no longer hears from the members, so it cannot judge their health.
import './removed-node.css'
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import type { Status } from './status'

type Props = { readonly status: Status }

export function RemovedNode({ status }: Props): ReactNode {
  return (
    <>
      {t('nodeWasRemoved', { node: status.node_id })} <RemainingNodes status={status} />
    </>
  )
}

export function RemainingNodes({ status }: Props): ReactNode {
  const others = status.members.filter(({ node_id }) => node_id !== status.node_id)
  return (
    <>
      {t('remainingNodes')}{' '}
      {others.map(({ node_id: id, api_addr: address, api_url: url }) => (
        <span key={id}>
          {url ? (
            <a className="mono node-link" href={`${url}/ui/cluster`}>
              {address}
            </a>
          ) : (
            t('nodeN', { node: id })
          )}{' '}
        </span>
      ))}
    </>
  )
}
