// Undoes one import step, unless the entity was modified since.

import { isFailure } from '../../../lib/index.js'
import { checkRevision } from '../../core/checks.js'
import { endHold, releaseClaim } from '../../core/claims/allocation-changes.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, refuse } from '../../core/decision.js'
import { guardHosts } from '../../core/hosts/host-guard.js'
import type { Refusal } from '../../core/outcomes.js'
import { isPredecessor } from '../../core/taken.js'
import {
  IMPORT_EDIT_VERSION,
  UNDO_DEPENDENTS_VERSION,
} from '../../declarations/command-versions.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import { restoreAllocation } from '../allocations/restoring.js'
import { deleteCustomField } from '../catalogue/custom-fields.js'
import { deleteTag } from '../catalogue/tag-catalogue.js'
import { switchDhcpOff } from '../dhcp/dhcp-scopes.js'
import { withFinalDot } from '../dns/data/record-data.js'
import { createRecord, deleteRecord } from '../dns/dns-records.js'
import type { DnsRecord } from '../dns/entities.js'
import { deleteZone } from '../dns/zones.js'
import { checkVlansUnused } from '../networks/vlan-links.js'
import { deleteVrf } from '../networks/vrfs.js'
import { endNumberClaim } from '../numbers/end-number-claim.js'
import { deleteNumberPool } from '../numbers/number-pools.js'
import { deleteRange } from '../ranges/ranges.js'
import { bringBack } from '../restoring/bring-back.js'
import { undoMark } from '../sources/marking.js'
import { undoRemoval } from '../sources/removal-undo.js'
import type { SourceUndo } from '../sources/steps.js'
import { giveBack, revisionAsLeft, undoNetwork } from './give-back.js'
import { refuseUngrantedStep } from './grants.js'
import { applyEdit } from './import-edits.js'
import { freeMentioned } from './import-kept.js'
import { undoCommandFor } from './previous-values.js'
import type { RowUndoRecord } from './steps.js'
import { undoResize } from './succession/resizing.js'
import { returnPredecessors } from './succession/returning.js'
import type { ClearUndo, ResizeUndo } from './succession/steps.js'

type PlainUndoRecord = Exclude<RowUndoRecord, SourceUndo | ResizeUndo | ClearUndo>

/** These refusals mean that the entity is already gone, which counts as success. */
const gone: ReadonlySet<Refusal['code']> = new Set([
  'allocation-not-found',
  'allocation-ended',
  'custom-field-not-found',
  'network-not-found',
  'pool-not-found',
  'range-not-found',
  'reservation-not-found',
  'tag-not-found',
  'vrf-not-found',
])

/**
 * @param uid the import's
 * @param importedAt the step's revision, which the record lacks if the entity was changed and changed back since
 * @returns why the step cannot be undone, or null on success
 */
export function undoImportStep(
  context: CommandContext,
  undoRecord: RowUndoRecord,
  uid: string,
  importedAt: number = undoRecord.revision,
): Refusal | null {
  return guardHosts(
    context,
    () => undoStep(context, undoRecord, uid, importedAt),
    ({ refusal }) => refusal,
  )
}

function undoStep(
  context: CommandContext,
  undoRecord: RowUndoRecord,
  uid: string,
  importedAt: number,
): Refusal | null {
  if ('marked' in undoRecord)
    return undoMark(context, undoRecord, undoRecord.revision)?.refusal ?? null
  if ('removed' in undoRecord) {
    const refused = undoRemoval(context, undoRecord)
    if (refused === null) giveBack(context, undoRecord)
    return refused?.refusal ?? null
  }
  context.isSparedByUndo = ({ revision }) => revision < importedAt
  const undo = (): Refusal | null => {
    if ('resized' in undoRecord) return undoResize(context, undoRecord, uid)?.refusal ?? null
    return 'cleared' in undoRecord ? null : undoPlainStep(context, undoRecord, uid, importedAt)
  }
  const isSuccession = 'resized' in undoRecord || undoRecord.took?.some(isPredecessor)
  let refusal: Refusal | null = null
  if (!isSuccession) refusal = undo()
  else
    context.tentatively(() => {
      const asImported = { ...undoRecord, revision: importedAt }
      refusal = undo() ?? returnPredecessors(context, asImported)?.refusal ?? null
      return refusal === null
    })
  if (refusal === null) giveBack(context, undoRecord)
  return refusal
}

