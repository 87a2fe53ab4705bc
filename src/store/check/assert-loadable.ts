// Reads what a node needs at its start and no rule of the check looks at.
import { type Database, openSerializedDatabase } from '../open.js'
import { emptyImage } from '../open-state.js'
import { readSessions } from '../tables/session-rows.js'

const CACHE_BYTES = 1 << 20
const SELECT_OF_EACH_TABLE = `SELECT format('SELECT %s FROM %s', group_concat('"' || c.name || '"'), t.name)
  FROM sqlite_schema t, pragma_table_info(t.name) c
  WHERE t.type = 'table' AND t.name NOT GLOB 'sqlite_*' GROUP BY t.name`

/** @throws if a table or column of the current schema is missing, or a stored outcome cannot be decoded */
export function assertLoadable(db: Database): void {
  const empty = openSerializedDatabase(emptyImage(), CACHE_BYTES)
  try {
    for (const sql of empty.prepare<[], string>(SELECT_OF_EACH_TABLE).pluck().all()) db.prepare(sql)
  } finally {
    empty.close()
  }
  Array.from(readSessions(db))
}
