// Utilization notifications for countries and regions, and the rules that trigger them.

import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api } from '../api/types'

/** The type of resource that a rule watches. */
export type Watched = 'country' | 'region'
export type Rule = Api.Rule
export type UserNotification = Api.UnreadNotifications['recent'][number]

export const rulesKey = ['rules']
const refreshRules = (): Promise<void> => queryClient.invalidateQueries({ queryKey: rulesKey })

type WatchedResource = { readonly type: Watched; readonly id: string; readonly name: string }

/** @throws Refusal */
export async function createNotificationRule(
  { type, id, name }: WatchedResource,
  percent: number,
): Promise<void> {
  const conditions = { utilization_threshold: percent, resource_type: type, resource_ids: [id] }
  await call({
    method: 'POST',
    path: '/ipam/notifications/rules',
    body: { rule_name: name, conditions },
  })
  await refreshRules()
}

export async function deleteNotificationRule({ rule_id: id }: Rule): Promise<void> {
  await call({ method: 'DELETE', path: '/ipam/notifications/rules/{id}', params: { id } })
  await refreshRules()
}

const notificationsKey = ['told']
/** Notifications are polled, because live updates do not include them. */
const POLL_MS = 15_000

/** The newest unread notifications, and the count of all. */
export function useUnreadNotifications(isEnabled = true): Api.UnreadNotifications {
  const { data } = useQuery({
    queryKey: notificationsKey,
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/ipam/notifications/unread' }, { signal }),
    refetchInterval: POLL_MS,
    enabled: isEnabled,
  })
  return data ?? { recent: [], unread_count: 0 }
}

export async function markRead({ notification_id: id }: UserNotification): Promise<void> {
  await call(
    {
      method: 'PATCH',
      path: '/ipam/notifications/{id}',
      params: { id },
      body: { is_read: true },
    },
    { ifMatch: null },
  )
  await queryClient.invalidateQueries({ queryKey: notificationsKey })
}
