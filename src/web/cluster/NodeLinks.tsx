// The connection from each node to each other node, with its round-trip time.
import type { ReactNode } from 'react'
import { type Column, List } from '../parts/List'
import { t } from '../ui/i18n'
import { milliseconds } from './columns'
import { isNonVoter, type Member, type Status } from './status'

export function NodeLinks({ status }: { readonly status: Status }): ReactNode {
  const { members, links } = status
  if (links.length === 0) return null
  const columns: Column<Member>[] = [
    { title: t('connectionFrom'), cell: ({ node_id: node }) => <b>{t('nodeN', { node })}</b> },
    ...members.map(receiver => ({
      title: t('connectionTo', { node: receiver.node_id }),
      cell: (sender: Member) =>
        describeLink(
          links.find(({ from, to }) => from === sender.node_id && to === receiver.node_id),
          isNonVoter(sender) && isNonVoter(receiver),
        ),
    })),
  ]
  return (
    <section>
      <h2>{t('nodeConnections')}</h2>
      <List
        label={t('nodeConnections')}
        className="node-links"
        rows={members}
        columns={columns}
        keyOf={({ node_id }) => node_id}
      />
    </section>
  )
}

function describeLink(link: Status['links'][number] | undefined, isOptional: boolean): ReactNode {
  if (link === undefined) return <span className="quiet">–</span>
  if (link.state === 'down' && isOptional)
    return <span className="quiet">{t('connectionNotNeeded')}</span>
  if (link.state === 'down') return <span className="wrong-word">{t('connectionDown')}</span>
  if (link.state === 'unknown') return <span className="quiet">{t('connectionUnknown')}</span>
  return link.round_trip_ms === null ? t('connectionUp') : milliseconds(link.round_trip_ms)
}
