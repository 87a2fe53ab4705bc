import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useSession } from '../api/session'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import { useLastKnown } from '../parts/useEdit'
import { Icon } from '../ui/Icon'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate } from '../ui/route'
import { lockEndOf, roleNames, type User, usersKey } from './people'
import type { SectionProps } from './SettingsPage'
import { Invitation, NewServiceAccount, UserPanel } from './UserPanel'
import { usePolling } from './usePolling'

/** The settings page that lists the users. `sections` is the row of links to all settings pages. */
export function Users({ selectedId, sections }: SectionProps): ReactNode {
  usePolling(usersKey)
  const users = useData(usersKey, { path: '/api/users' })?.data
  const myUsername = useSession()?.user?.username
  const close = (): void => navigate('settings/users')
  const live = users?.find(({ id }) => String(id) === selectedId)
  const user = useLastKnown(live, selectedId)
  const activeUsers = users?.filter(({ is_active, is_service }) => is_active && !is_service) ?? []
  const adminCount = activeUsers.filter(({ role }) => role === 'admin').length
  return (
    <SummaryPage
      title={t('users')}
      headline={
        users ? t('usersSentence', { n: activeUsers.length, admins: adminCount }) : t('users')
      }
      panel={
        selectedId === 'new' ? (
          <Invitation onClose={close} />
        ) : selectedId === 'new-service' ? (
          <NewServiceAccount onClose={close} />
        ) : user ? (
          <UserPanel
            key={user.id}
            user={user}
            isGone={!live}
            isMe={user.username === myUsername}
            onClose={close}
          />
        ) : (
          users && selectedId !== '' && <MissingPanel list="settings/users" />
        )
      }
    >
      {sections}
      <div className="bar">
        <Button leftSection={<Icon name="plus" />} onClick={() => navigate('settings/users/new')}>
          {t('inviteUser')}
        </Button>
        <Button variant="default" onClick={() => navigate('settings/users/new-service')}>
          {t('newServiceAccount')}
        </Button>
      </div>
      {!users && <Loading />}
      {users && (
        <List
          label={t('users')}
          rows={users}
          columns={columns()}
          keyOf={({ id }) => id}
          isSelected={row => row === user}
        />
      )}
    </SummaryPage>
  )
}

const columns = (): Column<User>[] => [
  {
    title: t('name'),
    cell: ({ id, username }) => (
      <Link to={`settings/users/${id}`} className="row-link">
        <b>{username}</b>
      </Link>
    ),
  },
  { title: t('role'), cell: ({ role }) => t(roleNames[role]) },
  {
    title: t('email'),
    cell: ({ email, is_service: isService }) =>
      isService ? <span className="quiet">{t('serviceAccount')}</span> : email,
  },
  {
    title: t('lastSignIn'),
    cellClass: 'quiet',
    cell: user => <LastSignIn user={user} />,
  },
]

function LastSignIn({ user }: { readonly user: User }): ReactNode {
  const { last_login: time } = user
  if (!user.is_active) return <span className="soon-word">{t('isLockedOut')}</span>
  if (lockEndOf(user)) return <span className="soon-word">{t('lockedByFailures')}</span>
  return (
    time && (
      <time dateTime={time} title={exactTime(time)}>
        {formatRelativeTime(time)}
      </time>
    )
  )
}
