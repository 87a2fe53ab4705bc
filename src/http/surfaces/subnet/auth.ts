// /api/auth/login, logout, refresh: issue, revoke and renew access tokens.

import { issueToken, signIn } from '../../../service/index.js'
import { callerOf, requireAccessToken } from '../../access/authorize.js'
import { ApiError } from '../../answer/api-error.js'
import { noStoreHeaders } from '../../answer/send.js'
import { submit } from '../../commands/submit.js'
import { defineRoute, type Route } from '../../route.js'
import { currentUserRecord, messageAnswer } from './answers.js'
import { AccessToken, Credentials, ErrorBody, Message, SignedIn } from './schemas.js'

export const AUTH_TAG = 'Sign-in'
/** Documents the 429 response of routes that check a password. */
export const tooManyLoginsResponse = {
  description: 'Too many failed logins for this name from this address, or for this account.',
  schema: ErrorBody,
}

const login = defineRoute({
  method: 'POST',
  paths: ['/api/auth/login'],
  id: 'login',
  tag: AUTH_TAG,
  summary: 'Sign in',
  permission: 'open',
  body: Credentials,
  example: { username: 'anna', password: 'correct horse battery staple' },
  answers: {
    200: { description: 'A token valid for an hour.', schema: SignedIn.schema },
    429: tooManyLoginsResponse,
  },
  handle: async (call, { body }) => {
    const { user, token } = await signIn(call.access, body)
    return { status: 200, body: SignedIn.toJson(token, user), headers: noStoreHeaders }
  },
})

const logout = defineRoute({
  method: 'POST',
  paths: ['/api/auth/logout'],
  id: 'logout',
  tag: AUTH_TAG,
  summary: 'Sign out: revoke the current token',
  description: "Works for permanent tokens too. The user's other tokens stay valid.",
  permission: 'read',
  scoped: true,
  answers: { 200: { description: 'Revoked on all nodes.', schema: Message } },
  handle: async call => {
    const { principal, expiresMs } = callerOf(call)
    if (principal.kind === 'workload')
      throw new ApiError(403, 'access-token-needed', "A workload's token ends only by expiring.")
    const { headers } = await submit(
      call,
      // 'api' is a permanent token; 'access' is a short-lived token from signing in.
      principal.kind === 'api'
        ? { type: 'api-token.revoke', id: principal.apiTokenId }
        : {
            type: 'access-token.revoke',
            tokenId: principal.tokenId,
            // Access tokens always have an expiry.
            expiresMs: expiresMs ?? 0,
          },
      null,
    )
    return messageAnswer(call, { en: 'Signed out.', zh: '登出成功' }, headers)
  },
})

const refresh = defineRoute({
  method: 'POST',
  paths: ['/api/auth/refresh'],
  id: 'refresh',
  tag: AUTH_TAG,
  summary: 'Renew an access token',
  description: 'The current token stays valid until it expires.',
  permission: 'read',
  scoped: true,
  answers: { 200: { description: 'A token valid for an hour.', schema: AccessToken.schema } },
  handle: async call => {
    requireAccessToken(callerOf(call).principal.kind)
    // A linearizable read, so that the new token is issued from the user's current record.
    await call.awaitLinearizableRead()
    const user = currentUserRecord(call)
    const token = await issueToken(call.access, user)
    return { status: 200, body: AccessToken.toJson(token), headers: noStoreHeaders }
  },
})

export const authRoutes: readonly Route[] = [login, logout, refresh]
