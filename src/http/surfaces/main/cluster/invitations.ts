// /api/v1/cluster/invitations: the tokens with which machines join the cluster.
import { Type } from '@sinclair/typebox'
import {
  hasExpired,
  INVITATION_TTL_MS,
  INVITATIONS_MAX,
  type Invitation,
  invitationId,
  isRevoked,
} from '../../../../ledger/index.js'
import { invitesVoter, prepareInvitations, warnOfLastHold } from '../../../../service/index.js'
import { callerOf } from '../../../access/authorize.js'
import { ApiError } from '../../../answer/api-error.js'
import { listOf, noExtraFields } from '../../../answer/schema-parts.js'
import { noStoreHeaders } from '../../../answer/send.js'
import { timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { NewMember } from './member-bodies.js'

const PATH = '/api/v1/cluster/invitations'
const common = { tag: 'Cluster', permission: 'admin', signedIn: true } as const

const NewInvitations = Type.Object(
  {
    count: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: INVITATIONS_MAX,
        description: 'One for each machine; default 1.',
      }),
    ),
    replace: Type.Optional(
      Type.Integer({
        minimum: 1,
        maximum: Number.MAX_SAFE_INTEGER,
        description: 'The member whose place the newcomer takes.',
      }),
    ),
    voting: NewMember.properties.voting,
  },
  { title: 'NewInvitations', ...noExtraFields },
)

const InvitationView = view<Invitation, { readonly call: Call }>('Invitation', {
  id: [Type.String({ examples: ['inv_3fa9c1d2'] }), invitationId],
  state: [
    Type.String({ enum: ['open', 'used', 'expired', 'revoked'] }),
    (invitation, { call }) => stateOf(invitation, call),
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
  expires_at: timestampField(({ createdMs }) => createdMs + INVITATION_TTL_MS),
  created_by: [Type.String(), ({ createdBy }) => createdBy],
  replace: [Type.Integer({ nullable: true }), ({ replaces }) => replaces],
  node_id: [
    Type.Integer({ nullable: true, description: 'The node that used it.' }),
    ({ use }) => use?.nodeId ?? null,
  ],
  voting: [
    Type.Boolean({ description: 'False if the invited node is a non-voting node.' }),
    (invitation, { call }) => invitesVoter(invitation, call.view.reads.cluster()?.members ?? []),
  ],
})

const MadeInvitations = Type.Object(
  {
    tokens: Type.Array(Type.String(), { description: 'For `ipam cluster join`. Shown only once.' }),
    invitations: Type.Array(InvitationView.schema, { description: 'In the same order.' }),
  },
  { title: 'MadeInvitations', ...noExtraFields },
)

const createInvitations = defineRoute({
  ...common,
  method: 'POST',
  paths: [PATH],
  id: 'createInvitations',
  summary: 'Invite machines to join',
  description:
    "Each token lets one machine join, within an hour, and gives it the cluster's secret and the CA's key. So it takes an admin's own sign-in or token: not a narrowed one, nor a service account's. Needs `tls.ca_key`.",
  body: NewInvitations,
  bodyOptional: true,
  example: { count: 2 },
  answers: {
    201: { description: 'The tokens.', schema: MadeInvitations },
    404: { description: 'No such member to replace, or this node runs alone.', schema: ErrorBody },
    409: { description: "This node lacks the CA's key, or too many are open.", schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    if (callerOf(call).user.isService)
      throw new ApiError(
        403,
        'person-needed',
        "An invitation gives away the cluster's secret, so a service account cannot make one: sign in as an admin with ipam login.",
      )
    const wanted = { count: body.count ?? 1, replaces: body.replace ?? null, voting: body.voting }
    const { command, tokens } = await prepareInvitations(call.access, wanted)
    await submit(call, command, body)
    await call.awaitLinearizableRead()
    const invitations = present(call, ({ hash }) => command.hashes.includes(hash))
    // None has these hashes if the outcome was replayed for a repeated Idempotency-Key.
    if (invitations.length === 0) throw shownBeforeError()
    const inheritsHold = (call.app.cluster.upgradeHolders?.() ?? []).length > 0
    if (body.replace !== undefined && !inheritsHold) warnOfLastHold(call.access, body.replace)
    return { status: 201, body: JSON.stringify({ tokens, invitations }), headers: noStoreHeaders }
  },
})

const listInvitations = defineRoute({
  ...common,
  method: 'GET',
  paths: [PATH],
  id: 'listInvitations',
  summary: 'List invitations',
  description: `Oldest first: at most ${INVITATIONS_MAX}, for a day after they expire. The audit log has the rest.`,
  reads: true,
  answers: { 200: { description: 'Without their tokens.', schema: listOf(InvitationView.schema) } },
  handle: call => {
    return { status: 200, body: JSON.stringify(present(call, () => true)) }
  },
})

const revokeInvitation = defineRoute({
  ...common,
  method: 'DELETE',
  paths: [`${PATH}/:id`],
  id: 'revokeInvitation',
  summary: 'Revoke an invitation',
  description: 'A node that used it is removed too, unless it has connected.',
  exampleId: 'inv_3fa9c1d2',
  answers: {
    204: { description: 'Revoked on all nodes.' },
    404: { description: 'No such invitation.', schema: ErrorBody },
  },
  handle: async call => {
    const id = call.param('id')
    // Not repeated in the answer, nor sent to the log: it may be the token itself.
    if (!/^inv_[0-9a-f]{8}$/.test(id))
      throw new ApiError(
        404,
        'invitation-not-found',
        'That is not the id of an invitation, such as inv_3fa9c1d2; ipam cluster invitations lists them.',
      )
    const { headers } = await submit(call, { type: 'invitation.revoke', id }, null)
    return { status: 204, body: null, headers }
  },
})

function present(call: Call, isWanted: (invitation: Invitation) => boolean) {
  const invitations = call.view.reads.cluster()?.invitations ?? []
  return invitations.filter(isWanted).map(each => InvitationView.toObject(each, { call }))
}

function stateOf(invitation: Invitation, call: Call): string {
  const nowMs = call.app.nowMs()
  if (isRevoked(invitation, call.view.reads.identities(), nowMs)) return 'revoked'
  if (invitation.use !== null) return 'used'
  return hasExpired(invitation, nowMs) ? 'expired' : 'open'
}

function shownBeforeError(): ApiError {
  return new ApiError(
    409,
    'token-shown-before',
    'An earlier try with this Idempotency-Key made the invitations, whose tokens were shown only in that response; revoke them, and invite again with a new key.',
  )
}

export const invitationRoutes: readonly Route[] = [
  createInvitations,
  listInvitations,
  revokeInvitation,
]
