// The rule of each command, and what a grant must allow for it.

import type { Feature } from '../../core/feature.js'
import { accessCommands } from './commands.js'
import { createGrant, deleteGrant } from './grants.js'
import { createTeam, deleteTeam, updateTeam } from './teams.js'

export const teams: Feature<typeof accessCommands> = {
  commands: accessCommands,
  rules: {
    'team.create': [createTeam],
    'team.update': [updateTeam],
    'team.delete': [deleteTeam],
    'grant.create': [createGrant],
    'grant.delete': [deleteGrant],
  },
}
