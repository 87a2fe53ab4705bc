// Deletes a site, or a network with its contents, in one log entry.

import { assert, isFailure } from '../../../lib/index.js'
import { recordSiteChange } from '../../core/catalogue/site-changes.js'
import { endClaim } from '../../core/claims/allocation-changes.js'
import { releasedDetails } from '../../core/claims/allocation-details.js'
import { DELETED_WITH_NETWORK } from '../../core/claims/network-reservations.js'
import { Range } from '../../core/claims/range.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, done } from '../../core/decision.js'
import { warnOfReferencesLeft } from '../../core/references/reference-warnings.js'
import { imageOf } from '../../declarations/record.js'
import { dropNetwork, writeKeptLabels } from '../networks/networks.js'
import { NO_HOLDS } from '../networks/passing-holds.js'
import { endNumberClaim } from '../numbers/end-number-claim.js'
import { deleteNumberPool } from '../numbers/number-pools.js'
import { writeGrantCuts } from '../teams/grant-cuts.js'
import type { DeletionCommand } from './commands.js'
import { type PlannedNetwork, planDeletion, warnOfHostLabels } from './deletion-plan.js'
import { warnOfEndedLeases, withEndAsPromise } from './leases.js'

export function deleteWithContents(context: CommandContext, command: DeletionCommand): Decision {
  const plan = planDeletion(context, command)
  if (isFailure(plan)) return plan
  context.trial?.expectToChangeHosts(plan.networks)
  if (command.force) warnOfEndedLeases(context, plan.networks)
  writeGrantCuts(context, plan.grantCuts)
  writeKeptLabels(context, plan.labels)
  // A site consists of its networks and VLANs, so the request names them.
  for (const { claim, pool } of plan.vlans.own) endNumberClaim(context, claim, pool, 'named')
  for (const { name } of plan.vlans.pools) {
    const step = { type: 'number-pool.delete', name, ifRevision: null } as const
    const decision = deleteNumberPool(context, step)
    assert(decision.ok, 'an empty VLAN pool can be deleted')
  }
  // The console recognizes a deletion by its newest change, which must therefore be that of a network.
  for (const planned of plan.networks.toReversed()) {
    endContents(context, planned)
    dropNetwork(context, planned.node, NO_HOLDS)
  }
  if (plan.site === null) warnOfHostLabels(context, plan)
  else recordSiteChange(context, [plan.site.value], null)
  // This comes last, so that the settings of the deleted scopes and hosts cause no warning.
  for (const host of plan.networks.flatMap(({ allocations }) => allocations))
    warnOfReferencesLeft(context, host)
  return done()
}

/** The rows of holds stay as they are until the holds end, so an undo finds them again. */
function endContents(context: CommandContext, planned: PlannedNetwork): void {
  for (const before of planned.allocations) {
    const details = releasedDetails(withEndAsPromise(context, before).details, DELETED_WITH_NETWORK)
    endClaim(
      context,
      before,
      { ...before, details, status: 'released', heldUntilMs: null },
      'with-contents',
    )
  }
  for (const reservation of planned.reservations)
    endReservationAsCancelled(context, reservation, 'with-contents', DELETED_WITH_NETWORK)
  for (const range of planned.ranges) {
    context.rows.ranges.delete(range.id)
    context.space.ranges.delete(range.id)
    context.record('range.deleted', 'range', range.id, imageOf(Range, range), null)
  }
}
