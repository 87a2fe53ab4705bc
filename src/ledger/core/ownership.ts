// Ownership checks. A user's items appear not to exist to others, except that admins may revoke or delete them.

import { PROMISE_VERSION } from '../declarations/command-versions.js'
import type { PersonalRefusal } from '../features/personal/outcomes.js'
import { rolePermissions } from './access/identity.js'
import type { CommandContext } from './command-context.js'
import { type Refused, refuse } from './decision.js'

/** The kind of item, as a refusal names it: 'rule', for example. */
type Noun = Extract<PersonalRefusal, { readonly code: 'personal-not-found' }>['noun']

/** The item that a command targets. */
export type Subject<Item> = {
  readonly noun: Noun
  readonly id: number
  /** null if the id does not exist. */
  readonly item: Item | null
}

/** Whether the caller is signed in and has the admin permission. A narrowed token never has. */
export function isAdmin({ identities, origin, rights }: CommandContext): boolean {
  if (rights !== null) return false
  const user = origin.userId === undefined ? null : identities.user(origin.userId)
  return user !== null && rolePermissions[user.role].has('admin')
}

/** What an import or a webhook keeps of the token that makes it. */
export function tokenOf({ rights, apiTokenId, callerTokenId }: CommandContext) {
  return { narrowing: rights?.narrowing ?? null, apiTokenId: callerTokenId ?? apiTokenId }
}

/** An import runs on the token that starts it. A narrowed token keeps its own, or it would no longer see them. */
export function tokenOfRun(
  { version, identities, callerTokenId }: CommandContext,
  { narrowing, apiTokenId }: ReturnType<typeof tokenOf>,
): { readonly apiTokenId: number | null } {
  const isKept = narrowing !== null && identities.apiToken(apiTokenId ?? 0) !== null
  return { apiTokenId: version < PROMISE_VERSION || isKept ? apiTokenId : callerTokenId }
}

/** A narrowed token sees only the imports and webhooks that it made. */
export function isShownToToken(
  { apiTokenId }: CommandContext,
  made: { readonly apiTokenId: number | null } | null,
): boolean {
  return apiTokenId === null || made?.apiTokenId === apiTokenId
}

export function notSignedIn(): Refused {
  return refuse({ code: 'not-signed-in' })
}

/** Returns the item if the caller owns it, otherwise a refusal. */
export function findOwn<Item extends { readonly userId: number }>(
  { origin }: CommandContext,
  { noun, id, item }: Subject<Item>,
): { readonly found: Item } | Refused {
  if (origin.userId === undefined) return notSignedIn()
  if (item !== null && item.userId === origin.userId) return { found: item }
  return refuse({ code: 'personal-not-found', noun, id })
}

/** Like `findOwn`, but admins may revoke or delete anyone's item. */
export function findAsOwnerOrAdmin<Item extends { readonly userId: number }>(
  context: CommandContext,
  subject: Subject<Item>,
): { readonly found: Item } | Refused {
  const { item } = subject
  return item !== null && isAdmin(context) ? { found: item } : findOwn(context, subject)
}
