// The routes that promote a non-voting node and demote a voter.

import { Type } from '@sinclair/typebox'
import { type Member, shouldVote } from '../../../../ledger/index.js'
import { becauseIt } from '../../../../lib/index.js'
import {
  awaitVoting,
  requireLiveQuorum,
  requirePromotable,
  requireRemainingVoter,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { requireCluster } from './cluster.js'

const refusals = {
  404: { description: 'No such member.', schema: ErrorBody },
  409: { description: 'Not possible with the current members.', schema: ErrorBody },
}

const forceQuery = (description: string) =>
  Type.Object({ force: Type.Optional(Type.Boolean({ description })) })

const promoteNode = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/nodes/:id/promote'],
  id: 'promoteNode',
  tag: 'Cluster',
  summary: 'Make a node a voter',
  description:
    'Returns when the node has caught up and votes. After a timeout the promotion stays pending; demoting the node cancels it. A result of two voters gives the warning `two-voters`.',
  permission: 'admin',
  guarded: true,
  previewable: true,
  query: forceQuery(
    'Accept the request even if the node does not answer. It still votes only after it has caught up.',
  ),
  answers: { 204: { description: 'The node votes.' }, ...refusals },
  handle: (call, { query }) => setVoting(call, { voting: true, forced: query.force === true }),
})

const demoteNode = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/nodes/:id/demote'],
  id: 'demoteNode',
  tag: 'Cluster',
  summary: 'Make a node a non-voter',
  description:
    'Returns when done. The node keeps all data and serves clients, but never votes or leads. A leader hands over first. If voters fail after the request, the demotion waits (`held` in the status); promoting the node cancels it. A result of two voters gives the warning `two-voters`.',
  permission: 'admin',
  guarded: true,
  previewable: true,
  query: forceQuery(
    'Proceed even if no majority of the remaining voters could store a write. At least one voter must remain.',
  ),
  answers: { 204: { description: 'The node does not vote.' }, ...refusals },
  handle: (call, { query }) => setVoting(call, { voting: false, forced: query.force === true }),
})

async function setVoting(
  call: Call,
  request: { readonly voting: boolean; readonly forced: boolean },
) {
  requireCluster(call)
  const { access, startedMs } = call
  const { voting, forced } = request
  const nodeId = nodeIdOf(call.param('id'))
  if (voting && !forced) await requirePromotable(access, nodeId)
  if (!voting && !forced) await requireLiveQuorum(access, nodeId, 'demotion')
  if (!voting && forced) await requireRemainingVoter(access, nodeId, 'demotion')
  // A dry run ends with the command, so it has to predict the warning.
  if (access.rehearsal !== null)
    warnOfTwoVoters(call, each => (each.nodeId === nodeId ? voting : shouldVote(each)))
  const { headers } = await submit(call, { type: 'member.set-voting', nodeId, ...request }, request)
  const member = call.view.reads.cluster()?.members.find(each => each.nodeId === nodeId)
  const isReplayed = headers.length > 0
  // A later request may have reversed the change or removed the node, which leaves a replay nothing to wait for.
  const isSuperseded = isReplayed && (member === undefined || shouldVote(member) !== voting)
  if (!isSuperseded) await awaitVoting(access, { nodeId, voting, startedMs })
  warnOfTwoVoters(call, shouldVote)
  return { status: 204, body: null, headers } as const
}

function warnOfTwoVoters({ access, view }: Call, isVoter: (member: Member) => boolean): void {
  if (view.reads.cluster()?.members.filter(isVoter).length === 2)
    access.warn([{ code: 'two-voters' }])
}

/** @throws ApiError 400 */
export function nodeIdOf(text: string): number {
  if (!/^[1-9]\d{0,14}$/.test(text))
    throw invalidValueError('node id', text, becauseIt('whole-number'))
  return Number(text)
}

export const votingRoutes: readonly Route[] = [promoteNode, demoteNode]
