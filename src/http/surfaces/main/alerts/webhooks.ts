// /api/v1/webhooks: URLs that are sent the changes that /api/v1/watch shows. A webhook makes the server send requests,
// so every route is `guarded`: where sign-in is optional, other machines still need a token.
import { type Static, Type } from '@sinclair/typebox'
import {
  formatCidr,
  NO_OWNER,
  parseCidr,
  type Webhook,
  type WebhookFilter,
} from '../../../../ledger/index.js'
import { isFailure, omitUndefined } from '../../../../lib/index.js'
import { expectResult, isOwnOf, requireManage } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { listOf } from '../../../answer/schema-parts.js'
import { noStoreHeaders } from '../../../answer/send.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { whenClientGone } from '../../../call-signal.js'
import { submitOrReplay } from '../../../commands/submit.js'
import {
  newSealedSecret,
  requireAccessForResend,
  requireUrl,
  revisionCondition,
  sealedAuthorization,
  secretOf,
} from '../../../commands/webhook-commands.js'
import { newWebhooksLimit } from '../../../limits/ipam-rules.js'
import type { LimitRule } from '../../../limits/rule.js'
import { answerPage, pageParameters } from '../../../lists/lists.js'
import { type LimitOptions, PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, notFound } from '../../../request/ids.js'
import { notFound as personalNotFound } from '../../../request/uuids.js'
import { WebhookTestResult } from '../../../resources/webhooks.js'
import { defineRoute, type Route } from '../../../route.js'
import * as schemas from './webhook-schemas.js'
import { targetChanges, targetOf } from './webhook-target.js'

const common = { tag: 'Webhooks', guarded: true, scoped: true } as const
const PATH = '/api/v1/webhooks'
const pageQuery = Type.Object(pageParameters(PAGE_LIMIT_MAX))

const createWebhook = defineRoute({
  ...common,
  method: 'POST',
  paths: [PATH],
  id: 'createChangeWebhook',
  summary: 'Send changes to a URL',
  description:
    'Each new change that passes all filters is posted as a WatchEvent, at least once, signed with `secret_key`, which only this response shows.',
  permission: 'update',
  body: schemas.NewWebhook,
  example: {
    url: 'https://example.com/ipam-changes',
    actions: ['network.*', 'ip_expired'],
    cidr: '203.0.113.0/24',
  },
  answers: { 201: { description: 'The webhook.', schema: schemas.CreatedWebhook } },
  handle: async (call, { body }) => {
    const { description = null } = body
    requireUrl('url', body.url)
    const header = omitUndefined({
      authorization: sealedAuthorization(call, body.authorization ?? undefined),
    })
    const plan = () => {
      const filter = { actions: [], vrfId: null, cidr: null, ...filterOf(call, body) }
      const secret = newSealedSecret(call)
      const fields = { ...targetOf(call, body), ...header, secret, description, filter }
      return { type: 'webhook.create', ...fields, events: [] } as const
    }
    const { result, headers } = await submitOrReplay(call, plan, body)
    const { webhook } = expectResult(result, 'webhook')
    const shown = schemas.Webhook.toObject(webhook, call)
    const response = JSON.stringify({ ...shown, secret_key: secretOf(call, webhook.id) })
    headers.push('Location', `${PATH}/${formatId.other('webhook', webhook.id)}`, ...noStoreHeaders)
    return { status: 201, body: response, headers }
  },
})

const listWebhooks = defineRoute({
  ...common,
  method: 'GET',
  paths: [PATH],
  id: 'listChangeWebhooks',
  summary: 'List webhooks for changes',
  description: "Your own; admins see everybody's.",
  permission: 'read',
  reads: true,
  query: pageQuery,
  answers: { 200: { description: 'Without secrets.', schema: listOf(schemas.Webhook.schema) } },
  handle: (call, { query }) => {
    const visible = call.view.reads.webhooks.allWebhooks().filter(each => isVisible(call, each))
    return answerPage(
      call,
      { limit: PAGE_LIMIT_MAX, ...query },
      {
        page: ({ afterId, limit }) => visible.filter(({ id }) => id > afterId).slice(0, limit),
        idOf: ({ id }) => id,
        render: webhook => schemas.Webhook.toJson(webhook, call),
      },
    )
  },
})

