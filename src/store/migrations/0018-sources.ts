// Schema 18: import sources, the entries that they own, and the reservations that a cloud keeps for itself.

const ENTRY_TABLES = ['networks', 'claims', 'past_allocations', 'reservations', 'past_reservations']
const RESERVATION_TABLES = ['reservations', 'past_reservations']
const RUN_COLUMNS = Object.entries({
  source_name: 'TEXT',
  source_id: 'INTEGER',
  source_last_run_revision: 'INTEGER',
  source_format: 'TEXT',
  source_accounts: 'TEXT',
  source_expected_interval_ms: 'INTEGER',
  source_refused_count: 'INTEGER',
})

const COLUMNS = [
  ...ENTRY_TABLES.flatMap(table => [
    [table, 'source_id', 'INTEGER'],
    [table, 'missing_since_ms', 'INTEGER'],
  ]),
  ...RESERVATION_TABLES.map(table => [table, 'is_cloud', 'INTEGER']),
  ...RUN_COLUMNS.map(([column, type]) => ['imports', column, type]),
  ['state', 'last_source_id', 'INTEGER NOT NULL DEFAULT 0'],
]

// The indexes have `missing_since_ms`, so that counting a source's missing entries reads no table.
export const sources0018 = `
${COLUMNS.map(([table, column, type]) => `ALTER TABLE ${table} ADD COLUMN ${column} ${type};`).join('\n')}
CREATE TABLE sources (
  id INTEGER PRIMARY KEY, name TEXT NOT NULL, user_id INTEGER, format TEXT NOT NULL, accounts TEXT NOT NULL,
  expected_interval_ms INTEGER, created_ms INTEGER NOT NULL, revision INTEGER NOT NULL,
  last_run_ms INTEGER NOT NULL, last_run_revision INTEGER NOT NULL, last_import_uid TEXT, refused_count INTEGER NOT NULL
) STRICT;
CREATE UNIQUE INDEX sources_by_name ON sources (name);
CREATE INDEX imports_by_source ON imports (source_name, source_id);
CREATE INDEX networks_by_source ON networks (source_id, id, missing_since_ms) WHERE source_id IS NOT NULL;
CREATE INDEX claims_by_source ON claims (source_id, id, missing_since_ms) WHERE source_id IS NOT NULL AND status = 0;
CREATE INDEX reservations_by_source ON reservations (source_id, id, missing_since_ms) WHERE source_id IS NOT NULL;
`
