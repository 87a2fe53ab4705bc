// Membership routes. Any node accepts a request and records it in the replicated member list; the leader then
// carries out the change. A `guarded` route needs an admin token from non-loopback clients, even where sign-in is
// otherwise off. A `direct` route submits no command.

import { Type } from '@sinclair/typebox'
import type { AddMemberCommand } from '../../../../ledger/index.js'
import {
  awaitRemoval,
  correctAddresses,
  requireLiveQuorum,
  requireRemainingHold,
  requireRemainingVoter,
  transferLeadership,
  warnOfLastHold,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { type CommandResult, resultOrThrow, submit } from '../../../commands/submit.js'
import { idempotencyOf } from '../../../request/request-headers.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { requireCluster } from './cluster.js'
import {
  checkAddress,
  checkDialable,
  KeepRequest,
  NewMember,
  Replacement,
  Transfer,
} from './member-bodies.js'
import { nodeIdOf } from './member-voting.js'
import { priorityWarnings, votersPriorities } from './priority-warnings.js'

const tag = 'Cluster'

const force = Type.Optional(
  Type.Boolean({
    description:
      'Proceed even if no majority of the remaining voters could store a write. At least one voter must remain.',
  }),
)
const dropUpgradeHold = Type.Optional(
  Type.Boolean({
    description:
      'Proceed even if no other node is known to have the upgrade hold, so that the upgrade can become final.',
  }),
)
const notFound = { description: 'No such member.', schema: ErrorBody }
const conflict = { description: 'Not possible with the current members.', schema: ErrorBody }

const addNode = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/nodes', '/cluster/nodes'],
  id: 'addNode',
  tag,
  summary: 'Add a node',
  description:
    'It receives the log first (see its lag in the status), and then votes, unless `voting` is false. Start it with --join, before or after this request. Posting a node again corrects its addresses if it has never connected. Adding a second voter gives the warning `two-voters`.',
  permission: 'admin',
  guarded: true,
  body: NewMember,
  example: { node_id: 4, addr: 'node4.example.com:5004' },
  answers: { 204: { description: 'It is being added.' }, 409: conflict },
  handle: async (call, { body }) => {
    requireCluster(call)
    const { headers } = await addOrCorrect(
      call,
      { ...addMemberCommand(body), replaces: null },
      body,
    )
    if (isSecondVoter(call, body.node_id)) call.access.warn([{ code: 'two-voters' }])
    return { status: 204, body: null, headers }
  },
})

const removeNode = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/cluster/nodes/:id', '/cluster/nodes/:id'],
  id: 'removeNode',
  tag,
  summary: 'Remove a node',
  description:
    'Returns when done. A leader hands over first. The id is never reused. Removing a node that is replacing another cancels the replacement. Unless forced, removal waits (`held` in the status) until a majority can store writes without the node. Removing the last node with an upgrade hold needs `drop_upgrade_hold`, even if forced.',
  permission: 'admin',
  guarded: true,
  previewable: true,
  query: Type.Object({ force, drop_upgrade_hold: dropUpgradeHold }),
  answers: {
    204: { description: 'The node is removed and can be stopped.' },
    404: notFound,
    409: conflict,
  },
  handle: async (call, { query }) => {
    requireCluster(call)
    const nodeId = nodeIdOf(call.param('id'))
    if (query.force === true) await requireRemainingVoter(call.access, nodeId)
    else await requireLiveQuorum(call.access, nodeId)
    if (!query.drop_upgrade_hold) requireRemainingHold(call.access, nodeId)
    warnOfLastHold(call.access, nodeId)
    const forced = query.force === true ? ({ forced: true } as const) : {}
    // In place of a body, so that one Idempotency-Key cannot stand for both kinds of removal.
    const asked = query.force === true ? forced : null
    const { headers } = await submit(call, { type: 'member.remove', nodeId, ...forced }, asked)
    await awaitRemoval(call.access, { nodeId, startedMs: call.startedMs })
    return { status: 204, body: null, headers }
  },
})

