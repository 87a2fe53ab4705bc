import './for-you.css'
import type { ReactNode } from 'react'
import { ActionButton } from '../parts/ActionButton'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { markRead, useUnreadNotifications } from './notices'

/** The user's unread notifications. */
export function UnreadNotifications(): ReactNode {
  const { recent: unread, unread_count: total } = useUnreadNotifications()
  if (unread.length === 0) return null
  return (
    <section className="for-you" aria-label={t('forYou')}>
      <ul>
        {unread.map(notification => (
          <li key={notification.notification_id}>
            <span className="grow">{notification.message}</span>
            <time
              className="quiet"
              dateTime={notification.created_at}
              title={exactTime(notification.created_at)}
            >
              {formatRelativeTime(notification.created_at)}
            </time>
            <ActionButton work={() => markRead(notification)}>{t('seen')}</ActionButton>
          </li>
        ))}
      </ul>
      {total > unread.length && (
        <p className="quiet">{t('andMore', { n: total - unread.length })}</p>
      )}
    </section>
  )
}
