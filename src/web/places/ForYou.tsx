import './for-you.css'
import type { ReactNode } from 'react'
import { exactly, t, when } from '../look/words'
import { Act } from '../parts/Act'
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
            <time className="quiet" dateTime={each.created_at} title={exactly(each.created_at)}>
              {when(each.created_at)}
            </time>
            <Act work={() => markSeen(each)}>{t('seen')}</Act>
          </li>
        ))}
      </ul>
    </section>
  )
}
