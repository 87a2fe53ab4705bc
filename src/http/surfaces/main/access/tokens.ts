// /api/v1/tokens: the permanent tokens of /api, with narrowing, and for members and service accounts too.
import { type Static, Type } from '@sinclair/typebox'
import { type ApiToken, SCOPES_OF_TOKEN_MAX } from '../../../../ledger/index.js'
import { callerOf, requireAccessToken } from '../../../access/authorize.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { listOf, noExtraFields } from '../../../answer/schema-parts.js'
import { type ViewFields, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import {
  makeToken,
  NewPermanentToken,
  revokeTokenInPath,
  tokenDetails,
  tokenId,
} from '../../../resources/tokens.js'
import { defineRoute, type Route } from '../../../route.js'
import {
  accessRoute,
  levelOrNull,
  namedScope,
  nameSchema,
  requireScope,
  ScopeBody,
  selfOrAsAdmin,
  usernameOf,
} from './access-scopes.js'

const common = { ...accessRoute, tag: 'Tokens', permission: 'read', scoped: true } as const
const PATH = '/api/v1/tokens'

const NewToken = Type.Object(
  {
    ...NewPermanentToken.properties,
    user: Type.Optional({ ...nameSchema, description: 'A service account; for admins only.' }),
    scopes: Type.Optional(
      Type.Array(ScopeBody, {
        minItems: 1,
        maxItems: SCOPES_OF_TOKEN_MAX,
        nullable: true,
        description: 'Left out: wherever its user may act.',
      }),
    ),
    level: Type.Optional({ ...levelOrNull, description: "Left out: as high as its user's." }),
  },
  { title: 'NewToken', ...noExtraFields },
)

const fields: ViewFields<ApiToken, { readonly call: Call }> = {
  id: [Type.String({ examples: ['pt_1'] }), ({ id }) => tokenId(id)],
  user: [Type.String(), ({ userId }, { call }) => usernameOf(call, userId)],
  ...tokenDetails,
  scopes: [
    Type.Array(ScopeBody, { description: 'Empty: wherever its user may act.' }),
    ({ narrowing }, { call }) => narrowing?.scopes.map(scope => namedScope(call, scope)) ?? [],
  ],
  level: [
    { ...levelOrNull, description: 'null: it is not narrowed.' },
    ({ narrowing }) => narrowing?.level ?? null,
  ],
  is_login: [
    Type.Boolean({ description: 'Saved by `ipam login`, so a new password ends it.' }),
    ({ isLogin }) => isLogin,
  ],
}
const Token = view('Token', fields)
const CreatedToken = view<ApiToken, { readonly call: Call; readonly text: string }>('MadeToken', {
  token: [Type.String({ description: 'Shown only once.' }), (_, { text }) => text],
  ...fields,
})

const createToken = defineRoute({
  ...common,
  method: 'POST',
  paths: [PATH],
  id: 'createToken',
  summary: 'Create a token, for yourself or a service account',
  description:
    'With `scopes` or `level` it is narrowed: never an admin, and unable to change its user. No token has more than its user has at the time of a request. To make one for yourself, sign in: a token cannot.',
  body: NewToken,
  bodyOptional: true,
  example: { description: 'Pipeline', scopes: [{ cidr: '10.1.2.0/24' }], level: 'allocate' },
  answers: { 201: { description: 'The token.', schema: CreatedToken.schema } },
  handle: async (call, { body }) => {
    await call.awaitLinearizableRead()
    const { user, principal } = callerOf(call)
    const owner = await selfOrAsAdmin(call, body.user)
    if (owner.id === user.id) requireAccessToken(principal.kind)
    else if (!owner.isService)
      throw invalidValueError('user', body.user, 'it must be you or a service account')
    const terms = { userId: owner.id, ...narrowingOf(call, body) }
    const { token, text, headers } = await makeToken(call, PATH, terms, body)
    return { status: 201, body: CreatedToken.toJson(token, { call, text }), headers }
  },
})

const listTokens = defineRoute({
  ...common,
  method: 'GET',
  paths: [PATH],
  id: 'listTokens',
  summary: 'List your tokens',
  description: 'Admins can name another `user`. A narrowed token sees only itself.',
  reads: true,
  query: Type.Object({ user: Type.Optional(nameSchema) }),
  answers: { 200: { description: 'Without the tokens themselves.', schema: listOf(Token.schema) } },
  handle: async (call, { query }) => {
    const owner = await selfOrAsAdmin(call, query.user)
    const { principal } = callerOf(call)
    const onlyId = principal.kind === 'api' && call.access.rights?.narrowing && principal.apiTokenId
    const tokens = call.view.reads.identities().apiTokensOf(owner.id)
    const shown = tokens.filter(({ id }) => !onlyId || id === onlyId)
    return {
      status: 200,
      body: JSON.stringify(shown.map(token => Token.toObject(token, { call }))),
    }
  },
})

const revokeToken = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/:id`],
  id: 'revokeToken',
  summary: 'Revoke a token',
  description: "Your own; admins can revoke anyone's. A narrowed token can revoke only itself.",
  previewable: true,
  exampleId: 'pt_1',
  answers: { 204: { description: 'Revoked on all nodes.' } },
  handle: async call => ({ status: 204, body: null, headers: await revokeTokenInPath(call) }),
})

function narrowingOf(call: Call, { scopes, level }: Static<typeof NewToken>) {
  if (!scopes && !level) return {}
  const resolved = (scopes ?? []).map(scope => requireScope(call, scope))
  return { narrowing: { scopes: resolved, level: level ?? 'manage' } }
}

export const tokenRoutes: readonly Route[] = [createToken, listTokens, revokeToken]
