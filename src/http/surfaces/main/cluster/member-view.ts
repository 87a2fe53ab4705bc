// A member's entry in the cluster status.

import { Type } from '@sinclair/typebox'
import { memberUrl } from '../../../../lib/index.js'
import {
  type ConnectionError,
  connectionErrorOf,
  type Health,
  type LeaderView,
  type MemberReport,
  memberChangeBlockedReason,
  NO_THIRD_NODE,
  type NodeLink,
  type RaftStatusView,
} from '../../../../service/index.js'
import { timestampOrNull } from '../../../answer/timestamps.js'
import { view } from '../../../answer/view.js'
import type { App } from '../../../app.js'

export type Cluster = {
  readonly app: App
  readonly raft: RaftStatusView
  /** null if the leader did not respond in time. */
  readonly leader: LeaderView | null
  /** One for each member, including those joining or leaving. */
  readonly reports: readonly MemberReport[]
  readonly health: Health
}

/** Gathers a node's details from Raft, the address book, the leader and the node itself. */
function nodeInfoOf({ app, raft, leader, health, reports }: Cluster, report: MemberReport) {
  const { nodeId } = report
  const { members = [], removed = [] } = app.service.nodeView.reads.cluster() ?? {}
  return {
    // Raft's status was read before waiting for the leader's view, so it may list a node that has been removed since.
    isRemoved: removed.includes(nodeId),
    nodeId,
    raft,
    leader,
    members,
    member: members.find(member => member.nodeId === nodeId),
    address: app.cluster.addressBook().find(entry => entry.nodeId === nodeId),
    progress: leader?.progress.find(peer => peer.nodeId === nodeId),
    program: report.software,
    report,
    heardMs: nodeId === app.cluster.nodeId ? 0 : app.cluster.msSinceHeardFrom(nodeId),
    isReachable: health.reachable.has(nodeId),
    canStore: leader === null ? null : health.storing.has(nodeId),
    canServe: health.serving.get(nodeId) ?? null,
    isStalled: health.stalled.get(nodeId) ?? null,
    connectionError: connectionErrorOf(nodeId, reports, leader?.leaderId),
    linkToLeader: health.links.find(({ from, to }) => from === nodeId && to === raft.leaderId),
    apiUrl: apiUrlOf(app, nodeId),
  }
}

type NodeInfo = ReturnType<typeof nodeInfoOf>

const ConnectionErrorView = view<ConnectionError>(
  null,
  {
    code: [
      Type.String({ description: 'Such as `refused`, `timeout`, `tls` or `wrong-secret`.' }),
      ({ code }) => code,
    ],
    from: [
      Type.Integer({ description: 'The node that tried, usually the leader.' }),
      ({ from }) => from,
    ],
    message: [Type.String(), ({ message }) => message],
  },
  {
    description: 'Why the last attempt to connect to it failed; null if no failure is known.',
    nullable: true,
  },
)

