// Retires a region (a 10.X.Y.0/24 network) by deleting its network. Its contents are released only with `cascade`.

import { isFailure } from '../../../lib/index.js'
import { checkRevision } from '../../core/checks.js'
import { endAllocation } from '../../core/claims/allocation-changes.js'
import { checkReason, releasedDetails } from '../../core/claims/allocation-details.js'
import { isKept } from '../../core/claims/import-reservations.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, type Refused } from '../../core/decision.js'
import { checkNoClients } from '../../core/dhcp/dhcp-guards.js'
import type { Allocation } from '../../core/entities.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { hostsIn, nodeAndDescendants } from '../../space/networks/region-figures.js'
import { checkChildrenMayRise } from '../networks/holder-clashes.js'
import { planLabelsAfterDeletion } from '../networks/kept-labels.js'
import {
  dropNetwork,
  heldReservationCount,
  holdsLeaving,
  networkInUse,
  writeKeptLabels,
} from '../networks/networks.js'
import { NO_HOLDS } from '../networks/passing-holds.js'
import { deleteRange } from '../ranges/ranges.js'
import { planGrantCuts, writeGrantCuts } from '../teams/grant-cuts.js'
import { findRegion } from './regions.js'

/**
 * Networks inside the region move up one level in the tree, keeping their reservations and blocks.
 * A region has only 256 addresses, so its hosts, reservations and ranges fit within a command's row limit.
 */
export function retireRegion(context: CommandContext, command: Command<'region.retire'>): Decision {
  const { id, reason, cascade } = command
  const found = findRegion(context, id)
  if (isFailure(found)) return found
  const { node, network } = found
  const refused =
    checkRevision(command.ifRevision, network.revision) ??
    (reason === null ? null : checkReason(reason)) ??
    checkUnused(context, node, cascade) ??
    checkNoClients(context, node) ??
    checkChildrenMayRise(node)
  const cuts = refused ?? planGrantCuts(context, { nodes: [node] })
  if (isFailure(cuts)) return cuts
  const holds = cascade ? NO_HOLDS : holdsLeaving(context, node)
  if (isFailure(holds)) return holds
  const labels = planLabelsAfterDeletion(context, new Set([node]))
  if (isFailure(labels)) return labels
  writeGrantCuts(context, cuts)
  writeKeptLabels(context, labels)
  const hosts = hostsOf(context, node)
  for (const host of hosts) {
    const details = reason === null ? host.details : releasedDetails(host.details, reason)
    endAllocation(context, host, 'with-contents', details)
  }
  for (const reservation of reservationsOf(context, node)) {
    endReservationAsCancelled(
      context,
      reservation,
      cascade ? 'with-contents' : 'with-network',
      reason,
    )
  }
  for (const range of node.ranges?.overlapping(node.range) ?? [])
    deleteRange(context, { type: 'range.delete', id: range.id, ifRevision: null })
  dropNetwork(context, node, holds)
  return answer({ type: 'region-retired', hosts: hosts.length })
}

/** Allocated blocks (CIDRs) always prevent retirement, since `cascade` does not release them. */
function checkUnused(context: CommandContext, node: NetworkNode, cascade: boolean): Refused | null {
  const { id } = node.network
  if (cascade) return node.liveBlocks === 0 ? null : networkInUse(context, id, node.liveBlocks, 0)
  const allocations = hostsIn(node) + node.liveBlocks
  const reservations = heldReservationCount(context, node)
  const ranges = node.ranges?.count ?? 0
  return allocations + reservations + ranges === 0
    ? null
    : networkInUse(context, id, allocations, reservations, ranges)
}

/** In address order, network by network. */
function hostsOf({ rows }: CommandContext, region: NetworkNode): Allocation[] {
  return [...nodeAndDescendants(region)].flatMap(({ network, range, size }) =>
    rows
      .claimsIn(network.id, range.first, range.last, Number(size))
      .filter(claim => claim.status === 'allocated' && claim.kind !== 'block'),
  )
}

function reservationsOf({ rows }: CommandContext, { network, range }: NetworkNode) {
  return rows
    .reservationsIn(network.id, range.first, range.last, COMMAND_ROWS_MAX)
    .filter(one => !isKept(one))
}
