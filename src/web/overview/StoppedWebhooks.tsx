import type { ReactNode } from 'react'
import { useSession } from '../api/session'
import { useTruncated } from '../parts/useTruncated'
import { stoppedText, useWebhooks, type Webhook } from '../settings/webhook-api'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'

const SHOWN_MAX = 6

/** The user's webhooks, or for an admin everybody's, that have stopped without being switched off. */
export function useStoppedWebhooks(): readonly Webhook[] {
  const webhooks = useWebhooks(Boolean(useSession()?.user)) ?? []
  return webhooks.filter(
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
            <span className="cut grow">
              <Link to={`settings/webhooks/${webhook.id}`}>{webhook.url}</Link>
            </span>
            <span className="wrong-word">{t(stoppedText(webhook))}</span>
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}