const replaceNode = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/replace', '/cluster/replace'],
  id: 'replaceNode',
  tag,
  summary: 'Replace a node',
  description:
    'The new node catches up as a learner; then one joint change makes it a voter and removes the old one. The replacement of a non-voter is a non-voter too, unless `voting` is true. It may reuse the address of an old node whose disk was lost. The status shows progress. Posting it again corrects the addresses of a new node that has never connected. Replacing the last node with an upgrade hold needs `drop_upgrade_hold`.',
  permission: 'admin',
  guarded: true,
  query: Type.Object({ drop_upgrade_hold: dropUpgradeHold }),
  body: Replacement,
  example: { old_node_id: 1, node_id: 5, addr: 'node5.example.com:5005' },
  answers: { 204: { description: 'It is being replaced.' }, 404: notFound, 409: conflict },
  handle: async (call, { body, query }) => {
    requireCluster(call)
    const { old_node_id: replaces } = body
    const addCommand = addMemberCommand(body)
    const oldMember = call.view.reads.cluster()?.members.find(({ nodeId }) => nodeId === replaces)
    const reusesAddress = oldMember?.raftAddress === addCommand.raftAddress
    const command = {
      ...addCommand,
      replaces,
      ...(reusesAddress ? ({ inPlace: true } as const) : {}),
    }
    if (!query.drop_upgrade_hold) requireRemainingHold(call.access, replaces, body.node_id)
    warnOfLastHold(call.access, replaces)
    const { headers } = await addOrCorrect(call, command, body)
    return { status: 204, body: null, headers }
  },
})

const keepNode = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/keep', '/cluster/keep'],
  id: 'keepNode',
  tag,
  summary: 'Cancel a removal or replacement',
  description:
    'Possible until the node is gone. In a replacement, the old node stays and the new one is removed.',
  permission: 'admin',
  guarded: true,
  body: KeepRequest,
  example: { node_id: 1 },
  answers: { 204: { description: 'The node stays.' }, 404: notFound, 409: conflict },
  handle: async (call, { body }) => {
    requireCluster(call)
    const { headers } = await submit(call, { type: 'member.keep', nodeId: body.node_id }, body)
    return { status: 204, body: null, headers }
  },
})

const transferLeader = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/transfer', '/cluster/transfer'],
  id: 'transferLeadership',
  tag,
  summary: 'Transfer leadership',
  permission: 'admin',
  direct: true,
  body: Transfer,
  bodyOptional: true,
  example: { node_id: 1 },
  answers: { 204: { description: 'That node is the leader.' }, 404: notFound, 409: conflict },
  handle: async (call, { body }) => {
    requireCluster(call)
    const { access, startedMs } = call
    const { service } = access
    const [priorities] = await Promise.all([
      votersPriorities(service),
      transferLeadership(access, { nodeId: body.node_id ?? null, startedMs }),
    ])
    access.warn(priorityWarnings(service.raft.status().leaderId, priorities))
    return { status: 204, body: null }
  },
})

/** Both commands use the same idempotency key, so a retry gets the outcome of whichever was applied. */
async function addOrCorrect(
  call: Call,
  command: AddMemberCommand,
  body: { readonly voting?: boolean },
): Promise<CommandResult> {
  const key = idempotencyOf(call, call.access.idempotencyScope, body)
  const request = body.voting === undefined ? command : { ...command, voting: body.voting }
  const corrected = await correctAddresses(call.access, request, key)
  return corrected === null ? submit(call, request, body) : resultOrThrow(call, corrected)
}

function isSecondVoter(call: Call, nodeId: number): boolean {
  const voters = (call.view.reads.cluster()?.members ?? []).filter(({ nonVoting }) => !nonVoting)
  return voters.length === 2 && voters.some(voter => voter.nodeId === nodeId)
}

function addMemberCommand(body: { node_id: number; addr: string; api_addr?: string }) {
  checkDialable('addr', body.addr)
  if (body.api_addr !== undefined) checkAddress('api_addr', body.api_addr)
  const { node_id: nodeId, addr: raftAddress, api_addr: apiAddress = '' } = body
  return { type: 'member.add', nodeId, raftAddress, apiAddress } as const
}

export const memberRoutes: readonly Route[] = [
  addNode,
  removeNode,
  replaceNode,
  keepNode,
  transferLeader,
]
