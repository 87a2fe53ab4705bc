import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { t } from '../ui/i18n'
import { navigate } from '../ui/route'
import { settingsOf, WebhookFields } from './WebhookFields'
import { refreshWebhooks, type WebhookKind, webhookPaths } from './webhook-api'

type CreatedWebhook = Api.MadeChangeWebhook | Api.MadeWebhook
type Props = { readonly kind: WebhookKind; readonly onClose: () => void }

/** Creates a webhook, then shows its signing key once. */
export function NewWebhook({ kind, onClose }: Props): ReactNode {
  const [created, setCreated] = useState<CreatedWebhook>()
  const title = t(kind === 'changes' ? 'newWebhook' : 'hookForRegions')
  const create = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const body = settingsOf(kind, readField, form) as Api.NewChangeWebhook | Api.NewWebhook
    setCreated(await call({ method: 'POST', path: webhookPaths[kind], body }))
    await refreshWebhooks()
  }
  if (created)
    return (
      <Panel title={title} onClose={onClose}>
        <p>{t('signingKeyShownOnce')}</p>
        <Snippet label={t('signingKey')} text={created.secret_key} />
        <Button
          onClick={() =>
            navigate(`settings/webhooks/${'id' in created ? created.id : created.webhook_id}`)
          }
        >
          {t('done')}
        </Button>
      </Panel>
    )
  return (
    <Panel title={title} onClose={onClose}>
      <Form button={t('create')} onCancel={onClose} send={create}>
        <WebhookFields kind={kind} />
      </Form>
    </Panel>
  )
}
