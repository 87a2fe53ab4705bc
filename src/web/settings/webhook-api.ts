// Webhooks on the settings page (not React hooks): their types, and the calls that change and delete them.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'
import { t } from '../look/i18n'
import { showNotice } from '../look/Notice'

export type Webhook = Api.Webhook
export type Delivery = Api.Delivery

export const events = [
  'region.created',
  'region.updated',
  'region.retired',
  'host.allocated',
  'host.updated',
  'host.released',
  'capacity.warning',
  'capacity.critical',
] as const

export const webhooksKey = ['webhooks']
export const refreshWebhooks = (): Promise<void> =>
  queryClient.invalidateQueries({ queryKey: webhooksKey })

/** Saves the changes, and shows a notice that offers to undo them. */
export async function changeWebhook(webhook: Webhook, changes: Partial<Webhook>): Promise<void> {
  const path = `ipam/webhooks/${webhook.webhook_id}`
  await call('PATCH', path, changes)
  const names = Object.keys(changes) as (keyof Webhook)[]
  showNotice(t('itemSaved', { name: webhook.webhook_url }), async () => {
    await call('PATCH', path, Object.fromEntries(names.map(name => [name, webhook[name]])))
    await refreshWebhooks()
  })
  await refreshWebhooks()
}

export async function deleteWebhook({ webhook_id: id, webhook_url: name }: Webhook): Promise<void> {
  await call('DELETE', `ipam/webhooks/${id}`)
  showNotice(t('itemDeleted', { name }))
  await refreshWebhooks()
}
