// The step that gives a network of a source another prefix length, and its undo.

import { isFailure } from '../../../../lib/index.js'
import { refuseUngranted } from '../../../core/access/command-scopes.js'
import { checkRevision } from '../../../core/checks.js'
import type { CommandContext } from '../../../core/command-context.js'
import { type Decision, invalid, type Refused } from '../../../core/decision.js'
import type { Network } from '../../../core/entities.js'
import type { LastIds } from '../../../core/taken.js'
import { formatCidr, parseCidr } from '../../../space/address/cidr-text.js'
import type { NetworkNode } from '../../../space/networks/network-node.js'
import type { CarryRequest } from '../../networks/carry/zones-and-grants.js'
import { resizeNetwork } from '../../networks/network-reshaping.js'
import { bringBack } from '../../restoring/bring-back.js'
import { checkOwned, liveEntry } from '../../sources/entries.js'
import { refuseUngrantedEdit } from '../../sources/grants.js'
import { returnAdopted } from '../adopted-contents.js'
import { revisionAsLeft } from '../give-back.js'
import { applyEdit } from '../import-edits.js'
import { undoCommandFor } from '../previous-values.js'
import type { UndoRecord } from '../steps.js'
import type { ResizeStep, ResizeUndo } from './steps.js'

/** Call it tentatively. */
export function resizeOwnNetwork(context: CommandContext, step: ResizeStep): ResizeUndo | Refused {
  const reference = { kind: 'network', id: step.id } as const
  const entry = refuseUngrantedEdit(context, reference) ?? liveEntry(context, reference)
  if (isFailure(entry)) return entry
  const refused = checkOwned(context, entry)
  if (refused !== null) return refused
  const network = entry.row as Network
  // A network that shrinks may lose its gateway without any edit.
  const back = undoCommandFor(context, editOf(step, { gateway: null, ...step.edit.set }))
  const zones = new Set(context.state.zones.all())
  const decision = resizeAndEdit(context, network, step, {}, null)
  if (!decision.ok) return decision
  const set = back?.type === 'subnet.update' ? back.set : {}
  const hasCarriedZones = context.state.zones.all().some(zone => !zones.has(zone))
  return {
    resized: { ...step, cidr: formatCidr(network), edit: { set } },
    ...(hasCarriedZones && { hasCarriedZones }),
  }
}

/** Call it tentatively. A network that has been deleted since needs no undo. */
export function undoResize(
  context: CommandContext,
  { resized, hasCarriedZones, revision, took }: ResizeUndo & UndoRecord,
  uid: string,
): Refused | null {
  const network = context.space.node(resized.id)?.network
  if (network === undefined) return null
  const edit =
    refuseUngrantedEdit(context, { kind: 'network', id: network.id }) ??
    checkRevision(revisionAsLeft(context, network, revision, uid), network.revision) ??
    bringBack(context, 'step', editOf(resized), { revision })
  if (isFailure(edit)) return edit
  const carried: CarryRequest = { carry: hasCarriedZones ? ['zones'] : [], leavesZones: true }
  const lastIds = took?.find(taken => taken.kind === 'contents') ?? null
  // The network stays with its source, as in the step itself.
  context.sourceId = network.sourceId ?? null
  context.isReverting = true
  try {
    const decision = resizeAndEdit(context, network, { ...resized, edit }, carried, lastIds)
    return decision.ok ? null : decision
  } finally {
    context.sourceId = null
    context.isReverting = false
  }
}

/**
 * The edit is made while the network has the larger of its two sizes, in which both gateways lie.
 * @param lastIds those of the enlargement that this undoes, if it adopted anything
 */
function resizeAndEdit(
  context: CommandContext,
  network: Network,
  step: ResizeStep,
  carried: CarryRequest,
  lastIds: LastIds | null,
): Decision {
  const cidr = parseCidr(step.cidr)
  if (isFailure(cidr)) return invalid('cidr', step.cidr, cidr.reason)
  const target = { id: step.id, ifRevision: null }
  const resize = (): Decision => {
    const command = { type: 'network.resize', ...target, cidr: step.cidr, ...carried } as const
    const run = () => refuseUngranted(context, command) ?? resizeNetwork(context, command)
    if (lastIds === null) return run()
    const node = context.space.node(step.id) as NetworkNode
    return returnAdopted(context, node, { former: cidr, lastIds }, run)
  }
  const edit = (): Decision =>
    refuseUngranted(context, editOf(step)) ?? applyEdit(context, editOf(step))
  const [first, second] = cidr.prefixLength < network.prefixLength ? [resize, edit] : [edit, resize]
  const decision = first()
  return decision.ok ? second() : decision
}

function editOf({ id, edit }: ResizeStep, set: ResizeStep['edit']['set'] = edit.set) {
  return { type: 'subnet.update', id, ifRevision: null, set } as const
}
