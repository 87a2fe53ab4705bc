// The single row of `state`: the applied position and counters. Kept in memory and written once per commit.
import {
  type ClusterIdentity,
  type ClusterTime,
  type Member,
  type Sequence,
  sequences,
} from '../../ledger/index.js'
import { omitUndefined } from '../../lib/index.js'
import type { Membership } from '../../raft/index.js'
import type { Database, Statement } from '../open.js'

export type State = {
  appliedIndex: number
  appliedTerm: number
  appliedTimeMs: number
  /** null until the first batch is written. */
  membership: Membership | null
  cluster: ClusterIdentity | null
  /** The last id issued by each sequence. */
  readonly sequences: Record<Sequence, number>
  /** The anchor of the history's hash chain: the last change pruned. Position 0 and an all-zero hash if none was. */
  anchorPosition: number
  anchorHash: Uint8Array
  /** The head of the hash chain: the newest change, or the anchor if there is none. */
  headPosition: number
  headHash: Uint8Array
  /** Row counts of `changes` and `idempotency`, tracked here to avoid full table scans. */
  changeCount: number
  idempotencyCount: number
}

type Raw = Readonly<Record<`last_${string}_id`, number>> & {
  readonly applied_index: number
  readonly applied_term: number
  readonly applied_time_ms: number
  readonly membership: string | null
  readonly cluster: string | null
  readonly anchor_position: number
  readonly anchor_hash: Uint8Array
  readonly head_position: number
  readonly head_hash: Uint8Array
  readonly change_count: number
  readonly idempotency_count: number
}

function columnOf(sequence: Sequence): `last_${string}_id` {
  return `last_${sequence.replaceAll('-', '_')}_id`
}

export function readState(db: Database): State {
  const raw = db.prepare<[], Raw>('SELECT * FROM state').get()
  if (raw === undefined) throw new Error(`${db.name} is damaged: its table state is empty.`)
  return {
    appliedIndex: raw.applied_index,
    appliedTerm: raw.applied_term,
    appliedTimeMs: raw.applied_time_ms,
    membership: raw.membership === null ? null : JSON.parse(raw.membership),
    cluster: raw.cluster === null ? null : JSON.parse(raw.cluster),
    sequences: Object.fromEntries(
      sequences.map(sequence => [sequence, raw[columnOf(sequence)]]),
    ) as Record<Sequence, number>,
    anchorPosition: raw.anchor_position,
    anchorHash: raw.anchor_hash,
    headPosition: raw.head_position,
    headHash: raw.head_hash,
    changeCount: raw.change_count,
    idempotencyCount: raw.idempotency_count,
  }
}

/** Cluster time at the last applied entry: the entry's timestamp plus the cluster's clock offset. */
export function clusterTimeMsOf({ appliedTimeMs, cluster }: State): number {
  return appliedTimeMs + (cluster?.time?.addedMs ?? 0)
}

export class StateWriter {
  readonly #update: Statement
  readonly #membershipText = memoizeLast(membershipText)
  readonly #clusterText = memoizeLast(clusterText)

  constructor(db: Database) {
    this.#update = db.prepare(
      `UPDATE state SET applied_index = ?, applied_term = ?, applied_time_ms = ?, membership = ?,
         cluster = ?, ${sequences.map(sequence => `${columnOf(sequence)} = ?`).join(', ')},
         anchor_position = ?, anchor_hash = ?, head_position = ?, head_hash = ?,
         change_count = ?, idempotency_count = ?`,
    )
  }

  write(state: State): void {
    this.#update.run(
      state.appliedIndex,
      state.appliedTerm,
      state.appliedTimeMs,
      state.membership === null ? null : this.#membershipText(state.membership),
      state.cluster === null ? null : this.#clusterText(state.cluster),
      ...sequences.map(sequence => state.sequences[sequence]),
      state.anchorPosition,
      state.anchorHash,
      state.headPosition,
      state.headHash,
      state.changeCount,
      state.idempotencyCount,
    )
  }
}

/** Memoizes the last result: these values rarely change but are written with every commit. */
function memoizeLast<T extends object>(toText: (value: T) => string): (value: T) => string {
  let last: { readonly value: T; readonly text: string } | null = null
  return value => {
    if (last?.value !== value) last = { value, text: toText(value) }
    return last.text
  }
}

/** Uses a fixed key order, because the text is hashed and must not depend on how the object was built. */
function membershipText(membership: Membership): string {
  const { voters, votersOutgoing, learners, learnersNext, autoLeave } = membership
  return JSON.stringify({ voters, votersOutgoing, learners, learnersNext, autoLeave })
}

function clusterText(cluster: ClusterIdentity): string {
  const { clusterId, clusterUuid, members, removed, effects, commandVersion, idSpace } = cluster
  const { mailTlsSince, time, lastFailure, setAside, unrecordedAcks, lostLeases } = cluster
  return JSON.stringify({
    clusterId,
    clusterUuid,
    members: members.map(orderedMember),
    ...omitUndefined({ removed, effects, commandVersion, mailTlsSince, idSpace }),
    ...(time === undefined ? {} : { time: orderedTime(time) }),
    // Each of these objects is built in only one place, so the order of its keys is already fixed.
    ...omitUndefined({ lastFailure, setAside, unrecordedAcks, lostLeases }),
    ...omitUndefined({ longestLeaseMs: cluster.longestLeaseMs }),
    ...omitUndefined({ serialOffset: cluster.serialOffset, invitations: cluster.invitations }),
    ...omitUndefined({ lastBackup: cluster.lastBackup, isUnconfirmed: cluster.isUnconfirmed }),
  })
}

/** A copy with its keys in a fixed order, as in `membershipText`. The same goes for `orderedMember`. */
function orderedTime(time: ClusterTime): ClusterTime {
  const { corrections, addedMs, waitingMs, standstillMs, setMs, movedMs, setBackMs, movingMs } =
    time
  const first = {
    corrections,
    addedMs,
    waitingMs,
    standstillMs,
    setMs,
    movedMs,
    setBackMs,
    movingMs,
  }
  const pauses = time.pauses?.map(({ sinceMs, resumedMs, untilMs }) => ({
    sinceMs,
    resumedMs,
    untilMs,
  }))
  return { ...first, ...omitUndefined({ shiftedMs: time.shiftedMs, keptMs: time.keptMs, pauses }) }
}

function orderedMember(member: Member): Member {
  const { nodeId, raftAddress, apiAddress, dataUuid, leaving, forced, replaces, dhcp } = member
  return {
    nodeId,
    raftAddress,
    apiAddress,
    dataUuid,
    ...omitUndefined({ leaving, forced, replaces, dhcp, invited: member.invited }),
    ...omitUndefined({ nonVoting: member.nonVoting, forcedDemotion: member.forcedDemotion }),
  }
}
