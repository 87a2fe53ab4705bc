// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { allocateNumber, releaseNumber, updateNumber } from './allocate-numbers.js'
import { numberCommands } from './commands.js'
import { ofNumber } from './grants.js'
import { createNumberPool, deleteNumberPool, updateNumberPool } from './number-pools.js'

export const numbers: Feature<typeof numberCommands> = {
  commands: numberCommands,
  rules: {
    'number-pool.create': [createNumberPool],
    'number-pool.update': [updateNumberPool],
    'number-pool.delete': [deleteNumberPool],
    'number.allocate': [allocateNumber, 'allocate', ofNumber],
    'number.update': [updateNumber, 'allocate', ofNumber],
    'number.release': [releaseNumber, 'allocate', ofNumber],
  },
}
