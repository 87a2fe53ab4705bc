// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { rangeCommands } from './commands.js'
import { ofNewRange, ofRange, ofRunOpening } from './grants.js'
import { createRange, deleteRange, openRun, updateRange } from './ranges.js'

export const ranges: Feature<typeof rangeCommands> = {
  commands: rangeCommands,
  rules: {
    'range.create': [createRange, 'manage', ofNewRange],
    'range.update': [updateRange, 'manage', ofRange],
    'range.delete': [deleteRange, 'manage', ofRange],
    'range.open': [openRun, 'manage', ofRunOpening],
  },
}
