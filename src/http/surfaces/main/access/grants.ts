// /api/v1/grants gives a user or a team a level in a scope, and /api/v1/access says what follows for one user.
import { Type } from '@sinclair/typebox'
import {
  type Allowance,
  cidrOfScope,
  type Grant,
  highestLevel,
  placeCovers,
  placeOfScope,
  roles,
  type Scope,
} from '../../../../ledger/index.js'
import { expectResult, visitInSlices } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { enumSchemaOf, listOf, noExtraFields, prefixLength } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit, submitOrReplay } from '../../../commands/submit.js'
import { answerList, inMemoryList, pageParameters } from '../../../lists/lists.js'
import { searchableText, searchParameter, searchWords } from '../../../lists/text-search.js'
import { countParameter, withTotal } from '../../../lists/total-count.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'
import {
  accessRoute,
  GrantView,
  grantFields,
  levelOrNull,
  levelSchema,
  nameSchema,
  requireScope,
  requireUser,
  ScopeBody,
  scopeFields,
  scopeOfQuery,
  selfOrAsAdmin,
} from './access-scopes.js'
import { requireTeam } from './teams.js'

const common = { ...accessRoute, permission: 'admin' } as const
const PATH = '/api/v1/grants'
const OPEN_WARNING =
  'Grants limit nobody while auth.core is open: anybody can read and change everything without a token. Set auth.core to required.'

const NewGrant = Type.Object(
  {
    user: Type.Optional({ ...nameSchema, nullable: true, description: 'Either this or `team`.' }),
    team: Type.Optional({ ...nameSchema, nullable: true }),
    scope: ScopeBody,
    level: levelSchema,
    own_only: Type.Optional(
      Type.Boolean({ description: 'Allows changes only to what the same user created.' }),
    ),
    addresses_max: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: Number.MAX_SAFE_INTEGER,
        nullable: true,
        description: 'The most addresses that one user may have in the scope.',
      }),
    ),
    prefix_length_min: Type.Optional({
      ...prefixLength,
      nullable: true,
      description: 'The largest block, run or network of one request.',
    }),
  },
  { title: 'NewGrant', ...noExtraFields },
)

const CreatedGrant = view<Grant, Call>('MadeGrant', {
  ...grantFields,
  warning: [
    Type.Optional(Type.String({ description: 'Says why the grant limits nobody.' })),
    (_, { app }) => (app.options.auth === 'open' ? OPEN_WARNING : undefined),
  ],
})

const Access = Type.Object(
  {
    user: Type.String(),
    role: enumSchemaOf(roles),
    teams: Type.Array(Type.String()),
    level: { ...levelOrNull, description: 'The highest that role and grants give; null: none.' },
    role_level: { ...levelOrNull, description: 'What the role alone gives.' },
    grants: listOf(GrantView.schema),
    confined: Type.Boolean({ description: 'Whether only a part of the plan is shown.' }),
  },
  { title: 'Access', ...noExtraFields },
)

const listGrants = defineRoute({
  ...common,
  method: 'GET',
  paths: [PATH],
  id: 'listGrants',
  summary: 'List grants',
  description:
    '`user` and `team` select the grants that name them. `cidr` selects those that cover it, and `vrf` alone all in that VRF.',
  reads: true,
  query: Type.Object({
    user: Type.Optional(nameSchema),
    team: Type.Optional(nameSchema),
    ...scopeFields,
    without_network: Type.Optional(
      Type.Boolean({ description: 'Only the grants on a CIDR that is not a network.' }),
    ),
    ...pageParameters(PAGE_LIMIT_MAX),
    q: searchParameter('Every word must occur in the user, team, VRF, CIDR, pool or zone.'),
    count: countParameter,
  }),
  sends: ['X-Total-Count'],
  answers: { 200: { description: 'Grants.', schema: listOf(GrantView.schema) } },
  handle: async (call, { query }) => {
    const { userId, teamId } = holderOf(call, query)
    const scope = scopeOfQuery(call, query)
    const grants = call.view.reads
      .identities()
      .grants()
      .filter(grant => userId === null || grant.userId === userId)
      .filter(grant => teamId === null || grant.teamId === teamId)
      .filter(grant => scope === null || bearsOn(grant, scope))
      .filter(grant => !query.without_network || lacksNetwork(call, grant))
    const found =
      query.q === undefined ? grants : await grantsWithWords(call, grants, searchWords(query.q))
    const answer = await answerList(
      call,
      query,
      inMemoryList(found, grant => GrantView.toJson(grant, call)),
    )
    return query.count ? withTotal(answer, found.length) : answer
  },
})

async function grantsWithWords(
  call: Call,
  grants: readonly Grant[],
  words: readonly string[],
): Promise<Grant[]> {
  const found: Grant[] = []
  await visitInSlices(call.access, grants, grant => {
    const { user, team, scope } = GrantView.toObject(grant, call)
    const names = Object.entries({ user, team, ...(scope as object) }).filter(([, name]) => name)
    const text = searchableText(names.map(entry => entry.join(' ')))
    if (words.every(word => text.includes(word))) found.push(grant)
  })
  return found
}

