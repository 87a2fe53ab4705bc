// The invitations with which a machine can still join.
import type { ReactNode } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { type Column, List } from '../parts/List'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { type Invitation, revokeInvitation, useInvitations } from './invitations'
import type { Status } from './status'

export function OpenInvitations({ status }: { readonly status: Status }): ReactNode {
  const open = useInvitations(status).filter(({ state }) => state === 'open')
  if (open.length === 0) return null
  const columns: Column<Invitation>[] = [
    {
      title: t('invitation'),
      cell: ({ id, replace, voting }) => (
        <>
          <span className="mono">{id}</span>{' '}
          {replace !== null && t('inPlaceOfNode', { node: replace })}
          {voting === false && <span className="quiet"> {t('nonVoter')}</span>}
        </>
      ),
    },
    { title: t('invitedBy'), cell: ({ created_by: user }) => user },
    {
      title: t('invitationEnds'),
      cell: ({ expires_at: end }) => <span title={exactTime(end)}>{formatRelativeTime(end)}</span>,
    },
    {
      title: t('revokeLink'),
      cellClass: 'right deed',
      cell: ({ id }) => (
        <ActionButton variant="subtle" work={() => revokeInvitation(id)}>
          {t('revokeLink')}
        </ActionButton>
      ),
    },
  ]
  return (
    <section>
      <h2>{t('openInvitations')}</h2>
      <List label={t('openInvitations')} rows={open} columns={columns} keyOf={({ id }) => id} />
    </section>
  )
}
