// /api/v1/cluster/* (and /cluster/*): membership status, and the state hash for comparing nodes.

import { Type } from '@sinclair/typebox'
import type { RuleFailure, SetAsideRow } from '../../../../ledger/index.js'
import { votersFirst } from '../../../../lib/index.js'
import {
  type Attention,
  attentionCodes,
  type ChangePosition,
  examineCluster,
  healthOf,
  type RaftStatusView,
  secretChangeOf,
  type Upgrade,
  upgradeOf,
} from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { timestampField, view } from '../../../answer/view.js'
import type { App } from '../../../app.js'
import type { Call } from '../../../call.js'
import { defineRoute, type Route } from '../../../route.js'
import { shownWarning, warningsSchema } from '../../../warnings/warnings.js'
import { LastBackup } from './backup-notes.js'
import { Clock } from './clock.js'
import { MemberChange, presentMemberChange } from './member-change.js'
import {
  apiUrlOf,
  type Cluster,
  memberSchema,
  NodeLinkView,
  presentMembers,
} from './member-view.js'
import { SecretChangeView } from './secret-change-view.js'

const tag = 'Cluster'
const SHORT_STATUS_PATH = '/cluster/status'

const raftStates: { readonly [Role in RaftStatusView['role']]: string } = {
  leader: 'StateLeader',
  follower: 'StateFollower',
  candidate: 'StateCandidate',
  'pre-candidate': 'StatePreCandidate',
}

/** The newest record of history. `n` is its index among the changes of its revision. */
const LastChange = view<ChangePosition & { readonly hash: Uint8Array }>(
  null,
  {
    revision: [Type.Integer(), ({ revision }) => revision],
    n: [Type.Integer(), ({ n }) => n],
    hash: [Type.String(), ({ hash }) => Buffer.from(hash).toString('hex')],
  },
  { description: 'Hash of the last change; the same on nodes with the same applied index.' },
)

const LastFailure = view<RuleFailure>(
  null,
  {
    revision: [Type.Integer(), ({ revision }) => revision],
    command: [Type.String(), ({ command }) => command],
    at: timestampField(({ timeMs }) => timeMs),
  },
  { description: 'The last command that met a bug in a rule, and was refused.', nullable: true },
)

const SetAside = view<SetAsideRow>(
  null,
  {
    kind: [Type.String({ enum: ['allocation', 'reservation', 'number'] }), ({ kind }) => kind],
    id: [Type.Integer(), ({ id }) => id],
  },
  { description: 'Cannot be ended by the leader because of a bug in a rule.' },
)

const AttentionItem = view<Attention>('Attention', {
  code: [Type.String({ enum: [...attentionCodes] }), ({ code }) => code],
  node_id: [
    Type.Integer({ nullable: true, description: 'Null if it concerns the whole cluster.' }),
    ({ nodeId }) => nodeId,
  ],
  message: [Type.String({ description: 'The cause and the cure.' }), ({ message }) => message],
})

const UpgradeUnderWay = view<Upgrade>(
  null,
  {
    held_by: [
      Type.Array(Type.Integer(), { description: 'The members that have `upgrade.hold`.' }),
      ({ heldBy }) => [...heldBy],
    ],
    held_since: [
      Type.String({ format: 'date-time', nullable: true }),
      ({ heldSinceMs }) => (heldSinceMs === null ? null : new Date(heldSinceMs).toISOString()),
    ],
    back_to: [
      Type.String({
        nullable: true,
        description: 'The oldest release to which `ipam downgrade` can take the nodes.',
      }),
      ({ backTo }) => backTo,
    ],
  },
  { description: "Null once the cluster uses all that this node's program has.", nullable: true },
)

const StateHash = view<{ readonly appliedIndex: number; readonly hash: string }>('StateHash', {
  applied_index: [Type.Integer(), ({ appliedIndex }) => appliedIndex],
  hash: [Type.String(), ({ hash }) => hash],
})

/** `change` is the membership change in progress, or null. */
type Status = Cluster & {
  readonly change: Awaited<ReturnType<typeof presentMemberChange>>
  readonly upgrade: Upgrade | null
}

