// Converts allocation requests to commands for the replicated state machine.
import {
  type Address,
  type Command,
  type CreateAllocationCommand,
  explainInvalidAddress,
  formatAddress,
  parseAddress,
  type StepReference,
  type UpdateAllocationCommand,
} from '../../../ledger/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import { ttlMs } from '../../answer/timestamps.js'
import { readFacts, readNewFacts } from '../../commands/address-facts.js'
import { requireId, requireIdOrStepRef } from '../../request/ids.js'
import type { AllocationPatch, NewAllocation } from './schemas.js'

/** In a transaction, `network_id` may refer to an earlier step. Elsewhere `Ref` is `never`. */
type NewAllocationInput<Ref> = Omit<NewAllocation, 'network_id'> & { network_id: string | Ref }

/** @param prefix prepended to field names in errors, e.g. 'steps[3].allocate.' @throws ApiError 400, 404 */
export function allocationCommand<Ref extends StepReference>(
  body: NewAllocationInput<Ref>,
  prefix: string,
) {
  const facts = readNewFacts(body)
  return {
    type: 'allocation.create' as const,
    networkId: requireIdOrStepRef<Ref>('Network', body.network_id),
    place: placeOf(body, prefix),
    // Treat an empty hostname as none: shell scripts send one for an unset variable.
    hostname: body.hostname || null,
    description: body.description ?? null,
    tags: body.tags ?? [],
    ttlMs: ttlMs(body.ttl_hours ?? null),
    // Omitted when empty, so that older nodes understand the command.
    ...(Object.keys(facts).length === 0 ? {} : { facts }),
  }
}

type ReleaseInput<Ref> = {
  readonly id: string | Ref
  readonly revision?: number
  readonly hold?: false
}

/** @throws ApiError 404 */
export function releaseCommand<Ref extends StepReference>(body: ReleaseInput<Ref>) {
  return {
    type: 'allocation.release' as const,
    id: requireIdOrStepRef<Ref>('Allocation', body.id),
    ifRevision: body.revision ?? null,
    ...(body.hold === undefined ? {} : { hold: body.hold }),
  }
}

/** @throws ApiError 404 */
export function updateCommand(
  id: string,
  ifRevision: number | null,
  body: AllocationPatch,
): UpdateAllocationCommand {
  const { hostname, description, tags } = body
  const set = {
    ...(hostname === undefined ? {} : { hostname: hostname || null }),
    ...(description === undefined ? {} : { description }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...readFacts(body),
  }
  return { type: 'allocation.update', id: requireId('Allocation', id), ifRevision, set }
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

/** Which addresses to allocate: the next `count`, a block of `prefixLength`, one `ip`, or a range. */
function placeOf(
  body: Omit<NewAllocation, 'network_id'>,
  prefix: string,
): CreateAllocationCommand['place'] {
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

function requireAddress(field: string, text: string): Address {
  const address = parseAddress(text)
  if (address === null)
    throw invalidValueError(field, text, explainInvalidAddress(text) ?? 'it is not an address')
  return address
}
