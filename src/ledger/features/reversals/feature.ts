// The rule of each command, and what a grant must allow for it.
import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import type { Command } from '../../core/commands.js'
import { refuse } from '../../core/decision.js'
import type { Feature } from '../../core/feature.js'
import { ofWholeNetwork } from '../networks/grants.js'
import { reversalCommands } from './commands.js'
import { undoCreation } from './creations.js'
import { undoMerge } from './merges.js'

export const reversals: Feature<typeof reversalCommands> = {
  commands: reversalCommands,
  rules: {
    'creation.undo': [undoCreation, 'manage', ofCreated],
    'merge.undo': [undoMerge, 'manage', ofWholeNetwork],
  },
}

/** No grant allows the deletion of a number pool or a VRF. */
function ofCreated(context: GrantCheckContext, command: Command<'creation.undo'>): Touches {
  return command.kind === 'network' || command.kind === 'pool'
    ? ofWholeNetwork(context, command)
    : refuse({ code: 'not-permitted', permission: 'update', userId: context.rights.userId })
}
