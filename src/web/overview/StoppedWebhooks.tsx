import type { ReactNode } from 'react'
import { refreshWhen } from '../api/refresh-rules'
import { useHasPermission, useReadsAll, useSession } from '../api/session'
import type { Api } from '../api/types'
import { useAllPages } from '../parts/useAllPages'
import { liveQueryKey, useData } from '../parts/useData'
import { useTruncated } from '../parts/useTruncated'
import { type TextKey, t } from '../ui/i18n'
import { Link } from '../ui/Link'

const SHOWN_MAX = 6

type Webhook = Pick<
  Api.ChangeWebhook,
  'id' | 'url' | 'is_active' | 'stopped_reason' | 'disabled_by_failures'
>

const webhooksKey = liveQueryKey('stopped webhooks')
refreshWhen(webhooksKey, () => 'soon')

/** The user's webhooks, or for an admin everybody's, that have stopped without being switched off. */
export function useStoppedWebhooks(): readonly Webhook[] {
  const isSignedIn = Boolean(useSession()?.user)
  const isAdmin = useHasPermission('admin')
  const readsAll = useReadsAll()
  const forChanges = useData([...webhooksKey, 'changes'], { path: '/api/v1/webhooks' }, isSignedIn)
  const forRegions = useAllPages(
    [...webhooksKey, 'regions'],
    { path: '/ipam/webhooks', ...(isAdmin && { query: { all: true } }) },
    page => page.webhooks.map(one => ({ ...one, id: one.webhook_id, url: one.webhook_url })),
    isSignedIn && readsAll,
  )
  return [...(forChanges ?? []), ...(forRegions ?? [])].filter(
    one => !one.is_active && (one.disabled_by_failures || one.stopped_reason !== null),
  )
}

export function StoppedWebhooks({
  webhooks,
}: {
  readonly webhooks: readonly Webhook[]
}): ReactNode {
  const [shown, showAllButton] = useTruncated(webhooks, SHOWN_MAX)
  return (
    <section id="webhooks">
      <h2>{t('webhooksStoppedTitle')}</h2>
      <ul>
        {shown.map(webhook => (
          <li key={webhook.id}>
            <Link to={`settings/webhooks/${webhook.id}`} className="cut grow">
              {webhook.url}
            </Link>
            <span className="wrong-word">{t(causeOf(webhook))}</span>
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}

function causeOf({ stopped_reason: reason }: Webhook): TextKey {
  if (reason === null) return 'stoppedByFailures'
  return reason === 'token-revoked' ? 'stoppedByToken' : 'stoppedByAccess'
}
