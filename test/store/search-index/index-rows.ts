// What a search index holds, without the numbers that depend on the order in which it was written.
import { connect } from '../../../src/store/open.js'

const WORD_TABLES = ['words', 'elsewhere']
const WHOLE_TABLES = [
  ...['spans', 'regions', 'gone', 'listing', 'listing_blocks', 'places'],
  ...['days', 'region_days', 'x_days', 'losses'],
]
const selects: Readonly<Record<string, string>> = {
  ...Object.fromEntries(WHOLE_TABLES.map(table => [table, `SELECT * FROM ${table}`])),
  ...Object.fromEntries(WORD_TABLES.map(table => [table, `SELECT term, doc FROM ${table}_terms`])),
  occupants: `SELECT id, kind, ref, network_id, status, first, hostname, description, mac, taken_ms, host,
      revision, taken_by, (SELECT group_concat(f.kind || name ORDER BY f.kind, name) FROM facts f
        WHERE instr(o.facts, ' ' || code || ' '))
    FROM occupants o`,
  facts_of: 'SELECT kind, name, doc FROM facts_of_terms JOIN facts ON code = term',
  counts: 'SELECT * FROM counts WHERE count != 0',
  audit: `SELECT position, user_id, a.name, e.name, time_ms, s.name, subject_id FROM audit
    JOIN names a ON a.code = action JOIN names e ON e.code = entity LEFT JOIN names s ON s.code = subject`,
}

/** By table, each row as a line, sorted. */
export function indexRows(path: string): Record<string, string[]> {
  const db = connect(path, { readonly: true })
  try {
    for (const table of [...WORD_TABLES, 'facts_of'])
      db.exec(`CREATE VIRTUAL TABLE temp.${table}_terms USING fts5vocab(main, ${table}, instance)`)
    const linesOf = (select: string) =>
      db
        .prepare(select)
        .raw()
        .all()
        .map(row => JSON.stringify(row))
        .sort()
    return Object.fromEntries(
      Object.entries(selects).map(([table, select]) => [table, linesOf(select)]),
    )
  } finally {
    db.close()
  }
}
