// Converts network requests to commands for the replicated state machine.

import {
  type Command,
  DEFAULT_VRF_NAME,
  parseCidr,
  type StepReference,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import { requireIdOrStepRef } from '../../request/ids.js'
import type { NetworkPatch, NewNetwork } from './schemas.js'

/** In a transaction, `cidr` and `parent` may refer to an earlier step. Elsewhere `Ref` is `never`. */
type NewNetworkInput<Ref> = Omit<NewNetwork, 'cidr' | 'parent'> & {
  cidr?: string | Ref
  parent?: string | Ref
}

/** @param prefix prepended to field names in errors, e.g. 'steps[3].create_network.' @throws ApiError 400, 404 */
export function networkCommand<Ref extends StepReference>(
  body: NewNetworkInput<Ref>,
  prefix: string,
) {
  return {
    type: 'network.create' as const,
    vrf: body.vrf ?? DEFAULT_VRF_NAME,
    place: body.cidr === undefined ? placeInParent(body, prefix) : placeAt(body.cidr, body, prefix),
    description: body.description ?? null,
    tags: body.tags ?? [],
    holdHours: body.hold_hours ?? 0,
  }
}

function placeAt<Ref>(cidr: string | Ref, body: NewNetworkInput<Ref>, prefix: string) {
  const { parent, prefix_length: prefixLength } = body
  if (parent !== undefined)
    throw invalidValueError(`${prefix}parent`, parent, 'it cannot be combined with cidr')
  if (prefixLength !== undefined)
    throw invalidValueError(
      `${prefix}prefix_length`,
      prefixLength,
      'it cannot be combined with cidr',
    )
  if (typeof cidr !== 'string') return { cidr }
  const parsed = parseCidr(cidr)
  if (isFailure(parsed)) throw invalidValueError(`${prefix}cidr`, cidr, parsed.reason)
  return { cidr }
}

function placeInParent<Ref>(body: NewNetworkInput<Ref>, prefix: string) {
  const { parent, prefix_length: prefixLength } = body
  if (parent === undefined)
    throw invalidValueError(
      `${prefix}cidr`,
      null,
      'a network needs a cidr, or a parent and a prefix_length',
    )
  if (prefixLength === undefined)
    throw invalidValueError(
      `${prefix}prefix_length`,
      null,
      'it is required to take the next free child of a parent',
    )
  if (body.vrf !== undefined)
    throw invalidValueError(`${prefix}vrf`, body.vrf, 'it is taken from the parent')
  return { parentId: requireIdOrStepRef('Network', parent), prefixLength }
}

type NetworkUpdate = Extract<Command, { type: 'network.update' | 'subnet.update' }>

/** Uses `subnet.update` if the patch sets the gateway, VLAN or location, and `network.update` otherwise. */
export function networkUpdateCommand(
  id: number,
  ifRevision: number | null,
  body: NetworkPatch,
): NetworkUpdate {
  const { description, tags, hold_hours: holdHours, gateway, vlan_id: vlanId, location } = body
  const networkFields = {
    ...(description === undefined ? {} : { description }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...(holdHours === undefined ? {} : { holdHours }),
  }
  const subnetFields = {
    ...(gateway === undefined ? {} : { gateway: gateway || null }),
    ...(vlanId === undefined ? {} : { vlanId }),
    ...(location === undefined ? {} : { location: location || null }),
  }
  const hasNoSubnetFields = Object.keys(subnetFields).length === 0
  return {
    type: hasNoSubnetFields ? 'network.update' : 'subnet.update',
    id,
    ifRevision,
    set: { ...networkFields, ...subnetFields },
  }
}
