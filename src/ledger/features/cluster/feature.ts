// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { confirmData, decideGenesis, switchEffects } from './cluster.js'
import { memberCommands } from './commands.js'
import {
  createInvitations,
  endInvitations,
  revokeInvitation,
  useInvitation,
} from './invitation-rules.js'
import { noteBackup } from './last-backup.js'
import {
  addMember,
  forgetMember,
  keepMember,
  removeMember,
  setVoting,
  updateMember,
} from './members.js'

export const cluster: Feature<typeof memberCommands> = {
  commands: memberCommands,
  rules: {
    genesis: [decideGenesis],
    'effects.switch': [switchEffects],
    'data.confirm': [confirmData],
    'member.add': [addMember],
    'member.remove': [removeMember],
    'member.update': [updateMember],
    // Cancels a pending removal.
    'member.keep': [keepMember],
    'member.set-voting': [setVoting],
    'member.forget': [forgetMember],
    'invitation.create': [createInvitations],
    'invitation.use': [useInvitation],
    'invitation.revoke': [revokeInvitation],
    'invitation.end': [endInvitations],
    'backup.note': [noteBackup],
  },
}
