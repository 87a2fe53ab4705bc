// Encodes a request's principal (the user, their token and the permission required) for the Raft log.
import { type Principal, permissions } from '../../ledger/index.js'
import type { FieldReader } from './field-reader.js'

/**
 * Access token: [user id, permission, token id, epoch]. API token: [user id, permission, API token id].
 * A workload's token: [user id, permission, null, expiry].
 * The permission `open` is null. The epoch is a counter per user; raising it revokes all of that user's access tokens.
 */
export function principalFields(principal: Principal): unknown[] {
  const { userId } = principal
  const permission =
    principal.permission === 'open' ? null : permissions.codeOf(principal.permission)
  if (principal.kind === 'workload') return [userId, permission, null, principal.expiresMs]
  return principal.kind === 'access'
    ? [userId, permission, principal.tokenId, principal.epoch]
    : [userId, permission, principal.apiTokenId]
}

/** `fields` is read in order: `count()` takes the next field as a non-negative integer, `raw()` as it is. */
export function readPrincipal(fields: FieldReader): Principal {
  const userId = fields.count()
  const permission = fields.skipNull() ? 'open' : permissions.nameOf(fields.count())
  const token = fields.raw()
  let principal: Principal
  if (token === null)
    principal = { userId, permission, kind: 'workload', expiresMs: fields.number() }
  else if (typeof token === 'string')
    principal = { userId, permission, kind: 'access', tokenId: token, epoch: fields.count() }
  else principal = { userId, permission, kind: 'api', apiTokenId: asId(token) }
  fields.end()
  return principal
}

function asId(value: unknown): number {
  if (Number.isSafeInteger(value)) return value as number
  throw new Error('A request is damaged: it names no token.')
}