const createGrant = defineRoute({
  ...common,
  method: 'POST',
  paths: [PATH],
  id: 'createGrant',
  summary: 'Give a user or a team a part of the plan',
  description:
    'Grants add to a role, and never take anything away. The role `member` has nothing else.',
  body: NewGrant,
  example: { team: 'servers', scope: { vrf: 'default', cidr: '10.1.0.0/16' }, level: 'allocate' },
  answers: { 201: { description: 'The new grant.', schema: CreatedGrant.schema } },
  handle: async (call, { body }) => {
    if (!body.user === !body.team)
      throw invalidValueError('user', body.user ?? null, 'a grant is for either a user or a team')
    const plan = () => ({
      type: 'grant.create' as const,
      ...holderOf(call, body),
      scope: requireScope(call, body.scope),
      level: body.level,
      ownOnly: body.own_only ?? false,
      addressesMax: body.addresses_max ?? null,
      prefixLengthMin: body.prefix_length_min ?? null,
    })
    const { result, headers } = await submitOrReplay(call, plan, body)
    const { grant } = expectResult(result, 'grant')
    headers.push('Location', `${PATH}/${formatId.other('grant', grant.id)}`)
    return { status: 201, body: CreatedGrant.toJson(grant, call), headers }
  },
})

const readGrant = defineRoute({
  ...common,
  method: 'GET',
  paths: [`${PATH}/:id`],
  id: 'readGrant',
  summary: 'Read a grant',
  exampleId: 'grant-1',
  reads: true,
  tagged: false,
  answers: { 200: { description: 'The grant.', schema: GrantView.schema } },
  handle: call => {
    const text = call.param('id')
    const grant = call.view.reads.identities().grant(requireId('Grant', text))
    return { status: 200, body: GrantView.toJson(grant ?? notFound('Grant', text), call) }
  },
})

const deleteGrant = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/:id`],
  id: 'deleteGrant',
  summary: 'Revoke a grant',
  previewable: true,
  answers: { 204: { description: 'Revoked on all nodes.' } },
  handle: async call => {
    const id = requireId('Grant', call.param('id'))
    const { headers } = await submit(call, { type: 'grant.delete', id }, null)
    return { status: 204, body: null, headers }
  },
})

const readAccess = defineRoute({
  ...accessRoute,
  method: 'GET',
  paths: ['/api/v1/access'],
  id: 'readAccess',
  summary: 'Say what a user may do, and by which grants',
  description:
    'In one VRF, CIDR, number pool or zone, or else anywhere. About yourself it allows for the narrowing of your token; admins can ask about any `user`.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({ user: Type.Optional(nameSchema), ...scopeFields }),
  answers: { 200: { description: 'The level, and what gives it.', schema: Access } },
  handle: async (call, { query }) => {
    const { id, username, role } = await selfOrAsAdmin(call, query.user)
    const identities = call.view.reads.identities()
    const own = call.access.rights
    const rights = own?.userId === id ? own : identities.rightsOf(id, null)
    const scope = scopeOfQuery(call, query)
    const allowances = rights.allowances('view', ...(scope === null ? [] : [placeOfScope(scope)]))
    const body = {
      user: username,
      role,
      teams: identities.teamsOf(id).map(({ name }) => name),
      level: highestLevel(allowances),
      role_level: highestLevel(allowances.filter(({ grant }) => grant === null)),
      grants: presentGrants(call, allowances),
      confined: rights.isConfined,
    }
    return { status: 200, body: JSON.stringify(body) }
  },
})

/** Each with the scope and level that the caller's token leaves of it. */
export function presentGrants(call: Call, allowances: readonly Allowance[]) {
  return allowances.flatMap(({ grant, scope, level }) =>
    grant && scope ? [GrantView.toObject({ ...grant, scope, level }, call)] : [],
  )
}

/** @throws ApiError 404 */
function holderOf(call: Call, { user, team }: { readonly user?: string; readonly team?: string }) {
  return {
    userId: user ? requireUser(call, user).id : null,
    teamId: team ? requireTeam(call, team).id : null,
  }
}

function lacksNetwork(call: Call, { scope }: Grant): boolean {
  const cidr = cidrOfScope(scope)
  return cidr !== null && call.view.reads.surroundings(scope.id, cidr, 0).exact === null
}

function bearsOn(grant: Grant, scope: Scope): boolean {
  const [granted, asked] = [placeOfScope(grant.scope), placeOfScope(scope)]
  return scope.kind === 'vrf' ? placeCovers(asked, granted) : placeCovers(granted, asked)
}

export const grantRoutes: readonly Route[] = [
  listGrants,
  createGrant,
  readGrant,
  deleteGrant,
  readAccess,
]
