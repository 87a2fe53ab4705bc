// Runs one import step and works out how to undo it.

import { isFailure } from '../../../lib/index.js'
import { sees } from '../../core/access/touch.js'
import { updateAllocation } from '../../core/claims/allocations.js'
import { isShared } from '../../core/claims/holder.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, invalid } from '../../core/decision.js'
import { isClientNamed } from '../../core/dhcp/leases.js'
import type { Allocation, Network } from '../../core/entities.js'
import { isUnpublished } from '../../core/names/published.js'
import type { Result } from '../../core/outcomes.js'
import { MODEL_VERSION, PROMISE_VERSION } from '../../records/command-versions.js'
import type { CustomFieldChanges, CustomFields } from '../../records/image.js'
import { formatAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import type { UpdateAllocationCommand } from '../allocations/commands.js'
import { createTag } from '../catalogue/tag-catalogue.js'
import { createSubnet, updateSubnet } from '../networks/subnets.js'
import { vlanOf } from '../networks/vlan-links.js'
import { createVrf } from '../networks/vrfs.js'
import { createNumberPool } from '../numbers/number-pools.js'
import { allocateNumber } from '../numbers/numbers.js'
import { createPool } from '../pools/pools.js'
import { createRange, updateRange } from '../ranges/ranges.js'
import { createRecord } from '../zones/dns-records.js'
import { formatSecondary } from '../zones/entities.js'
import { createZone, updateZone } from '../zones/zones.js'
import { refuseUngrantedStep } from './grants.js'
import { importBlock, importClaim, importReservation } from './import-claims.js'
import { overDiscovered } from './import-discovered.js'
import { checkNetworkHolder } from './import-holders.js'
import {
  type ImportCommand,
  importStepVersion,
  type UndoCommand,
  type UndoRecord,
  type VlanLink,
} from './steps.js'

/** `undoRecord` names the entity that the step `made`, or has a command that changes it `back`; null if unchanged. */
export function runImportStep(
  context: CommandContext,
  step: ImportCommand,
): { readonly decision: Decision; readonly undoRecord: UndoRecord | null } {
  const { revision } = context
  if (context.version < importStepVersion(step))
    return { decision: invalid('steps', step.type, 'needs every node upgraded'), undoRecord: null }
  const command = withVlanClaim(context, step)
  const ungranted = refuseUngrantedStep(context, command)
  if (ungranted !== null) return { decision: ungranted, undoRecord: null }
  const undoCommand = undoCommandFor(context, command)
  if (undoCommand !== null && command.type === 'subnet.create' && command.pool !== undefined) {
    const reason = `was created after the preview, and did not get the pool ${command.pool.name}`
    return { decision: invalid('cidr', command.cidr, reason), undoRecord: null }
  }
  const decision = applyCommand(context, command)
  if (!decision.ok) return { decision, undoRecord: null }
  if (undoCommand !== null) {
    const isChanged = revisionOf(decision.result) === revision
    return { decision, undoRecord: isChanged ? { revision, back: undoCommand } : null }
  }
  const undoRecord = undoRecordOfCreate(decision.result, revision)
  if (command.type !== 'subnet.create' || command.pool === undefined)
    return { decision, undoRecord }
  // If the pool name has been taken since the preview, the network is kept without a pool and the row reports why.
  const pool = { type: 'pool.create', cidr: command.cidr, ...command.pool } as const
  return { decision: refuseUngrantedStep(context, pool) ?? createPool(context, pool), undoRecord }
}

function withVlanClaim(context: CommandContext, step: ImportCommand): ImportCommand {
  if (step.type !== 'subnet.create' && step.type !== 'subnet.update') return step
  const vlanClaimId = vlanClaimIdOf(context, step)
  if (vlanClaimId === null) return step
  return step.type === 'subnet.create'
    ? { ...step, vlanClaimId }
    : { ...step, set: { ...step.set, vlanClaimId } }
}

function vlanClaimIdOf(context: CommandContext, { vlan }: VlanLink): number | null {
  if (vlan === undefined) return null
  const pool = context.numbers.poolNamed(vlan.pool)
  if (pool?.kind !== 'vlan' || !sees(context, { poolId: pool.id })) return null
  return context.rows.numberClaim(pool.id, vlan.number)?.id ?? null
}

function applyCommand(context: CommandContext, command: ImportCommand): Decision {
  switch (command.type) {
    case 'tag.create':
      return createTag(context, command)
    case 'vrf.create':
      return createVrf(context, command)
    case 'subnet.create':
      return (
        checkNetworkHolder(context, command) ??
        createSubnet(context, command, command.holdHours, command.holder)
      )
    case 'subnet.update':
      return updateSubnet(context, command)
    case 'range.create':
      return createRange(context, command)
    case 'range.update':
      return updateRange(context, command)
    case 'allocation.update':
      return updateAllocation(context, command)
    case 'number-pool.create':
      return createNumberPool(context, command)
    case 'number.allocate':
      return allocateNumber(context, command)
    case 'zone.create':
      return createZone(context, command)
    case 'zone.update':
      return updateZone(context, command)
    case 'record.create':
      return createRecord(context, command)
    case 'allocation.create':
      return overDiscovered(context, command, importClaim)
    case 'block.place':
      return overDiscovered(context, command, importBlock)
    case 'reservation.add':
      return overDiscovered(context, command, importReservation)
    default:
      return invalid(
        'steps',
        String((command as { type?: unknown }).type),
        'is no step of an import',
      )
  }
}

function revisionOf(result: Result): number | null {
  if (result.type === 'network') return result.network.revision
  if (result.type === 'zone') return result.zone.revision
  if (result.type === 'range') return result.range.revision
  return result.type === 'allocation' ? result.allocation.revision : null
}

function undoRecordOfCreate(result: Result, revision: number): UndoRecord | null {
  if ('repeated' in result) return null
  switch (result.type) {
    case 'tag':
      return { revision, made: 'tag', id: result.tag.id }
    case 'vrf':
      return { revision, made: 'vrf', id: result.vrf.id }
    case 'network':
      return { revision, made: 'network', id: result.network.id }
    case 'allocation':
      return { revision, made: 'allocation', id: result.allocation.id }
    case 'range':
      return { revision, made: 'range', id: result.range.id }
    case 'zone':
      return { revision, made: 'zone', id: result.zone.id }
    case 'record':
      return { revision, made: 'record', id: result.record.id }
    case 'reservation':
      return { revision, made: 'reservation', id: result.reservation.id }
    case 'number-pool':
      return { revision, made: 'number-pool', id: result.pool.id }
    case 'number':
      return { revision, made: 'number', poolId: result.pool.id, value: result.number.value }
    default:
      return null
  }
}

/** The command that would restore the entity's current state; null if the step creates a new one. */
function undoCommandFor(context: CommandContext, command: ImportCommand): UndoCommand | null {
  if (command.type === 'allocation.update') {
    const before = context.rows.allocation(command.id)
    return before === null
      ? null
      : { ...command, set: previousAllocation(context, before, command.set) }
  }
  if (command.type === 'zone.update') {
    const before = context.state.zones.byName(command.name)
    if (before === null) return null
    const { networks, ttl, ns, contact } = before
    const secondaries = before.secondaries.map(formatSecondary)
    return { ...command, set: pick({ networks, ttl, ns, contact, secondaries }, command.set) }
  }
  if (command.type === 'range.update') {
    const before = context.space.ranges.get(command.id)?.range
    if (before === undefined) return null
    const { name, description, tags, customFields } = before
    const fields = previousCustomFields(customFields, command.set.customFields)
    return { ...command, set: { ...pick({ name, description, tags }, command.set), ...fields } }
  }
  if (command.type === 'subnet.update') {
    const before = context.space.node(command.id)?.network
    if (before === undefined) return null
    const { type, id, ifRevision } = command
    return { type, id, ifRevision, set: previousNetwork(context, before, command.set) }
  }
  if (command.type !== 'subnet.create') return null
  // On an existing network, `subnet.create` only sets fields such as the gateway, so its undo is an update.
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
  }
  const naming = set.hostname !== undefined && {
    ...(isUnpublished(before) && { unpublished: true }),
    ...(version >= PROMISE_VERSION && isClientNamed(before) && { isNamed: false }),
  }
  return {
    ...pick(previous, set),
    ...naming,
    ...previousCustomFields(customFields, set.customFields),
  }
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
  return { ...pick(previous, set), ...link, ...fields }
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
