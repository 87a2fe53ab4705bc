// Works out the edit that undoes an import's step, from the values that the step is about to replace.

import { isFailure } from '../../../lib/index.js'
import { type DetailChanges, type Details, NO_DETAILS } from '../../core/catalogue/details.js'
import { NO_HOST } from '../../core/claims/allocation-details.js'
import { correctedExpiryMs } from '../../core/claims/expiry-shift.js'
import { isShared } from '../../core/claims/holder.js'
import { NO_RESERVATION_DETAILS } from '../../core/claims/reservation-details.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { isClientNamed } from '../../core/dhcp/leases.js'
import { isUnpublished } from '../../core/dns/published.js'
import type { Allocation, Network } from '../../core/entities.js'
import {
  IMPORT_EDIT_VERSION,
  MODEL_VERSION,
  PROMISE_VERSION,
  TTL_RIGHTS_VERSION,
} from '../../declarations/command-versions.js'
import type { CustomFieldChanges, CustomFields } from '../../declarations/image.js'
import { formatAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { parseNumber } from '../../space/numbers/number-format.js'
import type { UpdateAllocationCommand } from '../allocations/commands.js'
import { formatSecondary } from '../dns/entities.js'
import { vlanOf } from '../networks/vlan-links.js'
import type { ClaimEditStep, EditStep, ImportCommand } from './steps.js'

/** The command that would restore the entity's current state; null if the step creates a new one. */
export function undoCommandFor(context: CommandContext, command: ImportCommand): EditStep | null {
  const { rows, space, catalogue, numbers } = context
  switch (command.type) {
    case 'allocation.update': {
      const before = rows.allocation(command.id)
      return before && backToAllocation(context, before, command)
    }
    case 'zone.update': {
      const before = context.state.zones.byName(command.name)
      if (before === null) return null
      const { networks, ttl, ns, contact, nsTtl = null } = before
      const secondaries = before.secondaries.map(formatSecondary)
      return backTo({ networks, ttl, ns, contact, secondaries, nsTtl }, command)
    }
    case 'record.update': {
      const before = rows.dnsRecords.byKey(command.id)
      // An import changes nothing else in a record.
      return before && backTo({ ttl: before.ttl ?? null }, command)
    }
    case 'range.update': {
      const before = space.ranges.get(command.id)?.range
      if (before === undefined) return null
      const { name, description, tags } = before
      const customFields = withFormerMask(before.customFields, before.keptMask)
      return backTo({ name, description, tags, customFields }, command)
    }
    case 'subnet.update': {
      const before = space.node(command.id)?.network
      if (before === undefined) return null
      const { type, id, ifRevision } = command
      return { type, id, ifRevision, set: previousNetwork(context, before, command.set) }
    }
    case 'subnet.create':
      return backToBareNetwork(context, command)
    case 'tag.update':
      return backTo(withDetails(catalogue.tag(command.id)), command)
    case 'custom-field.update': {
      // Another type clears the options.
      const set = { fieldOptions: null, ...command.set }
      return backTo(withDetails(catalogue.customField(command.id)), { ...command, set })
    }
    case 'vrf.update':
      return backTo(withDetails(context.vrfs.get(command.id)), command)
    case 'pool.update':
      return backTo(space.pool(command.name)?.network.pool ?? null, command)
    case 'region.update': {
      const network = space.node(command.id)?.network
      return network?.region ? backTo({ ...network, ...network.region }, command) : null
    }
    case 'reservation.update': {
      const before = rows.reservation(command.id)
      return before && backTo({ ...before, ...(before.details ?? NO_RESERVATION_DETAILS) }, command)
    }
    case 'number-pool.update':
      return backTo(withDetails(numbers.poolNamed(command.name)), command)
    case 'number.update': {
      const pool = numbers.poolNamed(command.pool)
      const value = pool && parseNumber(pool, command.value)
      const before = pool && value !== null ? withDetails(rows.numberClaim(pool.id, value)) : null
      const moved = { ...command, value: command.set.value ?? command.value }
      return before && backTo({ ...before, value: command.value }, moved)
    }
    default:
      return null
  }
}

/** The same edit, with the values of `before`. */
function backTo<Step extends EditStep>(
  before: (Step['set'] & { readonly customFields?: CustomFields }) | null,
  step: Step,
): Step | null {
  if (before === null) return null
  const { customFields }: DetailChanges = step.set as object
  const fields = previousCustomFields(before.customFields ?? {}, customFields)
  return { ...step, set: { ...pick(before, step.set), ...fields } }
}

function withDetails<Thing extends { readonly details: Details | null }>(
  thing: Thing | null,
): (Thing & Details) | null {
  return thing && { ...thing, ...(thing.details ?? NO_DETAILS) }
}

function backToAllocation(
  context: CommandContext,
  before: Allocation,
  { natInside, correctsMac: _, ...step }: ClaimEditStep,
): ClaimEditStep {
  const customFields = { ...step.set.customFields, nat_inside: null }
  const set = natInside ? { ...step.set, customFields } : step.set
  const back = { ...step, set: previousAllocation(context, before, set) }
  if (context.version < IMPORT_EDIT_VERSION) return back
  if (set.host) back.set = { ...back.set, host: before.details?.host ?? NO_HOST }
  if (step.expiresMs !== undefined)
    back.expiresMs = before.expiresMs && correctedExpiryMs(context, before)
  return set.mac && !before.details?.formerMacs.length ? { ...back, correctsMac: true } : back
}

/** On an existing network, `subnet.create` only sets fields such as the gateway, so its undo is an update. */
function backToBareNetwork(
  context: CommandContext,
  command: Command<'subnet.create'>,
): EditStep | null {
  const vrf = context.vrfs.named(command.vrf)
  const cidr = parseCidr(command.cidr)
  if (vrf === null || isFailure(cidr)) return null
  const { exact } = context.space.locate(vrf.id, cidr)
  if (exact === null) return null
  const { gateway, vlanId, location, customFields } = command.subnet
  const { description, tags, allUsable } = command
  const set = {
    description,
    tags,
    gateway,
    vlanId,
    location,
    customFields,
    ...(allUsable !== undefined && { allUsable }),
    ...(command.aggregate !== undefined && { aggregate: command.aggregate }),
  }
  const { id } = exact.network
  return {
    type: 'subnet.update',
    id,
    ifRevision: null,
    set: previousNetwork(context, exact.network, set),
  }
}

function previousAllocation(
  { version }: CommandContext,
  before: Allocation,
  set: UpdateAllocationCommand['set'],
): UpdateAllocationCommand['set'] {
  const { hostname, description, tags, owner, details } = before
  const { mac = null, deviceType = null, location = null, customFields = {} } = details ?? {}
  const previous = {
    hostname,
    description,
    tags,
    owner,
    mac,
    deviceType,
    location,
    shared: isShared(before),
    dhcpSettings: details?.dhcpSettings ?? null,
    otherMacs: details?.otherMacs ?? [],
    holderOrigin: details?.holderOrigin ?? null,
  }
  const naming = set.hostname !== undefined && {
    ...(isUnpublished(before) && { unpublished: true }),
    ...(details?.namedBy !== undefined && { namedBy: details.namedBy }),
    ...(version >= PROMISE_VERSION && isClientNamed(before) && { isNamed: false }),
  }
  const changesTtl =
    set.customFields?.dns_ttl !== undefined || 'ttlCapped' in set || 'ttlZoneId' in set
  const keepsAuthor = changesTtl && version >= TTL_RIGHTS_VERSION
  const hasSource = details?.nameFrom !== undefined || 'nameFrom' in set
  return {
    ...pick(previous, set),
    ...naming,
    ...(hasSource && { nameFrom: details?.nameFrom ?? null }),
    ...(keepsAuthor && { ttlZoneId: details?.ttlZoneId ?? null }),
    ...previousCustomFields(withFormerMask(customFields, details?.keptMask), set.customFields),
  }
}

/**
 * No command sets a kept mask, so one that the step replaces returns as a mask that a client has set. Otherwise the item
 * would get the mask of the network that the same import has added around it.
 */
function withFormerMask(fields: CustomFields, keptMask: number | undefined): CustomFields {
  return keptMask === undefined ? fields : { mask_length: keptMask, ...fields }
}

function previousNetwork(
  context: CommandContext,
  before: Network,
  set: Command<'subnet.update'>['set'],
): Command<'subnet.update'>['set'] {
  const { description, tags, holdHours, subnet, family, allUsable } = before
  const { vlanId = null, location = null, customFields = {} } = subnet ?? {}
  const gatewayValue = subnet?.gateway ?? null
  const gateway = gatewayValue === null ? null : formatAddress(family, gatewayValue)
  const previous = { description, tags, holdHours, gateway, vlanId, location, allUsable }
  // Another number ends the link, so the number returns with its VLAN.
  const link =
    context.version >= MODEL_VERSION && ('vlanId' in set || 'vlanClaimId' in set)
      ? { vlanId, vlanClaimId: vlanOf(context, subnet)?.claim.id ?? null }
      : {}
  const fields = previousCustomFields(customFields, set.customFields)
  // The aggregate's fields end with the tag of its RIR, so they return with the tags.
  const endsAggregate = before.aggregate !== undefined && 'tags' in set
  const aggregate =
    'aggregate' in set || endsAggregate ? { aggregate: before.aggregate ?? null } : {}
  return { ...pick(previous, set), ...link, ...fields, ...aggregate }
}

/** Picks the fields that are named in `set`. */
function pick<Facts extends object>(facts: Facts, set: object): Partial<Facts> {
  const named = Object.entries(facts).filter(([name]) => name in set)
  return Object.fromEntries(named) as Partial<Facts>
}

function previousCustomFields(
  before: CustomFields,
  set: CustomFieldChanges | undefined,
): { readonly customFields?: CustomFieldChanges } {
  if (set === undefined) return {}
  const names = Object.keys(set)
  return {
    customFields: Object.fromEntries(
      names.map(name => [name, Object.hasOwn(before, name) ? (before[name] ?? null) : null]),
    ),
  }
}
