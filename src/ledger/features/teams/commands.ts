// Commands for teams and grants.

import { grantTerms } from '../../core/access/entities.js'
import { command } from '../../declarations/command.js'
import { REVERSAL_VERSION } from '../../declarations/command-versions.js'
import { count, maybe, number, numbers, text, texts } from '../../declarations/field.js'
import { changes } from '../../declarations/record.js'

/** Deleting a user changes each of their teams, and history must have room for that in one entry. */
export const TEAMS_MAX = 2000
export const GRANTS_MAX = 50_000
/** The most groups of one team, or of one user. */
export const GROUPS_MAX = 1000
export const SCOPES_OF_TOKEN_MAX = 32

const target = { id: count, ifRevision: maybe(number) }
const teamFields = { name: text, description: maybe(text), userIds: numbers, groups: texts }

export const accessCommands = {
  'team.create': command(230, 11, 'admin', teamFields),
  'team.update': command(231, 11, 'admin', { ...target, set: changes(teamFields) }).asStep(
    REVERSAL_VERSION,
  ),
  /** Also deletes the team's grants. */
  'team.delete': command(232, 11, 'admin', target).asStep(REVERSAL_VERSION),
  'grant.create': command(233, 11, 'admin', grantTerms).asStep(17),
  'grant.delete': command(234, 11, 'admin', { id: count }).asStep(17),
}
