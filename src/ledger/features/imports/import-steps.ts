// Runs one import step and works out how to undo it.

import { isFailure } from '../../../lib/index.js'
import { sees } from '../../core/access/touch.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, done, invalid } from '../../core/decision.js'
import { guardHosts } from '../../core/hosts/host-guard.js'
import type { Result } from '../../core/outcomes.js'
import { limitSize } from '../../core/size-limit.js'
import type { Taken } from '../../core/taken.js'
import {
  EDITED_EXPORT_VERSION,
  GIVE_BACK_VERSION,
  IMPORT_EDIT_VERSION,
} from '../../declarations/command-versions.js'
import { DEFAULT_VRF_NAME } from '../../space/networks/vrf-table.js'
import { createCustomField } from '../catalogue/custom-fields.js'
import { createTag } from '../catalogue/tag-catalogue.js'
import { setDhcp } from '../dhcp/dhcp-scopes.js'
import { createRecord, deleteRecord } from '../dns/dns-records.js'
import { createZone } from '../dns/zones.js'
import { createSubnet } from '../networks/subnets.js'
import { createVrf } from '../networks/vrfs.js'
import { allocateNumber } from '../numbers/allocate-numbers.js'
import { createNumberPool } from '../numbers/number-pools.js'
import { createPool } from '../pools/pools.js'
import { createRange } from '../ranges/ranges.js'
import { createRegion } from '../regions/regions.js'
import { handOverEntry } from '../sources/hand-over.js'
import { markEntry } from '../sources/marking.js'
import { removeEntry } from '../sources/removal.js'
import { checkStepOfSource, notForSources } from '../sources/step-guard.js'
import { isSourceStep, type SourceStep } from '../sources/steps.js'
import { guardedNetworkOf, revisionAsLeft } from './give-back.js'
import { refuseUngrantedStep } from './grants.js'
import { importBlock, importClaim, importReservation } from './import-claims.js'
import { checkTargetEmpty, scopeCommandOf } from './import-copy.js'
import { overDiscovered } from './import-discovered.js'
import { applyEdit, checkHostNotServed } from './import-edits.js'
import { checkNetworkHolder } from './import-holders.js'
import { keepMentioned } from './import-kept.js'
import { releaseForDhcp } from './import-leases.js'
import { undoCommandFor } from './previous-values.js'
import {
  type ImportCommand,
  importStepVersion,
  type NetworkStep,
  type PlainStep,
  type ScopeStep,
  type UndoRecord,
  type VlanLink,
} from './steps.js'
import { isSuccessionStep, type SuccessionStep } from './succession/steps.js'
import { runSuccessionStep } from './succession/succession.js'

/** `undoRecord` names the entity that the step `made`, or has a command that changes it `back`; null if unchanged. */
export type StepOutcome = { readonly decision: Decision; readonly undoRecord: UndoRecord | null }

/** @param uid the import's @param sourceId that of the import's source, if it has one */
export function runImportStep(
  context: CommandContext,
  step: ImportCommand,
  uid: string,
  sourceId: number | null,
): StepOutcome {
  const took: Taken[] = []
  context.sourceId = sourceId
  context.taken = context.version >= GIVE_BACK_VERSION ? took : null
  const outcome = guardHosts(
    context,
    () => runStep(context, step, uid),
    decision => ({ decision, undoRecord: null }),
  )
  context.taken = null
  context.sourceId = null
  const { decision, undoRecord } = outcome
  if (undoRecord === null || took.length === 0) return outcome
  return { decision, undoRecord: { ...undoRecord, took } }
}

