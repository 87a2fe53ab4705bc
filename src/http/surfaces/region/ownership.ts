// Ownership checks and request parsing for resources that belong to one user.
import { permits } from '../../../service/index.js'
import { callerOf } from '../../access/authorize.js'
import type { Call } from '../../call.js'
import { internalIdOf, notFound, type ResourceName, type UuidKind } from '../../request/uuids.js'
/** Only for authenticated routes, which always have a caller. */
export function callerIdOf(call: Call): number {
  return callerOf(call).user.id
}

/** Parses the id in the path. @throws ApiError 404 if it is not an id of this kind */
export function requirePathId(call: Call, noun: ResourceName, text = call.param('id')): number {
  const id = internalIdOf(call, noun.toLowerCase() as UuidKind, text)
  if (id === null) throw notFound(noun, text)
  return id
}

/**
 * Returns the resource if the caller owns it or is an admin. Call `awaitRead` first.
 * @throws ApiError 404
 */
export function requireOwn<Resource extends { readonly userId: number }>(
  call: Call,
  noun: ResourceName,
  resource: Resource | null,
): Resource {
  const user = call.view.reads.identities().user(callerIdOf(call))
  if (resource !== null && user !== null)
    if (resource.userId === user.id || permits(user.role, 'admin')) return resource
  throw notFound(noun, call.param('id'))
}

const DEPTH_MAX = 32

/** Whether a JSON value is nested too deeply for recursive code. */
export function isTooDeep(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null) return false
  if (depth === DEPTH_MAX) return true
  return Object.values(value).some(member => isTooDeep(member, depth + 1))
}
