// /ipam/webhooks: URLs that receive events, and the log of delivery attempts.

import { Type } from '@sinclair/typebox'
import type { Webhook } from '../../../ledger/index.js'
import { omitUndefined } from '../../../lib/index.js'
import { expectResult } from '../../../service/index.js'
import { noStoreHeaders } from '../../answer/send.js'
import type { Call } from '../../call.js'
import { whenClientGone } from '../../call-signal.js'
import { submit } from '../../commands/submit.js'
import {
  newSealedSecret,
  requireAccessForResend,
  requireUrl,
  revisionCondition,
  sealedAuthorization,
  secretOf,
} from '../../commands/webhook-commands.js'
import { notFound } from '../../request/uuids.js'
import { WebhookTestResult } from '../../resources/webhooks.js'
import { defineRoute, type Route } from '../../route.js'
import { listOwnOrAll, OwnOrAllQuery } from './admin-lists.js'
import { requireOwn, requirePathId } from './ownership.js'
import { type PageRequest, pageQuery, readPage } from './pages.js'
import { ipamPaths } from './paths.js'
import * as schemas from './webhook-schemas.js'

const tag = 'Region and host webhooks'
const paths = ipamPaths('/webhooks')
const itemPaths = ipamPaths('/webhooks/:id')

const createWebhook = defineRoute({
  method: 'POST',
  paths,
  id: 'createWebhook',
  tag,
  summary: 'Create a webhook',
  description:
    'New events are delivered at least once, signed with `secret_key`, which is shown only in this response.',
  permission: 'update',
  body: schemas.NewWebhook,
  example: {
    webhook_url: 'https://example.com/ipam-events',
    events: ['capacity.warning', 'capacity.critical'],
  },
  answers: { 201: { description: 'The webhook.', schema: schemas.CreatedWebhook } },
  handle: async (call, { body }) => {
    requireUrl('webhook_url', body.webhook_url)
    const { result, headers } = await submit(
      call,
      {
        type: 'webhook.create',
        url: body.webhook_url,
        secret: newSealedSecret(call),
        events: body.events,
        description: body.description ?? null,
        ...omitUndefined({
          authorization: sealedAuthorization(call, body.authorization ?? undefined),
        }),
      },
      body,
    )
    const { webhook } = expectResult(result, 'webhook')
    const response = {
      ...schemas.Webhook.toObject(webhook, call),
      secret_key: secretOf(call, webhook.id),
    }
    return { status: 201, body: JSON.stringify(response), headers: [...headers, ...noStoreHeaders] }
  },
})

const listWebhooks = defineRoute({
  method: 'GET',
  paths,
  id: 'listWebhooks',
  tag,
  summary: 'List your webhooks, newest first',
  permission: 'read',
  reads: 'in-handler',
  query: OwnOrAllQuery,
  answers: { 200: { description: 'Without their secrets.', schema: schemas.Webhooks } },
  handle: async (call, { query }) => {
    const { webhooks } = call.view.reads
    const { items, page } = await listOwnOrAll(call, query, id =>
      webhooks.webhooksOf(id).filter(({ filter }) => filter === null),
    )
    const response = {
      webhooks: items.map(webhook => schemas.Webhook.toObject(webhook, call)),
      ...page,
    }
    const body = JSON.stringify(response)
    return { status: 200, body }
  },
})

