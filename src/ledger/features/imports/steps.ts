// An import's steps, one per row that changes something, and the records needed to undo them.

import type { AllocationFacts } from '../../core/allocation-facts.js'
import type { MentionedAs } from '../../core/claims/reservation.js'
import type { Command } from '../../core/commands.js'
import type { RegionFacet } from '../../core/region-facts.js'
import type { Taken } from '../../core/taken.js'
import {
  ACCESS_VERSION,
  COPY_VERSION,
  DHCP_VERSION,
  FOLLOW_VERSION,
  GIVE_BACK_VERSION,
  HOLDER_VERSION,
  HOST_VERSION,
  IMPORT_EDIT_VERSION,
  KEPT_VERSION,
  MENTION_ORIGIN_VERSION,
  MODEL_VERSION,
  NAME_SOURCE_VERSION,
  PROMISE_VERSION,
  READ_BACK_VERSION,
  RECORD_VERSION,
  SOURCE_VERSION,
  TTL_RIGHTS_VERSION,
  ZONE_VERSION,
} from '../../declarations/command-versions.js'
import type { CustomFields } from '../../declarations/image.js'
import { FIRST_RECORD_TYPES } from '../../declarations/record-types.js'
import type { CreateAllocationCommand, UpdateAllocationCommand } from '../allocations/commands.js'
import type { DnsRecord } from '../dns/entities.js'
import type { ReservationChanges } from '../reservations/commands.js'
import { isSourceStep, type SourceStep, type SourceUndo } from '../sources/steps.js'
import {
  type ClearUndo,
  isSuccessionStep,
  type ResizeUndo,
  type SuccessionStep,
} from './succession/steps.js'

/** Allocates in the most specific network containing the address, which an earlier step may have created. */
export type ClaimStep = Pick<CreateAllocationCommand, 'type' | 'place' | 'facts'> & {
  readonly vrf: string
  /** The optional fields default to null or empty. */
  readonly hostname?: string
  readonly description?: string
  readonly tags?: readonly string[]
  /** Expiry time in ms since 1970. */
  readonly expiresMs?: number
  readonly holders?: readonly string[]
  /** The address may lie outside every network. */
  readonly outside?: true
  /** The address is its network's gateway. */
  readonly atGateway?: true
  /** It takes its address out of an imported DHCP scope, or from an imported lease. */
  readonly isLease?: true
  /** The inside address of a NAT mapping, which an earlier step may have made. If it is not there, there is none. */
  readonly natInside?: { readonly vrf: string; readonly ip: string }
  /** It is released at once, and stays on hold until `expiresMs`. */
  readonly isHold?: true
  /** It lies in a region that the same import has made with the status Reserved. */
  readonly inReservedRegion?: true
  /** The run or block has its network's gateway in it, as when that was set later. */
  readonly overGateway?: true
}
export type ClaimEditStep = UpdateAllocationCommand &
  Pick<ClaimStep, 'natInside'> & {
    /** null: never. Absent: unchanged. */
    readonly expiresMs?: number | null
    /** The new MAC is a correction, so the old one is not kept as a conflict. */
    readonly correctsMac?: true
  }
/** Frees the address of a host that is only a name, or of an imported lease, for what a DHCP server's file has there. */
export type ReleaseStep = Pick<Command<'allocation.release'>, 'type' | 'id' | 'ifRevision'>
/** Allocates a block at an exact CIDR, to reproduce one exported from another cluster. */
export type BlockStep = Omit<ClaimStep, 'type' | 'place'> & {
  readonly type: 'block.place'
  readonly network: string
  readonly cidr: string
  /** It is a hold, and follows the networks inside it, which would otherwise have to adopt it. */
  readonly aroundNetworks?: true
}
/** Reserves an address inside a network, or a CIDR anywhere. `uid` is the new reservation's UUID. */
export type ReserveStep = Pick<Command<'reservation.add'>, 'type' | 'uid'> & {
  readonly vrf: string
  readonly reason?: string
  readonly expiresMs?: number
  /** A username; defaults to the importing user. */
  readonly holder?: string
  readonly details?: ReservationChanges
  /** A cloud keeps the address for itself. */
  readonly isCloud?: true
} & ({ readonly ip: string } | { readonly cidr: string })
/** Keeps an address that the file only mentions from automatic choice. */
export type KeepStep = {
  readonly type: 'address.keep'
  readonly vrf: string
  readonly ip: string
  readonly reason: string
  readonly mentionedAs?: MentionedAs
}
/** The network's VLAN, which an earlier step may have made. If it is not there, the network gets only its number. */
export type VlanLink = { readonly vlan?: { readonly pool: string; readonly number: number } }
export type NetworkStep = Command<'subnet.create'> &
  VlanLink & {
    readonly holdHours?: number
    readonly holder?: string
    readonly pool?: Pick<Command<'pool.create'>, 'name' | 'strategy' | 'description'>
    readonly region?: Pick<RegionFacet, 'name' | 'owner' | 'status'>
    /** A copy's outermost network. Its place must be empty, and the import stops if it is not made. */
    readonly isCopyTarget?: true
  }
