// `ipam check`: read-only verification of a stopped node's state.
import { defaultSettings, type Sequence, sequences } from '../../ledger/index.js'
import { currentDatabasePath } from '../directory-layout.js'
import { SCHEMA_VERSION, schemaOf } from '../migrations/index.js'
import { type Database, isDiskError, openDatabase } from '../open.js'
import { hashState } from '../scan/state-hash.js'
import { readSettings } from '../tables/catalogue-rows.js'
import { changeNumberOf, revisionOf } from '../tables/change-encoding.js'
import { readState, type State } from '../tables/state-row.js'
import { assertLoadable } from './assert-loadable.js'
import { checkClaims } from './check-claims.js'
import { checkColumns, checkConsistency } from './check-columns.js'
import { checkDhcp } from './check-dhcp.js'
import { checkHistory } from './check-history.js'
import { checkHolders } from './check-holders.js'
import { checkKeys } from './check-keys.js'
import { checkPools } from './check-pools.js'
import { checkRanges } from './check-ranges.js'
import { checkReservations } from './check-reservations.js'
import { checkNames } from './check-zones.js'
import { type CheckFinding, Findings } from './findings.js'
import { misplacedNotes } from './misplaced-notes.js'
import { sharedRdNotes } from './shared-rd-notes.js'

/** Small, to leave memory for other processes. The OS caches the file anyway. */
const CACHE_BYTES = 8 << 20
/** How the integrity check reports a read that failed: SQLITE_IOERR_READ, or SQLITE_IOERR_CORRUPTFS for EIO. */
const UNREAD_PAGE = /error code=(266|8458)\b/

export type CheckOptions = {
  /** Skips the state hash, which takes a second pass over all data and verifies nothing. */
  readonly skipHash?: boolean
}

export type CheckReport = {
  readonly ok: boolean
  /** At most the first hundred. */
  readonly findings: readonly CheckFinding[]
  /** Sentences that name the allocations whose VRF is not their network's. They do not affect `ok`. */
  readonly notes: readonly string[]
  /** Counts of what was checked. */
  readonly verified: {
    readonly changes: number
    readonly vrfs: number
    readonly networks: number
    readonly allocations: number
    /** Allocations that are neither released nor expired. */
    readonly liveClaims: number
    readonly numberPools: number
    /** Numbers allocated from pools, including released ones. */
    readonly numbers: number
    /** Includes ended reservations. */
    readonly reservations: number
    readonly alerts: number
    readonly countries: number
    readonly comments: number
  }
  readonly databasePath: string
  /** null if the file is unreadable. */
  readonly appliedIndex: number | null
  readonly appliedTerm: number | null
  /** null if the file is unreadable or the cluster's first entry has not been applied. */
  readonly clusterUuid: string | null
  /** The highest command version applied; null if the file is unreadable. */
  readonly commandVersion: number | null
  /** The cluster's backup retention setting; null if the file is unreadable. */
  readonly backupsKeptDays: number | null
  /** To be compared with other nodes at the same applied index; null if skipped or the file is unreadable. */
  readonly stateHash: string | null
  /** The newest change in the history's hash chain; `n` is its number within the revision. */
  readonly chainHead: {
    readonly revision: number
    readonly n: number
    readonly hash: string
  } | null
}

/**
 * Opens the state read-only, including any WAL left by a crash.
 * @param directory the node's data directory; its daemon must be stopped
 * @throws a readable error if it has no state, or a newer version wrote it
 */
export function checkState(directory: string): CheckReport {
  const path = currentDatabasePath(directory)
  if (path === null) throw new Error(`${directory} holds no state: no daemon has run on it yet.`)
  return checkStateFile(path)
}

