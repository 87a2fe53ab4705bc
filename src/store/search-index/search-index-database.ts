// The search index's database file. It can be rebuilt from the state, so a corrupt one is simply deleted. An occupant
// is anything that takes up addresses; a region is a 10.X.Y.0/24 network, whose live allocations are its hosts.
import { closeSync, openSync } from 'node:fs'
import { labelKeys } from '../../ledger/index.js'
import { pathExists, vlanMention } from '../../lib/index.js'
import { removeDatabase } from '../directory-layout.js'
import { APPLICATION_ID, type Database, openDatabase } from '../open.js'
import { nonAsciiPairs } from './full-text.js'

/** Bump whenever the format or what is indexed changes. Files with another version are deleted. */
const SEARCH_INDEX_VERSION = 18
/** A large sort takes as much again, and the C library does not return that memory to the system. */
const CACHE_BYTES = 8 << 20
const CHECKPOINT_PAGES = 4000
/** A write-ahead log that one large transaction has grown is cut back to this size. */
const WAL_BYTES_KEPT = 20 << 20
const MEMORY = ':memory:'
const ABSENT = Buffer.alloc(0)
const FILE_MODE = 0o600

const REGION_DAY_COLUMNS = `
  region_id INTEGER NOT NULL,
  day INTEGER NOT NULL,
  regions_created INTEGER NOT NULL,
  regions_retired INTEGER NOT NULL,
  hosts_allocated INTEGER NOT NULL,
  hosts_released INTEGER NOT NULL,
  addresses_allocated INTEGER NOT NULL,
  addresses_released INTEGER NOT NULL`

/** Cuts a key of `listing` to its family and its /24 or /64. */
export const blockOf = (key: string): string => `substr(${key}, 1, iif(length(${key}) = 5, 4, 9))`

/** The key of a row of `listing` in `listing_blocks`. */
export function blockKeyOf(row: string): string {
  return `${row}.vrf_id, ${blockOf(`${row}.first`)}, ${blockOf(`${row}.last`)}, ${row}.network_id`
}

/**
 * Missing hostnames and MACs are empty blobs, because SQLite sorts a blob after all text and it matches no search. For
 * IPv4 the address is in the id and `first` is NULL, so (first, id) is address order with IPv4 first.
 *
 * `progress` records how far indexing has got (see progress.ts). `audit` has one row per change in history, and `names`
 * holds the texts behind its codes. `days` counts allocations and releases per day and network.
 */
