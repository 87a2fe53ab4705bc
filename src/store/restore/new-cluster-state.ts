// "Refounds" a cluster, for restore and recovery: turns a copy of a state into a new single-member cluster. The data is
// kept; members, sessions and sign-ins are dropped.
import { rmSync } from 'node:fs'
import { mkdir, rename } from 'node:fs/promises'
import { dirname } from 'node:path'
import { type ClusterIdentity, type ClusterMember, clusterImage } from '../../ledger/index.js'
import { assert, pathExists } from '../../lib/index.js'
import type { Membership, SnapshotMark } from '../../raft/index.js'
import { currentDatabasePath, setCurrentDatabase, statePath } from '../directory-layout.js'
import { schemaOf } from '../migrations/index.js'
import { type Database, openDatabase } from '../open.js'
import { openStateAt } from '../open-state.js'
import { SqliteRows } from '../rows.js'
import { stateFolderName } from '../snapshot/snapshot-files.js'
import { clusterTimeMsOf, readState } from '../tables/state-row.js'
import { convertIfRoom } from '../vacuum/rewrite-file.js'
import { lostDhcpWork, restartZones } from './lost-work.js'

/**
 * The new cluster's log index jumps ahead by this much, so that it reuses no revision that the lost cluster issued (in
 * ETags and watch positions). That is enough for a day of lost writes at 10,000 a second.
 */
export const REVISIONS_SKIPPED = 1_000_000_000

const CACHE_BYTES = 16 << 20

export type NewClusterOptions = {
  readonly action: 'cluster.restored' | 'cluster.recovered'
  readonly clusterUuid: string
  /** The new cluster's only member. */
  readonly member: ClusterMember
  /** Node ids that must not be reused. */
  readonly removed: readonly number[]
  /** Start with expiry, pruning, mail and webhooks suspended. If false, the previous setting is kept. */
  readonly effectsOff: boolean
  /** The admin has confirmed in advance that nothing is missing. By default, automatic choice waits. */
  readonly isConfirmed?: boolean | undefined
  /** The new term will exceed both this and the state's term. */
  readonly termAbove: number
  /** The wall clock, in ms since 1970; only tests pass one. */
  readonly nowMs?: number
}

/**
 * Rewrites a state database in one transaction. It must not be in use.
 * @returns the position at which the new cluster's log begins
 * @throws if the state never belonged to a cluster, or was written by a newer version
 */
export function resetStateForNewCluster(
  databasePath: string,
  refounding: NewClusterOptions,
): SnapshotMark {
  const db = openStateAt(databasePath, CACHE_BYTES)
  try {
    const mark = db.transaction(() => rewriteState(db, refounding)).immediate()
    db.pragma('wal_checkpoint(TRUNCATE)')
    return mark
  } finally {
    db.close()
  }
}