const updateWebhook = defineRoute({
  method: 'PATCH',
  paths: itemPaths,
  id: 'updateWebhook',
  tag,
  summary: 'Change or re-enable a webhook',
  description:
    "Your own; admins can change anyone's. Omitted fields are unchanged. Once re-enabled, it gets only new events, unless `resend_missed` is set.",
  permission: 'update',
  exampleId: uuid => uuid('webhook', 2),
  conditional: true,
  body: schemas.WebhookChange,
  example: { description: 'Tells the network team' },
  // Reads the current webhook, so that an update may send its read-only fields back unchanged.
  shown: {
    schema: schemas.Webhook.schema,
    read: async call => {
      await call.awaitLinearizableRead()
      return schemas.Webhook.toObject(requireWebhook(call), call)
    },
  },
  answers: { 200: { description: 'The updated webhook.', schema: schemas.Webhook.schema } },
  handle: async (call, { body }) => {
    const id = requireWebhookId(call)
    if (body.webhook_url !== undefined) requireUrl('webhook_url', body.webhook_url)
    const set = omitUndefined({
      url: body.webhook_url,
      events: body.events,
      description: body.description,
      isActive: body.is_active,
      authorization: sealedAuthorization(call, body.authorization),
    })
    if (body.resend_missed) {
      await call.awaitLinearizableRead()
      requireAccessForResend(call, requireWebhook(call))
    }
    const resend = body.resend_missed ? { resendMissed: true } : {}
    const condition = revisionCondition(call)
    const command = { type: 'webhook.update', id, set, ...resend, ...condition } as const
    const { result, headers } = await submit(call, command, body)
    const { webhook } = expectResult(result, 'webhook')
    return { status: 200, body: schemas.Webhook.toJson(webhook, call), headers }
  },
})

const listDeliveries = defineRoute({
  method: 'GET',
  paths: ipamPaths('/webhooks/:id/deliveries'),
  id: 'listDeliveries',
  tag,
  summary: "List a webhook's delivery attempts, latest first",
  permission: 'read',
  reads: true,
  query: Type.Object(pageQuery),
  answers: { 200: { description: 'A page of attempts.', schema: schemas.Deliveries } },
  handle: async (call, { query }) => {
    const { id } = requireWebhook(call)
    return { status: 200, body: JSON.stringify(await deliveryPage(call, id, query)) }
  },
})

const testWebhook = defineRoute({
  method: 'POST',
  paths: ipamPaths('/webhooks/:id/test'),
  id: 'testWebhook',
  tag,
  summary: 'Send a test event to a webhook and see the response',
  description:
    'This node immediately sends a signed `test` event with no data, even if the webhook is disabled. It waits for the receiver for up to `webhooks.timeout`, and is not retried or listed under deliveries.',
  permission: 'update',
  answers: { 200: { description: 'The result.', schema: WebhookTestResult.schema } },
  handle: async call => {
    await call.awaitLinearizableRead()
    const webhook = requireWebhook(call)
    const result = await call.app.testSender.webhook(webhook, whenClientGone(call))
    return { status: 200, body: WebhookTestResult.toJson(result) }
  },
})

const deleteWebhook = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteWebhook',
  tag,
  summary: 'Delete a webhook',
  description: "Your own; admins can delete anyone's. Queued events are dropped.",
  permission: 'update',
  previewable: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const id = requireWebhookId(call)
    const { headers } = await submit(call, { type: 'webhook.delete', id }, null)
    return { status: 204, body: null, headers }
  },
})

/** @throws ApiError 404, also for a webhook of /api/v1 */
function requireWebhookId(call: Call): number {
  const id = requirePathId(call, 'Webhook')
  if (call.view.reads.webhooks.webhook(id)?.filter) throw notFound('Webhook', call.param('id'))
  return id
}

/** The webhook that the path names. Call `awaitRead` first. @throws ApiError 404 */
function requireWebhook(call: Call): Webhook {
  return requireOwn(call, 'Webhook', call.view.reads.webhooks.webhook(requireWebhookId(call)))
}

async function deliveryPage(call: Call, id: number, query: PageRequest) {
  const { rows, pagination } = await readPage(call, query, {
    read: window => call.view.reads.webhooks.attemptPage(id, window),
    keyOf: ({ id }) => id,
  })
  const deliveries = rows.map(attempt => schemas.Delivery.toObject(attempt, call))
  return { deliveries, pagination }
}

export const webhookRoutes: readonly Route[] = [
  createWebhook,
  listWebhooks,
  updateWebhook,
  listDeliveries,
  testWebhook,
  deleteWebhook,
]