const TABLES = `
CREATE TABLE progress (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  cluster TEXT NOT NULL,
  phase INTEGER NOT NULL,
  cursor INTEGER NOT NULL,
  position INTEGER NOT NULL,
  hash BLOB NOT NULL,
  history_position INTEGER NOT NULL,
  pruned_to INTEGER NOT NULL
) STRICT;

-- kind: 0 allocation or hold, 1 reservation, 2 gateway. ref: its id, or for a gateway its network's id.
-- status: 0 allocated, 1 reserved.
CREATE TABLE occupants (
  id INTEGER PRIMARY KEY,
  kind INTEGER NOT NULL,
  ref INTEGER NOT NULL,
  network_id INTEGER NOT NULL,
  status INTEGER NOT NULL,
  first BLOB,
  hostname ANY NOT NULL,
  description TEXT NOT NULL,
  mac ANY NOT NULL,
  taken_ms INTEGER NOT NULL,
  -- 1 for a live address or address range, which counts as a host if it is in a region.
  host INTEGER,
  -- Codes from the facts table, each between two spaces.
  facts TEXT NOT NULL,
  revision INTEGER NOT NULL,
  -- Id of the user who allocated it.
  taken_by INTEGER
) STRICT;
-- kind: 0 device type, 1 owner (both in lower case), 2 tag.
CREATE TABLE facts (
  code INTEGER PRIMARY KEY,
  kind INTEGER NOT NULL,
  name TEXT NOT NULL,
  UNIQUE (kind, name)
) STRICT;
-- Occupants by fact. FTS5 id lists are a tenth the size of an ordinary index, and intersect eight times as fast.
CREATE VIRTUAL TABLE facts_of USING fts5(
  facts, content='', contentless_delete=1, tokenize='ascii', detail=none);
-- A bit for each 10.X.Y.0/24 that is a region, by X * 256 + Y.
CREATE TABLE regions (id INTEGER PRIMARY KEY CHECK (id = 1), bits BLOB NOT NULL) STRICT;
-- Occupants that span several addresses, by size class (log2 of their size).
CREATE TABLE spans (
  id INTEGER PRIMARY KEY,
  class INTEGER NOT NULL,
  first BLOB NOT NULL,
  last BLOB NOT NULL
) STRICT;
CREATE INDEX spans_by_first ON spans (class, first, last);
-- Occupant counts by network and status. Network 0 holds the totals.
CREATE TABLE counts (
  network_id INTEGER NOT NULL,
  status INTEGER NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (network_id, status)
) STRICT, WITHOUT ROWID;
-- Deleted networks whose occupants are still in the index.
CREATE TABLE gone (network_id INTEGER PRIMARY KEY) STRICT;
-- Trigrams without positions, which makes the index half as large and twice as fast. Matches are rechecked in the row.
CREATE VIRTUAL TABLE words USING fts5(
  text, content='', contentless_delete=1, tokenize='trigram', detail=none);
-- Merging 8 segments at a time, not 4, rewrites each entry a third less often.
INSERT INTO words (words, rank) VALUES ('automerge', 8);
-- The same for occupants outside the default VRF, which are not in occupants (other-vrf-index.ts).
CREATE VIRTUAL TABLE elsewhere USING fts5(
  text, content='', contentless_delete=1, tokenize='trigram', detail=none);
-- The allocations, holds and reservations of every VRF, to list them in order (listing-row.ts).
CREATE TABLE listing (
  id INTEGER PRIMARY KEY,
  vrf_id INTEGER NOT NULL,
  network_id INTEGER NOT NULL,
  first BLOB NOT NULL,
  last BLOB NOT NULL,
  state TEXT NOT NULL,
  hostname TEXT,
  owner TEXT,
  taken_ms INTEGER NOT NULL,
  expires_ms INTEGER,
  mac TEXT,
  tags TEXT NOT NULL,
  fields TEXT NOT NULL,
  text TEXT NOT NULL,
  -- Its own labels. What it inherits is not stored (listing-labels.ts).
  tenant TEXT,
  site TEXT,
  role TEXT
) STRICT;
-- Counts the rows of listing, so that the total of a scope needs no pass over them (listing-scope.ts).
CREATE TABLE listing_blocks (
  vrf_id INTEGER NOT NULL,
  first BLOB NOT NULL,
  last BLOB NOT NULL,
  network_id INTEGER NOT NULL,
  count INTEGER NOT NULL,
  PRIMARY KEY (vrf_id, first, last, network_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX listing_blocks_by_network ON listing_blocks (network_id);
CREATE TRIGGER unlisted AFTER DELETE ON listing BEGIN
  UPDATE listing_blocks SET count = count - 1 WHERE (vrf_id, first, last, network_id) = (${blockKeyOf('old')});
  DELETE FROM listing_blocks WHERE (vrf_id, first, last, network_id) = (${blockKeyOf('old')}) AND count = 0;
END;
-- The distinct trigrams in the words table.
CREATE VIRTUAL TABLE word_terms USING fts5vocab(words, 'row');

CREATE TABLE names (code INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE) STRICT;
CREATE TABLE audit (
  position INTEGER PRIMARY KEY,
  user_id INTEGER,
  action INTEGER NOT NULL,
  entity INTEGER NOT NULL,
  time_ms INTEGER NOT NULL,
  -- Both are null unless the change concerns an object of the address plan (indexing/change-subjects.ts).
  subject INTEGER,
  subject_id INTEGER
) STRICT;
CREATE INDEX audit_by_subject ON audit (subject) WHERE subject IS NOT NULL;
CREATE INDEX audit_by_subject_id ON audit (subject_id) WHERE subject_id IS NOT NULL;
CREATE INDEX audit_by_user ON audit (user_id) WHERE user_id IS NOT NULL;
CREATE INDEX audit_by_action ON audit (action);
CREATE INDEX audit_by_entity ON audit (entity);
CREATE INDEX audit_by_time ON audit (time_ms);
-- The address ranges that each change in history affected. kind and ref are those of the occupant that had the range.
CREATE TABLE places (
  class INTEGER NOT NULL,
  first BLOB NOT NULL,
  position INTEGER NOT NULL,
  last BLOB NOT NULL,
  kind INTEGER NOT NULL,
  ref INTEGER NOT NULL,
  PRIMARY KEY (class, first, position)
) STRICT, WITHOUT ROWID;
CREATE INDEX places_by_position ON places (position);
CREATE INDEX places_by_reservation ON places (ref) WHERE kind = 1;
-- Where the subjects of the other changes were (site-table.ts).
CREATE TABLE sites (
  space INTEGER NOT NULL,
  first BLOB NOT NULL,
  position INTEGER NOT NULL,
  PRIMARY KEY (space, first, position)
) STRICT, WITHOUT ROWID;
CREATE INDEX sites_by_position ON sites (position);
-- The changes in which an address lost a host name or MAC, or something lost a tag (loss-table.ts).
CREATE TABLE losses (
  host TEXT NOT NULL,
  position INTEGER NOT NULL,
  PRIMARY KEY (host, position)
) STRICT, WITHOUT ROWID;
CREATE INDEX losses_by_position ON losses (position);
CREATE TABLE days (
  day INTEGER NOT NULL,
  network_id INTEGER NOT NULL,
  vrf_id INTEGER NOT NULL,
  allocated INTEGER NOT NULL,
  released INTEGER NOT NULL,
  -- REAL, because an IPv6 block can have more than 2^63 addresses.
  addresses_allocated REAL NOT NULL,
  addresses_released REAL NOT NULL,
  PRIMARY KEY (day, network_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX days_by_network ON days (network_id, day);
-- Daily counts of creations and releases per region, and the same summed by X.
CREATE TABLE region_days (${REGION_DAY_COLUMNS}, PRIMARY KEY (region_id, day)) STRICT, WITHOUT ROWID;
CREATE INDEX region_days_by_day ON region_days (day);
CREATE TABLE x_days (${REGION_DAY_COLUMNS.replace('region_id', 'x')}, PRIMARY KEY (day, x)) STRICT, WITHOUT ROWID;
`

