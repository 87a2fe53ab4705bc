// Code shared by IP addresses and IP ranges, most of which are allocations ("claims"). A mask that differs from
// the network's is stored too, or Ansible and Terraform would see a change on every run.

import {
  type Allocation,
  type AllocationFacts,
  addressBits,
  type Command,
  type CreateAllocationCommand,
  type CustomFieldChanges,
  type CustomFields,
  type Network,
  ownMaskOf,
  type Range,
  type UpdateAllocationCommand,
} from '../../../../ledger/index.js'
import { timestamp } from '../../../answer/timestamps.js'
import { newCustomFields } from '../../../commands/address-facts.js'
import { mergeBuiltInFields } from '../built-in-fields.js'
import { cidrSortKey } from '../cidr-fields.js'
import type { Context } from '../context.js'
import { WrongFields, WrongValue } from '../errors.js'
import { type VrfReference, vrfText } from '../networks/vrf-references.js'
import type { CommonValues } from '../object-kind.js'
import { expiryField } from '../times.js'

const SECOND_MS = 1000

/** Where to allocate: the network, and the address, range or count within it. */
export type AllocationTarget = Pick<CreateAllocationCommand, 'networkId' | 'place'> & {
  /** null means the network's mask. */
  readonly mask: number | null
}

type Input = {
  readonly custom_fields?: CustomFieldChanges | undefined
  readonly description?: string | undefined
  readonly dns_name?: string | undefined
}
/** NetBox fields stored as custom fields; undefined if the request omits one. */
type StoredFields = { readonly [name: string]: CustomFields[string] | null | undefined }

/** The command that creates an allocation. */
export function createClaimCommand(
  request: Input,
  { mask, ...place }: AllocationTarget,
  tags: readonly string[] | undefined,
  storedFields: StoredFields,
  context: Context,
): Command {
  const { input, ttlMs = null } = extractLease(request, context)
  const { customFields, ...textFields } = attributesOf(input, {
    ...storedFields,
    mask_length: mask,
  })
  const facts = { ...textFields, customFields: newCustomFields(customFields) }
  const hasFacts =
    Object.keys(facts.customFields).length > 0 || Object.values(textFields).some(Boolean)
  return {
    type: 'allocation.create',
    ...place,
    hostname: input.dns_name || null,
    description: input.description || null,
    tags: tags ?? [],
    ttlMs,
    ...(hasFacts ? { facts } : {}),
  }
}

/** The commands that update an allocation and, if its expiry changes, renew it. */
export function updateClaimCommands(
  { id, revision: ifRevision }: Allocation,
  request: Input,
  tags: readonly string[] | undefined,
  storedFields: StoredFields,
  context: Context,
): readonly Command[] {
  const { input, ttlMs } = extractLease(request, context)
  const { dns_name: name, description } = input
  const set: UpdateAllocationCommand['set'] = {
    ...attributesOf(input, storedFields),
    ...(name === undefined ? {} : { hostname: name || null }),
    ...(description === undefined ? {} : { description: description || null }),
    ...(tags === undefined ? {} : { tags }),
  }
  if (Object.keys(set).length === 0) return []
  const update = { type: 'allocation.update', id, ifRevision, set } as const
  if (ttlMs === undefined) return [update]
  return [update, { type: 'allocation.renew', id, ifRevision: null, ttlMs }]
}

/** Turns the `expires` custom field into a TTL; null means no expiry. @throws WrongFields */
function extractLease(request: Input, context: Context): { input: Input; ttlMs?: number | null } {
  const expires = request.custom_fields?.expires
  if (expires === undefined || hasUserDefinedExpires(context)) return { input: request }
  const input = { ...request, custom_fields: { ...request.custom_fields, expires: null } }
  try {
    const endMs = expiryField.read(expires, context)
    if (endMs === null) return { input, ttlMs: null }
    // The TTL counts from the leader's time, not ours. Aim for the middle of the requested second, so that the expiry
    // stays in that second if the two differ slightly.
    const middleMs = endMs - (endMs % SECOND_MS) + SECOND_MS / 2
    return { input, ttlMs: Math.max(1, Math.round(middleMs - context.call.app.nowMs())) }
  } catch (error) {
    if (!(error instanceof WrongValue)) throw error
    throw new WrongFields({ custom_fields: [`expires: ${error.message}`] })
  }
}

export function setsExpiry(request: Input, context: Context): boolean {
  return extractLease(request, context).ttlMs != null
}

/** A user-defined `expires` field is plain data and must not make the address expire. */
export function hasUserDefinedExpires({ reads }: Context): boolean {
  return reads
    .catalogue()
    .customFields()
    .some(({ entityType, fieldName }) => entityType === 'ip' && fieldName === 'expires')
}

/** NetBox clients send MAC address, owner, device type and location as custom fields. */
function attributesOf(
  { custom_fields: requested = {} }: Input,
  storedFields: StoredFields,
): AllocationFacts {
  const { mac, owner, device_type: deviceType, location, ...others } = requested
  const textFields = Object.entries({ mac, owner, deviceType, location }).flatMap(
    ([name, value]) =>
      value === undefined ? [] : [[name, value === null || value === '' ? null : String(value)]],
  )
  const customFields = mergeBuiltInFields(
    Object.keys(others).length > 0 ? others : undefined,
    storedFields,
  )
  return {
    ...Object.fromEntries(textFields),
    ...(customFields === undefined ? {} : { customFields }),
  }
}

/** The allocation's values for the fields that all NetBox objects have. */
export function claimCommonValues(
  allocation: Allocation,
  display: string,
  context: Context,
): CommonValues {
  const { owner, details, expiresMs, allocatedMs, revision, description, tags } = allocation
  const { mac = null, deviceType = null, location = null, customFields } = details ?? {}
  const lease =
    expiresMs === null || hasUserDefinedExpires(context) ? {} : { expires: timestamp(expiresMs) }
  const textFields = { mac, owner, device_type: deviceType, location }
  return {
    display,
    description,
    tags,
    customFields: { ...newCustomFields(textFields), ...customFields, ...lease },
    createdMs: allocatedMs,
    updatedMs: () => context.reads.revisionTimeMs(revision) ?? allocatedMs,
  }
}

export function claimSortKey({ vrfId, family, first }: Allocation | Range): string {
  return cidrSortKey(vrfId, { family, first, prefixLength: 0 })
}

/** The custom fields as stored, with NetBox's built-in fields among them. */
export function storedFieldsIn(item: Allocation | Range): CustomFields {
  return 'customFields' in item ? item.customFields : (item.details?.customFields ?? {})
}

/** The prefix length shown with the address: its own, or else its network's. */
export function maskOf(item: Allocation | Range, { reads }: Context): number {
  const mask = ownMaskOf(item)
  if (mask !== null) return mask
  const network = reads.network(item.networkId)
  return network === null || network.isOutside ? addressBits(item.family) : network.prefixLength
}

/** @param vrf the one that the request names @throws WrongFields */
export function checkVrfStays(
  { vrfId }: Allocation | Range,
  vrf: VrfReference | undefined,
  context: Context,
): void {
  if (vrf === undefined || vrf.id === vrfId) return
  const advice = 'move its prefix, or delete it and create another'
  throw new WrongFields({
    vrf: [`Unlike in NetBox, it cannot leave ${vrfText(vrfId, context)}: ${advice}.`],
  })
}

/** Returns null if the mask equals the network's and need not be stored. */
export function maskToKeep(length: number, network: Network | null): number | null {
  return length === network?.prefixLength && !network.isOutside ? null : length
}
