// Import steps that change something that exists, and their undo, which is such a step too.

import { isFailure } from '../../../lib/index.js'
import { checkTtl } from '../../core/checks.js'
import {
  changeAllocation,
  liveAllocation,
  renewAllocation,
} from '../../core/claims/allocation-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, invalid, type Refused } from '../../core/decision.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import { servingNode } from '../../core/dhcp/served.js'
import { claimText } from '../../core/history/images.js'
import { isoTime } from '../../declarations/iso-time.js'
import { insideIdOf } from './import-claims.js'
import { type ClaimEditStep, type EditStep, editTypes } from './steps.js'

export function applyEdit(context: CommandContext, step: EditStep): Decision {
  if (step.type === 'allocation.update') return editAllocation(context, step)
  if (!editTypes.includes(step.type))
    return invalid('steps', String(step.type), 'is no step of an import')
  const expiresMs = step.type === 'reservation.update' ? step.set.expiresMs : null
  return checkExpiry(context, expiresMs) ?? context.commands[step.type].rule(context, step)
}

/** An import changes no served host's settings. Its preview leaves them out, but may be older than the scope. */
export function checkHostNotServed(context: CommandContext, step: ClaimEditStep): Refused | null {
  if (step.set.dhcpSettings === undefined && step.set.otherMacs === undefined) return null
  const host = context.rows.allocation(step.id)
  return host?.details?.mac && servingNode(context.space.node(host.networkId)) !== null
    ? invalid(
        'ip',
        claimText(host),
        'is served by DHCP, so an import leaves its settings and further MACs alone',
      )
    : null
}

function editAllocation(context: CommandContext, step: ClaimEditStep): Decision {
  const { id, expiresMs, natInside } = step
  const old = liveAllocation(context, step)
  if (isFailure(old)) return old
  if (expiresMs !== undefined && isDhcpLease(old))
    return invalid('expires_at', claimText(old), 'is that of a DHCP lease')
  let { set } = step
  if (natInside !== undefined) {
    const insideId = insideIdOf(context, natInside)
    if (insideId === null) return invalid('nat_inside', natInside.ip, 'is no address')
    set = { ...set, customFields: { ...set.customFields, nat_inside: insideId } }
  }
  const decision =
    checkExpiry(context, expiresMs) ??
    changeAllocation(context, old, set, step.correctsMac && { correctsMac: true })
  if (!decision.ok || expiresMs === undefined) return decision
  const ttlMs = expiresMs && expiresMs - context.timeMs
  return renewAllocation(context, { type: 'allocation.renew', id, ifRevision: null, ttlMs })
}

/** Neither an old preview nor a late undo may end what is in use, by a time that has passed meanwhile. */
function checkExpiry({ timeMs }: CommandContext, expiresMs: number | null = null): Refused | null {
  if (expiresMs === null) return null
  return expiresMs > timeMs
    ? checkTtl(expiresMs - timeMs, timeMs)
    : invalid('expires_at', isoTime(Math.max(0, expiresMs)), 'is over by now')
}
