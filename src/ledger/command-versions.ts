// Computes the lowest command version that a command needs.
// A node can apply a command only if its release supports that version.

import { parseAddress } from './address/address-text.js'
import { isLinkLocal } from './address/link-local.js'
import { type AllocationFacts, factCommandVersions } from './allocation-facts.js'
import { valueLimits } from './catalogue/entities.js'
import {
  type Command,
  type DescribedCommand,
  describedCommands,
  type TransactionStep,
} from './commands.js'
import { type DetailChanges, detailChanges } from './details.js'
import type { CustomFieldChanges } from './entities.js'
import type { Principal } from './identity/entities.js'
import { fieldEntities } from './records/names.js'
import { hasSealedSecret } from './sealed.js'
import { stepVersions } from './transaction-steps.js'

/** Incremented whenever an older release would not apply some command the same way as this one. */
export const COMMAND_VERSION = 13

/** The version that introduced each command. Those in `describedCommands` state their own, as `since`. */
const introducedIn: {
  readonly [Type in Exclude<Command['type'], DescribedCommand['type']>]: number
} = {
  genesis: 1,
  'effects.switch': 2,
  'member.add': 1,
  'member.remove': 1,
  'allocation.create': 1,
  'allocation.update': 1,
  'allocation.release': 1,
  bulk: 1,
  transaction: 3,
  prune: 1,
}

/** The version that introduced requests with a principal (an authenticated caller). */
const PRINCIPAL_VERSION = 4

/** From this version, the ledger derives the permission from the command, and a principal may be `open`. */
export const DERIVED_PERMISSION_VERSION = 9

/** The version that introduced `details` (title, tags, custom fields) on VRFs, tags, numbers and number pools. */
const DETAILS_VERSION = 8
const detailNames = Object.keys(detailChanges)

/** The version that introduced link-local gateways outside their network. */
export const LINK_LOCAL_VERSION = 8

/** The version that introduced ranges, addresses outside networks, `allUsable`, named VLANs and reservations' details. */
export const MODEL_VERSION = 10

/** The version that introduced teams, grants, members, narrowed tokens, service accounts and identity providers. */
export const ACCESS_VERSION = 11

/** The version that introduced holders and shared addresses. */
export const HOLDER_VERSION = 11

/** The version that introduced DNS zones and records. */
export const ZONE_VERSION = 11

/** The version that introduced DHCP scopes and leases. */
export const DHCP_VERSION = 11

/** The version that introduced sightings and discovered reservations. */
export const SIGHTING_VERSION = 11

/** The version that introduced the short forms of an import's steps, undo records and shown rows. */
export const SHORT_IMPORT_VERSION = 12

/** The version that introduced promises to DHCP clients, warnings, and names that stay unpublished. */
export const PROMISE_VERSION = 13

/** The lowest version that can apply this command. */
export function commandVersionOf(command: Command, principal: Principal | null = null): number {
  const version = Math.max(typeVersionOf(command.type), contentVersionOf(command))
  if (principal === null) return version
  if (principal.kind === 'workload') return Math.max(ACCESS_VERSION, version)
  return Math.max(
    principal.permission === 'open' ? DERIVED_PERMISSION_VERSION : PRINCIPAL_VERSION,
    version,
  )
}

function typeVersionOf(type: Command['type']): number {
  return type in introducedIn
    ? introducedIn[type as keyof typeof introducedIn]
    : describedCommands[type as DescribedCommand['type']].since
}

