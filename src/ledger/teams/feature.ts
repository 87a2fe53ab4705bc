// The rule of each command, and what a grant must allow for it.

import { accessCommands } from '../access/commands.js'
import type { Feature } from '../rules/feature.js'
import { createGrant, deleteGrant } from '../rules/grants.js'
import { createTeam, deleteTeam, updateTeam } from '../rules/teams.js'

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
