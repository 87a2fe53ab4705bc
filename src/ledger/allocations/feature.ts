// The rule of each command, and what a grant must allow for it.

import { createAllocation } from '../rules/allocation-creation.js'
import { releaseAllocation, renewAllocation, updateAllocation } from '../rules/allocations.js'
import { decideBulk } from '../rules/bulk.js'
import type { Feature } from '../rules/feature.js'
import { repairAllocations } from '../rules/misplaced.js'
import { restoreAllocation } from '../rules/restoring.js'
import { allocationCommands } from './commands.js'
import { ofAllocation, ofNewAllocation, ofRestoration } from './grants.js'

export const allocations: Feature<typeof allocationCommands> = {
  commands: allocationCommands,
  rules: {
    'allocation.create': [createAllocation, 'allocate', ofNewAllocation],
    'allocation.update': [updateAllocation, 'allocate', ofAllocation],
    'allocation.release': [releaseAllocation, 'allocate', ofAllocation],
    bulk: [decideBulk],
    'allocation.renew': [renewAllocation, 'allocate', ofAllocation],
    'allocation.restore': [restoreAllocation, 'allocate', ofRestoration],
    'allocations.repair': [repairAllocations],
  },
}
