// /api/v1/session: browser sign-in for this server's own pages. API clients use tokens.

import { type Static, Type } from '@sinclair/typebox'
import { permissions, rolePermissions, roles, type User } from '../../../../ledger/index.js'
import { signIn, usesStoredPassword } from '../../../../service/index.js'
import { sessionCaller } from '../../../access/authorize.js'
import { isLocal, isOpenTo } from '../../../access/client-address.js'
import { isLoopback } from '../../../access/loopback.js'
import { sessionHeaders } from '../../../access/session-cookie.js'
import { enumSchemaOf, noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'
import { GrantView } from './access-scopes.js'
import { presentGrants } from './grants.js'
import { presentProvider, SessionProvider } from './provider-sign-in.js'

const tag = 'Sign-in'

const Session = Type.Object(
  {
    user: Type.Union([
      Type.Null(),
      Type.Object(
        {
          username: Type.String(),
          role: enumSchemaOf(roles),
          permissions: Type.Array(enumSchemaOf(permissions)),
        },
        { title: 'SessionUser', ...noExtraFields },
      ),
    ]),
    confined: Type.Boolean({ description: 'The user sees only what `grants` cover.' }),
    grants: Type.Array(GrantView.schema, { description: "The user's own, and their teams'." }),
    open: Type.Boolean({
      description: 'Networks and addresses can be read and changed without signing in.',
    }),
    local_only: Type.Boolean({ description: 'This node is reachable from localhost only.' }),
    mode: Type.String({ enum: ['cluster', 'standalone'] }),
    version: Type.String(),
    provider: Type.Optional(SessionProvider),
    password_elsewhere: Type.Optional(
      Type.Literal(true, { description: 'The user has no password to change here.' }),
    ),
  },
  { title: 'Session', ...noExtraFields },
)

const NewSession = Type.Object(
  { username: Type.String(), password: Type.String({ writeOnly: true }) },
  { title: 'NewSession', ...noExtraFields },
)

const readSession = defineRoute({
  method: 'GET',
  paths: ['/api/v1/session'],
  id: 'session',
  tag,
  summary: "Read this browser's session and what is allowed without sign-in",
  permission: 'open',
  answers: { 200: { description: 'The session.', schema: Session } },
  handle: async call => sessionAnswer(call, (await sessionCaller(call))?.user ?? null),
})

const beginSession = defineRoute({
  method: 'POST',
  paths: ['/api/v1/session'],
  id: 'beginSession',
  tag,
  summary: 'Sign in with this browser',
  description:
    'Sets an HttpOnly cookie for this server only. It is renewed on use and expires after an hour (`auth.access_ttl`) of inactivity. Requests with the `IPAM-Background` header do not count as use.',
  permission: 'open',
  body: NewSession,
  example: { username: 'anna', password: 'correct horse battery staple' },
  answers: {
    200: { description: 'Signed in.', schema: Session },
    429: { description: 'Too many failed attempts.' },
  },
  handle: async (call, { body }) => {
    const { user, token } = await signIn(call.access, body)
    return sessionAnswer(call, user, sessionHeaders(call, token))
  },
})

const endSession = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/session'],
  id: 'endSession',
  tag,
  summary: 'Sign out',
  description: 'Deletes the cookie even if its token cannot be revoked, as without a quorum.',
  permission: 'open',
  takes: ['Idempotency-Key'],
  answers: { 204: { description: 'Deletes the cookie; all nodes refuse its token from now on.' } },
  handle: async call => {
    // An error response deletes the cookie too, so that a browser can sign out while the cluster has no quorum.
    call.addHeaders(...sessionHeaders(call, null))
    const caller = await sessionCaller(call)
    if (caller?.principal.kind === 'access') {
      const { tokenId } = caller.principal
      call.access.caller = caller
      await submit(
        call,
        { type: 'access-token.revoke', tokenId, expiresMs: caller.expiresMs ?? 0 },
        null,
      )
    }
    return { status: 204, body: null }
  },
})

function sessionAnswer(call: Call, user: User | null, headers: string[] = []) {
  const { options, version, cluster } = call.app
  const rights = user && call.view.reads.identities().rightsOf(user.id, null)
  const provider = presentProvider(call)
  const body: Static<typeof Session> = {
    user: user === null ? null : presentUser(user),
    confined: rights?.isConfined === true,
    grants: presentGrants(call, rights?.allowances('view') ?? []),
    open: isOpenTo(call),
    local_only: isLocal(call) && options.listen.every(({ host }) => isLoopback(host)),
    mode: cluster.mode,
    version,
    ...(provider && { provider }),
    ...(user !== null && !usesStoredPassword(call.access, user) && { password_elsewhere: true }),
  }
  return {
    status: 200,
    body: JSON.stringify(body),
    headers: ['Cache-Control', 'no-store', ...headers],
  }
}

function presentUser({ username, role }: User) {
  return { username, role, permissions: [...rolePermissions[role]] }
}

export const sessionRoutes: readonly Route[] = [readSession, beginSession, endSession]