/** Gives a copied network its DHCP scope, switched off. `settings` are as in an export, and `ranges` are `first-last`. */
export type ScopeStep = {
  readonly type: 'scope.place'
  readonly vrf: string
  readonly cidr: string
  readonly ranges: readonly string[]
  readonly settings: CustomFields
}
/** The edits that came with `IMPORT_EDIT_VERSION`. */
const laterEdits = [
  'tag.update',
  'custom-field.update',
  'vrf.update',
  'pool.update',
  'region.update',
  'reservation.update',
  'number-pool.update',
  'number.update',
] as const
export const editTypes = [
  'subnet.update',
  'range.update',
  'zone.update',
  'record.update',
  ...laterEdits,
] as const
/** Changes something that exists. Another such step undoes it. */
export type EditStep =
  | ClaimEditStep
  | (Command<'subnet.update'> & VlanLink)
  | Command<'range.update' | 'zone.update' | 'record.update' | (typeof laterEdits)[number]>
export type ImportCommand = PlainStep | ScopeStep | SourceStep | SuccessionStep
/** A step whose grants follow from its own fields. */
export type PlainStep =
  | Command<'tag.create'>
  | Command<'vrf.create'>
  | NetworkStep
  | EditStep
  | Command<'custom-field.create'>
  | Command<'range.create'>
  | Command<'number-pool.create'>
  | Command<'number.allocate'>
  | Command<'zone.create'>
  | Command<'record.create' | 'record.delete'>
  | ClaimStep
  | ReleaseStep
  | BlockStep
  | ReserveStep
  | KeepStep

/** The command version that the step needs beyond that of imports; 1 if it needs none. */
export function importStepVersion(step: ImportCommand): number {
  if (isSuccessionStep(step) || step.type === 'source.hand-over') return FOLLOW_VERSION
  if ('aggregate' in (step.type === 'subnet.update' ? step.set : step)) return READ_BACK_VERSION
  if (isSourceStep(step) || 'isCloud' in step) return SOURCE_VERSION
  if (step.type === 'address.keep')
    return step.mentionedAs === undefined ? KEPT_VERSION : MENTION_ORIGIN_VERSION
  if (step.type === 'scope.place' || 'isCopyTarget' in step) return COPY_VERSION
  if ('aroundNetworks' in step) return GIVE_BACK_VERSION
  if (step.type === 'allocation.release' || factsOf(step)?.nameFrom !== undefined)
    return NAME_SOURCE_VERSION
  if (factsOf(step)?.ttlCapped !== undefined) return TTL_RIGHTS_VERSION
  if (needsRecordVersion(step)) return RECORD_VERSION
  if (needsHostVersion(step)) return HOST_VERSION
  if (needsEditVersion(step)) return IMPORT_EDIT_VERSION
  if (step.type === 'allocation.create' && step.facts?.unpublished) return PROMISE_VERSION
  if (step.type === 'zone.create' && step.set.serial !== undefined) return PROMISE_VERSION
  if (step.type === 'zone.create' || step.type === 'zone.update' || step.type === 'record.create')
    return ZONE_VERSION
  if ('isLease' in step) return DHCP_VERSION
  if (step.type === 'tag.create' || ('natInside' in step && step.natInside !== undefined))
    return ACCESS_VERSION
  if (needsHolderVersion(step)) return HOLDER_VERSION
  return needsModelVersion(step) ? MODEL_VERSION : 1
}

