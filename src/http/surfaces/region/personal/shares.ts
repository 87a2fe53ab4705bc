// /ipam/shares: public links to one country, region or host each.

import { mayActFor, type Share } from '../../../../ledger/index.js'
import { expectResult } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { noStoreHeaders } from '../../../answer/send.js'
import type { App } from '../../../app.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { notFound, uuidOf } from '../../../request/uuids.js'
import { defineRoute, type Route } from '../../../route.js'
import { listOwnOrAll, OwnOrAllQuery } from '../admin-lists.js'
import { ErrorBody } from '../envelope.js'
import { requirePathId } from '../ownership.js'
import { ipamPaths } from '../paths.js'
import { requireResourceId } from '../resource-ids.js'
import * as schemas from './share-schemas.js'
import { shareViewCounterOf } from './share-view-counter.js'
import { presentShared } from './shared-resource.js'

const tag = 'Shares'
const TOKEN_ALPHABET = 'abcdefghijklmnopqrstuvwxyz0123456789'
/** 134 random bits. */
const TOKEN_CHARS = 26
/** How long opening a share waits at most for its view count to be incremented. */
const VIEW_COUNT_WAIT_MS = 1000

const createShare = defineRoute({
  method: 'POST',
  paths: ipamPaths('/shares'),
  id: 'createShare',
  tag,
  summary: 'Make a public link to a country, region or host',
  description:
    'Anyone with the link can read it without signing in, until it expires or is revoked.',
  permission: 'read',
  body: schemas.NewShare,
  example: { resource_type: 'country', resource_id: 'US', expires_in_days: 7 },
  answers: { 201: { description: 'The share.', schema: schemas.CreatedShare.schema } },
  handle: async (call, { body }) => {
    await call.awaitLinearizableRead()
    const { expires_in_days: days, description = null } = body
    const { result, headers } = await submit(
      call,
      {
        type: 'share.create',
        token: call.app.service.secrets.randomText(TOKEN_ALPHABET, TOKEN_CHARS),
        resourceType: body.resource_type,
        resourceId: requireResourceId(call, body.resource_type, body.resource_id),
        description,
        ttlMs: (days ?? schemas.DAYS_DEFAULT) * schemas.DAY_MS,
      },
      body,
    )
    // Read the share from the state, as an earlier attempt with the same Idempotency-Key may have created it.
    const { id } = expectResult(result, 'share').share
    const share = call.view.reads.personal.share(id)
    if (share === null) throw notFound('Share', uuidOf(call, 'share', id))
    const text = schemas.CreatedShare.toJson(share, call)
    return { status: 201, body: text, headers: [...headers, ...noStoreHeaders] }
  },
})

const listShares = defineRoute({
  method: 'GET',
  paths: ipamPaths('/shares'),
  id: 'listShares',
  tag,
  summary: 'List your shares, newest first',
  description: 'Inactive shares stay listed for a while.',
  permission: 'read',
  reads: 'in-handler',
  // With `?all=true`, an admin lists every user's shares.
  query: OwnOrAllQuery,
  answers: { 200: { description: 'Your shares.', schema: schemas.Shares } },
  handle: async (call, { query }) => {
    const { personal } = call.view.reads
    const { items, page } = await listOwnOrAll(call, query, id => personal.sharesOf(id))
    const body = JSON.stringify({
      shares: items.map(share => schemas.Share.toObject(share, call)),
      ...page,
    })
    return { status: 200, body, headers: noStoreHeaders }
  },
})

const openShare = defineRoute({
  method: 'GET',
  // `:share` is the token for GET, but the id for DELETE.
  paths: ipamPaths('/shares/:share'),
  id: 'openShare',
  tag,
  summary: 'What a public link shows',
  description: "By the share's token, without sign-in.",
  permission: 'open',
  answers: {
    200: { description: "The resource's current state.", schema: schemas.SharedResource.schema },
    400: { description: 'The path is not validly encoded.', schema: ErrorBody },
    404: { description: 'The link is unknown or no longer valid.', schema: ErrorBody },
    429: { description: 'Too many requests from this address.', schema: ErrorBody },
    503: { description: 'Temporarily unavailable.', schema: ErrorBody },
  },
  handle: async call => {
    await call.awaitLinearizableRead()
    const share = findValidShare(call, call.param('share'))
    const data = share === null ? null : presentShared(call, share)
    if (share === null || data === null)
      throw new ApiError(404, 'share-not-found', 'Share not found or expired.', {}, noStoreHeaders)
    // HEAD requests do not count as views.
    if (call.request.method !== 'HEAD') await countView(call.app, share.id)
    return {
      status: 200,
      body: schemas.SharedResource.toJson(share, data),
      headers: noStoreHeaders,
    }
  },
})

const revokeShare = defineRoute({
  method: 'DELETE',
  paths: ipamPaths('/shares/:share'),
  id: 'revokeShare',
  tag,
  summary: 'Revoke a share',
  description: "Your own, by id; admins can revoke anyone's.",
  permission: 'read',
  previewable: true,
  answers: { 204: { description: 'The link no longer works.' } },
  handle: async call => {
    const id = requirePathId(call, 'Share', call.param('share'))
    const { headers } = await submit(call, { type: 'share.revoke', id }, null)
    return { status: 204, body: null, headers }
  },
})

/** Finds an unexpired share whose maker may still see what it shows. */
function findValidShare({ app, view }: Call, token: string): Share | null {
  const share = view.reads.personal.shareByToken(token)
  if (share === null || share.expiresMs <= app.nowMs()) return null
  const needs = { right: 'read', timeMs: app.nowMs() } as const
  return mayActFor(view.reads.identities(), share.userId, needs) ? share : null
}

function countView(app: App, shareId: number): Promise<void> {
  return new Promise(resolve => {
    const cancel = app.clock.after(VIEW_COUNT_WAIT_MS, resolve)
    void shareViewCounterOf(app)
      .count(shareId)
      .then(() => {
        cancel()
        resolve()
      })
  })
}

export const shareRoutes: readonly Route[] = [openShare, createShare, listShares, revokeShare]
