// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { ofSubnetOrPool } from '../networks/grants.js'
import { allocateBlock, releaseBlock } from './blocks.js'
import { poolCommands } from './commands.js'
import { ofBlock, ofNewBlock, ofPool } from './grants.js'
import { createPool, deletePool, updatePool } from './pools.js'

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
