// A webhook's latest attempts. The node does not store tests, so only those sent from this panel are among them.
import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { useItem } from '../parts/useData'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { usePolling } from './usePolling'
import { pathOf, type Webhook, webhooksKey } from './webhook-api'

export type TestDelivery = Api.TriedWebhook & { readonly delivered_at: string }
type Attempt = Api.ChangeDelivery | Api.Delivery | TestDelivery
type Props = { readonly webhook: Webhook; readonly tests: readonly TestDelivery[] }

const DELIVERIES_MAX = 50
/** By default, /ipam allows a user only 500 reads an hour. */
const REGIONS_POLL_MS = 30_000

export function Deliveries({ webhook, tests }: Props): ReactNode {
  const key = [...webhooksKey, webhook.id]
  usePolling(key, webhook.kind === 'regions' ? REGIONS_POLL_MS : undefined)
  const response = useItem(key, {
    path: `${pathOf(webhook)}/deliveries`,
    params: { id: webhook.id },
    query: webhook.kind === 'changes' ? { limit: DELIVERIES_MAX } : { page_size: DELIVERIES_MAX },
  })
  const deliveries = response && 'deliveries' in response ? response.deliveries : response
  const attempts: Attempt[] = [...tests, ...(deliveries ?? [])].sort(
    (a, b) => Date.parse(b.delivered_at) - Date.parse(a.delivered_at),
  )
  return (
    <section className="deliveries">
      <h3>{t('deliveries')}</h3>
      {deliveries && attempts.length === 0 && <p className="quiet">{t('noDeliveries')}</p>}
      <ul>
        {attempts.map(attempt => (
          <li key={JSON.stringify(attempt)}>
            <Subject attempt={attempt} />
            <time
              className="quiet"
              dateTime={attempt.delivered_at}
              title={exactTime(attempt.delivered_at)}
            >
              {formatRelativeTime(attempt.delivered_at)}
            </time>
            {attempt.error_message ? (
              <p className="wrong-word">{attempt.error_message}</p>
            ) : (
              <span className="quiet num">
                {attempt.status_code}, {attempt.response_time_ms} ms
              </span>
            )}
          </li>
        ))}
      </ul>
      {deliveries?.length === DELIVERIES_MAX && (
        <p className="quiet">{t('onlyLatestN', { n: DELIVERIES_MAX })}</p>
      )}
    </section>
  )
}

function Subject({ attempt }: { readonly attempt: Attempt }): ReactNode {
  if (!('attempt_number' in attempt)) return <b>{t('hookTest')}</b>
  const event = 'event_type' in attempt ? attempt.event_type : attempt.action
  return (
    <>
      {event && <span className="mono">{event}</span>}
      {'revision' in attempt && (
        <span>
          {t('hookChangeN', {
            position:
              attempt.n === 0 ? String(attempt.revision) : `${attempt.revision}.${attempt.n}`,
          })}
        </span>
      )}
      <span>{t('hookAttemptN', { n: attempt.attempt_number })}</span>
    </>
  )
}
