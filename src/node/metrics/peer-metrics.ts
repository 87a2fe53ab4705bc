// Metrics about each peer. Series exist for current members only, which bounds their number.
import { canStore } from '../../lib/index.js'
import {
  addGauge,
  addLabelledCounter,
  addLabelledGauge,
  type createRegistry,
  type LabelledValue,
} from '../../observe/index.js'
import type {
  PeerLinkHealth,
  PeerLinkTraffic,
  RaftStatus,
  SnapshotsUnderWay,
} from '../../raft/index.js'
import type { ForeignNode } from '../../split-brain/index.js'

type Registry = ReturnType<typeof createRegistry>

export type PeerMetricsParts = {
  readonly raft: { status(): RaftStatus; snapshotsUnderWay(): SnapshotsUnderWay }
  readonly traffic: () => readonly PeerLinkTraffic[]
  readonly clock: { monotonicMs(): number }
}

const STATES = ['probe', 'replicate', 'snapshot'] as const
const DIRECTIONS = ['outgoing', 'incoming'] as const

export function addPeerMetrics(registry: Registry, parts: PeerMetricsParts): void {
  addProgress(registry, parts)
  addLinks(registry, parts)
  addSnapshots(registry, parts)
}

/** Replication progress. Only the leader exports these series. */
function addProgress(registry: Registry, { raft }: PeerMetricsParts): void {
  type Progress = RaftStatus['progress'][number]
  const gauge = (name: string, help: string, read: (peer: Progress, lastIndex: number) => number) =>
    addLabelledGauge(registry, { name, help, labels: ['peer'] }, () => {
      const { nodeId, lastIndex, progress } = raft.status()
      const others = progress.filter(peer => peer.nodeId !== nodeId)
      return others.map(peer => labelled(peer.nodeId, read(peer, lastIndex)))
    })
  gauge(
    'raft_peer_match_index',
    'On the leader: last entry known to be on the disk of the peer',
    ({ match }) => match,
  )
  gauge(
    'raft_peer_lag_entries',
    'On the leader: entries that the peer is behind',
    ({ match }, lastIndex) => Math.max(0, lastIndex - match),
  )
  gauge(
    'raft_peer_log_wait_seconds',
    'On the leader: how long the oldest entry that the peer lacks has waited for it',
    ({ waitMs }) => waitMs / 1000,
  )
  gauge(
    'raft_peer_can_store',
    'On the leader: 1 if the peer answers, its disk does not hang, and no entry has waited 10 seconds for it',
    peer => (canStore(peer) ? 1 : 0),
  )
  gauge(
    'raft_peer_stalled',
    'On the leader: 1 while the peer answers, but reports that its main thread is stalled',
    ({ active, isStalled }) => (active && isStalled ? 1 : 0),
  )
  gauge(
    'raft_peer_active',
    'On the leader: 1 when the peer was heard within an election timeout',
    ({ active }) => (active ? 1 : 0),
  )
  gauge(
    'raft_peer_inflight_messages',
    'On the leader: appends on their way to the peer, not answered yet',
    ({ inflightMessages }) => inflightMessages,
  )
  gauge(
    'raft_peer_inflight_bytes',
    'On the leader: bytes of unanswered appends to the peer',
    ({ inflightBytes }) => inflightBytes,
  )
  const name = 'raft_peer_state'
  const help =
    "On the leader: 1 for the peer's current replication mode: probe, replicate or snapshot"
  addLabelledGauge(registry, { name, help, labels: ['peer', 'state'] }, () => {
    const { nodeId, progress } = raft.status()
    return progress
      .filter(peer => peer.nodeId !== nodeId)
      .flatMap(peer =>
        STATES.map(state => {
          const labels = { peer: String(peer.nodeId), state }
          return { labels, value: peer.state === state ? 1 : 0 }
        }),
      )
  })
}

function addLinks(registry: Registry, { traffic, clock }: PeerMetricsParts): void {
  const read = (value: (peer: PeerLinkTraffic) => number) => () =>
    traffic().map(peer => labelled(peer.nodeId, value(peer)))
  const counter = (name: string, help: string, value: (peer: PeerLinkTraffic) => number) =>
    addLabelledCounter(registry, { name, help, labels: ['peer'] }, read(value))
  counter('peer_frames_sent_total', 'Frames sent to the peer', ({ framesSent }) => framesSent)
  counter('peer_bytes_sent_total', 'Bytes of frames sent to the peer', ({ bytesSent }) => bytesSent)
  counter(
    'peer_frames_received_total',
    'Frames that came from the peer',
    ({ framesReceived }) => framesReceived,
  )
  counter(
    'peer_bytes_received_total',
    'Bytes of frames received from the peer',
    ({ bytesReceived }) => bytesReceived,
  )
  addLabelledGauge(
    registry,
    { name: 'peer_connected', help: '1 while the link to the peer is up', labels: ['peer'] },
    read(({ connected }) => (connected ? 1 : 0)),
  )
  const name = 'peer_last_contact_seconds'
  const help = 'Time since the peer was last heard from; absent until first contact'
  addLabelledGauge(registry, { name, help, labels: ['peer'] }, () =>
    traffic().flatMap(({ nodeId, heardMs }) =>
      heardMs === null ? [] : [labelled(nodeId, (clock.monotonicMs() - heardMs) / 1000)],
    ),
  )
}

