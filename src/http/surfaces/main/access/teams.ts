// /api/v1/teams: users, and groups at the identity provider, who get their grants together.
import { type Static, Type } from '@sinclair/typebox'
import { GROUPS_MAX, type Team, USERS_MAX } from '../../../../ledger/index.js'
import { omitUndefined } from '../../../../lib/index.js'
import { expectResult } from '../../../../service/index.js'
import { answerWithEtag, conditionalGetAnswer } from '../../../answer/etag-answers.js'
import {
  description,
  listOf,
  noExtraFields,
  poolName,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { type CommandResult, submitOrReplay } from '../../../commands/submit.js'
import { answerList, inMemoryList, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, notFound, parseId } from '../../../request/ids.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { accessRoute, nameSchema, requireUser, usernameOf } from './access-scopes.js'

const common = { ...accessRoute, permission: 'admin' } as const
const PATH = '/api/v1/teams'

const users = Type.Array(nameSchema, { maxItems: USERS_MAX, description: 'Their names.' })
const groups = Type.Array(Type.String(), {
  maxItems: GROUPS_MAX,
  description:
    'Groups at the identity provider, spelled as it sends them. Their users are in the team too.',
})
const name = { ...poolName, examples: ['servers'] }
const otherFields = Type.Partial(Type.Object({ description, users, groups })).properties
const NewTeam = Type.Object({ name, ...otherFields }, { title: 'NewTeam', ...noExtraFields })
const TeamPatch = Type.Object(
  { name: Type.Optional(name), ...otherFields },
  { title: 'TeamPatch', ...noExtraFields },
)

const TeamView = view<Team, Call>('Team', {
  id: [Type.String({ examples: ['team-1'] }), ({ id }) => formatId.other('team', id)],
  name: [Type.String(), team => team.name],
  description: [stringOrNull, team => team.description],
  users: [users, ({ userIds }, call) => userIds.map(id => usernameOf(call, id))],
  groups: [groups, team => team.groups],
  created_at: timestampField(team => team.createdMs),
  updated_at: timestampField(team => team.updatedMs),
  revision: [Type.Integer({ description: 'For `If-Match`.' }), team => team.revision],
})

const listTeams = defineRoute({
  ...common,
  method: 'GET',
  paths: [PATH],
  id: 'listTeams',
  summary: 'List teams',
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'Teams.', schema: listOf(TeamView.schema) } },
  handle: (call, { query }) => {
    const teams = call.view.reads.identities().teams()
    return answerList(
      call,
      query,
      inMemoryList(teams, team => TeamView.toJson(team, call)),
    )
  },
})

const createTeam = defineRoute({
  ...common,
  method: 'POST',
  paths: [PATH],
  id: 'createTeam',
  summary: 'Create a team',
  body: NewTeam,
  example: { name: 'servers', groups: ['server-admins'] },
  answers: { 201: { description: 'The new team.', schema: TeamView.schema } },
  handle: async (call, { body }) => {
    const empty = { name: body.name, description: null, userIds: [], groups: [] }
    const plan = () => ({ type: 'team.create', ...empty, ...fieldsOf(call, body) }) as const
    return teamAnswer(call, await submitOrReplay(call, plan, body), 201)
  },
})

const readTeam = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/:id`],
  id: 'readTeam',
  summary: 'Read a team, by id or name',
  exampleId: 'team-1',
  reads: true,
  answers: { 200: { description: 'The team.', schema: TeamView.schema } },
  handle: call => {
    const team = requireTeam(call, call.param('id'))
    return conditionalGetAnswer(call, team, TeamView.toObject(team, call))
  },
})

const updateTeam = defineRoute({
  ...common,
  method: 'PATCH',
  paths: [`${PATH}/:id`],
  id: 'updateTeam',
  summary: 'Change a team',
  description: 'Omitted fields are unchanged. `users` and `groups` replace the whole list.',
  conditional: true,
  body: TeamPatch,
  example: { description: 'Runs the servers' },
  answers: { 200: { description: 'The updated team.', schema: TeamView.schema } },
  handle: async (call, { body }) => {
    const plan = () =>
      ({ type: 'team.update', ...target(call), set: fieldsOf(call, body) }) as const
    return teamAnswer(call, await submitOrReplay(call, plan, body), 200)
  },
})

const deleteTeam = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/:id`],
  id: 'deleteTeam',
  summary: 'Delete a team and its grants',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const plan = () => ({ type: 'team.delete', ...target(call) }) as const
    const { headers } = await submitOrReplay(call, plan, null)
    return { status: 204, body: null, headers }
  },
})

/** @throws ApiError 404 */
export function requireTeam(call: Call, idOrName: string): Team {
  const identities = call.view.reads.identities()
  const id = parseId('Team', idOrName)
  const team = id === null ? identities.teamNamed(idOrName) : identities.team(id)
  return team ?? notFound('Team', idOrName)
}

function target(call: Call) {
  return { id: requireTeam(call, call.param('id')).id, ifRevision: ifMatchRevision(call) }
}

function fieldsOf(call: Call, { name, description, users, groups }: Static<typeof TeamPatch>) {
  const userIds = users?.map(username => requireUser(call, username, 'users').id)
  return omitUndefined({ name, description, userIds, groups })
}

function teamAnswer(call: Call, submitted: CommandResult, status: 200 | 201): Answer {
  const { team } = expectResult(submitted.result, 'team')
  if (status === 201)
    submitted.headers.push('Location', `${PATH}/${formatId.other('team', team.id)}`)
  return answerWithEtag(submitted, team, TeamView.toObject(team, call), status)
}

export const teamRoutes: readonly Route[] = [
  listTeams,
  createTeam,
  readTeam,
  updateTeam,
  deleteTeam,
]
