import type { ReactNode } from 'react'
import { call } from '../api/call'
import { useMay } from '../api/rights'
import { ActionButton } from '../parts/ActionButton'
import { ConfirmByName } from '../parts/ConfirmByName'
import { type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useData } from '../parts/useData'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import { navigate } from '../ui/route'
import { settingsOf, WebhookFields } from './WebhookFields'
import {
  changeWebhook,
  deleteWebhook,
  pathOf,
  type Webhook,
  webhookDeletionOf,
  webhooksKey,
} from './webhook-api'

type Props = { readonly hook: Webhook; readonly onClose: () => void }

/** A webhook's panel: its settings, a test button and its deliveries. */
export function WebhookPanel({ hook: webhook, onClose }: Props): ReactNode {
  const mayChange = useMay('manage')
  const { kind, url, is_active: isActive } = webhook
  const formKey = [
    url,
    webhook.events,
    webhook.vrf,
    webhook.cidr,
    webhook.description,
    webhook.format,
    webhook.has_authorization,
  ]
  const save = (readField: FieldReader, form: HTMLFormElement): Promise<void> =>
    changeWebhook(webhook, settingsOf(kind, readField, form, webhook))
  const sendTest = async (): Promise<void> => {
    const result = await call({
      method: 'POST',
      path: `${pathOf(webhook)}/test`,
      params: { id: webhook.id },
    })
    if (result.error_message) showError(result.error_message)
    else
      showNotice(
        t('testDelivered', { status: result.status_code ?? 0, n: result.response_time_ms ?? 0 }),
      )
  }
  return (
    <Panel title={url} isMono onClose={onClose}>
      {mayChange && (
        <>
          <div className="buttons">
            <ActionButton work={sendTest}>{t('sendTest')}</ActionButton>
            <ActionButton work={() => changeWebhook(webhook, { is_active: !isActive })}>
              {t(isActive ? 'disable' : 'enable')}
            </ActionButton>
            {webhook.disabled_by_failures && (
              <ActionButton
                work={() => changeWebhook(webhook, { is_active: true, resend_missed: true })}
              >
                {t('hookResend')}
              </ActionButton>
            )}
          </div>
          <Form key={JSON.stringify(formKey)} button={t('save')} send={save}>
            <WebhookFields kind={kind} webhook={webhook} />
          </Form>
        </>
      )}
      <Deliveries webhook={webhook} />
      {mayChange && (
        <ConfirmByName
          name={url}
          button={t('deleteWebhook')}
          preview={() => webhookDeletionOf(webhook)}
          consequence={t('goesWithWebhook')}
          send={async () => {
            await deleteWebhook(webhook)
            navigate('settings/webhooks')
          }}
        />
      )}
    </Panel>
  )
}

const DELIVERIES_MAX = 50

function Deliveries({ webhook }: { readonly webhook: Webhook }): ReactNode {
  const isForChanges = webhook.kind === 'changes'
  const response = useData([...webhooksKey, webhook.id], {
    path: `${pathOf(webhook)}/deliveries`,
    params: { id: webhook.id },
    query: isForChanges ? { limit: DELIVERIES_MAX } : { page_size: DELIVERIES_MAX },
  })
  const deliveries = response && 'deliveries' in response ? response.deliveries : response
  return (
    <section className="deliveries">
      <h3>{t('deliveries')}</h3>
      {deliveries?.length === 0 && <p className="quiet">{t('noDeliveries')}</p>}
      <ul>
        {deliveries?.map(delivery => (
          <li key={`${delivery.delivery_id} ${delivery.attempt_number} ${delivery.delivered_at}`}>
            {'event_type' in delivery && <span className="mono">{delivery.event_type}</span>}
            <time
              className="quiet"
              dateTime={delivery.delivered_at}
              title={exactTime(delivery.delivered_at)}
            >
              {formatRelativeTime(delivery.delivered_at)}
            </time>
            {delivery.error_message ? (
              <p className="wrong-word">{delivery.error_message}</p>
            ) : (
              <span className="quiet num">
                {delivery.status_code}, {delivery.response_time_ms} ms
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
