// The users who sign in with no password of ours: service accounts, and those linked to an identity provider.
import { Type } from '@sinclair/typebox'
import { type ProviderIdentity, roles } from '../../../../ledger/index.js'
import { expectResult, identityToLink } from '../../../../service/index.js'
import { userWriteAnswer } from '../../../answer/etag-answers.js'
import { enumSchemaOf, noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submit, submitOrReplay } from '../../../commands/submit.js'
import { Identity, User } from '../../../resources/users.js'
import { defineRoute, type Route } from '../../../route.js'
import { accessRoute, nameSchema, requireUser } from './access-scopes.js'

const common = { ...accessRoute, permission: 'admin' } as const
const identityPaths: readonly [string] = ['/api/v1/users/:name/identity']

const createServiceAccount = defineRoute({
  ...common,
  method: 'POST',
  paths: ['/api/v1/service-accounts'],
  id: 'createServiceAccount',
  summary: 'Create a user who has tokens only',
  description: 'Its role is `member` unless given. /api/users lists, changes and deletes it.',
  body: Type.Object(
    { name: nameSchema, role: Type.Optional(enumSchemaOf(roles)) },
    { title: 'NewServiceAccount', ...noExtraFields },
  ),
  example: { name: 'pipeline' },
  tag: 'Tokens',
  sends: ['ETag'],
  answers: { 201: { description: 'The user.', schema: User.schema } },
  handle: async (call, { body }) => {
    const { name: username, role = 'member' } = body
    const submitted = await submit(call, { type: 'service-account.create', username, role }, body)
    const { id } = expectResult(submitted.result, 'user').user
    submitted.headers.push('Location', `/api/users/${id}`)
    return userWriteAnswer(submitted, User, 201)
  },
})

const linkUser = defineRoute({
  ...common,
  method: 'PUT',
  paths: identityPaths,
  id: 'linkUser',
  summary: 'Say who a user is at an identity provider',
  description:
    'Whoever signs in there with this identity becomes this user, with the role and teams of their groups. While a provider is configured, their stored password works only if `auth.password_users` names them.',
  exampleId: 'anna',
  body: Identity,
  example: { issuer: 'https://login.example.com', subject: '248289761001' },
  sends: ['ETag'],
  answers: { 200: { description: 'The user.', schema: User.schema } },
  handle: async (call, { body }) => userWriteAnswer(await link(call, body), User),
})

const unlinkUser = defineRoute({
  ...common,
  method: 'DELETE',
  paths: identityPaths,
  id: 'unlinkUser',
  summary: 'Unlink a user from the identity provider',
  description: "Ends the user's sessions, and their place in the teams of their groups.",
  answers: { 204: { description: 'Unlinked.' } },
  handle: async call => ({ status: 204, body: null, headers: (await link(call, null)).headers }),
})

function link(call: Call, sent: ProviderIdentity | null) {
  const identity =
    sent && identityToLink(call.app.service, { issuer: sent.issuer, subject: sent.subject })
  const plan = () =>
    ({ type: 'user.link', id: requireUser(call, call.param('name')).id, identity }) as const
  return submitOrReplay(call, plan, sent)
}

export const accountRoutes: readonly Route[] = [createServiceAccount, linkUser, unlinkUser]