function undoPlainStep(
  context: CommandContext,
  undoRecord: PlainUndoRecord,
  uid: string,
  importedAt: number,
): Refusal | null {
  const command = context.rights && commandLike(context, undoRecord)
  const decision =
    (command && refuseUngrantedStep(context, command)) ??
    decideUndo(context, undoRecord, uid, importedAt)
  return decision === null || decision.ok || gone.has(decision.refusal.code)
    ? null
    : decision.refusal
}

/** The command that needs the same rights as the undo; null if its pool or zone is gone. */
function commandLike(context: CommandContext, undoRecord: PlainUndoRecord): Command | null {
  if ('back' in undoRecord) return undoRecord.back
  if ('deleted' in undoRecord) return recordCreation(context, undoRecord.deleted)
  if ('released' in undoRecord) return restoring(undoRecord)
  const { made } = undoRecord
  const ifRevision = null
  if (made === 'number') {
    const pool = context.numbers.pool(undoRecord.poolId)
    if (pool === null) return null
    return {
      type: 'number.release',
      pool: pool.name,
      value: formatNumber(pool, undoRecord.value),
      ifRevision,
    }
  }
  if (made === 'number-pool') return { type: 'number-pool.delete', name: '', ifRevision }
  if (made === 'zone') return { type: 'zone.delete', name: '', ifRevision }
  if (made === 'record') return recordDeletion(context, undoRecord.id)
  if (made === 'scope') return { type: 'dhcp.off', networkId: undoRecord.id, ifRevision }
  const target = { id: undoRecord.id, ifRevision }
  if (made === 'allocation' || made === 'hold') return { type: 'allocation.release', ...target }
  if (made === 'reservation' || made === 'kept')
    return { type: 'reservation.cancel', reason: null, ...target }
  return { type: `${made}.delete`, ...target }
}

/**
 * Runs the record's `back` command, which reverts an update, or deletes the entity that the step `made`.
 * @returns null if there is nothing left to undo, or if a reservation or number was ended successfully
 */
function decideUndo(
  context: CommandContext,
  undoRecord: PlainUndoRecord,
  uid: string,
  importedAt: number,
): Decision | null {
  const { rows, numbers } = context
  const { revision: ifRevision } = undoRecord
  if ('back' in undoRecord) return revert(context, undoRecord, uid, importedAt)
  if ('deleted' in undoRecord) {
    const { id, createdMs, revision } = undoRecord.deleted
    const command = recordCreation(context, undoRecord.deleted)
    const step = command && bringBack(context, 'step', command, { revision: importedAt })
    if (step === null || isFailure(step)) return step
    // With its old id and revision, so that the import that made it can still be undone.
    return createRecord(context, step, { id, createdMs, revision })
  }
  if ('released' in undoRecord) return restoreAllocation(context, restoring(undoRecord))
  if (undoRecord.made === 'number') return releaseNumber(context, undoRecord)
  const { id } = undoRecord
  switch (undoRecord.made) {
    case 'allocation': {
      const found = rows.allocation(id)
      if (found === null || found.status !== 'allocated') return null
      // A block of a deleted pool is as good as released; `sweep` updates its row.
      if (context.version >= 9 && context.space.nodeOfClaims(found.networkId) === null) return null
      // The hold is 0 hours: nobody can have come to rely on the address, so it is free at once.
      return (
        checkRevision(ifRevision, found.revision) ??
        releaseClaim(context, found, 'undone', found.details, 0)
      )
    }
    case 'hold': {
      const found = rows.allocation(id)
      if (found === null || found.heldUntilMs === null) return null
      const refused = checkRevision(ifRevision, found.revision)
      if (refused === null) endHold(context, found, 'undone')
      return refused
    }
    case 'custom-field':
      return deleteCustomField(context, { type: 'custom-field.delete', id, ifRevision })
    case 'reservation': {
      const found = rows.reservation(id)
      if (found === null || found.status !== 'active') return null
      const refused = checkRevision(ifRevision, found.revision)
      if (refused === null) endReservationAsCancelled(context, found, 'undone', null)
      return refused
    }
    case 'kept':
      freeMentioned(context, id)
      return null
    case 'number-pool': {
      const pool = numbers.pool(id)
      if (pool === null) return null
      const { allocated } = numbers.figures(pool, context.version)
      const inUse = { code: 'pool-in-use', pool: pool.name, allocations: allocated } as const
      if (allocated > 0) return refuse(inUse)
      return deleteNumberPool(context, { type: 'number-pool.delete', name: pool.name, ifRevision })
    }
    case 'zone': {
      const zone = context.state.zones.byId(id)
      return zone && deleteZone(context, { type: 'zone.delete', name: zone.name, ifRevision })
    }
    case 'record': {
      const command = recordDeletion(context, id)
      if (command === null) return null
      const revision = rows.dnsRecords.byKey(id)?.revision ?? ifRevision
      return checkRevision(ifRevision, revision) ?? deleteRecord(context, command)
    }
    case 'range':
      return deleteRange(context, { type: 'range.delete', id, ifRevision })
    case 'scope': {
      const network = context.space.node(id)?.network
      if (network?.dhcp === undefined) return null
      const asLeft = revisionAsLeft(context, network, ifRevision, uid)
      return switchDhcpOff(context, { type: 'dhcp.off', networkId: id, ifRevision: asLeft })
    }
    case 'network':
      return undoNetwork(context, undoRecord, uid)
    case 'tag':
      return deleteTag(context, { type: 'tag.delete', id, ifRevision })
    case 'vrf':
      return deleteVrf(context, { type: 'vrf.delete', id, ifRevision })
  }
}