function needsRecordVersion(step: ImportCommand): boolean {
  switch (step.type) {
    case 'zone.create':
    case 'zone.update':
      return step.set.nsTtl !== undefined
    case 'record.create':
      return (
        (step.ttl ?? step.strings) !== undefined || !FIRST_RECORD_TYPES.includes(step.recordType)
      )
    default:
      return step.type === 'record.update' || step.type === 'record.delete'
  }
}

function factsOf(step: ImportCommand): AllocationFacts | undefined {
  return step.type === 'allocation.update' ? step.set : 'facts' in step ? step.facts : undefined
}

function needsHostVersion(step: ImportCommand): boolean {
  const facts = factsOf(step)
  return facts?.dhcpSettings !== undefined || facts?.otherMacs !== undefined
}

function needsEditVersion(step: ImportCommand): boolean {
  switch (step.type) {
    case 'allocation.create':
    case 'block.place':
      return (step.isHold ?? step.inReservedRegion ?? step.overGateway) !== undefined
    case 'allocation.update':
      return (step.natInside ?? step.correctsMac ?? step.expiresMs) !== undefined
    case 'subnet.create':
      return step.region !== undefined
    default:
      return step.type === 'custom-field.create' || laterEdits.some(type => type === step.type)
  }
}

function needsHolderVersion(step: ImportCommand): boolean {
  if (step.type === 'allocation.update') return step.set.shared !== undefined
  if (step.type === 'allocation.create' || step.type === 'block.place')
    return (step.holders ?? step.facts?.shared) !== undefined
  // A reservation's `holder` is a user.
  return step.type !== 'reservation.add' && 'holder' in step
}

function needsModelVersion(step: ImportCommand): boolean {
  switch (step.type) {
    case 'range.create':
    case 'range.update':
      return true
    case 'subnet.create':
      return (step.allUsable ?? step.vlan) !== undefined
    case 'subnet.update':
      return (step.set.allUsable ?? step.vlan) !== undefined
    case 'allocation.create':
      return (step.outside ?? step.atGateway) !== undefined
    case 'reservation.add':
      return step.details !== undefined
    default:
      return false
  }
}

/**
 * Earlier releases kept a VLAN's id in a network's custom field `vlan`, which means nothing in another cluster. A value
 * that repeats the VLAN number, or stands without one, is the user's own.
 */
export function isOldVlanLink(value: unknown, vlanId: number | null): boolean {
  return Number.isSafeInteger(value) && vlanId !== null && value !== vlanId
}

/** `row` is the zero-based row index in the import. */
export type ImportStep = { readonly row: number; readonly command: ImportCommand }

/** The kinds of entity that a step can create and an undo deletes by id. */
export type CreatedEntityKind =
  | 'tag'
  | 'vrf'
  | 'network'
  | 'allocation'
  | 'reservation'
  | 'number-pool'
  | 'range'
  | 'zone'
  | 'record'
  | 'custom-field'
  | 'hold'
  | 'kept'
  /** Its id is the network's. */
  | 'scope'
/**
 * How to undo one row: delete the entity that it `made`, run the `back` command, or restore the record that it `deleted`
 * or the allocation that it `released`. It applies only while the entity is still at `revision`.
 * A pool or region shares its revision with its network, which another row may edit, so it must
 * still have the values `ifStill` instead.
 */
export type UndoRecord = {
  readonly revision: number
  /** What else the step took. Absent if nothing. */
  readonly took?: readonly Taken[]
} & (
  | { readonly made: CreatedEntityKind; readonly id: number }
  | { readonly made: 'number'; readonly poolId: number; readonly value: number }
  | { readonly back: EditStep; readonly ifStill?: object }
  | { readonly deleted: DnsRecord }
  | { readonly released: number }
  | SourceUndo
  | ResizeUndo
  | ClearUndo
)
export type RowUndoRecord = UndoRecord & {
  readonly row: number
  /** During an undo, a network's record collects those of its ranges and DHCP scope, in execution order. */
  readonly dependents?: readonly RowUndoRecord[]
  /** Set on each of the `dependents`, so that it is not deferred a second time. */
  readonly isDeferred?: true
  /** Set on a deferred `kept` record, which then stands for all of the import's reservations in that network. */
  readonly wholeNetworkId?: number
}
