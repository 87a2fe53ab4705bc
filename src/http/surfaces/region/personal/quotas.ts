// /ipam/quotas/me: the caller's limits and usage.
import { Type } from '@sinclair/typebox'
import {
  DELIVERY_ATTEMPTS_MAX,
  EVENTS_PER_WEBHOOK_MAX,
  NOTIFICATIONS_MAX,
  PREFERENCES_BYTES_MAX,
  RULES_MAX,
  SAVED_FILTERS_MAX,
  SHARE_TTL_MS_MAX,
  SHARES_MAX,
  TAGGED_BY_JOB_MAX,
  WEBHOOKS_MAX,
} from '../../../../ledger/index.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { defineRoute, type Route } from '../../../route.js'
import { limitTable } from '../limits.js'
import { callerIdOf } from '../ownership.js'
import { ipamPaths } from '../paths.js'
import { EXPIRES_DAYS_MAX } from '../reservations/reservation-schemas.js'
import { DAY_MS } from './share-schemas.js'

const quota = Type.Object(
  { used: Type.Integer(), limit: Type.Integer() },
  { title: 'Quota', ...noExtraFields },
)

const Quotas = Type.Object(
  {
    user_id: Type.String({ examples: ['user_1'] }),
    quotas: Type.Object(
      {
        saved_filters: quota,
        preferences_bytes: quota,
        shares: quota,
        notification_rules: quota,
        notifications: quota,
        webhooks: quota,
      },
      { title: 'QuotasUsed', ...noExtraFields },
    ),
    limits: Type.Object(
      {
        share_days: Type.Integer(),
        reservation_days: Type.Integer(),
        bulk_items: Type.Integer(),
        webhook_events: Type.Integer(),
        webhook_attempts: Type.Integer(),
      },
      { title: 'QuotaLimits', description: 'Per object or request.', ...noExtraFields },
    ),
    rate_limits: Type.Array(
      Type.Object(
        {
          name: Type.String(),
          limit: Type.Integer(),
          period: Type.String({ enum: ['minute', 'hour'] }),
        },
        { title: 'RateLimit', ...noExtraFields },
      ),
      { description: 'As enforced by this node; empty when limits are off.' },
    ),
  },
  { title: 'Quotas', ...noExtraFields },
)

const readQuotas = defineRoute({
  method: 'GET',
  paths: ipamPaths('/quotas/me'),
  id: 'readQuotas',
  tag: 'Quotas',
  summary: 'Your quotas and how much is used',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'Current usage.', schema: Quotas } },
  handle: call => {
    const userId = callerIdOf(call)
    const body = {
      user_id: `user_${userId}`,
      quotas: quotasOf(call, userId),
      limits: {
        share_days: SHARE_TTL_MS_MAX / DAY_MS,
        reservation_days: EXPIRES_DAYS_MAX,
        bulk_items: TAGGED_BY_JOB_MAX,
        webhook_events: EVENTS_PER_WEBHOOK_MAX,
        webhook_attempts: DELIVERY_ATTEMPTS_MAX,
      },
      rate_limits: rateLimitsOf(call),
    }
    return { status: 200, body: JSON.stringify(body) }
  },
})

function quotasOf({ view }: Call, userId: number) {
  const { personal, rows, webhooks } = view.reads
  const unfiltered = { userId, isRead: null, severity: null }
  const { document = '' } = rows.preferences.byKey(userId) ?? {}
  const usage = (used: number, limit: number) => ({ used, limit })
  return {
    saved_filters: usage(personal.filtersOf(userId).length, SAVED_FILTERS_MAX),
    preferences_bytes: usage(Buffer.byteLength(document), PREFERENCES_BYTES_MAX),
    shares: usage(personal.sharesOf(userId).length, SHARES_MAX),
    notification_rules: usage(personal.rulesOf(userId).length, RULES_MAX),
    notifications: usage(
      personal.notificationPage(unfiltered, { skip: 0, limit: 1 }).total,
      NOTIFICATIONS_MAX,
    ),
    webhooks: usage(webhooks.webhooksOf(userId).length, WEBHOOKS_MAX),
  }
}

function rateLimitsOf({ app }: Call) {
  const { limits } = app.options
  if (!limits.enabled) return []
  return limitTable(limits).map(({ name, points, period }) => ({ name, limit: points, period }))
}

export const quotaRoutes: readonly Route[] = [readQuotas]