function restoring({
  released: id,
  revision: ifRevision,
}: Extract<RowUndoRecord, { released: number }>): Command<'allocation.restore'> {
  return { type: 'allocation.restore', id, ifRevision }
}

function revert(
  context: CommandContext,
  { back, revision, ifStill }: Extract<RowUndoRecord, { back: unknown }>,
  uid: string,
  importedAt: number,
): Decision | null {
  const current: { readonly [name: string]: unknown } | undefined = undoCommandFor(
    context,
    back,
  )?.set
  if (current === undefined) return null
  const isAsLeft =
    ifStill && Object.entries(ifStill).every(([name, value]) => current[name] === value)
  const network = back.type === 'subnet.update' && context.space.node(back.id)?.network
  const ifRevision = network ? revisionAsLeft(context, network, revision, uid) : revision
  const step = bringBack(context, 'step', back, { revision: importedAt })
  if (isFailure(step)) return step
  context.isReverting = context.version >= IMPORT_EDIT_VERSION
  try {
    return applyEdit(context, { ...step, ifRevision: isAsLeft ? null : ifRevision })
  } finally {
    context.isReverting = false
  }
}

/** null if its zone is gone. */
function recordCreation(
  context: CommandContext,
  record: DnsRecord,
): Command<'record.create'> | null {
  const { name, type: recordType, data, strings, ttl } = record
  const zone = context.state.zones.byId(record.zoneId)
  if (zone === null) return null
  return {
    ...{ type: 'record.create', zone: zone.name, name: `${name}.`, recordType },
    ...(strings === undefined ? { data: withFinalDot(recordType, data) } : { data: '', strings }),
    ...(ttl !== undefined && { ttl }),
  }
}

/** null if the record is gone. */
function recordDeletion(context: CommandContext, id: number): Command<'record.delete'> | null {
  const record = context.rows.dnsRecords.byKey(id)
  const zone = record && context.state.zones.byId(record.zoneId)
  return zone && { type: 'record.delete', zone: zone.name, id }
}

function releaseNumber(
  context: CommandContext,
  { poolId, value, revision }: Extract<RowUndoRecord, { made: 'number' }>,
): Decision | null {
  const claim = context.rows.numberClaim(poolId, value)
  const pool = context.numbers.pool(poolId)
  if (claim === null || pool === null) return null
  const refused =
    checkRevision(revision, claim.revision) ??
    (context.version < UNDO_DEPENDENTS_VERSION ? null : checkVlansUnused(context, pool, [claim]))
  if (refused === null) endNumberClaim(context, claim, pool, 'undone')
  return refused
}