const Member = view<NodeInfo>('Member', {
  node_id: [Type.Integer(), ({ nodeId }) => nodeId],
  addr: [
    Type.String({ description: "host:port of the node's Raft link; empty when unknown." }),
    ({ address }) => address?.raftAddress ?? '',
  ],
  role: [Type.String({ enum: ['leader', 'follower', 'learner'] }), roleOf],
  api_addr: [Type.String(), ({ address }) => address?.apiAddress ?? ''],
  match_index: [
    Type.Integer({ nullable: true, description: 'Null when no leader answers.' }),
    ({ progress }) => progress?.match ?? null,
  ],
  lag: [
    Type.Integer({ nullable: true, description: 'Log entries behind the leader.' }),
    ({ progress, leader }) =>
      progress === undefined ? null : Math.max(0, (leader?.lastIndex ?? 0) - progress.match),
  ],
  active: [
    Type.Boolean({ nullable: true, description: 'Reachable within an election timeout.' }),
    ({ progress }) => progress?.active ?? null,
  ],
  progress: [
    Type.String({ nullable: true, enum: ['probe', 'replicate', 'snapshot'] }),
    ({ progress }) => progress?.state ?? null,
  ],
  leaving: [
    Type.Boolean({ description: 'It is being removed or replaced.' }),
    ({ member, isRemoved }) => isRemoved || member?.leaving === true,
  ],
  replaces: [
    Type.Integer({
      nullable: true,
      description: 'The node it will replace once it has caught up.',
    }),
    ({ member }) => member?.replaces ?? null,
  ],
  program: [
    Type.String({
      nullable: true,
      description: 'Its software version, as seen by the queried node; null if unknown.',
    }),
    ({ program }) => program?.program ?? null,
  ],
  command_version: [
    Type.Integer({
      nullable: true,
      description:
        'Highest command version it supports. Newer commands are refused until all nodes support them.',
    }),
    ({ program }) => program?.commandVersion ?? null,
  ],
  history_conflict: [
    Type.String({
      nullable: true,
      enum: ['forgot', 'another-history'],
      description:
        'Why it is not participating: its disk was rolled back to an older copy, or it has entries this cluster lacks. Null if no problem is known.',
    }),
    ({ raft, nodeId }) => raft.conflicts?.get(nodeId) ?? null,
  ],
  held: [
    Type.String({
      nullable: true,
      description: 'Why its removal or promotion has to wait; null when it does not.',
    }),
    ({ member, members, leader, connectionError }) =>
      member === undefined || leader === null
        ? null
        : memberChangeBlockedReason(member, members, leader, connectionError),
  ],
  awaits_third_node: [
    Type.Boolean({ description: 'Whether it is `held` until a third node joins.' }),
    ({ member, members, leader }) =>
      member !== undefined &&
      leader !== null &&
      memberChangeBlockedReason(member, members, leader) === NO_THIRD_NODE,
  ],
  name: [
    Type.String({
      nullable: true,
      description: 'Machine name. Like its clock and disk, null if the node has not responded.',
    }),
    ({ report }) => report.facts?.name ?? null,
  ],
  heard_ms: [
    Type.Integer({
      nullable: true,
      description: 'Time since the queried node last heard from it.',
    }),
    ({ heardMs }) => (heardMs === null ? null : Math.round(heardMs)),
  ],
  clock_offset_ms: [
    Type.Integer({
      nullable: true,
      description: 'Clock offset from the median of the nodes, not counting non-voters.',
    }),
    ({ report }) => report.clockOffsetMs,
  ],
  disk_used_bytes: [
    Type.Integer({ nullable: true, description: 'Space used on its data disk.' }),
    ({ report }) => report.facts?.diskUsedBytes ?? null,
  ],
  disk_total_bytes: [
    Type.Integer({ nullable: true }),
    ({ report }) => report.facts?.diskTotalBytes ?? null,
  ],
  reachable: [
    Type.Boolean({ description: 'It answers the leader; without a leader, the queried node.' }),
    ({ isReachable }) => isReachable,
  ],
  api_url: [
    Type.String({ nullable: true, description: 'Null if its `api_addr` names no machine.' }),
    ({ apiUrl }) => apiUrl,
  ],
  certificate_expires_at: [
    Type.String({ nullable: true, description: 'When the first of its certificates ends.' }),
    ({ report }) => timestampOrNull(report.facts?.certificateEndMs ?? null),
  ],
  round_trip_ms: [
    Type.Number({
      nullable: true,
      description: 'Round-trip time to the leader. Null for the leader, and if unknown.',
    }),
    ({ linkToLeader }) => roundedMs(linkToLeader?.roundTripMs),
  ],
  fsync_ms: [
    Type.Number({
      nullable: true,
      description: 'Median time of its recent synced writes to the Raft log; null if unknown.',
    }),
    ({ report }) => roundedMs(report.facts?.fsyncMs),
  ],
  disk_slow: [
    Type.Boolean({
      nullable: true,
      description: 'Whether its disk stalls repeatedly; null if unknown.',
    }),
    ({ report }) => report.facts?.diskSlow ?? null,
  ],
  priority: [
    Type.Number({ nullable: true, description: 'Its `raft.priority`; null if unknown.' }),
    ({ report }) => report.facts?.priority ?? null,
  ],
  connection_error: [
    ConnectionErrorView.schema,
    ({ connectionError }) => connectionError && ConnectionErrorView.toObject(connectionError),
  ],
  voting: [
    Type.Boolean({
      description:
        'False if it is set to be a non-voting node. Its `role` is `learner` once that has taken effect.',
    }),
    ({ member }) => member?.nonVoting !== true,
  ],
  log_wait_ms: [
    Type.Integer({
      nullable: true,
      description: 'How long the oldest entry that it lacks has waited for it; null if unknown.',
    }),
    ({ progress }) => progress?.waitMs ?? null,
  ],
  can_store: [
    Type.Boolean({
      nullable: true,
      description:
        'Whether it could store a write now: it is reachable, its disk does not hang, and no entry has waited 10 seconds for it. Null when no leader answers.',
    }),
    ({ canStore }) => canStore,
  ],
  can_serve: [
    Type.Boolean({
      nullable: true,
      description:
        'Whether it can answer requests in time, which requires that it applies entries within 10 seconds; null if unknown.',
    }),
    ({ canServe }) => canServe,
  ],
  stalled: [
    Type.Boolean({
      nullable: true,
      description:
        'Whether its main thread has been blocked for 3 seconds or more, so that it answers no requests; null if unknown.',
    }),
    ({ isStalled }) => isStalled,
  ],
})

export const NodeLinkView = view<NodeLink>(null, {
  from: [Type.Integer({ description: 'The node that connects and sends.' }), ({ from }) => from],
  to: [Type.Integer(), ({ to }) => to],
  state: [
    Type.String({
      enum: ['up', 'down', 'unknown'],
      description: '`unknown` if neither node reports it, or if it is still being established.',
    }),
    ({ state }) => state,
  ],
  round_trip_ms: [Type.Number({ nullable: true }), ({ roundTripMs }) => roundedMs(roundTripMs)],
})

function roundedMs(durationMs: number | null | undefined): number | null {
  return durationMs == null ? null : Number(durationMs.toFixed(2))
}

export const memberSchema = Member.schema

/** All members, including those joining or leaving. */
export function presentMembers(cluster: Cluster): readonly object[] {
  return cluster.reports.map(report => Member.toObject(nodeInfoOf(cluster, report)))
}

/** Members are taken to speak TLS if this node does. */
export function apiUrlOf({ cluster, options }: App, nodeId: number): string | null {
  const address = cluster.addressBook().find(entry => entry.nodeId === nodeId)?.apiAddress ?? ''
  return memberUrl(address, options.tls !== null)
}

function roleOf({ nodeId, raft }: NodeInfo): 'leader' | 'follower' | 'learner' {
  if (nodeId === raft.leaderId) return 'leader'
  const { voters, votersOutgoing, learners, learnersNext } = raft.membership
  const isLearner = [...learners, ...learnersNext].includes(nodeId)
  const isVoter = voters.includes(nodeId) || (!isLearner && votersOutgoing.includes(nodeId))
  return isVoter ? 'follower' : 'learner'
}
