import type { ReactNode } from 'react'
import { call } from '../api/call'
import { useHasPermission } from '../api/session'
import type { Api } from '../api/types'
import { exactTime, formatRelativeTime, t } from '../look/i18n'
import { showError, showNotice } from '../look/Notice'
import { navigate } from '../look/route'
import { ActionButton } from '../parts/ActionButton'
import { ConfirmByName } from '../parts/ConfirmByName'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { useData } from '../parts/useData'
import { EventCheckboxes } from './EventCheckboxes'
import { changeWebhook, deleteWebhook, type Webhook, webhooksKey } from './webhook-api'

type Props = { readonly hook: Webhook; readonly onClose: () => void }
type TestResult = Api.TriedWebhook

/** A webhook's panel: its URL, a checkbox for each event, a test button and its deliveries. */
export function WebhookPanel({ hook: webhook, onClose }: Props): ReactNode {
  const mayChange = useHasPermission('update')
  const { webhook_id: id, webhook_url: url, is_active: isActive } = webhook
  const save = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const events = new FormData(form).getAll('events') as Api.Delivery['event_type'][]
    await changeWebhook(webhook, { webhook_url: readField('webhook_url'), events })
  }
  const sendTest = async (): Promise<void> => {
    const result = await call<TestResult>('POST', `ipam/webhooks/${id}/test`)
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
          </div>
          <Form key={`${url} ${webhook.events}`} button={t('save')} send={save}>
            <Field name="webhook_url" label={t('url')} defaultValue={url} required />
            <EventCheckboxes chosen={webhook.events} />
          </Form>
        </>
      )}
      <Deliveries id={id} />
      {mayChange && (
        <ConfirmByName
          name={url}
          button={t('deleteWebhook')}
          send={async () => {
            await deleteWebhook(webhook)
            navigate('settings/webhooks')
          }}
        />
      )}
    </Panel>
  )
}

function Deliveries({ id }: { readonly id: string }): ReactNode {
  const key = [...webhooksKey, id]
  const response = useData<Api.Deliveries>(key, `ipam/webhooks/${id}/deliveries`)
  return (
    <section className="deliveries">
      <h3>{t('deliveries')}</h3>
      {response?.deliveries.length === 0 && <p className="quiet">{t('noDeliveries')}</p>}
      <ul>
        {response?.deliveries.map(delivery => (
          <li key={`${delivery.delivery_id} ${delivery.attempt_number}`}>
            <span className="mono">{delivery.event_type}</span>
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
    </section>
  )
}
