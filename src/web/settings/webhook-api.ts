// The webhooks of /api/v1, for any change, and those of /ipam, for regions, in one form; and the calls that change them.

import { useQuery } from '@tanstack/react-query'
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Entered, Request } from '../api/request'
import { useHasPermission, useReadsAll } from '../api/session'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { useAllPages } from '../parts/useAllPages'
import { readWholeList } from '../parts/useData'
import { type TextKey, t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export const webhookPaths = { changes: '/api/v1/webhooks', regions: '/ipam/webhooks' } as const
export type WebhookKind = keyof typeof webhookPaths

/** Fields as the webhook's own API names them. */
export type Settings = Entered<Api.ChangeWebhookPatch & Api.WebhookChange>

export type Webhook = Omit<Api.ChangeWebhook, 'actions'> & {
  readonly kind: WebhookKind
  readonly events: readonly string[]
}

export const webhooksKey = ['webhooks']
export const refreshWebhooks = (): Promise<void> =>
  queryClient.invalidateQueries({ queryKey: webhooksKey })

export const pathOf = ({ kind }: Webhook) => `${webhookPaths[kind]}/{id}` as const

/** The user's own, or for an admin everybody's; undefined while loading. */
export function useWebhooks(isEnabled = true): readonly Webhook[] | undefined {
  const isAdmin = useHasPermission('admin')
  const readsAll = useReadsAll()
  const loaded = useAllPages(
    [...webhooksKey, 'regions'],
    { path: webhookPaths.regions, ...(isAdmin && { query: { all: true } }) },
    page => page.webhooks,
    readsAll && isEnabled,
  )
  const forRegions = readsAll ? loaded : []
  const forChanges = useQuery({
    queryKey: [...webhooksKey, 'changes'],
    queryFn: ({ signal }) => readWholeList({ path: webhookPaths.changes }, signal),
    enabled: isEnabled,
  }).data
  return forChanges && forRegions && [...forChanges.map(ofChanges), ...forRegions.map(ofRegions)]
}

const ofChanges = (settings: Api.ChangeWebhook): Webhook => ({
  ...settings,
  kind: 'changes',
  events: settings.actions,
})

const ofRegions = (settings: Api.Webhook): Webhook => ({
  ...settings,
  kind: 'regions',
  id: settings.webhook_id,
  url: settings.webhook_url,
  vrf: null,
  cidr: null,
  format: 'json',
})

/** @param ifMatch null for a button, which sets one value whatever else has changed */
export async function changeWebhook(
  webhook: Webhook,
  changes: Settings,
  ifMatch: number | null = null,
): Promise<void> {
  const action = new Action()
  const body = changes as Api.ChangeWebhookPatch & Api.WebhookChange
  // The server needs the URL again for another format.
  const url = 'format' in changes ? { url: webhook.url } : {}
  await call(
    {
      method: 'PATCH',
      path: pathOf(webhook),
      params: { id: webhook.id },
      body: { ...url, ...body },
    },
    { action, ifMatch },
  )
  await refreshWebhooks()
  announce(action, t('itemSaved', { name: webhook.url }))
}

/** Whether it has stopped for a reason that enabling it does not remove. */
export const lacksOwnerAccess = ({ stopped_reason: reason }: Webhook): boolean =>
  reason !== null && reason !== 'token-revoked'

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

export function stoppedText({
  stopped_reason: reason,
  disabled_by_failures: hasFailed,
}: Webhook): TextKey {
  if (reason === null) return hasFailed ? 'stoppedByFailures' : 'switchedOff'
  return reason === 'token-revoked' ? 'stoppedByToken' : 'stoppedByAccess'
}
