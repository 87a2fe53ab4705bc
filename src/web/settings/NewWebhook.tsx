import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { t } from '../look/i18n'
import { navigate } from '../look/route'
import { Field, type FieldReader, Form } from '../parts/Form'
import { Panel } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { EventCheckboxes } from './EventCheckboxes'
import { refreshWebhooks } from './webhook-api'

type CreatedWebhook = Api.MadeWebhook

/** Creates a webhook, then shows its signing key once. */
export function NewWebhook({ onClose }: { readonly onClose: () => void }): ReactNode {
  const [created, setCreated] = useState<CreatedWebhook>()
  const create = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    const body = {
      webhook_url: readField('webhook_url'),
      events: new FormData(form).getAll('events'),
      description: readField('description') || null,
    }
    setCreated(await call<CreatedWebhook>('POST', 'ipam/webhooks', body))
    await refreshWebhooks()
  }
  if (created)
    return (
      <Panel title={t('newWebhook')} onClose={onClose}>
        <p>{t('signingKeyShownOnce')}</p>
        <Snippet label={t('signingKey')} text={created.secret_key} />
        <Button onClick={() => navigate(`settings/webhooks/${created.webhook_id}`)}>
          {t('done')}
        </Button>
      </Panel>
    )
  return (
    <Panel title={t('newWebhook')} onClose={onClose}>
      <Form button={t('create')} onCancel={onClose} send={create}>
        <Field
          name="webhook_url"
          label={t('url')}
          placeholder="https://example.com/ipam"
          autoFocus
          required
          classNames={{ input: 'mono' }}
        />
        <EventCheckboxes chosen={['host.allocated', 'host.released']} />
        <Field name="description" label={t('description')} />
      </Form>
    </Panel>
  )
}
