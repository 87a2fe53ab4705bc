// /api/auth/permanent-tokens: API tokens. Each is shown once, can be limited to client addresses, and can be revoked.

import type { Static } from '@sinclair/typebox'
import { Type } from '@sinclair/typebox'
import { type Command, parseAddress, parseCidr } from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { expectResult, permits, Refused } from '../../../service/index.js'
import { requirePermission } from '../../access/authorize.js'
import { ApiError, invalidValueError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { submit, submitOrReplay } from '../../commands/submit.js'
import { tokenExpiry } from '../../commands/token-expiry.js'
import { parseFutureTime } from '../../request/dates.js'
import { defineRoute, type Route } from '../../route.js'
import { callerOf, findUser, messageAnswer, noStoreHeaders } from './answers.js'
import { requireAccessToken } from './auth.js'
import {
  CreatedPermanentToken,
  Message,
  NewPermanentToken,
  PermanentToken,
  parseTokenId,
  TokenOwner,
  tokenId,
} from './schemas.js'

const tag = 'Permanent tokens'
const PATH = '/api/auth/permanent-tokens'

const createToken = defineRoute({
  method: 'POST',
  paths: [PATH],
  id: 'createPermanentToken',
  tag,
  summary: 'Create a permanent token for yourself',
  description:
    "The token is shown only once. It has its user's permissions, but cannot create tokens. It ends when revoked, at expires_at, or with the user's account; it survives a password change.",
  permission: 'read',
  body: NewPermanentToken,
  bodyOptional: true,
  example: { description: 'Backup script' },
  answers: { 201: { description: 'The token.', schema: CreatedPermanentToken.schema } },
  handle: async (call, { body }) => {
    const { user, principal } = callerOf(call)
    // The caller must have signed in with a password; a permanent token cannot create another.
    requireAccessToken(principal.kind)
    const { token, text, headers } = await makeToken(call, PATH, { userId: user.id }, body)
    return { status: 201, body: CreatedPermanentToken.toJson(token, text), headers }
  },
})

const listTokens = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listPermanentTokens',
  tag,
  summary: 'List your permanent tokens',
  permission: 'read',
  reads: true,
  query: TokenOwner,
  answers: {
    200: {
      description: 'Without the tokens themselves.',
      schema: Type.Object(
        { data: Type.Array(PermanentToken.schema) },
        { title: 'PermanentTokens', additionalProperties: false },
      ),
    },
  },
  handle: async (call, { query }) => {
    const callerId = callerOf(call).user.id
    const { user_id: id = callerId } = query
    if (id !== callerId) await requirePermission(call, 'admin')
    await call.awaitRead()
    const tokens = call.view.reads.identities().apiTokensOf(findUser(call, id).id)
    return { status: 200, body: JSON.stringify({ data: tokens.map(PermanentToken.toObject) }) }
  },
})

const revokeToken = defineRoute({
  method: 'DELETE',
  paths: [`${PATH}/:id`],
  id: 'revokePermanentToken',
  tag,
  summary: 'Revoke a permanent token',
  description: "Your own; admins can revoke anyone's.",
  permission: 'read',
  answers: { 200: { description: 'Revoked on all nodes.', schema: Message } },
  handle: async call => {
    const headers = await revokeTokenInPath(call)
    return messageAnswer(call, { en: 'The token was revoked.', zh: '令牌已撤销' }, headers)
  },
})

/** @param path of the collection, for `Location` @returns the token, its secret text, and the response's headers */
export async function makeToken(
  call: Call,
  path: string,
  terms: Pick<Command<'api-token.create'>, 'userId' | 'narrowing'>,
  body: Static<typeof NewPermanentToken>,
) {
  // `text` is the token itself, and `hint` its first characters.
  const { text, hash, hint } = call.app.service.secrets.newApiToken()
  const { result, headers } = await submit(
    call,
    {
      type: 'api-token.create',
      ...terms,
      description: body.description ?? null,
      hash,
      hint,
      addresses: (body.ip_restrictions ?? []).map(requireCidr),
      ...expiryOf(call, body),
    },
    body,
  )
  const { token } = expectResult(result, 'api-token')
  const id = tokenId(token.id)
  // A different hash means the result was replayed for a repeated Idempotency-Key.
  if (token.hash !== hash) throw tokenAlreadyShownError(id)
  headers.push('Location', `${path}/${id}`, ...noStoreHeaders)
  return { token, text, headers }
}

/** @returns the response's headers @throws ApiError 404; Refused */
export async function revokeTokenInPath(call: Call): Promise<readonly string[]> {
  const text = call.param('id')
  const plan = async () => {
    const id = findToken(call, text)
    const ownerId = call.view.reads.identities().apiToken(id)?.userId
    if (ownerId !== undefined && ownerId !== callerOf(call).user.id)
      await requirePermission(call, 'admin')
    return { type: 'api-token.revoke', id } as const
  }
  const { headers } = await submitOrReplay(call, plan, null).catch(error => {
    const isMissing = error instanceof Refused && error.refusal.code === 'api-token-not-found'
    throw isMissing ? tokenNotFoundError(text) : error
  })
  return headers
}

/** The numeric id of the caller's token; an admin may also ask for another user's. @throws ApiError 404 */
function findToken(call: Call, text: string): number {
  const { user } = callerOf(call)
  const id = parseTokenId(text)
  const token = id === null ? null : call.view.reads.identities().apiToken(id)
  if (token === null || !(token.userId === user.id || permits(user.role, 'admin')))
    throw tokenNotFoundError(text)
  return token.id
}

function tokenNotFoundError(text: string): ApiError {
  return new ApiError(404, 'api-token-not-found', `Token ${text.slice(0, 100)} not found.`)
}

/** Also accepts a single address, as a /32 or /128. @throws ApiError 422 */
function requireCidr(text: string): string {
  const address = parseAddress(text)
  const cidrText = address === null ? text : `${text}/${address.family === 4 ? 32 : 128}`
  const cidr = parseCidr(cidrText)
  if (!isFailure(cidr)) return cidrText
  throw invalidValueError('ip_restrictions', text, 'it must be an address or a CIDR')
}

/** @throws ApiError 422 */
function expiryOf({ app }: Call, { expires_at: text }: Static<typeof NewPermanentToken>) {
  if (text === undefined || text === null) return { ttlMs: null }
  return tokenExpiry(app, parseFutureTime('expires_at', text, app.nowMs()))
}

/** The error for a retried request: only the first response contained the token. */
function tokenAlreadyShownError(tokenId: string): ApiError {
  return new ApiError(
    409,
    'token-shown-before',
    `An earlier try with this Idempotency-Key made ${tokenId}, which was shown only in that response; revoke it and make another one with a new key.`,
    { token_id: tokenId },
  )
}

export const permanentTokenRoutes: readonly Route[] = [createToken, listTokens, revokeToken]
