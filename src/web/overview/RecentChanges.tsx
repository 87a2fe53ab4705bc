import type { ReactNode } from 'react'
import { pathOf } from '../history/entry'
import { Said } from '../history/Said'
import { namesOneObject, sentenceOfAction } from '../history/sentence'
import { type Action, useActions } from '../history/useActions'
import { exactTime, formatTimeOrDay, isToday, t } from '../ui/i18n'
import { Link } from '../ui/Link'

const LINES_MAX = 20

/** Today's actions, or the most recent ones if there were none today. Sign-ins change nothing, and are left out. */
export function RecentChanges(): ReactNode {
  const { actions = [], hasMore } = useActions({})
  const changes = actions.filter(action => !isSignIn(action))
  const today = changes.filter(({ timestamp }) => isToday(timestamp))
  const shown = today.length > 0 ? today : changes
  const isCut = shown.length > LINES_MAX || (hasMore && shown.length === changes.length)
  if (shown.length === 0) return null
  return (
    <section>
      <h2>{t(today.length > 0 ? 'today' : 'latestChanges')}</h2>
      <ul>
        {shown.slice(0, LINES_MAX).map(action => (
          <li key={action.revision}>
            <time
              className="num quiet"
              dateTime={action.timestamp}
              title={exactTime(action.timestamp)}
            >
              {formatTimeOrDay(action.timestamp)}
            </time>
            <span>
              <b>{actorOf(action)}</b>{' '}
              <Said sentence={sentenceOfAction(action)} path={pageOf(action)} />
            </span>
          </li>
        ))}
      </ul>
      {isCut && (
        <p className="way">
          <Link to="history">{t('moreInHistory')}</Link>
        </p>
      )}
    </section>
  )
}

/** A node that joins has no user, so its changes are recorded under the id of its invitation. */
function actorOf({ user }: Action): string {
  return /^inv_[\da-f]+$/.test(user) ? t('aNewNode') : user
}

function isSignIn({ title }: Action): boolean {
  return title.code === 'signed-in' || title.code === 'sign-in-failed'
}

/** The title of several objects, or of an import that the user may not open, leads to the action in History. */
function pageOf(action: Action): string | undefined {
  if (action.import_id) return `import/${action.import_id}`
  return namesOneObject(action.title)
    ? pathOf(action.main_change)
    : `history?entry=${action.revision}`
}
