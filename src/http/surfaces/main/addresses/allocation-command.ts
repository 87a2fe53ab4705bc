// Converts allocation requests to commands for the replicated state machine.

import {
  type Address,
  type Command,
  type CreateAllocationCommand,
  DEFAULT_VRF_NAME,
  explainInvalidAddress,
  formatAddress,
  parseAddress,
  type StepReference,
  type UpdateAllocationCommand,
} from '../../../../ledger/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { ttlMs } from '../../../answer/timestamps.js'
import { readFacts, readNewFacts } from '../../../commands/address-facts.js'
import { holderOf, permanenceOf } from '../../../commands/holder-fields.js'
import { requireId, requireIdOrStepRef } from '../../../request/ids.js'
import { choiceOf } from '../networks/network-filter.js'
import type { AllocationPatch, MoveStep, NewAllocation } from '../schemas.js'

const FORCED = { force: true } as const

/** In a transaction, `network_id` and `range_id` may refer to an earlier step. Elsewhere `Ref` is `never`. */
type NewAllocationInput<Ref> = Omit<NewAllocation, 'network_id' | 'range_id'> & {
  network_id?: string | Ref
  range_id?: string | Ref
}

/** @param prefix prepended to field names in errors, e.g. 'steps[3].allocate.' @throws ApiError 400, 404 */
export function allocationCommand<Ref extends StepReference>(
  body: NewAllocationInput<Ref>,
  prefix: string,
) {
  const { network_id: id, holder_origin: holderOrigin } = body
  const facts = {
    ...readNewFacts(body),
    ...(body.shared && { shared: true }),
    ...(holderOrigin !== undefined && { holderOrigin }),
  }
  if (body.holder === undefined) refuseFields(body, ['holder_origin'], prefix, 'it needs holder')
  if (body.force && (body.ip === undefined || body.end_ip !== undefined))
    throw invalidValueError(`${prefix}force`, true, 'it is for one address, named by ip')
  const among = choiceOf(body.network_ids, body.network_filter, prefix, 'network_ids')
  if (among !== null) {
    const clause = `it cannot be combined with ${among.filter ? 'network_filter' : 'network_ids'}`
    refuseFields(body, ['network_id', 'range_id', 'vrf', 'ip', 'end_ip'], prefix, clause)
  }
  return {
    type: 'allocation.create' as const,
    // 0 means that the ledger finds the network, from `place` or among the candidate networks in `among`.
    networkId: id === undefined ? 0 : requireIdOrStepRef<Ref>('Network', id),
    place:
      id === undefined && among === null
        ? placeWithoutNetwork(body, prefix)
        : placeOf(body, prefix),
    // Treat an empty hostname as none: shell scripts send one for an unset variable.
    hostname: body.hostname || null,
    description: body.description ?? null,
    tags: body.tags ?? [],
    ttlMs: ttlMs(body.ttl_hours ?? null),
    // Omitted when empty, so that older nodes understand the command.
    ...(Object.keys(facts).length === 0 ? {} : { facts }),
    ...holderOf(body),
    ...(body.ttl_hours === null && permanenceOf(body)),
    ...(among && { among }),
    ...(body.force ? FORCED : {}),
  }
}

type ReleaseInput<Ref> = {
  readonly id: string | Ref
  readonly revision?: number
  readonly hold?: false
  readonly force?: boolean
  readonly holder?: string
}

/** @throws ApiError 404 */
export function releaseCommand<Ref extends StepReference>(body: ReleaseInput<Ref>) {
  return {
    type: 'allocation.release' as const,
    id: requireIdOrStepRef<Ref>('Allocation', body.id),
    ifRevision: body.revision ?? null,
    ...(body.hold === undefined ? {} : { hold: body.hold }),
    ...holderOf(body),
    ...(body.force ? FORCED : {}),
  }
}

