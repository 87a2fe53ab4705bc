// User management actions. They show a one-line notice, with an undo button where possible.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { now } from '../api/clock'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type Role = Api.User['role']
export type User = Api.User

/** Translation keys for each role's name. */
export const roleNames = {
  admin: 'roleAdmin',
  manager: 'roleManager',
  user: 'roleReader',
  member: 'roleMember',
} as const
/** Translation keys for what each role may do. */
export const roleMeanings = {
  admin: 'canDoEverything',
  manager: 'canChange',
  user: 'canView',
  member: 'canWhatIsGranted',
} as const

export const usersKey = ['users']
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: usersKey })

/** @returns when the lock after too many failed sign-ins ends; null if there is none */
export const lockEndOf = ({ locked_until: until }: User): string | null =>
  until && Date.parse(until) > now() ? until : null

export type NewUser = Pick<User, 'username' | 'email' | 'role'> & { readonly password: string }

export async function createUser(user: NewUser): Promise<void> {
  await call({ method: 'POST', path: '/api/users', body: user })
  await refresh()
}

/** @returns its id */
export async function createServiceAccount(name: string, role: Role): Promise<number> {
  const { id } = await call({
    method: 'POST',
    path: '/api/v1/service-accounts',
    body: { name, role },
  })
  await refresh()
  return id
}

type Changes = Partial<Pick<User, 'email' | 'role' | 'is_active'>> & { readonly password?: string }

export const userChangeOf = ({ id }: User, body: Changes): Request<'PUT', '/api/users/{id}'> => ({
  method: 'PUT',
  path: '/api/users/{id}',
  params: { id },
  body,
})

/** @param ifMatch null for a button, which sets one value whatever else has changed */
export async function changeUser(
  user: User,
  changes: Changes,
  ifMatch: number | null = null,
): Promise<void> {
  const action = new Action()
  await call(userChangeOf(user, changes), { action, ifMatch })
  announce(action, t('userUpdated', { name: user.username }))
  await refresh()
}

export const userDeletionOf = (id: User['id']): Request<'DELETE', '/api/users/{id}'> => ({
  method: 'DELETE',
  path: '/api/users/{id}',
  params: { id },
})

export async function deleteUser({ id, username }: User): Promise<void> {
  await call(userDeletionOf(id))
  showNotice(t('userDeleted', { name: username }))
  await refresh()
}

/** Generates a password that is easy to read aloud: four groups of five characters, with over 80 bits of entropy. */
export function newPassword(): string {
  const letters = 'abcdefghjkmnpqrstuvwxyz23456789'
  const bytes = crypto.getRandomValues(new Uint8Array(20))
  const text = Array.from(bytes, byte => letters[byte % letters.length]).join('')
  return text.replace(/(.{5})(?=.)/g, '$1-')
}
