// Maps each allocation command to its rule and, if a grant can allow it, to the level needed and its targets.

import { renewAllocation, updateAllocation } from '../../core/claims/allocation-changes.js'
import { createAllocation } from '../../core/claims/allocation-creation.js'
import { releaseShare } from '../../core/claims/shares.js'
import type { Feature } from '../../core/feature.js'
import { decideBulk } from './bulk.js'
import { allocationCommands } from './commands.js'
import { ofAllocation, ofMove, ofNewAllocation, ofRelinking, ofRestoration } from './grants.js'
import { repairAllocations } from './misplaced.js'
import { moveAllocation, relinkAllocation } from './moving.js'
import { restoreAllocation } from './restoring.js'

export const allocations: Feature<typeof allocationCommands> = {
  commands: allocationCommands,
  rules: {
    'allocation.create': [createAllocation, 'allocate', ofNewAllocation],
    'allocation.update': [updateAllocation, 'allocate', ofAllocation],
    'allocation.release': [releaseShare, 'allocate', ofAllocation],
    bulk: [decideBulk],
    'allocation.renew': [renewAllocation, 'allocate', ofAllocation],
    'allocation.restore': [restoreAllocation, 'allocate', ofRestoration],
    'allocation.move': [moveAllocation, 'allocate', ofMove],
    'allocation.relink': [relinkAllocation, 'allocate', ofRelinking],
    'allocations.repair': [repairAllocations],
  },
}
