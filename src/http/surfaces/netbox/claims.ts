// What addresses and ranges have in common: both are allocations, whose mask belongs to the value. One that differs from
// the network's is kept, or clients would see a change on every run.

import {
  type Allocation,
  type AllocationFacts,
  addressBits,
  type Command,
  type CreateAllocationCommand,
  type CustomFieldChanges,
  type CustomFields,
  formatAddress,
  formatCidr,
  type Network,
  type UpdateAllocationCommand,
} from '../../../ledger/index.js'
import { timestamp } from '../../answer/timestamps.js'
import { newCustomFields } from '../../commands/address-facts.js'
import { cidrOf, type Interface, placeOf } from './cidr-fields.js'
import type { Context } from './context.js'
import { WrongFields, WrongValue } from './errors.js'
import { keptFields } from './facts.js'
import type { Common } from './object-kind.js'
import { endField } from './times.js'

/** Of a host without a prefix around it: what one usually has. */
const USUAL_LENGTH = { 4: 24, 6: 64 } as const

const SECOND_MS = 1000

export type Place = Pick<CreateAllocationCommand, 'networkId' | 'place'> & {
  /** null: the network's. */
  readonly mask: number | null
}

type Said = {
  readonly custom_fields?: CustomFieldChanges | undefined
  readonly description?: string | undefined
  readonly dns_name?: string | undefined
}
/** Fields that are kept as custom ones; undefined: nothing is said. */
type Kept = { readonly [name: string]: CustomFields[string] | null | undefined }

export function newClaim(
  given: Said,
  { mask, ...place }: Place,
  tags: readonly string[] | undefined,
  kept: Kept,
  context: Context,
): Command {
  const { said, ttlMs = null } = leaseIn(given, context)
  const { customFields, ...lines } = factsOf(said, { ...kept, mask_length: mask })
  const facts = { ...lines, customFields: newCustomFields(customFields) }
  const isSaid = Object.keys(facts.customFields).length > 0 || Object.values(lines).some(Boolean)
  return {
    type: 'allocation.create',
    ...place,
    hostname: said.dns_name || null,
    description: said.description || null,
    tags: tags ?? [],
    ttlMs,
    ...(isSaid ? { facts } : {}),
  }
}

export function changedClaim(
  { id, revision: ifRevision }: Allocation,
  given: Said,
  tags: readonly string[] | undefined,
  kept: Kept,
  context: Context,
): readonly Command[] {
  const { said, ttlMs } = leaseIn(given, context)
  const { dns_name: name, description } = said
  const set: UpdateAllocationCommand['set'] = {
    ...factsOf(said, kept),
    ...(name === undefined ? {} : { hostname: name || null }),
    ...(description === undefined ? {} : { description: description || null }),
    ...(tags === undefined ? {} : { tags }),
  }
  if (Object.keys(set).length === 0) return []
  const update = { type: 'allocation.update', id, ifRevision, set } as const
  if (ttlMs === undefined) return [update]
  return [update, { type: 'allocation.renew', id, ifRevision: null, ttlMs }]
}

/** Takes the end of a lease out of the custom fields. `ttlMs` null: it has none. @throws WrongFields */
function leaseIn(given: Said, context: Context): { said: Said; ttlMs?: number | null } {
  const expires = given.custom_fields?.expires
  if (expires === undefined || isExpiresDefined(context)) return { said: given }
  const said = { ...given, custom_fields: { ...given.custom_fields, expires: null } }
  try {
    const endMs = endField.read(expires, context)
    if (endMs === null) return { said, ttlMs: null }
    // The ledger counts from the leader's time: the middle of the second leaves room both ways.
    const middleMs = endMs - (endMs % SECOND_MS) + SECOND_MS / 2
    return { said, ttlMs: Math.max(1, Math.round(middleMs - context.call.app.nowMs())) }
  } catch (error) {
    if (!(error instanceof WrongValue)) throw error
    throw new WrongFields({ custom_fields: [`expires: ${error.message}`] })
  }
}

/** Whoever defines a field of that name means a note, which must release no address. */
function isExpiresDefined({ reads }: Context): boolean {
  return reads
    .catalogue()
    .customFields()
    .some(({ entityType, fieldName }) => entityType === 'ip' && fieldName === 'expires')
}

/** MAC address, owner, device type and location are custom fields to these clients. */
function factsOf({ custom_fields: given = {} }: Said, kept: Kept): AllocationFacts {
  const { mac, owner, device_type: deviceType, location, ...others } = given
  const lines = Object.entries({ mac, owner, deviceType, location }).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value === null || value === '' ? null : String(value)]],
  )
  const customFields = keptFields(Object.keys(others).length > 0 ? others : undefined, kept)
  return { ...Object.fromEntries(lines), ...(customFields === undefined ? {} : { customFields }) }
}

export function commonOf(allocation: Allocation, display: string, context: Context): Common {
  const { owner, details, expiresMs, allocatedMs, revision, description, tags } = allocation
  const { mac = null, deviceType = null, location = null, customFields } = details ?? {}
  const lease =
    expiresMs === null || isExpiresDefined(context) ? {} : { expires: timestamp(expiresMs) }
  const lines = { mac, owner, device_type: deviceType, location }
  return {
    display,
    description,
    tags,
    customFields: { ...newCustomFields(lines), ...customFields, ...lease },
    createdMs: allocatedMs,
    updatedMs: () => context.reads.revisionTimeMs(revision) ?? allocatedMs,
  }
}

/** What lists are sorted by. */
export function placeOfClaim({ vrfId, family, first }: Allocation): string {
  return placeOf(vrfId, { family, first, prefixLength: 0 })
}

export function maskOf({ networkId, details, family }: Allocation, { reads }: Context): number {
  const mask = details?.customFields.mask_length
  if (typeof mask === 'number') return mask
  return reads.network(networkId)?.prefixLength ?? addressBits(family)
}

/** The prefix that an address belongs to. @throws WrongFields */
export function networkOf(
  field: string,
  address: Interface,
  vrfId: number,
  { reads }: Context,
): Network {
  const network = reads.networkAt(vrfId, address)
  if (network !== null) return network
  const ip = formatAddress(address.family, address.value)
  const around = formatCidr(cidrOf(`${ip}/${USUAL_LENGTH[address.family]}`))
  throw new WrongFields({
    [field]: [`No prefix contains ${ip}. Create one first, such as ${around}.`],
  })
}

/** null: the network's. */
export function maskToKeep(length: number, network: Network | null): number | null {
  return length === network?.prefixLength ? null : length
}
