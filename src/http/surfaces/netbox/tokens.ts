// /api/users/tokens/: exchanges a user name and password for a permanent token, for pynetbox's `create_token`.

import { Type } from '@sinclair/typebox'
import { type ApiToken, formatCidr, type User } from '../../../ledger/index.js'
import { expectResult, resultOf, signIn } from '../../../service/index.js'
import { ApiError } from '../../answer/api-error.js'
import { timestamp } from '../../answer/timestamps.js'
import { tokenExpiry } from '../../commands/token-expiry.js'
import type { Route } from '../../route.js'
import { type Body, forEachBody, readBody, readRequestBodies } from './bodies.js'
import { cidrOf, singleAddressOf } from './cidr-fields.js'
import { type Context, contextOf, urlOf } from './context.js'
import { notFound, WrongFields } from './errors.js'
import { flag, listOfTexts, type ParsedBody } from './fields.js'
import { rawQueryReader } from './lists/query.js'
import { expiryField } from './times.js'

const PATH = 'users/tokens'
const NOUN = 'Token'
const noStoreHeaders = ['Cache-Control', 'no-store']
const tokenSchema = Type.Object({}, { title: 'Token', additionalProperties: true })
/** `reader` replaces schema validation, so the schemas below only document the routes. */
const base = { tag: 'Tokens', reader: rawQueryReader, query: null, bodyOptional: false } as const

const restrictionFields = {
  expires: expiryField,
  write_enabled: flag(),
  allowed_ips: listOfTexts(texts =>
    texts.map(text => formatCidr(text.includes('/') ? cidrOf(text) : singleAddressOf(text))),
  ),
}

/** The token's expiry and allowed addresses. @throws WrongFields */
function restrictionsOf(body: Body, context: Context) {
  const isNew = true
  const input = readBody(body, restrictionFields, context, isNew) as ParsedBody<
    typeof restrictionFields
  >
  const { expires: expiresMs = null, allowed_ips: addresses = [] } = input
  if (input.write_enabled === false)
    throw new WrongFields({
      write_enabled: [
        "A token has its user's permissions; for a read-only token, use a read-only user.",
      ],
    })
  return { addresses, ...tokenExpiry(context.call.app, expiresMs) }
}

const provision: Route = {
  ...base,
  method: 'POST',
  paths: [`/api/${PATH}/provision/`],
  id: 'users_tokens_provision_create',
  summary: 'Create a token with a user name and password',
  description: 'The token is shown only once. It is valid until it expires or is revoked.',
  permission: 'open',
  body: Type.Object({
    username: Type.String(),
    password: Type.String({ format: 'password' }),
    expires: Type.Optional(restrictionFields.expires.responseSchema),
    allowed_ips: Type.Optional(restrictionFields.allowed_ips.responseSchema),
  }),
  example: { username: 'anna', password: 'correct horse battery staple' },
  answers: { 201: { description: 'The token.', schema: tokenSchema } },
  handle: async (call, { body }) => {
    const request = readRequestBodies(body)
    const { username, password, description } = request.bodies[0] ?? {}
    if (typeof username !== 'string' || typeof password !== 'string')
      throw new ApiError(400, 'invalid', 'A username and a password are required.')
    const { user } = await signIn(call.access, { username, password })
    const [restrictions] = forEachBody(request, item => restrictionsOf(item, contextOf(call)))
    // `hint` is the token's first characters, by which people recognize it.
    const { text, hash, hint } = call.app.service.secrets.newApiToken()
    const note = typeof description === 'string' && description !== '' ? description : null
    const fields = { userId: user.id, description: note, hash, hint, addresses: [], ttlMs: null }
    const outcome = await call.access.submitUnchecked(
      { type: 'api-token.create', ...fields, ...restrictions },
      user.username,
    )
    const { token } = expectResult(resultOf(outcome), 'api-token')
    const answer = { ...tokenResponse(token, user, contextOf(call)), key: text, token: text }
    return { status: 201, body: JSON.stringify(answer), headers: noStoreHeaders }
  },
}

const retrieve: Route = {
  ...base,
  method: 'GET',
  paths: [`/api/${PATH}/:id/`],
  id: 'users_tokens_retrieve',
  summary: 'Read the details of one of your tokens',
  permission: 'read',
  reads: true,
  body: null,
  answers: { 200: { description: 'Without the token itself.', schema: tokenSchema } },
  handle: call => {
    const token = call.view.reads.identities().apiToken(Number(call.param('id')))
    const user = call.caller?.user
    if (token === null || user?.id !== token.userId) throw notFound(NOUN)
    return { status: 200, body: JSON.stringify(tokenResponse(token, user, contextOf(call))) }
  },
}

/** Presented as a NetBox v1 token, so that pynetbox uses `token` unchanged. */
function tokenResponse(
  { id, hint, description, createdMs, expiresMs, addresses }: Omit<ApiToken, 'hash'>,
  { id: userId, username }: User,
  context: Context,
) {
  const url = urlOf(context, PATH, id)
  return {
    id,
    url,
    display_url: url,
    display: `${hint}… (${username})`,
    version: 1,
    // Only NetBox's v2 tokens have a key that may be shown again.
    key: null,
    user: { id: userId, url: urlOf(context, 'users/users', userId), display: username, username },
    created: timestamp(createdMs),
    expires: expiresMs === null ? null : timestamp(expiresMs),
    last_used: null,
    write_enabled: true,
    allowed_ips: addresses,
    description: description ?? '',
  }
}

export const tokenRoutes: readonly Route[] = [provision, retrieve]