const ClusterStatus = view<Status>('ClusterStatus', {
  node_id: [Type.Integer(), ({ app }) => app.cluster.nodeId],
  cluster_id: [
    Type.Integer(),
    ({ app }) => app.service.nodeView.reads.cluster()?.clusterId ?? app.cluster.clusterId,
  ],
  role: [
    Type.String({ enum: ['leader', 'follower', 'candidate'] }),
    ({ raft: { role } }) => (role === 'pre-candidate' ? 'candidate' : role),
  ],
  raft_state: [
    Type.String({ enum: Object.values(raftStates) }),
    ({ raft }) => raftStates[raft.role],
  ],
  members: [Type.Array(memberSchema), presentMembers],
  change: [MemberChange.schema, ({ change }) => change],
  leader_id: [
    Type.Integer({ nullable: true }),
    ({ raft: { leaderId } }) => (leaderId === 0 ? null : leaderId),
  ],
  term: [Type.Integer(), ({ raft }) => raft.term],
  commit_index: [Type.Integer(), ({ raft }) => raft.commit],
  applied_index: [Type.Integer(), ({ app }) => app.service.nodeView.appliedIndex()],
  first_index: [Type.Integer(), ({ raft }) => raft.firstIndex],
  last_index: [Type.Integer(), ({ raft }) => raft.lastIndex],
  leader_heard_ms: [Type.Number({ nullable: true }), ({ raft }) => raft.leaderHeardMs],
  membership_changing: [Type.Boolean(), ({ raft }) => raft.membership.votersOutgoing.length > 0],
  command_version: [
    Type.Integer({
      description: 'Command version in use; every member must support it.',
    }),
    ({ app }) => app.commandVersion(),
  ],
  removed: [
    Type.Boolean({ description: 'This node was removed; the other fields are what it last knew.' }),
    ({ app }) => app.cluster.removed(),
  ],
  clock: [Clock.schema, ({ app, leader }) => Clock.toObject(app, leader)],
  cluster_uuid: [
    Type.String({ nullable: true }),
    ({ app }) => app.service.nodeView.reads.cluster()?.clusterUuid ?? null,
  ],
  change_head: [
    LastChange.schema,
    ({ app }) => LastChange.toObject(app.service.nodeView.reads.chainHead()),
  ],
  last_failure: [
    LastFailure.schema,
    ({ app }) => {
      const failure = app.service.nodeView.reads.cluster()?.lastFailure
      return failure === undefined ? null : LastFailure.toObject(failure)
    },
  ],
  set_aside: [
    Type.Array(SetAside.schema),
    ({ app }) =>
      app.service.nodeView.reads
        .pendingRows()
        .setAside()
        .map(row => SetAside.toObject(row)),
  ],
  has_majority: [
    Type.Boolean({ description: 'Most of the voters are reachable.' }),
    ({ health }) => health.hasMajority,
  ],
  failures_tolerated: [
    Type.Integer({
      description:
        'How many more voters may fail so that a quorum of the rest can still reach each other; 0 also without a majority.',
    }),
    ({ health }) => health.failuresTolerated,
  ],
  attention: [
    Type.Array(AttentionItem.schema, {
      description: 'What an administrator should look at, the most serious first.',
    }),
    ({ health }) => health.attention.map(item => AttentionItem.toObject(item)),
  ],
  can_invite: [
    Type.Boolean({ description: 'This node has `tls.ca_key`, which invitations need.' }),
    ({ app }) => app.cluster.canInvite === true,
  ],
  last_backup: [
    LastBackup.schema,
    ({ app }) => {
      const backups = app.service.nodeView.reads.cluster()?.lastBackup
      return backups === undefined ? null : LastBackup.toObject(backups)
    },
  ],
  upgrade: [
    UpgradeUnderWay.schema,
    ({ upgrade }) => (upgrade === null ? null : UpgradeUnderWay.toObject(upgrade)),
  ],
  secret_change: [
    SecretChangeView.schema,
    ({ app: { cluster, service } }) => {
      const change = cluster.secrets && secretChangeOf(cluster.secrets, service.nowMs())
      return change ? SecretChangeView.toObject(change) : null
    },
  ],
  links: [
    Type.Array(NodeLinkView.schema, {
      description: 'The connection from each member to each other member.',
    }),
    ({ health }) => health.links.map(link => NodeLinkView.toObject(link)),
  ],
  notices: [
    Type.Array(warningsSchema.items, {
      description:
        'Warnings about a layout that may be deliberate, such as `two-voters`. Unlike `attention`, they raise no alert.',
    }),
    ({ raft, leader }) =>
      (leader ?? raft.membership).voters.length === 2 ? [shownWarning({ code: 'two-voters' })] : [],
  ],
})

