// /api/auth/permanent-tokens: API tokens. Each is shown once, can be limited to client addresses, and can be revoked.

import { Type } from '@sinclair/typebox'
import { callerOf, requireAccessToken, requirePermission } from '../../access/authorize.js'
import { makeToken, NewPermanentToken, revokeTokenInPath } from '../../resources/tokens.js'
import { defineRoute, type Route } from '../../route.js'
import { findUser, messageAnswer } from './answers.js'
import { CreatedPermanentToken, Message, PermanentToken, TokenOwner } from './schemas.js'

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
  reads: 'in-handler',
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

export const permanentTokenRoutes: readonly Route[] = [createToken, listTokens, revokeToken]
