import './for-you.css'
import type { ReactNode } from 'react'
import { exactTime, t, when } from '../look/words'
import { ActionButton } from '../parts/Act'
import { markSeen, useUnreadNotifications } from './notices'

/** The user's unread notifications. */
export function ForYou(): ReactNode {
  const unread = useUnreadNotifications()
  if (unread.length === 0) return null
  return (
    <section className="for-you" aria-label={t('told')}>
      <ul>
        {unread.map(each => (
          <li key={each.notification_id}>
            <span className="grow">{each.message}</span>
            <time className="quiet" dateTime={each.created_at} title={exactTime(each.created_at)}>
              {when(each.created_at)}
            </time>
            <ActionButton work={() => markSeen(each)}>{t('seen')}</ActionButton>
          </li>
        ))}
      </ul>
    </section>
  )
}