function runStep(context: CommandContext, step: ImportCommand, uid: string): StepOutcome {
  const { revision } = context
  if (context.version < importStepVersion(step))
    return { decision: invalid('steps', step.type, 'needs every node upgraded'), undoRecord: null }
  if (isSuccessionStep(step))
    return runSuccessionStep(context, withVlanOfResize(context, step), plain =>
      runStep(context, plain, uid),
    )
  if (isSourceStep(step)) return runSourceStep(context, step, uid)
  if (step.type === 'scope.place') return placeScope(context, step)
  const command = withVlanClaim(context, withOwnRevision(context, step, uid))
  const isNetwork = command.type === 'subnet.create'
  const refused =
    refuseUngrantedStep(context, command) ??
    checkStepOfSource(context, command) ??
    (isNetwork ? checkTargetEmpty(context, command) : null)
  if (refused !== null) return { decision: refused, undoRecord: null }
  const undoCommand = undoCommandFor(context, command)
  const facet = isNetwork && (command.pool ?? command.region)
  if (undoCommand !== null && facet) {
    const what = `${command.pool ? 'pool' : 'region'} ${facet.name}`
    const reason = `was created after the preview, and did not get the ${what}`
    return { decision: invalid('cidr', command.cidr, reason), undoRecord: null }
  }
  const { changesMade } = context
  const deleted = command.type === 'record.delete' && context.rows.dnsRecords.byKey(command.id)
  const decision = applyCommand(context, command, uid)
  if (!decision.ok) return { decision, undoRecord: null }
  if (deleted) return { decision, undoRecord: { revision, deleted } }
  if (command.type === 'allocation.release')
    return { decision, undoRecord: { revision, released: command.id } }
  if (undoCommand !== null) {
    const isChanged =
      context.version >= IMPORT_EDIT_VERSION
        ? context.changesMade > changesMade
        : revisionOf(decision.result) === revision
    const isFacet = command.type === 'pool.update' || command.type === 'region.update'
    const record = { revision, back: undoCommand, ...(isFacet && { ifStill: command.set }) }
    return { decision, undoRecord: isChanged ? record : null }
  }
  const undoRecord = undoRecordOfCreate(decision.result, revision)
  if (!isNetwork) return { decision, undoRecord }
  // If a name has been taken since the preview, the network is kept without its pool or region, and the row reports why.
  const refusal = [addPool(context, command), addRegion(context, command)].find(isFailure)
  return { decision: refusal ?? decision, undoRecord }
}

function runSourceStep(context: CommandContext, step: SourceStep, uid: string): StepOutcome {
  if (context.sourceId === null && step.type !== 'reservation.mark-cloud')
    return { decision: invalid('steps', step.type, 'needs a source'), undoRecord: null }
  const undo =
    step.type === 'source.remove'
      ? removeEntry(context, withOwnRevision(context, step, uid))
      : step.type === 'source.hand-over'
        ? handOverEntry(context, step)
        : markEntry(context, step)
  if (isFailure(undo)) return { decision: undo, undoRecord: null }
  return { decision: done(), undoRecord: undo && { revision: context.revision, ...undo } }
}

/**
 * An earlier step may have changed the network, by taking its gateway, by giving it the contents of a subnet, or by
 * editing its pool or region.
 */
function withOwnRevision<Step extends ImportCommand>(
  context: CommandContext,
  step: Step,
  uid: string,
): Step {
  if (step.type !== 'source.remove' && context.version < EDITED_EXPORT_VERSION) return step
  const guarded = guardedNetworkOf(context.space, step)
  if (guarded === null || guarded.network.revision <= guarded.ifRevision) return step
  return { ...step, ifRevision: revisionAsLeft(context, guarded.network, guarded.ifRevision, uid) }
}

function placeScope(context: CommandContext, step: ScopeStep): StepOutcome {
  const command =
    context.sourceId === null ? scopeCommandOf(context, step) : notForSources(step.type)
  if (isFailure(command)) return { decision: command, undoRecord: null }
  const decision = refuseUngrantedStep(context, command) ?? setDhcp(context, command)
  const made = { revision: context.revision, made: 'scope', id: command.networkId } as const
  return { decision, undoRecord: decision.ok ? made : null }
}

function addPool(context: CommandContext, { cidr, pool }: NetworkStep): Decision | null {
  if (pool === undefined) return null
  const command = { type: 'pool.create', cidr, ...pool } as const
  return refuseUngrantedStep(context, command) ?? createPool(context, command)
}