function rewriteState(db: Database, refounding: NewClusterOptions): SnapshotMark {
  const rows = new SqliteRows(db)
  const { state } = rows
  const before = state.cluster
  if (before === null) throw new Error(`${db.name} never belonged to a cluster.`)
  const { action, member, removed, clusterUuid, effectsOff, termAbove } = refounding
  const { nowMs = Date.now() } = refounding
  const loss = { cluster: before, index: state.appliedIndex, stampMs: state.appliedTimeMs, nowMs }
  state.appliedIndex += REVISIONS_SKIPPED
  state.appliedTerm = Math.max(state.appliedTerm, termAbove) + 1
  state.membership = membershipOf(member.nodeId)
  const { clusterId, effects, commandVersion, mailTlsSince, time } = before
  const idSpace = before.idSpace ?? before.clusterUuid
  const after: ClusterIdentity = {
    clusterId,
    clusterUuid,
    members: [member],
    ...(removed.length === 0 ? {} : { removed }),
    ...(effectsOff || effects === 'off' ? { effects: 'off' } : {}),
    ...(refounding.isConfirmed ? {} : { isUnconfirmed: true }),
    ...(commandVersion === undefined ? {} : { commandVersion }),
    ...(mailTlsSince === undefined ? {} : { mailTlsSince }),
    // Entity UUIDs are derived from this namespace, so they stay the same.
    idSpace,
    ...(time === undefined ? {} : { time }),
    ...(loss.cluster.longestLeaseMs && { longestLeaseMs: loss.cluster.longestLeaseMs }),
    ...lostDhcpWork(db, loss, rows.lastId('allocation')),
    serialOffset: restartZones(rows, loss),
  }
  rows.saveCluster(after)
  rows.addChange({
    revision: state.appliedIndex,
    n: 0,
    timeMs: clusterTimeMsOf(state),
    origin: { actor: 'system', clientAddress: null, userAgent: null },
    action,
    entity: 'cluster',
    entityId: clusterId,
    before: clusterImage(before),
    after: clusterImage(after),
  })
  // No request awaits these outcomes, and a node that reuses an id must not inherit the old session.
  db.exec('DELETE FROM sessions; DELETE FROM outcomes')
  // Sign everyone out. The new cluster generates its own key, which no old backup contains.
  db.exec('DELETE FROM signing_keys; DELETE FROM revocations')
  rows.flush()
  const { appliedIndex: index, appliedTerm: term, appliedTimeMs: timeMs, membership } = state
  assert(membership !== null, 'a refounded state has a membership')
  return { index, term, timeMs, membership }
}

function membershipOf(nodeId: number): Membership {
  return { voters: [nodeId], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false }
}

/** Makes a refounded state the directory's current one, atomically and durably, once it was read back in its place. */
export async function installAsCurrentState(
  directory: string,
  databasePath: string,
  mark: SnapshotMark,
): Promise<void> {
  const path = statePath(directory, stateFolderName(mark))
  rmSync(dirname(path), { recursive: true, force: true })
  await mkdir(dirname(path), { recursive: true, mode: 0o700 })
  await rename(databasePath, path)
  await convertIfRoom(path)
  readBack(path, mark)
  // Makes the directory's CURRENT file name the new state.
  await setCurrentDatabase(directory, path)
}

/** Reads every page. */
function readBack(path: string, mark: SnapshotMark): void {
  const db = openDatabase(path, { mode: 'write', cacheBytes: CACHE_BYTES })
  try {
    const verdict = db.pragma('quick_check(1)', { simple: true })
    if (verdict !== 'ok')
      throw new Error(`The new state in ${path} cannot be read back: ${verdict}`)
    const { appliedIndex } = readState(db)
    if (appliedIndex !== mark.index)
      throw new Error(`The new state in ${path} ends at entry ${appliedIndex}, not ${mark.index}.`)
  } finally {
    db.close()
  }
}

export type OfflineState = {
  readonly databasePath: string
  readonly schema: number
  readonly applied: { readonly index: number; readonly term: number; readonly timeMs: number }
  readonly membership: Membership | null
  readonly cluster: ClusterIdentity | null
  /** Cluster time at the last applied entry, in ms since 1970. */
  readonly timeMs: number
}

/** Reads a stopped node's state without changing it; null if there is none. @throws a readable error */
export function readOfflineState(directory: string): OfflineState | null {
  const databasePath = pathExists(directory) ? currentDatabasePath(directory) : null
  return databasePath === null ? null : readStateFile(databasePath)
}

/** @throws a readable error */
export function readStateFile(databasePath: string): OfflineState {
  const db = openDatabase(databasePath, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    // Throws if a newer release wrote the file.
    const schema = schemaOf(db)
    const state = readState(db)
    const { appliedIndex, appliedTerm, appliedTimeMs, membership, cluster } = state
    const applied = { index: appliedIndex, term: appliedTerm, timeMs: appliedTimeMs }
    return { databasePath, schema, applied, membership, cluster, timeMs: clusterTimeMsOf(state) }
  } finally {
    db.close()
  }
}
