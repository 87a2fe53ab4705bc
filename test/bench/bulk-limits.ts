// What each bulk job costs a program that does nothing else: no HTTP, no Raft, no rules. Always with plain rows.
import { spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { closeSync, mkdtempSync, openSync, rmSync, statSync, writeSync } from 'node:fs'
import { devNull, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'csv-parse/sync'
import { connect, type Database } from '../../src/store/open.js'
import { type Figures, IDLE_MS, type Job } from './bulk-node.js'
import {
  addressOf,
  csvOf,
  descriptionOf,
  dotted,
  HOSTS_PER_NETWORK,
  hostnameOf,
} from './bulk-rows.js'

type Row = readonly [id: number, network: number, first: Buffer, hostname: string, about: string]

const STATE_TABLES = `
  CREATE TABLE claims (id INTEGER PRIMARY KEY, network_id INT, vrf_id, family, first, last, kind, prefix_length,
    hostname, description, tags, status, allocated_ms INT, expires_ms, released_ms, held_until_ms, revision INT,
    block_id, owner, mac, former_macs, details);
  CREATE INDEX by_address ON claims (network_id, first, status);
  CREATE INDEX by_network ON claims (network_id, status);
  CREATE TABLE history (position INTEGER PRIMARY KEY, line, hash)`

/** Trigrams, a table with an index for each order of a list, and history by kind, time and address. */
const SEARCH_TABLES = `
  CREATE VIRTUAL TABLE words USING fts5(text, content='', contentless_delete=1, tokenize='trigram', detail=none);
  INSERT INTO words (rowid, text) SELECT id * 128, lower(hostname || char(10) || description) FROM state.claims;
  CREATE TABLE lists (id INTEGER PRIMARY KEY, kind, ref, network_id, status, first, hostname, description, mac,
    taken_ms, facts, revision);
  INSERT INTO lists SELECT (0x0a000000 + id) * 128, 0, id, network_id, 0, NULL, lower(hostname), lower(description),
    x'', allocated_ms, '', revision FROM state.claims;
  CREATE INDEX by_ref ON lists (kind, ref);
  CREATE INDEX by_network ON lists (network_id, status, first);
  CREATE INDEX by_status ON lists (status, first);
  CREATE INDEX by_hostname ON lists (hostname);
  CREATE INDEX by_mac ON lists (mac);
  CREATE INDEX by_taken ON lists (taken_ms);
  CREATE INDEX by_id ON lists (id, taken_ms, hostname, facts);
  CREATE TABLE audit (position INTEGER PRIMARY KEY, user_id, action, entity, time_ms);
  INSERT INTO audit SELECT id * 41, NULL, 3, 4, allocated_ms, 5, id FROM state.claims;
  CREATE INDEX by_action ON audit (action);
  CREATE INDEX by_entity ON audit (entity);
  CREATE INDEX by_time ON audit (time_ms);
  CREATE TABLE places (class, first, position, last, PRIMARY KEY (class, first, position)) WITHOUT ROWID;
  INSERT INTO places SELECT 3072, substr(first, 13), id * 41, substr(last, 13) FROM state.claims;
  CREATE INDEX by_position ON places (position)`

export function measureLimits(count: number, jobs: ReadonlySet<Job>): Figures {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-limits-'))
  const stateFile = join(directory, 'state.db')
  const rows = Array.from({ length: count }, (_, n) => rowOf(n))
  const file = csvOf(count, 'plain')
  const figures: Figures = {}
  const measure = (job: Job, work: () => void): void => {
    if (!jobs.has(job) && !(job === 'apply' && jobs.has('indexed-apply'))) return
    const before = process.cpuUsage()
    work()
    const { user, system } = process.cpuUsage(before)
    figures[job] = (user + system) / count
  }
  try {
    using(stateFile, db => insert(db, rows, false))
    figures.disk = statSync(stateFile).size / count
    measure('preview', () => parse(file, { relax_column_count: true, record_delimiter: '\n' }))
    measure('apply', () => using(join(directory, 'apply.db'), db => insert(db, rows, true)))
    figures['indexed-apply'] = figures.apply as number
    measure('export', () => using(stateFile, writeCsv))
    measure('grid', () => using(stateFile, writeGrid))
    measure('start', () => using(stateFile, db => loadAddresses(db, count)))
    measure('index', () =>
      using(join(directory, 'index.db'), db => {
        db.prepare('ATTACH ? AS state').run(stateFile)
        db.transaction(() => db.exec(SEARCH_TABLES))()
      }),
    )
    if (jobs.has('idle')) figures.idle = idlePercent()
    return figures
  } finally {
    rmSync(directory, { recursive: true })
  }
}

function rowOf(n: number): Row {
  const first = Buffer.alloc(16)
  first.writeUInt32BE(addressOf(n), 12)
  return [n + 1, Math.floor(n / HOSTS_PER_NETWORK) + 1, first, hostnameOf(n), descriptionOf(n)]
}

function ipOf(bytes: Buffer): string {
  return dotted(bytes.readUInt32BE(12))
}

function using(file: string, work: (db: Database) => void): void {
  const db = connect(file)
  db.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA cache_size = -16384')
  work(db)
  db.close()
}

/** One transaction. History is a hashed line of JSON for each row. */
function insert(db: Database, rows: readonly Row[], withHistory: boolean): void {
  db.exec(STATE_TABLES)
  const addClaim = db.prepare(
    `INSERT INTO claims (id, network_id, vrf_id, family, first, last, kind, hostname, description, tags, status,
       allocated_ms, revision) VALUES (?, ?, 1, 4, ?, ?, 0, ?, ?, '[]', 0, ?, ?)`,
  )
  const addLine = db.prepare('INSERT INTO history VALUES (?, ?, ?)')
  const nowMs = Date.now()
  const now = new Date(nowMs).toISOString()
  let head = ''
  db.transaction(() => {
    for (const [id, network, first, hostname, description] of rows) {
      const revision = 2000 + Math.floor(id / 100)
      addClaim.run(id, network, first, first, hostname, description, nowMs, revision)
      if (!withHistory) continue
      const image = {
        id,
        network_id: network,
        vrf_id: 1,
        ip: ipOf(first),
        end_ip: null,
        allocated_cidr: null,
        hostname,
        description,
        owner: null,
        tags: [],
        status: 'allocated',
        allocated_at: now,
        expires_at: null,
        released_at: null,
        held_until: null,
        revision,
      }
      const origin = [revision, id % 100, nowMs, 'anonymous', '127.0.0.1', 'import 0123456789ab']
      const line = JSON.stringify([...origin, 'allocation.created', 'allocation', id, null, image])
      head = hash('sha256', head + line, 'binary')
      addLine.run(id, line, Buffer.from(head, 'binary'))
    }
  })()
}

function writeCsv(db: Database): void {
  const quoted = (value: string | null): string =>
    value !== null && /[",\r\n]/.test(value) ? `"${value.replaceAll('"', '""')}"` : (value ?? '')
  const select = db.prepare<[], [number, Buffer, ...(string | null)[]]>(
    `SELECT network_id, first, hostname, mac, owner, expires_ms, description, tags, details FROM claims
     ORDER BY network_id, first`,
  )
  const output = openSync(devNull, 'w')
  let text = ''
  for (const row of select.raw().iterate()) {
    text += `address,default,${row[0]},${ipOf(row[1])}`
    for (let column = 2; column < row.length; column++)
      text += `,${quoted(row[column] as string | null)}`
    text += '\r\n'
    if (text.length < 65_536) continue
    writeSync(output, text)
    text = ''
  }
  closeSync(output)
}

function writeGrid(db: Database): void {
  const page = db
    .prepare<[number], [number, Buffer, string, number]>(
      'SELECT id, first, hostname, status FROM claims WHERE id > ? ORDER BY id LIMIT 4096',
    )
    .raw()
  for (let after = 0, rows = page.all(0); rows.length > 0; rows = page.all(after)) {
    after += rows.length
    JSON.stringify(
      rows.map(([id, first, hostname, status]) => ({ id, ip: ipOf(first), hostname, status })),
    )
  }
}

/** Every address with its id into a Map, from the index alone. */
function loadAddresses(db: Database, count: number): void {
  const ofNetwork = db
    .prepare<[number], [string, Buffer]>(
      `SELECT json_group_array(id), CAST(group_concat(first, '') AS BLOB) FROM claims INDEXED BY by_address
       WHERE network_id = ?`,
    )
    .raw()
  const taken = new Map<number, number>()
  for (let network = 1; taken.size < count; network++) {
    const [ids, addresses] = ofNetwork.get(network) as [string, Buffer]
    for (const [n, id] of (JSON.parse(ids) as number[]).entries())
      taken.set(addresses.readInt32BE(n * 16 + 12), id)
  }
}

/** Node with one timer of 25 ms, as Raft has. */
function idlePercent(): number {
  const program = `
    const before = process.cpuUsage()
    setInterval(() => {}, 25)
    setTimeout(() => {
      const { user, system } = process.cpuUsage(before)
      console.log(user + system)
      process.exit()
    }, ${IDLE_MS})`
  const { stdout } = spawnSync(process.execPath, ['-e', program], { encoding: 'utf8' })
  return Number(stdout) / (IDLE_MS * 10)
}