function addRegion(context: CommandContext, { vrf, cidr, region }: NetworkStep): Decision | null {
  if (region === undefined) return null
  if (vrf !== DEFAULT_VRF_NAME) return invalid('vrf', vrf, 'has no regions')
  const facts = { name: region.name, owner: region.owner, description: null, tags: [] }
  const command = { type: 'region.create', place: { cidr }, region: facts } as const
  const made = refuseUngrantedStep(context, command) ?? createRegion(context, command)
  if (!made.ok || made.result.type !== 'network') return made
  // A new region is active, and is its creator's unless it names an owner.
  const { id } = made.result.network
  return applyEdit(context, { type: 'region.update', id, ifRevision: null, set: region })
}

function withVlanClaim(context: CommandContext, step: PlainStep): PlainStep {
  if (step.type !== 'subnet.create' && step.type !== 'subnet.update') return step
  const vlanClaimId = vlanClaimIdOf(context, step)
  if (vlanClaimId === null) return step
  return step.type === 'subnet.create'
    ? { ...step, vlanClaimId }
    : { ...step, set: { ...step.set, vlanClaimId } }
}

function withVlanOfResize(context: CommandContext, step: SuccessionStep): SuccessionStep {
  if (step.type !== 'source.resize') return step
  const vlanClaimId = vlanClaimIdOf(context, step.edit)
  return vlanClaimId === null ? step : { ...step, edit: { set: { ...step.edit.set, vlanClaimId } } }
}

function vlanClaimIdOf(context: CommandContext, { vlan }: VlanLink): number | null {
  if (vlan === undefined) return null
  const pool = context.numbers.poolNamed(vlan.pool)
  if (pool?.kind !== 'vlan' || !sees(context, { poolId: pool.id })) return null
  return context.rows.numberClaim(pool.id, vlan.number)?.id ?? null
}

function applyCommand(context: CommandContext, command: PlainStep, uid: string): Decision {
  switch (command.type) {
    case 'address.keep':
      return keepMentioned(context, command, uid)
    case 'tag.create':
      return createTag(context, command)
    case 'vrf.create':
      return createVrf(context, command)
    case 'subnet.create':
      return (
        checkNetworkHolder(context, command) ??
        limitSize(context, command.type, () =>
          createSubnet(context, command, command.holdHours, command.holder),
        )
      )
    case 'custom-field.create':
      return createCustomField(context, command)
    case 'range.create':
      return createRange(context, command)
    case 'number-pool.create':
      return createNumberPool(context, command)
    case 'number.allocate':
      return allocateNumber(context, command)
    case 'zone.create':
      return createZone(context, command)
    case 'record.create':
      return createRecord(context, command)
    case 'record.delete':
      return deleteRecord(context, command)
    case 'allocation.create':
      return overDiscovered(context, command, importClaim)
    case 'allocation.release':
      return releaseForDhcp(context, command)
    case 'block.place':
      return overDiscovered(context, command, importBlock)
    case 'reservation.add':
      return overDiscovered(context, command, importReservation)
    case 'allocation.update':
      return checkHostNotServed(context, command) ?? applyEdit(context, command)
    default:
      return applyEdit(context, command)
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
      return {
        revision,
        made: result.allocation.heldUntilMs === null ? 'allocation' : 'hold',
        id: result.allocation.id,
      }
    case 'custom-field':
      return { revision, made: 'custom-field', id: result.field.id }
    case 'range':
      return { revision, made: 'range', id: result.range.id }
    case 'zone':
      return { revision, made: 'zone', id: result.zone.id }
    case 'record':
      return { revision, made: 'record', id: result.record.id }
    case 'reservation':
      return {
        revision,
        made: result.reservation.isKept ? 'kept' : 'reservation',
        id: result.reservation.id,
      }
    case 'number-pool':
      return { revision, made: 'number-pool', id: result.pool.id }
    case 'number':
      return { revision, made: 'number', poolId: result.pool.id, value: result.number.value }
    default:
      return null
  }
}
