// Converts network requests to commands for the replicated state machine.

import {
  type Command,
  DEFAULT_VRF_NAME,
  parseCidr,
  type StepReference,
  type TransactionStep,
} from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { newCustomFields } from '../../../commands/address-facts.js'
import { holderOf } from '../../../commands/holder-fields.js'
import { requireId, requireIdOrStepRef } from '../../../request/ids.js'
import { refuseFields } from '../addresses/allocation-command.js'
import type { NetworkPatch, NewNetwork } from '../schemas.js'
import { choiceOf } from './network-filter.js'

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
  const { gateway = null, vlan_id: vlanId = null, location = null, vlan } = body
  const customFields = newCustomFields(body.custom_fields)
  const hasSubnet = gateway || vlanId || location || Object.keys(customFields).length > 0
  const subnet = { gateway: gateway || null, vlanId, location: location || null, customFields }
  const among = choiceOf(body.parents, body.network_filter, prefix, 'parents')
  if (among !== null) {
    const clause = `it cannot be combined with ${among.filter ? 'network_filter' : 'parents'}`
    refuseFields(body, ['cidr', 'parent', 'vrf', 'gateway_name'], prefix, clause)
  }
  return {
    type: 'network.create' as const,
    vrf: body.vrf ?? DEFAULT_VRF_NAME,
    place: body.cidr === undefined ? placeInParent(body, prefix) : placeAt(body.cidr, body, prefix),
    description: body.description ?? null,
    tags: body.tags ?? [],
    holdHours: body.hold_hours ?? 0,
    ...(hasSubnet ? { subnet } : {}),
    ...(vlan ? { vlanClaimId: requireId('Number', vlan) } : {}),
    ...(body.all_usable ? { allUsable: true } : {}),
    ...holderOf(body),
    ...(among && { among }),
  }
}

export type NewNetworkCommand = Extract<TransactionStep, { type: 'network.create' }>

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
  if (body.holder !== undefined)
    throw invalidValueError(`${prefix}holder`, body.holder, 'it needs parent in place of cidr')
  if (typeof cidr !== 'string') return { cidr }
  const parsed = parseCidr(cidr)
  if (isFailure(parsed)) throw invalidValueError(`${prefix}cidr`, cidr, parsed.reason)
  return { cidr }
}

function placeInParent<Ref>(body: NewNetworkInput<Ref>, prefix: string) {
  const { parent, prefix_length: prefixLength } = body
  if ((parent ?? body.parents ?? body.network_filter) === undefined)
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
  return {
    parentId: parent === undefined ? 0 : requireIdOrStepRef('Network', parent),
    prefixLength,
  }
}

type NetworkUpdate = Extract<Command, { type: 'network.update' | 'subnet.update' }>

/** Uses `subnet.update` unless the patch sets only description, tags and hold. */
export function networkUpdateCommand(
  id: number,
  ifRevision: number | null,
  body: NetworkPatch,
): NetworkUpdate {
  const { description, tags, hold_hours: holdHours, gateway, vlan_id: vlanId, location } = body
  const { vlan, custom_fields: customFields, all_usable: allUsable } = body
  const networkFields = {
    ...(description === undefined ? {} : { description }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...(holdHours === undefined ? {} : { holdHours }),
  }
  const subnetFields = {
    ...(gateway === undefined ? {} : { gateway: gateway || null }),
    ...(vlanId === undefined ? {} : { vlanId }),
    ...(location === undefined ? {} : { location: location || null }),
    ...(customFields === undefined ? {} : { customFields }),
    ...(allUsable === undefined ? {} : { allUsable }),
    ...(vlan === undefined
      ? {}
      : { vlanClaimId: vlan === null ? null : requireId('Number', vlan) }),
  }
  const hasNoSubnetFields = Object.keys(subnetFields).length === 0
  return {
    type: hasNoSubnetFields ? 'network.update' : 'subnet.update',
    id,
    ifRevision,
    set: { ...networkFields, ...subnetFields },
  }
}
