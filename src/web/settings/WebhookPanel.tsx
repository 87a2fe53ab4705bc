import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import { now } from '../api/clock'
import { useMay } from '../api/rights'
import { ActionButton } from '../parts/ActionButton'
import { ConfirmByName } from '../parts/ConfirmByName'
import { Panel } from '../parts/Page'
import { t } from '../ui/i18n'
import { showError, showNotice } from '../ui/Notice'
import { navigate } from '../ui/route'
import { Deliveries, type TestDelivery } from './Deliveries'
import { LiveEditForm } from './LiveEditForm'
import { settingsOf, WebhookFields } from './WebhookFields'
import {
  changeWebhook,
  deleteWebhook,
  lacksOwnerAccess,
  pathOf,
  type Webhook,
  webhookDeletionOf,
} from './webhook-api'

type Props = { readonly hook: Webhook; readonly isGone: boolean; readonly onClose: () => void }

/** A webhook's panel: its settings, a test button and its deliveries. */
export function WebhookPanel({ hook: webhook, isGone, onClose }: Props): ReactNode {
  const mayChange = useMay('manage')
  const [tests, setTests] = useState<readonly TestDelivery[]>([])
  const { kind, url, is_active: isActive } = webhook
  const lacksAccess = lacksOwnerAccess(webhook)
  const sendTest = async (): Promise<void> => {
    const result = await call(
      { method: 'POST', path: `${pathOf(webhook)}/test`, params: { id: webhook.id } },
      { skipsRetry: true },
    )
    const test = { ...result, delivered_at: new Date(now()).toISOString() }
    setTests(earlier => [test, ...earlier])
    if (result.error_message) showError(t('testFailed', { reason: result.error_message }))
    else
      showNotice(
        t('testDelivered', { status: result.status_code ?? 0, n: result.response_time_ms ?? 0 }),
      )
  }
  return (
    <Panel title={url} isMono onClose={onClose}>
      {lacksAccess && <p className="wrong-word">{t('hookWaitsForOwner')}</p>}
      {mayChange && !isGone && (
        <div className="buttons hook-buttons">
          <ActionButton work={sendTest}>{t('sendTest')}</ActionButton>
          {!lacksAccess && (
            <ActionButton work={() => changeWebhook(webhook, { is_active: !isActive })}>
              {t(isActive ? 'disable' : 'enable')}
            </ActionButton>
          )}
          {webhook.disabled_by_failures && !lacksAccess && (
            <ActionButton
              work={() => changeWebhook(webhook, { is_active: true, resend_missed: true })}
            >
              {t('hookResend')}
            </ActionButton>
          )}
        </div>
      )}
      {mayChange && (
        <LiveEditForm
          of={isGone ? null : webhook}
          read={(readField, form) => settingsOf(kind, readField, form, webhook)}
          save={(changes, { opened, ifMatch }) => changeWebhook(opened, changes, ifMatch)}
        >
          {opened => <WebhookFields kind={kind} webhook={opened} />}
        </LiveEditForm>
      )}
      {!isGone && <Deliveries webhook={webhook} tests={tests} />}
      {mayChange && !isGone && (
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
