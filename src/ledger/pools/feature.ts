// The rule of each command, and what a grant must allow for it.

import { ofSubnetOrPool } from '../access/touch-networks.js'
import { poolCommands } from '../pool-commands.js'
import { allocateBlock, releaseBlock } from '../rules/blocks.js'
import type { Feature } from '../rules/feature.js'
import { createPool, deletePool, updatePool } from '../rules/pools.js'
import { ofBlock, ofNewBlock, ofPool } from './grants.js'

export const pools: Feature<typeof poolCommands> = {
  commands: poolCommands,
  rules: {
    'pool.create': [createPool, 'manage', ofSubnetOrPool],
    'pool.update': [updatePool, 'manage', ofPool],
    'pool.delete': [deletePool, 'manage', ofPool],
    'block.allocate': [allocateBlock, 'allocate', ofNewBlock],
    'block.release': [releaseBlock, 'allocate', ofBlock],
  },
}