/** @throws ApiError 404 */
export function requireCluster(call: Call): void {
  if (call.app.cluster.mode === 'standalone')
    throw new ApiError(404, 'not-in-cluster-mode', 'not in cluster mode')
}

const status = defineRoute({
  method: 'GET',
  paths: ['/api/v1/cluster/status', SHORT_STATUS_PATH],
  id: 'clusterStatus',
  tag,
  summary: 'The cluster as this node sees it',
  permission: 'read',
  direct: true,
  answers: { 200: { description: 'Its members and their state.', schema: ClusterStatus.schema } },
  handle: async call => {
    // A standalone node returns 404 on the short path, which exists only in a cluster.
    if (call.request.url?.startsWith(SHORT_STATUS_PATH)) requireCluster(call)
    const { app } = call
    const examination = await examineCluster(app.service)
    const { raft, leader, reports } = examination
    const change = await presentMemberChange(call, leader)
    const health = healthOf(examination)
    const upgrade = upgradeOf(examination)
    const body = ClusterStatus.toJson({ app, raft, leader, reports, health, change, upgrade })
    return { status: 200, body }
  },
})

const ClusterServers = view<App>('ClusterServers', {
  cluster_uuid: [Type.String(), app => app.service.nodeView.reads.cluster()?.clusterUuid ?? ''],
  node_id: [Type.Integer({ description: 'The queried node.' }), app => app.cluster.nodeId],
  servers: [
    Type.Array(Type.Object({ node_id: Type.Integer(), url: Type.String() })),
    app =>
      votersFirst(app.cluster.addressBook()).flatMap(({ nodeId }) => {
        const url = apiUrlOf(app, nodeId)
        const isGone = nodeId === app.cluster.nodeId && app.cluster.removed()
        return url === null || isGone ? [] : [{ node_id: nodeId, url }]
      }),
  ],
})

const servers = defineRoute({
  method: 'GET',
  paths: ['/api/v1/cluster/servers'],
  id: 'clusterServers',
  tag,
  summary: 'Where clients reach the members',
  description: 'For a client that goes on when a node is dead. It needs no majority.',
  permission: 'read',
  scoped: true,
  direct: true,
  answers: { 200: { description: 'As this node knows them.', schema: ClusterServers.schema } },
  handle: async ({ app }) => ({ status: 200, body: ClusterServers.toJson(app) }),
})

const stateHash = defineRoute({
  method: 'GET',
  paths: ['/api/v1/cluster/state-hash', '/cluster/state-hash'],
  id: 'stateHash',
  tag,
  summary: "SHA-256 of this node's state, to compare nodes at the same applied index",
  permission: 'admin',
  direct: true,
  answers: { 200: { description: 'The hash and its applied index.', schema: StateHash.schema } },
  handle: async call => {
    requireCluster(call)
    const controller = new AbortController()
    const cancel = call.app.clock.after(call.timeoutMs, () => controller.abort())
    const onClose = () => controller.abort()
    call.response.once('close', onClose)
    try {
      const result = await call.view.scans.stateHash(controller.signal)
      return { status: 200, body: StateHash.toJson(result) }
    } catch (error) {
      if (!controller.signal.aborted) throw error
      throw new ApiError(
        503,
        'timeout',
        `Hashing the state took longer than ${call.timeoutMs / 1000} s; set Request-Timeout to allow more.`,
        { outcome: 'known' },
        ['Retry-After', '1'],
      )
    } finally {
      cancel()
      call.response.off('close', onClose)
    }
  },
})

export const clusterRoutes: readonly Route[] = [status, servers, stateHash]