/** Created after the bulk load: sorting a million rows is faster than inserting them one by one. */
export const OCCUPANT_INDEXES: readonly string[] = [
  'CREATE UNIQUE INDEX occupants_by_ref ON occupants (kind, ref)',
  'CREATE INDEX occupants_by_network ON occupants (network_id, status, first)',
  'CREATE INDEX occupants_by_status ON occupants (status, first)',
  'CREATE INDEX occupants_by_first ON occupants (first) WHERE first IS NOT NULL',
  'CREATE INDEX occupants_by_hostname ON occupants (hostname)',
  'CREATE INDEX occupants_by_mac ON occupants (mac)',
  'CREATE INDEX occupants_by_time ON occupants (taken_ms)',
  // A covering index for host queries, in address order. Full rows are several times larger.
  'CREATE INDEX occupants_hosts ON occupants (id, taken_ms, hostname, facts) WHERE host = 1',
  'CREATE INDEX listing_by_network ON listing (network_id)',
  'CREATE INDEX listing_by_first ON listing (first)',
  ...['hostname', 'owner', 'taken_ms', 'expires_ms'].map(
    column => `CREATE INDEX listing_by_${column} ON listing (${column}, first)`,
  ),
  ...labelKeys.map(
    key => `CREATE INDEX listing_by_${key} ON listing (${key}, first) WHERE ${key} IS NOT NULL`,
  ),
]

/** Opens the existing file or creates an empty one. @param path null for an in-memory database */
export function openSearchIndexDatabase(path: string | null): Database {
  if (path === null) return createSchema(open(MEMORY))
  try {
    const db = open(path)
    if (db.pragma('user_version', { simple: true }) === SEARCH_INDEX_VERSION) return db
    db.close()
  } catch {
    // Corrupt, or not our database. It can be rebuilt from the state.
  }
  removeDatabase(path)
  return createSchema(open(path))
}

/** This is the only connection, so it runs its own checkpoints. Large sorts may spill to disk. */
function open(path: string): Database {
  // Hide hostnames from other local users. SQLite's side files inherit this file's mode.
  if (path !== MEMORY && !pathExists(path)) closeSync(openSync(path, 'wx', FILE_MODE))
  const db = openDatabase(path, { mode: 'create', cacheBytes: CACHE_BYTES })
  db.pragma('temp_store = FILE')
  // `occupants.description` holds one field per line (owner, device type, location, description); this returns one of
  // them. An empty line becomes a blob, to sort last like a missing hostname.
  db.function('said_line', { deterministic: true }, (text, line) => {
    return String(text).split('\n', Number(line) + 1)[Number(line)] || ABSENT
  })
  db.function('non_ascii_pairs', { deterministic: true }, text => nonAsciiPairs(String(text)))
  db.function('mentions_vlan', { deterministic: true }, (text, vlanId) =>
    Number(vlanMention(Number(vlanId)).test(String(text))),
  )
  db.pragma(`wal_autocheckpoint = ${CHECKPOINT_PAGES}`)
  db.pragma(`journal_size_limit = ${WAL_BYTES_KEPT}`)
  return db
}

function createSchema(db: Database): Database {
  db.pragma(`application_id = ${APPLICATION_ID}`)
  db.exec(TABLES)
  db.pragma(`user_version = ${SEARCH_INDEX_VERSION}`)
  return db
}
