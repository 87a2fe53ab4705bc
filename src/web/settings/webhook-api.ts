// The webhooks of /api/v1, for any change, and those of /ipam, for regions, in one form; and the calls that change them.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered, Request } from '../api/request'
import { useHasPermission, useReadsAll } from '../api/session'
import type { Api } from '../api/types'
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

/** Saves the fields that differ, and shows a notice that offers to undo them if that is possible. */
export async function changeWebhook(webhook: Webhook, wanted: Settings): Promise<void> {
  const { settings, url } = webhook
  const names = (Object.keys(wanted) as (keyof Settings)[]).filter(
    name => comparable(wanted[name]) !== comparable(settings[name]),
  )
  // The server needs the URL again for another format.
  if (names.includes('format')) names.push('url')
  const patch = async (values: Settings): Promise<void> => {
    if (names.length === 0) return
    const body = Object.fromEntries(names.map(n => [n, values[n]]))
    await call({ method: 'PATCH', path: pathOf(webhook), params: { id: webhook.id }, body })
    await refreshWebhooks()
  }
  await patch(wanted)
  const undo = canUndo(webhook, names) ? () => patch(settings) : undefined
  showNotice(t('itemSaved', { name: url }), undo)
}

/** The form lists events in its own order, which is no change. */
const comparable = (value: unknown): string =>
  JSON.stringify(Array.isArray(value) ? [...value].sort() : value)

/** The console never learns a webhook's secrets, so it cannot restore them. Nor can it take back resent events. */
function canUndo(webhook: Webhook, names: readonly (keyof Settings)[]): boolean {
  const hasSecrets = webhook.has_authorization || webhook.format === 'slack'
  const changesUrl = names.includes('url') || names.includes('webhook_url')
  const finalFields: readonly string[] = ['authorization', 'format', 'resend_missed']
  return !(changesUrl && hasSecrets) && !names.some(name => finalFields.includes(name))
}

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
