// POST /api/v1/cluster/join: what `ipam cluster join` asks. The invitation's secret stands in for a sign-in.
import { Type } from '@sinclair/typebox'
import type { Member } from '../../../../ledger/index.js'
import { admit, Refused, type Welcome } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { noStoreHeaders } from '../../../answer/send.js'
import { timestampField, view } from '../../../answer/view.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { checkDialable, NewMember } from './member-bodies.js'

/** Takes unknown fields, so that a newer program is told of its version and not of those. */
const JoinRequest = Type.Object(
  {
    secret: Type.String({
      maxLength: 128,
      writeOnly: true,
      description: 'The 32 random bytes of the token, in base64url.',
    }),
    nonce: Type.String({
      minLength: 16,
      maxLength: 128,
      writeOnly: true,
      description: 'Random. The request can be repeated with the same one, and gives the same id.',
    }),
    addr: NewMember.properties.addr,
    api_addr: { ...NewMember.properties.addr, description: 'host:port of its HTTP API.' },
    version: Type.String({ maxLength: 64, description: 'Of its program.' }),
    command_version: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
    time_ms: Type.Integer({
      minimum: 0,
      maximum: Number.MAX_SAFE_INTEGER,
      description: 'Its clock, in milliseconds since 1970.',
    }),
    dry_run: Type.Optional(
      Type.Boolean({
        description:
          'Only checks. The node also connects to `addr`, and expects a line with the SHA-256 of the nonce in hex.',
      }),
    ),
  },
  { title: 'JoinRequest' },
)

const OtherMember = view<Member>(null, {
  node_id: [Type.Integer(), ({ nodeId }) => nodeId],
  addr: [Type.String(), ({ raftAddress }) => raftAddress],
  api_addr: [Type.String(), ({ apiAddress }) => apiAddress],
})

const Joined = view<Welcome>('Joined', {
  node_id: [
    Type.Integer({
      nullable: true,
      description: 'null in a dry run, unless it has joined before.',
    }),
    ({ nodeId }) => nodeId,
  ],
  expected_node_id: [
    Type.Integer({
      description:
        'In a dry run, the id that it gets unless another node joins first. Otherwise `node_id`.',
    }),
    ({ expectedNodeId }) => expectedNodeId,
  ],
  has_connected: [
    Type.Boolean({
      description: 'That node has run, so only its data directory can go on under the id.',
    }),
    ({ hasConnected }) => hasConnected,
  ],
  has_vote: [
    Type.Boolean({ description: 'It votes, and the node that it replaces is gone.' }),
    ({ hasVote }) => hasVote,
  ],
  expires_at: timestampField(({ expiresMs }) => expiresMs),
  replaces: [Type.Integer({ nullable: true }), ({ replaces }) => replaces],
  stays_learner: [
    Type.Boolean({ description: 'It gets no vote until a third node is ready.' }),
    ({ staysLearner }) => staysLearner,
  ],
  members: [
    Type.Array(OtherMember.schema, {
      description:
        'The others that have connected, and stay. For a non-voter, other non-voters are omitted.',
    }),
    ({ others }) => others.map(member => OtherMember.toObject(member)),
  ],
  options: [
    Type.Object(
      {},
      {
        additionalProperties: true,
        description: 'Those that members share, by key; null: the default.',
      },
    ),
    ({ options }) => options,
  ],
  upgrade_hold: [
    Type.Optional(
      Type.Boolean({
        description: 'True during an upgrade hold, which the new node should set too.',
      }),
    ),
    ({ isUpgradeHeld }) => isUpgradeHeld || undefined,
  ],
  credentials: [
    Type.Object(
      {
        secret: Type.String(),
        ca_cert: Type.String(),
        ca_key: Type.String(),
        secret_also: Type.Optional(
          Type.String({ description: 'While the secret is being changed.' }),
        ),
      },
      { nullable: true, description: 'null in a dry run.', ...noExtraFields },
    ),
    ({ credentials: given }) =>
      given && {
        secret: given.secret,
        ca_cert: given.caCert,
        ca_key: given.caKey,
        ...(given.secondSecret && { secret_also: given.secondSecret }),
      },
  ],
  voting: [
    Type.Boolean({ description: 'False for a non-voting node.' }),
    ({ isVoting }) => isVoting,
  ],
  complete: [
    Type.Boolean({
      description:
        'It has caught up, it votes if it is meant to, and the node that it replaces is gone.',
    }),
    ({ isComplete }) => isComplete,
  ],
})

const join = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/join'],
  id: 'joinCluster',
  tag: 'Cluster',
  summary: 'Join with an invitation',
  description:
    "For `ipam cluster join`, which first verifies the node's certificate by the fingerprint in the token. A refusal leaves the invitation as it was. A node that has not connected by `expires_at` is removed again.",
  permission: 'open',
  body: JoinRequest,
  example: {
    secret: 'q0dPZ2lS6nGm1u8yJ4c7Vw3xTfKb9eRaHs5LoNi2UjE',
    nonce: '9f2c4e7a1b8d3f60',
    addr: 'node4.example.com:5004',
    api_addr: 'node4.example.com:8080',
    version: '1.0.0',
    command_version: 15,
    time_ms: 1_800_000_000_000,
    dry_run: true,
  },
  answers: {
    200: { description: 'What the new node needs.', schema: Joined.schema },
    403: { description: 'No such invitation.', schema: ErrorBody },
    404: { description: 'The member to replace is gone.', schema: ErrorBody },
    409: { description: 'Its version, clock or address does not fit.', schema: ErrorBody },
    410: { description: 'The invitation is used, expired or revoked.', schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    checkDialable('addr', body.addr)
    checkDialable('api_addr', body.api_addr)
    const newcomer = {
      secret: Buffer.from(body.secret, 'base64url'),
      nonce: body.nonce,
      raftAddress: body.addr,
      apiAddress: body.api_addr,
      version: body.version,
      commandVersion: body.command_version,
      timeMs: body.time_ms,
    }
    const isDryRun = body.dry_run === true
    const welcome = await admit(call.access, newcomer, { isDryRun }).catch(throwWithCure)
    return { status: 200, body: JSON.stringify(Joined.toObject(welcome)), headers: noStoreHeaders }
  },
})

/** The usual words for these refusals are meant for an admin who adds a node by hand. */
function throwWithCure(error: unknown): never {
  const refusal = error instanceof Refused ? error.refusal : null
  switch (refusal?.code) {
    case 'member-address-taken':
      throw new ApiError(
        409,
        'member-address-taken',
        `The address ${refusal.raftAddress} belongs to node ${refusal.nodeId}. To take that node's place, get an invitation with ipam cluster invite --replace ${refusal.nodeId}; otherwise give another --address or --raft-port.`,
      )
    case 'member-change-under-way':
      throw new ApiError(
        409,
        'member-change-under-way',
        `Node ${refusal.nodeId} is leaving or being replaced, and one change is made at a time. Join again when ipam cluster status shows that it is done, or cancel it with ipam cluster keep ${refusal.nodeId}.`,
      )
    case 'member-not-found':
      throw new ApiError(
        404,
        'member-not-found',
        `This invitation is to replace node ${refusal.nodeId}, which is no longer a member. Get a new one with ipam cluster invite on a member.`,
      )
    default:
      throw error
  }
}

export const joinRoutes: readonly Route[] = [join]