/** The same check for a state at any path. @throws a readable error if the disk fails, or its schema is not the current one */
export function checkStateFile(path: string, options: CheckOptions = {}): CheckReport {
  const findings = new Findings()
  let db: Database
  try {
    db = openDatabase(path, { mode: 'read', cacheBytes: CACHE_BYTES })
  } catch (error) {
    throwIfDiskFailed(path, error)
    findings.add('file', `The file cannot be opened: ${(error as Error).message}.`)
    return unreadableReport(path, findings)
  }
  try {
    const schema = schemaOf(db)
    if (schema < SCHEMA_VERSION) {
      throw new Error(`${path} has the older schema ${schema}: start the daemon once, then check.`)
    }
    // One transaction, so that everything is seen at one applied index.
    db.exec('BEGIN')
    const isReadable = checkIntegrity(db, findings) && checkColumns(db, findings)
    return isReadable ? checkContent(db, options, findings) : unreadableReport(path, findings)
  } finally {
    db.close()
  }
}

function checkIntegrity(db: Database, findings: Findings): boolean {
  try {
    const lines = db.pragma('integrity_check') as { readonly integrity_check: string }[]
    for (const { integrity_check: line } of lines) {
      if (UNREAD_PAGE.test(line))
        throw Object.assign(new Error('disk I/O error'), { code: 'SQLITE_IOERR_READ' })
      if (line !== 'ok') findings.add('file', `SQLite's integrity check says: ${line}.`)
    }
  } catch (error) {
    throwIfDiskFailed(db.name, error)
    findings.add('file', `The file cannot be read: ${(error as Error).message}.`)
  }
  return findings.list.length === 0
}

/** A call that failed says nothing about the data, and must not make anybody give it up. */
function throwIfDiskFailed(path: string, error: unknown): void {
  if (isDiskError(error) || (error as NodeJS.ErrnoException).code === 'SQLITE_CANTOPEN')
    throw new Error(`${path} could not be checked: ${(error as Error).message}`, { cause: error })
}

function checkContent(db: Database, { skipHash }: CheckOptions, findings: Findings): CheckReport {
  const state = readState(db)
  const changes = checkHistory(db, state, findings)
  const liveClaims = checkClaims(db, findings)
  checkPools(db, findings)
  checkReservations(db, findings)
  checkRanges(db, findings)
  checkHolders(db, findings)
  checkNames(db, findings)
  checkDhcp(db, findings)
  checkConsistency(db, findings)
  const counts = countRows(db)
  checkCounters(db, state, findings)
  checkRowCounts(db, state, findings)
  checkKeys(db, findings)
  assertLoadable(db)
  const { headPosition, headHash } = state
  return {
    ok: findings.list.length === 0,
    findings: findings.list,
    notes: [...misplacedNotes(db), ...sharedRdNotes(db)],
    verified: { changes, ...counts, liveClaims },
    databasePath: db.name,
    appliedIndex: state.appliedIndex,
    appliedTerm: state.appliedTerm,
    clusterUuid: state.cluster?.clusterUuid ?? null,
    commandVersion: state.cluster?.commandVersion ?? 1,
    backupsKeptDays: (readSettings(db) ?? defaultSettings).backupRetentionDays,
    stateHash: skipHash ? null : computeStateHash(db),
    chainHead: {
      revision: revisionOf(headPosition),
      n: changeNumberOf(headPosition),
      hash: Buffer.from(headHash).toString('hex'),
    },
  }
}

function countRows(db: Database): Omit<CheckReport['verified'], 'changes' | 'liveClaims'> {
  return {
    vrfs: countOf(db, 'vrfs'),
    networks: countOf(db, 'networks'),
    allocations: countOf(db, 'claims') + countOf(db, 'past_allocations'),
    numberPools: countOf(db, 'number_pools'),
    numbers: countOf(db, 'number_claims') + countOf(db, 'past_numbers'),
    reservations: countOf(db, 'reservations') + countOf(db, 'past_reservations'),
    alerts: countOf(db, 'alerts'),
    countries: countOf(db, 'countries'),
    comments: countOf(db, 'comments'),
  }
}

function countOf(db: Database, table: string): number {
  return db.prepare(`SELECT count(*) FROM ${table}`).pluck().get() as number
}