/** @throws ApiError 404 */
export function updateCommand(
  id: string,
  ifRevision: number | null,
  body: AllocationPatch,
): UpdateAllocationCommand {
  const { hostname, description, tags, shared } = body
  const set = {
    ...(hostname === undefined ? {} : { hostname: hostname || null }),
    ...(description === undefined ? {} : { description }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...readFacts(body),
    ...(shared === undefined ? {} : { shared }),
  }
  return {
    type: 'allocation.update',
    id: requireId('Allocation', id),
    ifRevision,
    set,
    ...(body.force ? FORCED : {}),
  }
}

/** @throws ApiError 404 */
export function restoreCommand(
  { id, ttl_hours: hours }: { readonly id: string; readonly ttl_hours?: number | null },
  ifRevision: number | null,
): Command<'allocation.restore'> {
  const ttl = hours === undefined ? {} : { ttlMs: ttlMs(hours) }
  return { type: 'allocation.restore', id: requireId('Allocation', id), ifRevision, ...ttl }
}

/** @throws ApiError 404 */
export function renewCommand(
  { id, ttl_hours: hours }: { readonly id: string; readonly ttl_hours: number | null },
  ifRevision: number | null,
): Command<'allocation.renew'> {
  const ttl = ttlMs(hours)
  return { type: 'allocation.renew', id: requireId('Allocation', id), ifRevision, ttlMs: ttl }
}

/** @throws ApiError 400, 404 */
export function moveCommand(
  body: MoveStep,
  ifRevision: number | null,
  prefix: string,
): Command<'allocation.move'> {
  const { id, ip = null, vrf = null, network_id: networkId, range_id: rangeId } = body
  if (rangeId !== undefined)
    refuseFields(body, ['ip', 'vrf', 'network_id'], prefix, 'it cannot be combined with range_id')
  if (networkId !== undefined)
    refuseFields(body, ['vrf'], prefix, 'it cannot be combined with network_id')
  if (ip !== null) requireAddress(`${prefix}ip`, ip)
  return {
    type: 'allocation.move',
    id: requireId('Allocation', id),
    ifRevision,
    ip,
    vrf,
    networkId: networkId === undefined ? null : requireId('Network', networkId),
    rangeId: rangeId === undefined ? null : requireId('Range', rangeId),
    ...(body.force ? FORCED : {}),
  }
}

/**
 * For a request that selects no network: the next free address of `range_id`, or `ip` in the network that contains it.
 */
function placeWithoutNetwork<Ref>(
  body: NewAllocationInput<Ref>,
  prefix: string,
): CreateAllocationCommand['place'] | { readonly rangeId: number | Ref } {
  const { range_id: rangeId, ip, vrf = DEFAULT_VRF_NAME } = body
  if (rangeId !== undefined) {
    const fields = ['ip', 'end_ip', 'count', 'prefix_length', 'vrf'] as const
    refuseFields(body, fields, prefix, 'it cannot be combined with range_id')
    return { rangeId: requireIdOrStepRef<Ref>('Range', rangeId) }
  }
  if (ip === undefined) {
    const field = `${prefix}network_id`
    throw new ApiError(
      400,
      'invalid',
      `${field} is required, unless network_ids, network_filter, range_id or ip is given.`,
      {
        field,
      },
    )
  }
  refuseFields(body, ['end_ip', 'count', 'prefix_length'], prefix, 'it needs network_id')
  const { family, value } = requireAddress(`${prefix}ip`, ip)
  return { vrf, address: formatAddress(family, value), outside: false }
}

/**
 * Refuses fields that conflict with the rest of the request. A `count` of 1 is allowed, because it is the default.
 * @param clause the reason in the error message, such as 'it needs network_id'
 * @throws ApiError 400 for the first of the fields that is given
 */
export function refuseFields<Body extends object>(
  body: Body,
  fields: readonly (keyof Body & string)[],
  prefix: string,
  clause: string,
): void {
  for (const field of fields)
    if (body[field] !== undefined && !(field === 'count' && body[field] === 1))
      throw invalidValueError(`${prefix}${field}`, body[field], clause)
}

/** Which addresses to allocate: the next `count`, a block of `prefixLength`, one `ip`, or a range. */
function placeOf(
  body: NewAllocationInput<unknown>,
  prefix: string,
): CreateAllocationCommand['place'] {
  refuseFields(body, ['range_id', 'vrf'], prefix, 'it cannot be combined with network_id')
  const { count, ip, end_ip: end, prefix_length: prefixLength } = body
  if (ip === undefined && end !== undefined)
    throw invalidValueError(`${prefix}end_ip`, end, 'it needs ip')
  if (ip === undefined && prefixLength === undefined) return { count: count ?? 1 }
  if (count !== undefined && count !== 1)
    throw invalidValueError(
      `${prefix}count`,
      count,
      `it cannot be combined with ${ip === undefined ? 'prefix_length' : 'ip'}`,
    )
  if (ip === undefined) return { prefixLength: prefixLength as number }
  if (prefixLength !== undefined)
    throw invalidValueError(`${prefix}prefix_length`, prefixLength, 'it cannot be combined with ip')
  const from = requireAddress(`${prefix}ip`, ip)
  const first = formatAddress(from.family, from.value)
  if (end === undefined) return { ip: first }
  const to = requireAddress(`${prefix}end_ip`, end)
  if (to.family !== from.family || to.value < from.value)
    throw invalidValueError(`${prefix}end_ip`, end, `it must be ${first} or an address after it`)
  return { first, last: formatAddress(to.family, to.value) }
}

/** @throws ApiError 400 */
export function requireAddress(field: string, text: string): Address {
  const address = parseAddress(text)
  if (address === null)
    throw invalidValueError(field, text, explainInvalidAddress(text) ?? 'it is not an address')
  return address
}