/** The version that the command's fields need, since a field may have been added after the command type. */
function contentVersionOf(command: Command | TransactionStep): number {
  if ('force' in command && command.force === true) return PROMISE_VERSION
  if (command.type === 'allocation.create' && command.facts?.unpublished !== undefined)
    return PROMISE_VERSION
  if ('holder' in command && command.holder !== undefined) return HOLDER_VERSION
  switch (command.type) {
    case 'allocation.create':
      if (command.facts?.shared !== undefined) return HOLDER_VERSION
      if ('rangeId' in command.place || 'address' in command.place) return MODEL_VERSION
      // A run given by its first and last address.
      if ('first' in command.place) return 7
      return command.facts === undefined ? 1 : Math.max(5, factsVersionOf(command.facts))
    case 'reservation.convert':
      return 'host' in command.to && 'shared' in command.to.host.facts ? HOLDER_VERSION : 1
    case 'hosts.create':
      return factsVersionOf(command.facts)
    case 'allocation.update':
    case 'host.update':
      return factsVersionOf(command.set)
    case 'allocation.release':
      if (command.hold !== undefined) return 7
      return command.reason === undefined ? 1 : 5
    case 'network.create':
      return modelVersionIf(command.allUsable, command.vlanClaimId, command.subnet)
    case 'reservation.create':
    case 'reservation.add':
    case 'reservation.place':
      return modelVersionIf(command.details)
    case 'number.update':
      return modelVersionIf(command.set.value)
    case 'number.release':
    case 'number-pool.delete':
      return modelVersionIf(command.unlessUsed)
    case 'subnet.create':
      if (modelVersionIf(command.allUsable, command.vlanClaimId) > 1) return MODEL_VERSION
      return hasLinkLocalGateway(command.subnet) ? LINK_LOCAL_VERSION : 1
    case 'subnet.update':
      if (modelVersionIf(command.set.allUsable, command.set.vlanClaimId) > 1) return MODEL_VERSION
      if (hasLinkLocalGateway(command.set)) return LINK_LOCAL_VERSION
      return command.set.holdHours !== undefined || removesField(command.set) ? 7 : 1
    case 'bulk':
      return Math.max(1, ...command.steps.map(contentVersionOf))
    case 'transaction':
      return Math.max(1, ...command.steps.map(stepVersionOf))
    case 'member.add':
      return command.inPlace === true ? 7 : 1
    case 'member.remove':
      return command.forced === true ? 2 : 1
    case 'user.create':
      return command.role === 'member' ? ACCESS_VERSION : 1
    case 'user.update':
      return command.set.role === 'member' ? ACCESS_VERSION : 1
    case 'api-token.create':
      if (command.narrowing !== undefined) return ACCESS_VERSION
      return command.expiresMs === undefined ? 1 : 7
    case 'number.allocate':
      if (command.details !== undefined) return DETAILS_VERSION
      return command.name === undefined ? 1 : 7
    case 'custom-field.create':
      if (!fieldEntities.has(command.entityType) || setsLimit(command.details)) return MODEL_VERSION
      return command.details === undefined ? 1 : DETAILS_VERSION
    case 'custom-field.update':
      if (setsLimit(command.set)) return MODEL_VERSION
      return detailNames.some(name => name in command.set) ? DETAILS_VERSION : 1
    case 'vrf.create':
    case 'tag.create':
    case 'number-pool.create':
      return command.details === undefined ? 1 : DETAILS_VERSION
    case 'vrf.update':
    case 'tag.update':
    case 'number-pool.update':
      return detailNames.some(name => name in command.set) ? DETAILS_VERSION : 1
    case 'dhcp.set':
      return command.scope.pingCheck === undefined ? 1 : PROMISE_VERSION
    case 'zone.create':
    case 'zone.update':
      return command.set.serial === undefined ? 1 : PROMISE_VERSION
    case 'prune':
      return command.past === undefined ? 1 : 7
    case 'webhook.update':
      return 'filter' in command.set ? MODEL_VERSION : 1
    case 'signing-key.rotate':
    case 'webhook.create':
    case 'settings.update':
      if ('filter' in command) return MODEL_VERSION
      // "Sealed" means encrypted with the cluster secret.
      return hasSealedSecret(command) ? 5 : 1
    default:
      return 1
  }
}

function setsLimit({ customFields = {} }: DetailChanges = {}): boolean {
  return valueLimits.some(limit => customFields[limit] != null)
}

function modelVersionIf(...fields: readonly unknown[]): number {
  return fields.every(field => field === undefined) ? 1 : MODEL_VERSION
}

function stepVersionOf(step: TransactionStep): number {
  // An id that is an object refers to an earlier step.
  const refers = step.type === 'subnet.update' && typeof step.id === 'object'
  return Math.max(
    refers ? 8 : stepVersions[step.type],
    typeVersionOf(step.type),
    contentVersionOf(step),
  )
}

function hasLinkLocalGateway({ gateway }: { readonly gateway?: string | null }): boolean {
  const address = gateway ? parseAddress(gateway) : null
  return address !== null && isLinkLocal(address)
}

const factNames = Object.keys(factCommandVersions) as (keyof AllocationFacts)[]

function factsVersionOf(facts: AllocationFacts): number {
  if (removesField(facts)) return 7
  return Math.max(
    1,
    ...factNames.map(fact => (facts[fact] === undefined ? 1 : factCommandVersions[fact])),
  )
}

/** Whether the change removes a custom field, by setting it to null. */
function removesField({
  customFields = {},
}: {
  readonly customFields?: CustomFieldChanges
}): boolean {
  return Object.values(customFields).includes(null)
}
