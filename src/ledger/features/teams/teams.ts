// Creates, changes and deletes teams.

import { because, isFailure } from '../../../lib/index.js'
import { Team } from '../../core/access/entities.js'
import type { User } from '../../core/access/identity.js'
import { checkLine, checkName, checkRevision, checkText } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { changesNothing } from '../../core/no-change.js'
import { imageOf } from '../../declarations/record.js'
import { GROUPS_MAX, TEAMS_MAX } from './commands.js'

/** Also the limit of a group's name, which may be a distinguished name of LDAP. */
const TEXT_CHARACTERS_MAX = 1000

type TeamFields = Omit<Command<'team.create'>, 'type'>

export function createTeam(context: CommandContext, command: Command<'team.create'>): Decision {
  const { identities, timeMs, revision } = context
  const fields = withoutRepeats(command)
  const refused = checkTeam(context, fields, null)
  if (refused !== null) return refused
  if (identities.access.teamCount >= TEAMS_MAX)
    return refuse({ code: 'too-many-teams', max: TEAMS_MAX })
  const id = context.rows.nextId('team')
  const team = { id, ...fields, createdMs: timeMs, updatedMs: timeMs, revision }
  identities.access.saveTeam(team)
  context.record('team.created', 'team', id, null, imageOf(Team, team))
  return answer({ type: 'team', team })
}

export function updateTeam(context: CommandContext, command: Command<'team.update'>): Decision {
  const { id, set } = command
  const old = context.identities.team(id)
  if (old === null) return refuse({ code: 'team-not-found', id })
  const fields = withoutRepeats({ ...old, ...set })
  const refused = checkRevision(command.ifRevision, old.revision) ?? checkTeam(context, fields, id)
  if (refused !== null) return refused
  const isSame = changesNothing(context, old, { ...old, ...fields })
  return answer({ type: 'team', team: isSame ? old : changeTeam(context, old, fields) })
}

function teamToDelete(
  context: CommandContext,
  { id, ifRevision }: Command<'team.delete'>,
): Team | Refused {
  const team = context.identities.team(id)
  if (team === null) return refuse({ code: 'team-not-found', id })
  return checkRevision(ifRevision, team.revision) ?? team
}

export function deleteTeam(context: CommandContext, command: Command<'team.delete'>): Decision {
  const { id } = command
  const old = teamToDelete(context, command)
  if (isFailure(old)) return old
  const { access } = context.identities
  if (context.isUndo && access.grantsTo({ userId: null, teamId: id }).length > 0)
    return refuse({ code: 'granted-since', container: old.name })
  access.deleteTeam(id)
  context.record('team.deleted', 'team', id, imageOf(Team, old), null)
  return done()
}

/** For a user who is about to be deleted. */
export function leaveTeams(context: CommandContext, user: User): void {
  for (const team of context.identities.teamsOf(user.id)) {
    const userIds = team.userIds.filter(id => id !== user.id)
    if (userIds.length < team.userIds.length) changeTeam(context, team, { userIds })
  }
}

export function checkGroups(groups: readonly string[]): Refused | null {
  if (groups.length > GROUPS_MAX)
    return invalid('groups', groups.length, because('count-max', { max: GROUPS_MAX }))
  return groups.map(group => checkLine('groups', group, TEXT_CHARACTERS_MAX)).find(Boolean) ?? null
}

function changeTeam(context: CommandContext, old: Team, set: Partial<TeamFields>): Team {
  const team = { ...old, ...set, updatedMs: context.timeMs, revision: context.revision }
  context.identities.access.saveTeam(team)
  context.record('team.updated', 'team', team.id, imageOf(Team, old), imageOf(Team, team))
  return team
}

function withoutRepeats({ name, description, userIds, groups }: TeamFields): TeamFields {
  const ascending = [...new Set(userIds)].sort((a, b) => a - b)
  return { name, description, userIds: ascending, groups: [...new Set(groups)] }
}

/** @param ownId the team being updated, which may keep its name; null for a new team */
function checkTeam(
  { identities }: CommandContext,
  { name, description, userIds, groups }: TeamFields,
  ownId: number | null,
): Refused | null {
  // A path takes a team's id or its name.
  if (/^team-\d+$/.test(name)) return invalid('name', name, 'must not look like an id')
  const existing = identities.teamNamed(name)
  if (existing !== null && existing.id !== ownId)
    return refuse({ code: 'team-exists', name, id: existing.id })
  const missing = userIds.find(id => identities.user(id) === null)
  if (missing !== undefined) return refuse({ code: 'user-not-found', id: missing })
  return (
    checkName('name', name) ??
    checkText('description', description ?? '', TEXT_CHARACTERS_MAX) ??
    checkGroups(groups)
  )
}
