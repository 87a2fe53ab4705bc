// The webhooks of /api/v1, for any change, and those of /ipam, for regions, in one form; and the calls that change them.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered, Request } from '../api/request'
import { useHasPermission, useReadsAll } from '../api/session'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { useAllPages } from '../parts/useAllPages'
import { useWholeList } from '../parts/useData'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export const webhookPaths = { changes: '/api/v1/webhooks', regions: '/ipam/webhooks' } as const
export type WebhookKind = keyof typeof webhookPaths

/** Fields as the webhook's own API names them. */
export type Settings = Entered<Api.ChangeWebhookPatch & Api.WebhookChange>

export type Webhook = Omit<Api.ChangeWebhook, 'actions'> & {
  readonly kind: WebhookKind
  readonly events: readonly string[]
  readonly settings: Settings
}

export const webhooksKey = ['webhooks']
export const refreshWebhooks = (): Promise<void> =>
  queryClient.invalidateQueries({ queryKey: webhooksKey })

export const pathOf = ({ kind }: Webhook) => `${webhookPaths[kind]}/{id}` as const

/** The user's own, or for an admin everybody's; undefined while loading. */
export function useWebhooks(): readonly Webhook[] | undefined {
  const isAdmin = useHasPermission('admin')
  const readsAll = useReadsAll()
  const loaded = useAllPages(
    [...webhooksKey, 'regions'],
    { path: webhookPaths.regions, ...(isAdmin && { query: { all: true } }) },
    page => page.webhooks,
    readsAll,
  )
  const forRegions = readsAll ? loaded : []
  const forChanges = useWholeList([...webhooksKey, 'changes'], { path: webhookPaths.changes })
  return forChanges && forRegions && [...forChanges.map(ofChanges), ...forRegions.map(ofRegions)]
}

const ofChanges = (settings: Api.ChangeWebhook): Webhook => ({
  ...settings,
  kind: 'changes',
  events: settings.actions,
  settings,
})

const ofRegions = (settings: Api.Webhook): Webhook => ({
  ...settings,
  kind: 'regions',
  id: settings.webhook_id,
  url: settings.webhook_url,
  vrf: null,
  cidr: null,
  format: 'json',
  settings,
})

/** Saves the fields that differ. */
export async function changeWebhook(webhook: Webhook, wanted: Settings): Promise<void> {
  const { settings, url } = webhook
  const names = (Object.keys(wanted) as (keyof Settings)[]).filter(
    name => comparable(wanted[name]) !== comparable(settings[name]),
  )
  // The server needs the URL again for another format.
  if (names.includes('format')) names.push('url')
  const action = new Action()
  if (names.length > 0) {
    const body = Object.fromEntries(names.map(name => [name, wanted[name]]))
    await call(
      { method: 'PATCH', path: pathOf(webhook), params: { id: webhook.id }, body },
      { action },
    )
    await refreshWebhooks()
  }
  announce(action, t('itemSaved', { name: url }))
}

/** The form lists events in its own order, which is no change. */
const comparable = (value: unknown): string =>
  JSON.stringify(Array.isArray(value) ? [...value].sort() : value)

export const webhookDeletionOf = (
  webhook: Webhook,
): Request<'DELETE', ReturnType<typeof pathOf>> => ({
  method: 'DELETE',
  path: pathOf(webhook),
  params: { id: webhook.id },
})

export async function deleteWebhook(webhook: Webhook): Promise<void> {
  await call(webhookDeletionOf(webhook))
  showNotice(t('itemDeleted', { name: webhook.url }))
  await refreshWebhooks()
}
