// Adds years of DHCP leases to a stopped node, directly through the ledger. Every lease ends, so the live plan stays
// the same. It bypasses `Store`, whose journals and search index would double the time.
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type Command, formatIpv4, Ledger, type Result } from '../../../src/ledger/index.js'
import { identityFile } from '../../../src/raft/data-directory/identity.js'
import { createLogForNewCluster } from '../../../src/raft/index.js'
import { removeDatabase, searchIndexFile } from '../../../src/store/directory-layout.js'
import { readLedgerImage } from '../../../src/store/ledger-image.js'
import type { Database } from '../../../src/store/open.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { DAY_MS, HISTORY_DAYS } from './plan.js'
import { stateOf, withDatabase } from './state-file.js'

/** The version of release 1.4.0, so that it can read the result. */
const COMMAND_VERSION = 18
const HOUR_MS = 3_600_000
/** The size of each DHCP range of the generated company. */
const RANGE_SIZE = 123
const CLIENTS_PER_RANGE = 400
/** This many consecutive leases are in the same range. */
const GROUP_SIZE = 10
const NAMED_ONE_IN = 5
const RELEASED_ONE_IN = 4
const EXPIRY_BATCH = 200
const DEVICES = ['laptop', 'phone', 'desktop', 'tablet']
const ORIGIN = { actor: 'dhcp', clientAddress: null, userAgent: null }

type Range = { readonly networkId: number; readonly first: Buffer }
type Session = { readonly nodeId: number; readonly start: number }
type Submit = (command: Command, timeMs: number) => Result

/** @param changes the length of the history afterwards */
export async function addHistory(data: string, changes: number): Promise<void> {
  const { identity } = JSON.parse(readFileSync(join(data, identityFile), 'utf8'))
  const startCount = identity.startCount + 1
  withDatabase(data, db => addLeases(db, changes, { nodeId: identity.nodeId, start: startCount }))
  removeDatabase(searchIndexFile(data))
  // The Raft log must continue where the state ends.
  rmSync(join(data, 'raft'), { recursive: true })
  const { appliedIndex: index, appliedTerm: term, appliedTimeMs: timeMs } = stateOf(data)
  await createLogForNewCluster(data, { ...identity, startCount }, { index, term, timeMs })
}

function addLeases(db: Database, changes: number, session: Session): void {
  db.pragma('journal_mode = MEMORY')
  db.exec('BEGIN')
  const ranges = db.prepare<[], Range>('SELECT network_id AS networkId, first FROM ranges').all()
  const rows = new SqliteRows(db)
  const submit = submitter(db, rows, session)
  const { changeCount, appliedTimeMs } = rows.state
  // A lease makes two changes: its start and its end.
  const leases = Math.ceil((changes - changeCount) / 2)
  const leasesBefore = (day: number) => Math.round((leases * day) / HISTORY_DAYS)
  for (let day = 0; day < HISTORY_DAYS; day++) {
    const commands: Command[] = []
    for (let serial = leasesBefore(day); serial < leasesBefore(day + 1); serial++)
      commands.push(leaseCommand(ranges, serial))
    runDay(submit, commands, appliedTimeMs + day * DAY_MS)
    rows.flush()
  }
  db.exec('COMMIT')
}

/** Clients arrive within four hours. Some release their lease, and the other leases expire. */
function runDay(submit: Submit, commands: readonly Command[], morningMs: number): void {
  const arrivalMs = (at: number) => morningMs + Math.floor((at / commands.length) * 4 * HOUR_MS)
  const results = commands.map((command, at) => submit(command, arrivalMs(at)))
  for (const [at, result] of results.entries()) {
    if (result.type !== 'allocation' || at % RELEASED_ONE_IN !== 0) continue
    const { id, expiresMs } = result.allocation
    const release = { type: 'dhcp.end', id, expiresMs: expiresMs ?? 0, declined: false } as const
    submit(release, arrivalMs(at) + 4 * HOUR_MS)
  }
  for (let hasMore = true; hasMore;) {
    const result = submit({ type: 'expire', rowsMax: EXPIRY_BATCH }, morningMs + 16 * HOUR_MS)
    hasMore = result.type === 'slice' && result.more
  }
}

function leaseCommand(ranges: readonly Range[], serial: number): Command {
  const group = Math.floor(serial / GROUP_SIZE)
  const { networkId, first } = ranges[group % ranges.length] as Range
  const round = Math.floor(group / ranges.length) * GROUP_SIZE + (serial % GROUP_SIZE)
  const client = serial % (ranges.length * CLIENTS_PER_RANGE)
  // Multiplying by an odd number scatters the MAC addresses without collisions. Consecutive ones would compress too well.
  const hex = (Math.imul(client, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0')
  return {
    type: 'dhcp.lease',
    networkId,
    ip: formatIpv4(first.readUInt32BE(first.length - 4) + (round % RANGE_SIZE)),
    key: `010202${hex}`,
    mac: `02:02${hex.replace(/../g, ':$&')}`,
    hostname: client % NAMED_ONE_IN === 0 ? `${DEVICES[client % DEVICES.length]}-${client}` : null,
  }
}

function submitter(db: Database, rows: SqliteRows, session: Session): Submit {
  const ledger = new Ledger(rows)
  Array.from(ledger.load(readLedgerImage(db)))
  const { state } = rows
  let sequence = 0
  return (command, timeMs) => {
    sequence++
    const request = {
      version: COMMAND_VERSION,
      session,
      sequence,
      awaitedFrom: sequence,
      origin: ORIGIN,
      principal: null,
      idempotency: null,
      command,
    }
    const outcome = ledger.execute(request, { revision: state.appliedIndex + 1, timeMs })
    if (!outcome.ok) throw new Error(`${command.type} was refused`, { cause: outcome.refusal })
    state.appliedIndex++
    state.appliedTimeMs = timeMs
    return outcome.result
  }
}