/** What is unknown has no series, so that a node that has just started raises no alert. */
export function addLinkHealthMetrics(
  registry: Registry,
  links: () => readonly PeerLinkHealth[],
): void {
  const up = {
    name: 'peer_link_up',
    help: '1 if the outgoing or incoming connection with the peer works, 0 if it is down; absent while unknown',
    labels: ['peer', 'direction'],
  }
  addLabelledGauge(registry, up, () =>
    links().flatMap(link =>
      DIRECTIONS.filter(direction => link[direction] !== 'unknown').map(direction => ({
        labels: { peer: String(link.nodeId), direction },
        value: link[direction] === 'up' ? 1 : 0,
      })),
    ),
  )
  const roundTrip = {
    name: 'peer_round_trip_seconds',
    help: 'Shortest round trip of the last three pings to the peer; absent unless the outgoing connection is up',
    labels: ['peer'],
  }
  addLabelledGauge(registry, roundTrip, () =>
    links().flatMap(({ nodeId, roundTripMs }) =>
      roundTripMs === null ? [] : [labelled(nodeId, roundTripMs / 1000)],
    ),
  )
}

/** @param tolerated returns null unless this node leads and has examined the cluster */
export function addToleranceGauge(registry: Registry, tolerated: () => number | null): void {
  const name = 'ipam_failures_tolerated'
  const help =
    'On the leader: how many more voters may fail so that a quorum of the rest can still reach each other'
  // A gauge without labels cannot be absent, and 0 on a follower would be a false alarm.
  addLabelledGauge(registry, { name, help, labels: ['role'] }, () => {
    const value = tolerated()
    return value === null ? [] : [{ labels: { role: 'leader' }, value }]
  })
}

/** Alert rules use these to tell the loss of a branch from a risk to the quorum. */
export function addNonVoterGauges(
  registry: Registry,
  nodeId: number,
  read: () => Readonly<Record<'memberIds' | 'nonVoterIds', readonly number[]>>,
): void {
  addGauge(registry, 'ipam_non_voter', '1 if this node is a non-voting node', () =>
    read().nonVoterIds.includes(nodeId) ? 1 : 0,
  )
  const help = '1 if the peer is a non-voting node'
  addLabelledGauge(registry, { name: 'peer_non_voter', help, labels: ['peer'] }, () => {
    const { memberIds, nonVoterIds } = read()
    return memberIds
      .filter(id => id !== nodeId)
      .map(id => labelled(id, nonVoterIds.includes(id) ? 1 : 0))
  })
}

/** A peer has these series only while a snapshot is being sent to it. */
function addSnapshots(registry: Registry, { raft }: PeerMetricsParts): void {
  const sending = (name: string, help: string, field: 'bytes' | 'bytesTotal') =>
    addLabelledGauge(registry, { name, help, labels: ['peer'] }, () =>
      raft.snapshotsUnderWay().sending.map(transfer => labelled(transfer.nodeId, transfer[field])),
    )
  const receiving = (name: string, help: string, field: 'bytes' | 'bytesTotal') =>
    addGauge(registry, name, help, () => raft.snapshotsUnderWay().receiving?.[field] ?? 0)
  sending('raft_snapshot_sending_bytes', 'Bytes of the snapshot that the peer has', 'bytes')
  sending(
    'raft_snapshot_sending_size_bytes',
    'Size of the snapshot being sent to the peer; 0 while it is being created',
    'bytesTotal',
  )
  receiving(
    'raft_snapshot_receiving_bytes',
    'Bytes of the incoming snapshot received so far; 0 when there is none',
    'bytes',
  )
  receiving('raft_snapshot_receiving_size_bytes', 'Size of the incoming snapshot', 'bytesTotal')
}

function labelled(peer: number, value: number): LabelledValue {
  return { labels: { peer: String(peer) }, value }
}

export function addOtherClusterGauge(
  registry: ReturnType<typeof createRegistry>,
  foreignNodes: () => readonly ForeignNode[],
): void {
  addGauge(
    registry,
    'ipam_other_cluster_nodes',
    'Running nodes of another cluster with the same secret that this node meets',
    () => foreignNodes().filter(({ kind }) => kind !== 'stopped').length,
  )
}