const readWebhook = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/:id`],
  id: 'readChangeWebhook',
  summary: 'Read a webhook for changes',
  permission: 'read',
  exampleId: 'webhook-1',
  reads: true,
  tagged: false,
  answers: { 200: { description: 'Without its secret.', schema: schemas.Webhook.schema } },
  handle: call => {
    return { status: 200, body: schemas.Webhook.toJson(requireWebhook(call), call) }
  },
})

const updateWebhook = defineRoute({
  ...common,
  method: 'PATCH',
  paths: [`${PATH}/:id`],
  id: 'updateChangeWebhook',
  summary: 'Edit or re-enable a webhook for changes',
  description:
    'Omitted fields are unchanged. Once re-enabled, it gets only new changes, unless `resend_missed` is set.',
  permission: 'update',
  conditional: true,
  body: schemas.WebhookPatch,
  example: { description: 'Tells the network team' },
  answers: { 200: { description: 'The updated webhook.', schema: schemas.Webhook.schema } },
  handle: async (call, { body }) => {
    const { url, description, is_active: isActive } = body
    if (url !== undefined) requireUrl('url', url)
    const authorization = sealedAuthorization(call, body.authorization)
    const plan = () => {
      const current = requireWebhook(call)
      const filter = filterOf(call, body)
      const target = targetChanges(call, body, current)
      const set = omitUndefined({ ...target, description, isActive, filter, authorization })
      if (body.resend_missed) requireAccessForResend(call, current)
      const resend = body.resend_missed ? { resendMissed: true } : {}
      return {
        type: 'webhook.update',
        id: current.id,
        set,
        ...resend,
        ...revisionCondition(call),
      } as const
    }
    const { result, headers } = await submitOrReplay(call, plan, body)
    const { webhook } = expectResult(result, 'webhook')
    return { status: 200, body: schemas.Webhook.toJson(webhook, call), headers }
  },
})

const listDeliveries = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/:id/deliveries`],
  id: 'listChangeDeliveries',
  summary: 'List the attempts to deliver changes, latest first, a page at a time',
  permission: 'read',
  reads: true,
  query: pageQuery,
  answers: { 200: { description: 'Attempts.', schema: listOf(schemas.Delivery.schema) } },
  handle: (call, { query }) => {
    const webhook = requireWebhook(call)
    return answerPage(call, query, {
      page: page => call.view.reads.webhooks.attemptsAfter(webhook.id, page),
      idOf: ({ id }) => id,
      render: attempt => schemas.Delivery.toJson(attempt, call),
    })
  },
})

const testWebhook = defineRoute({
  ...common,
  method: 'POST',
  paths: [`${PATH}/:id/test`],
  id: 'testChangeWebhook',
  summary: 'Send a test change to a webhook and see the response',
  description:
    'This node immediately sends a signed WatchEvent with the action `test`, even if the webhook is disabled. It waits for the receiver for up to `webhooks.timeout`, and is not retried or listed under deliveries.',
  permission: 'update',
  answers: { 200: { description: 'The result.', schema: WebhookTestResult.schema } },
  handle: async call => {
    await call.awaitLinearizableRead()
    const webhook = requireWebhook(call)
    requireManage(call.access)
    const event = {
      revision: 0,
      n: 0,
      time: timestamp(call.app.nowMs()),
      action: 'test',
      resource: formatId.other('webhook', webhook.id),
      before: null,
      after: null,
      user: call.caller?.user.username ?? 'system',
      details: 'A test of this webhook',
    }
    const result = await call.app.testSender.webhook({ ...webhook, event }, whenClientGone(call))
    return { status: 200, body: WebhookTestResult.toJson(result) }
  },
})

const deleteWebhook = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/:id`],
  id: 'deleteChangeWebhook',
  summary: 'Delete a webhook for changes',
  description: 'Changes that wait for it are dropped.',
  permission: 'update',
  previewable: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const plan = () => ({ type: 'webhook.delete', id: requireWebhook(call).id }) as const
    const { headers } = await submitOrReplay(call, plan, null)
    return { status: 204, body: null, headers }
  },
})

/** The parts of the filter that the request sets. @throws ApiError 400, 404 */
function filterOf(
  { view }: Call,
  { actions, vrf, cidr }: Static<typeof schemas.WebhookPatch>,
): Partial<WebhookFilter> {
  const idOf = (name: string) => (view.reads.vrfNamed(name) ?? notFound('VRF', name)).id
  const stored = actions?.map(action => schemas.ledgerActions.get(action) ?? action)
  return omitUndefined({
    actions: stored,
    vrfId: typeof vrf === 'string' ? idOf(vrf) : vrf,
    cidr: typeof cidr === 'string' ? canonicalCidr(cidr) : cidr,
  })
}

function canonicalCidr(text: string): string {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('cidr', text, cidr.reason)
  return formatCidr(cidr)
}

/** The webhook that the path names. Call `awaitRead` first. @throws ApiError 404 */
function requireWebhook(call: Call): Webhook {
  const text = call.param('id')
  const digits = /^webhook-([1-9]\d{0,14})$/.exec(text)?.[1]
  const webhook = digits === undefined ? null : call.view.reads.webhooks.webhook(Number(digits))
  if (webhook === null || !isVisible(call, webhook)) throw personalNotFound('Webhook', text)
  return webhook
}

function isVisible({ caller, access }: Call, webhook: Webhook): boolean {
  if (webhook.filter === null) return false
  return caller === null ? webhook.userId === NO_OWNER : isOwnOf(access, webhook)
}

export function webhookLimits(options: LimitOptions): readonly LimitRule[] {
  return [newWebhooksLimit('core-webhooks', options, route => route === createWebhook)]
}

export const webhookRoutes: readonly Route[] = [
  createWebhook,
  listWebhooks,
  readWebhook,
  updateWebhook,
  listDeliveries,
  testWebhook,
  deleteWebhook,
]
