// Imports and webhooks belong to their makers, not to a place in the plan.
import { rightsOfPrincipal } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { Refused } from '../refusals.js'

type Made = { readonly userId: number | null; readonly apiTokenId: number | null }

/** Users see their own and admins see all, but a narrowed token sees only those that it made. By the current role. */
export function isOwnOf({ caller, service }: Access, { userId, apiTokenId }: Made): boolean {
  if (caller === null) return false
  const { principal } = caller
  const rights = rightsOfPrincipal(service.internal.store.reads.identities(), {
    ...principal,
    permission: 'read',
  })
  if (rights.narrowing !== null)
    return principal.kind === 'api' && principal.apiTokenId === apiTokenId
  return userId === rights.userId || rights.permits('admin')
}

/** For work that is done before, or without, a command which the ledger would check. @throws Refused not-granted */
export function requireManage({ rights }: Access): void {
  if (rights === null || rights.permits('update') || rights.levelMax === 'manage') return
  throw new Refused({ code: 'not-granted', level: 'manage', what: 'any scope' })
}

/** Users have their own imports and admins have all. Anonymous callers have only imports that were created anonymously. */
export function isOwnImport(access: Access, stored: Made): boolean {
  return access.caller === null ? stored.userId === null : isOwnOf(access, stored)
}