type Column = readonly [table: string, column: string]

/** The columns that hold the ids of each sequence (id counter). The default is `id` in the table named after it. */
const idColumns: { readonly [Name in Sequence]?: readonly Column[] } = {
  network: [
    ['networks', 'id'],
    ['outside_networks', 'id'],
  ],
  allocation: [
    ['claims', 'id'],
    ['past_allocations', 'id'],
    ['ranges', 'id'],
  ],
  pool: [['networks', 'pool_id']],
  block: [
    ['claims', 'block_id'],
    ['past_allocations', 'block_id'],
  ],
  number: [
    ['number_claims', 'id'],
    ['past_numbers', 'id'],
  ],
  reservation: [
    ['reservations', 'id'],
    ['past_reservations', 'id'],
  ],
  country: [['countries', 'id']],
  filter: [['saved_filters', 'id']],
  record: [['dns_records', 'id']],
  rule: [['notification_rules', 'id']],
  delivery: [['delivery_attempts', 'id']],
}

function columnsOf(sequence: Sequence): readonly Column[] {
  return idColumns[sequence] ?? [[`${sequence.replaceAll('-', '_')}s`, 'id']]
}

/** A sequence that is behind its table would issue duplicate ids. */
function checkCounters(
  db: Database,
  { sequences: counters, appliedIndex }: State,
  findings: Findings,
): void {
  const highest = ([table, column]: Column) =>
    (db.prepare(`SELECT max(${column}) FROM ${table}`).pluck().get() as number | null) ?? 0
  for (const sequence of sequences) {
    const columns = columnsOf(sequence)
    const highestId = Math.max(...columns.map(highest))
    const counter = counters[sequence]
    if (highestId > counter) {
      findings.add(
        'counters',
        `The highest ${sequence} has id ${highestId}, but the id counter is only ${counter}.`,
      )
    }
    const primaryKeys = columns.filter(
      ([table, column]) => column === 'id' && hasRevision(db, table),
    )
    const revision = Math.max(0, ...primaryKeys.map(([table]) => highest([table, 'revision'])))
    if (revision > appliedIndex) {
      findings.add(
        'counters',
        `One ${sequence} has revision ${revision}, beyond the applied index ${appliedIndex}.`,
      )
    }
  }
}

/** Tables of immutable rows have no revision column. */
function hasRevision(db: Database, table: string): boolean {
  const columns = db.pragma(`table_info(${table})`) as { readonly name: string }[]
  return columns.some(({ name }) => name === 'revision')
}

/** With a wrong count, pruning would delete too much or never run. */
function checkRowCounts(db: Database, state: State, findings: Findings): void {
  const { changeCount, idempotencyCount } = state
  const packed = db.prepare('SELECT total(line_count) FROM change_blocks').pluck().get() as number
  for (const [table, actual, expected] of [
    ['changes', countOf(db, 'changes') + packed, changeCount],
    ['idempotency', countOf(db, 'idempotency'), idempotencyCount],
  ] as const) {
    if (actual === expected) continue
    findings.add('counters', `Table ${table} has ${actual} rows, and the state counts ${expected}.`)
  }
}

function computeStateHash(db: Database): string {
  const hashing = hashState(db)
  for (;;) {
    const step = hashing.next()
    if (step.done) return step.value.hash
  }
}

function unreadableReport(databasePath: string, { list }: Findings): CheckReport {
  return {
    ok: false,
    findings: list,
    notes: [],
    verified: {
      changes: 0,
      vrfs: 0,
      networks: 0,
      allocations: 0,
      numberPools: 0,
      numbers: 0,
      reservations: 0,
      alerts: 0,
      countries: 0,
      comments: 0,
      liveClaims: 0,
    },
    databasePath,
    appliedIndex: null,
    appliedTerm: null,
    clusterUuid: null,
    commandVersion: null,
    backupsKeptDays: null,
    stateHash: null,
    chainHead: null,
  }
}
