// The rule of each command, and what a grant must allow for it.

import { memberCommands } from '../member-commands.js'
import { decideGenesis, switchEffects } from '../rules/cluster.js'
import type { Feature } from '../rules/feature.js'
import {
  addMember,
  forgetMember,
  keepMember,
  removeMember,
  updateMember,
} from '../rules/members.js'

export const cluster: Feature<typeof memberCommands> = {
  commands: memberCommands,
  rules: {
    genesis: [decideGenesis],
    'effects.switch': [switchEffects],
    'member.add': [addMember],
    'member.remove': [removeMember],
    'member.update': [updateMember],
    // Cancels a pending removal.
    'member.keep': [keepMember],
    'member.forget': [forgetMember],
  },
}
