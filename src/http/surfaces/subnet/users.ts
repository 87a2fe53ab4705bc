// /api/users: user management. Admins only, except that users may read their own record.

import { Type } from '@sinclair/typebox'
import { type Command, rolePermissions, type User as UserRow } from '../../../ledger/index.js'
import {
  expectResult,
  type OfficeFunction,
  officePermissions,
  permits,
} from '../../../service/index.js'
import { callerOf, requirePermission } from '../../access/authorize.js'
import { ApiError } from '../../answer/api-error.js'
import { conditionalGetAnswer, userWriteAnswer } from '../../answer/etag-answers.js'
import type { Call } from '../../call.js'
import { submit } from '../../commands/submit.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { User } from '../../resources/users.js'
import { defineRoute, type Route } from '../../route.js'
import { findUser, messageAnswer, userIdOf } from './answers.js'
import { requireValidPassword } from './profile.js'
import * as schemas from './schemas.js'

const tag = 'Users'
const itemPaths: readonly [string] = ['/api/users/:id']

const listUsers = defineRoute({
  method: 'GET',
  paths: ['/api/users'],
  id: 'listUsers',
  tag,
  summary: 'List users',
  permission: 'admin',
  reads: true,
  answers: {
    200: {
      description: 'All users.',
      schema: Type.Object(
        { data: Type.Array(User.schema) },
        { title: 'Users', additionalProperties: false },
      ),
    },
  },
  handle: call => {
    const users = call.view.reads.identities().users()
    return { status: 200, body: JSON.stringify({ data: users.map(User.toObject) }) }
  },
})

const createUser = defineRoute({
  method: 'POST',
  paths: ['/api/users'],
  id: 'createUser',
  tag,
  summary: 'Create a user',
  permission: 'admin',
  body: schemas.NewUser,
  example: {
    username: 'anna',
    email: 'anna@example.com',
    password: 'correct horse battery staple',
  },
  answers: { 201: { description: 'The user.', schema: User.schema } },
  handle: async (call, { body }) => {
    const { username, email, password, role = 'user', theme = 'light' } = body
    requireValidPassword('password', password, username)
    const passwordHash = await call.app.service.secrets.hashPassword(password)
    const identity = { username, email, passwordHash }
    const submitted = await submit(call, { type: 'user.create', ...identity, role, theme }, body)
    submitted.headers.push(
      'Location',
      `/api/users/${expectResult(submitted.result, 'user').user.id}`,
    )
    return userWriteAnswer(submitted, User, 201)
  },
})

const readUser = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'readUser',
  tag,
  summary: 'Read a user',
  permission: 'read',
  exampleId: '2',
  reads: 'in-handler',
  answers: { 200: { description: 'The user.', schema: User.schema } },
  handle: async call => {
    const user = await readAsAdminOrSelf(call)
    return conditionalGetAnswer(call, user, User.toObject(user))
  },
})

const updateUser = defineRoute({
  method: 'PUT',
  paths: itemPaths,
  id: 'updateUser',
  tag,
  summary: 'Change a user',
  description:
    "Omitted fields are unchanged. A new password or is_active: false revokes all the user's access tokens and the tokens of `ipam login` at once; is_active: true also unlocks the account.",
  permission: 'admin',
  previewable: true,
  conditional: true,
  body: schemas.UserChange,
  example: { email: 'anna.smith@example.com' },
  answers: { 200: { description: 'The updated user.', schema: User.schema } },
  handle: async (call, { body }) => {
    const id = userIdOf(call)
    if (body.is_active === false) rejectOwnAccount(call, id)
    const { is_active: isActive, password, ...otherFields } = body
    const set = {
      ...otherFields,
      ...(isActive === undefined ? {} : { isActive }),
      ...(password === undefined
        ? {}
        : { passwordHash: await validateAndHash(call, id, password) }),
    }
    return submitUpdate(call, { id, set }, body)
  },
})

const updateRole = defineRoute({
  method: 'PUT',
  paths: ['/api/users/:id/role'],
  id: 'updateUserRole',
  tag,
  summary: 'Give a user another role',
  permission: 'admin',
  conditional: true,
  body: schemas.RoleChange,
  example: { role: 'manager' },
  answers: { 200: { description: 'The updated user.', schema: User.schema } },
  handle: (call, { body }) => {
    return submitUpdate(call, { id: userIdOf(call), set: body }, body)
  },
})

const deleteUser = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteUser',
  tag,
  summary: 'Delete a user and their tokens',
  permission: 'admin',
  previewable: true,
  conditional: true,
  answers: {
    200: {
      description: 'The user is deleted; the id is never used again.',
      schema: schemas.Message,
    },
  },
  handle: async call => {
    const id = userIdOf(call)
    rejectOwnAccount(call, id)
    const ifRevision = ifMatchRevision(call)
    const { headers } = await submit(call, { type: 'user.delete', id, ifRevision }, null)
    return messageAnswer(call, { en: 'The user was deleted.', zh: '用户删除成功' }, headers)
  },
})

const readPermissions = defineRoute({
  method: 'GET',
  paths: ['/api/users/:id/permissions'],
  id: 'readUserPermissions',
  tag,
  summary: 'What a user may do',
  permission: 'read',
  reads: 'in-handler',
  answers: { 200: { description: 'The permissions of their role.', schema: schemas.Permissions } },
  handle: async call => {
    const { id, username, role } = await readAsAdminOrSelf(call)
    // `functions` are the actions of `/api`, such as 'view IPs', each with whether the role allows it.
    const functions = Object.entries(officePermissions).map(([name, permission]) => [
      fieldOf(name as OfficeFunction),
      permits(role, permission),
    ])
    const permissions = [...rolePermissions[role]].map(permission => `ipam:${permission}`)
    const body = {
      user_id: id,
      username,
      role,
      functions: Object.fromEntries(functions),
      permissions,
    }
    return { status: 200, body: JSON.stringify(body) }
  },
})

/**
 * Reads the user whose id is in the path. Only admins may read other users.
 * @throws ApiError 404, or whatever `requirePermission` throws
 */
async function readAsAdminOrSelf(call: Call): Promise<UserRow> {
  const id = userIdOf(call)
  if (id !== callerOf(call).user.id) await requirePermission(call, 'admin')
  await call.awaitRead()
  return findUser(call, id)
}

type UserChange = { readonly id: number; readonly set: Command<'user.update'>['set'] }

async function submitUpdate(call: Call, { id, set }: UserChange, body: unknown) {
  const ifRevision = ifMatchRevision(call)
  const command = { type: 'user.update', id, ifRevision, set } as const
  return userWriteAnswer(await submit(call, command, body), User)
}

async function validateAndHash(call: Call, id: number, password: string): Promise<string> {
  await call.awaitLinearizableRead()
  requireValidPassword('password', password, findUser(call, id).username)
  return call.app.service.secrets.hashPassword(password)
}

/** Admins cannot lock themselves out. @throws ApiError 409 */
function rejectOwnAccount(call: Call, id: number): void {
  if (id !== callerOf(call).user.id) return
  throw new ApiError(409, 'own-account', 'You cannot delete or deactivate yourself.')
}

/** Converts a name to its JSON field, e.g. 'view IPs' to view_ips. */
function fieldOf(name: OfficeFunction): string {
  return name.toLowerCase().replaceAll(' ', '_')
}

export const userRoutes: readonly Route[] = [
  listUsers,
  createUser,
  readUser,
  updateUser,
  updateRole,
  deleteUser,
  readPermissions,
]
