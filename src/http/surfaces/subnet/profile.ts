// /api/auth/profile and /api/auth/password: users view and change their own account.

import type { User } from '../../../ledger/index.js'
import { becauseIt } from '../../../lib/index.js'
import {
  checkPassword,
  expectResult,
  findPasswordProblem,
  issueToken,
  passwordProblemMessages,
  Refused,
} from '../../../service/index.js'
import { callerOf } from '../../access/authorize.js'
import { invalidSecret } from '../../answer/api-error.js'
import { conditionalGetAnswer, userWriteAnswer } from '../../answer/etag-answers.js'
import { noStoreHeaders } from '../../answer/send.js'
import { submit } from '../../commands/submit.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { defineRoute, type Route } from '../../route.js'
import { currentUserRecord } from './answers.js'
import { AUTH_TAG as tag, tooManyLoginsResponse } from './auth.js'
import { AccessToken, PasswordChange, PasswordChanged, Profile, ProfileChange } from './schemas.js'

const paths: readonly [string] = ['/api/auth/profile']

const readProfile = defineRoute({
  method: 'GET',
  paths,
  id: 'readProfile',
  tag,
  summary: 'Read your own profile',
  permission: 'read',
  scoped: true,
  reads: true,
  tagged: true,
  answers: { 200: { description: 'The user.', schema: Profile.schema } },
  handle: call => {
    const user = currentUserRecord(call)
    return conditionalGetAnswer(call, user, Profile.toObject(user))
  },
})

const updateProfile = defineRoute({
  method: 'PUT',
  paths,
  id: 'updateProfile',
  tag,
  summary: 'Change your e-mail address or theme',
  permission: 'read',
  scoped: true,
  conditional: true,
  body: ProfileChange,
  example: { theme: 'dark' },
  answers: { 200: { description: 'The updated user.', schema: Profile.schema } },
  handle: async (call, { body: set }) => {
    const { id } = callerOf(call).user
    const command = { type: 'user.update', id, ifRevision: ifMatchRevision(call), set } as const
    return userWriteAnswer(await submit(call, command, set), Profile)
  },
})

const changePassword = defineRoute({
  method: 'PUT',
  paths: ['/api/auth/password'],
  id: 'changePassword',
  tag,
  summary: 'Change your password',
  description:
    'Revokes all your access tokens, including the one sent, and returns a new one. The tokens of `ipam login` end too, but other permanent tokens do not. A wrong old password counts as a failed login.',
  permission: 'read',
  scoped: true,
  body: PasswordChange,
  example: {
    old_password: 'correct horse battery staple',
    new_password: 'staple battery horse correct',
  },
  answers: {
    200: { description: 'It is changed.', schema: PasswordChanged },
    429: tooManyLoginsResponse,
  },
  handle: async (call, { body }) => {
    await call.awaitLinearizableRead()
    const user = currentUserRecord(call)
    // The ledger refuses this too, but only after the answer has told whether the old password is right.
    if (call.access.rights?.narrowing)
      throw new Refused({ code: 'token-limited', kind: 'narrowed' })
    requireValidPassword('new_password', body.new_password, user.username)
    const attempt = { username: user.username, user, password: body.old_password }
    if (!(await checkPassword(call.access, attempt)))
      throw invalidSecret('old_password', becauseIt('wrong'))
    const passwordHash = await call.app.service.secrets.hashPassword(body.new_password)
    const set = { passwordHash }
    const command = { type: 'user.update', id: user.id, ifRevision: null, set } as const
    const { result, headers } = await submit(call, command, body)
    const updatedUser = expectResult(result, 'user').user
    const token =
      callerOf(call).principal.kind === 'access' ? await issueToken(call.access, updatedUser) : null
    const messages = { en: 'The password was changed.', zh: '密码修改成功' }
    const response = { message: messages[call.language], ...(token && AccessToken.toObject(token)) }
    return { status: 200, body: JSON.stringify(response), headers: [...headers, ...noStoreHeaders] }
  },
})

/** Checks a new password against the password policy. @throws ApiError 422 */
export function requireValidPassword(
  field: string,
  password: string,
  username: User['username'],
): void {
  const reason = findPasswordProblem(password, username)
  if (reason !== null) throw invalidSecret(field, passwordProblemMessages[reason])
}

export const profileRoutes: readonly Route[] = [readProfile, updateProfile, changePassword]
