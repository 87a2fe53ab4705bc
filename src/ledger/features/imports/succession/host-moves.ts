// The step that gives a host of a source another address, or its former address back.

import { isFailure } from '../../../../lib/index.js'
import { refuseUngranted } from '../../../core/access/command-scopes.js'
import { readAddress } from '../../../core/checks.js'
import { marksOf } from '../../../core/claims/source-marks.js'
import type { CommandContext } from '../../../core/command-context.js'
import { type Decision, invalid, type Refused, refuse } from '../../../core/decision.js'
import type { Allocation } from '../../../core/entities.js'
import { moveHost } from '../../allocations/moving.js'
import { restoreAllocation } from '../../allocations/restoring.js'
import { checkOwned, writeMarks } from '../../sources/entries.js'
import { refuseUngrantedEdit } from '../../sources/grants.js'
import { refuseUngrantedStep } from '../grants.js'
import { applyEdit, checkHostNotServed } from '../import-edits.js'
import { clearPlace } from './clearing.js'
import { leavePlaceholder } from './placeholders.js'
import type { MoveStep } from './steps.js'

/** Call it tentatively. @returns the host at its new address */
export function moveOwnHost(context: CommandContext, step: MoveStep): Decision {
  const { id, vrf, ip } = step
  const address = readAddress('ip', ip)
  if (isFailure(address)) return address
  const old = refuseUngrantedEdit(context, { kind: 'allocation', id }) ?? hostToMove(context, id)
  if (isFailure(old)) return old
  const { family, value } = address
  const isSamePlace = context.vrfs.named(vrf)?.id === old.vrfId && old.first === value
  if (isSamePlace && old.status === 'allocated') return invalid('ip', ip, 'is its address already')
  const place = { vrf, family, first: value, last: value, successor: old }
  const arrived = isSamePlace
    ? restore(context, old)
    : (clearPlace(context, place, step) ?? move(context, old, step))
  if (!arrived.ok || arrived.result.type !== 'allocation' || step.edit === undefined) return arrived
  const target = { id: arrived.result.allocation.id, ifRevision: null }
  const edit = { ...step.edit, type: 'allocation.update', ...target } as const
  return (
    refuseUngrantedStep(context, edit) ??
    checkHostNotServed(context, edit) ??
    applyEdit(context, edit)
  )
}

function hostToMove(context: CommandContext, id: number): Allocation | Refused {
  const row = context.rows.allocation(id)
  if (row === null) return refuse({ code: 'allocation-not-found', id })
  const refused = checkOwned(context, { kind: 'allocation', row })
  if (refused !== null) return refused
  const { status, details } = row
  const hasSuccessor = details?.movedTo !== undefined && isLive(context, details.movedTo.id)
  return status !== 'allocated' && hasSuccessor
    ? refuse({ code: 'allocation-ended', id, status })
    : row
}

function isLive({ rows }: CommandContext, id: number): boolean {
  return rows.allocation(id)?.status === 'allocated'
}

function restore(context: CommandContext, { id, heldUntilMs }: Allocation): Decision {
  const command = { type: 'allocation.restore', id, ifRevision: null } as const
  const decision = refuseUngranted(context, command) ?? restoreAllocation(context, command)
  if (!decision.ok || decision.result.type !== 'allocation') return decision
  if (heldUntilMs !== null) context.taken?.push({ kind: 'own-hold', id })
  const row = decision.result.allocation
  const { missingSinceMs, ...listed } = marksOf(row)
  if (missingSinceMs !== undefined) writeMarks(context, { kind: 'allocation', row }, listed)
  return decision
}

function move(context: CommandContext, old: Allocation, step: MoveStep): Decision {
  const { id, vrf, ip, keepsPlace } = step
  const target = { ip, vrf, networkId: null, rangeId: null }
  const command = { type: 'allocation.move', id, ifRevision: null, ...target } as const
  const isLeaving = old.status === 'allocated'
  // The move's own grant check assumes that the old address becomes free, and so adds nothing to the caller's total.
  const addsAddress = keepsPlace || !isLeaving
  const decision =
    refuseUngranted(context, command) ??
    (addsAddress
      ? refuseUngrantedStep(context, { type: 'allocation.create', vrf, place: { ip } })
      : null) ??
    moveHost(context, old, command, { skipsHold: keepsPlace, mayTakeGateway: true })
  if (!decision.ok) return decision
  context.taken?.push({ kind: isLeaving ? 'moved-host' : 'replaced-host', id })
  const left = isLeaving && keepsPlace ? context.rows.allocation(id) : null
  if (left !== null) leavePlaceholder(context, left)
  return decision
}
