// A transaction runs several commands (steps) of different types in one log entry, all or nothing.
// Each step may refer to an earlier step's result.

import { isFailure } from '../../lib/index.js'
import { refuseUngranted } from '../access/command-scopes.js'
import type { Command, TransactionCommand } from '../commands.js'
import {
  TRANSACTION_ROWS_MAX,
  TRANSACTION_STEPS_MAX,
  WHOLE_LISTS_VERSION,
} from '../transaction-steps.js'
import { createAllocation } from './allocation-creation.js'
import { releaseAllocation, renewAllocation, updateAllocation } from './allocations.js'
import { bulkLimits, decideSteps } from './atomic-steps.js'
import { allocateBlock, releaseBlock } from './blocks.js'
import type { CommandContext } from './command-context.js'
import { createCustomField, deleteCustomField, updateCustomField } from './custom-fields.js'
import { answer, type Decision } from './decision.js'
import { setDhcp, switchDhcpOff } from './dhcp-scopes.js'
import { createRecord, deleteRecord } from './dns-records.js'
import { releaseHolderStep } from './holder-release.js'
import { createNetwork } from './network-creation.js'
import { mergeNetworks, moveNetwork, resizeNetwork } from './network-reshaping.js'
import { deleteNetwork, updateNetwork } from './networks.js'
import { createNumberPool, deleteNumberPool, updateNumberPool } from './number-pools.js'
import { allocateNumber, releaseNumber, updateNumber } from './numbers.js'
import { createPool } from './pools.js'
import { createRange, deleteRange, openRun, updateRange } from './ranges.js'
import { addReservation, dropReservation, updateReservation } from './reservations.js'
import { restoreAllocation } from './restoring.js'
import { resolveStep, type StepCommand } from './step-references.js'
import { createSubnet, updateSubnet } from './subnets.js'
import { createTag, deleteTag, updateTag } from './tag-catalogue.js'
import { createVrf, deleteVrf, updateVrf } from './vrfs.js'
import { createZone, deleteZone, updateZone } from './zones.js'

const stepRules: {
  readonly [Type in StepCommand['type']]: (context: CommandContext, step: Command<Type>) => Decision
} = {
  'vrf.create': createVrf,
  'vrf.update': updateVrf,
  'vrf.delete': deleteVrf,
  'network.create': createNetwork,
  'network.update': updateNetwork,
  'network.resize': resizeNetwork,
  'network.merge': mergeNetworks,
  'network.move': moveNetwork,
  'network.delete': deleteNetwork,
  'subnet.create': createSubnet,
  'subnet.update': updateSubnet,
  'range.create': createRange,
  'range.update': updateRange,
  'range.delete': deleteRange,
  'range.open': openRun,
  'allocation.create': createAllocation,
  'allocation.release': releaseAllocation,
  'allocation.restore': restoreAllocation,
  'allocation.update': updateAllocation,
  'allocation.renew': renewAllocation,
  'holder.release': releaseHolderStep,
  'reservation.add': addReservation,
  'reservation.update': updateReservation,
  'reservation.drop': dropReservation,
  'pool.create': createPool,
  'block.allocate': allocateBlock,
  'block.release': releaseBlock,
  'number-pool.create': createNumberPool,
  'number-pool.update': updateNumberPool,
  'number-pool.delete': deleteNumberPool,
  'number.allocate': allocateNumber,
  'number.update': updateNumber,
  'number.release': releaseNumber,
  'tag.create': createTag,
  'tag.update': updateTag,
  'tag.delete': deleteTag,
  'custom-field.create': createCustomField,
  'custom-field.update': updateCustomField,
  'custom-field.delete': deleteCustomField,
  'zone.create': createZone,
  'zone.update': updateZone,
  'zone.delete': deleteZone,
  'record.create': createRecord,
  'record.delete': deleteRecord,
  'dhcp.set': setDhcp,
  'dhcp.off': switchDhcpOff,
}

const limits = { stepsMax: TRANSACTION_STEPS_MAX, rowsMax: TRANSACTION_ROWS_MAX }

export function decideTransaction(context: CommandContext, command: TransactionCommand): Decision {
  const decided = decideSteps(
    context,
    command.steps,
    (step, results) => {
      const resolved = resolveStep(step, results)
      return isFailure(resolved) ? resolved : decideStep(context, resolved.command)
    },
    context.version >= WHOLE_LISTS_VERSION ? limits : bulkLimits,
  )
  if (isFailure(decided)) return decided
  return answer({ type: 'transaction', results: decided.results })
}

function decideStep(context: CommandContext, step: StepCommand): Decision {
  // The cast is safe because the table's type pairs each step with its rule.
  const rule = stepRules[step.type] as (context: CommandContext, step: StepCommand) => Decision
  return refuseUngranted(context, step) ?? rule(context, step)
}
