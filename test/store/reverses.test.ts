// Every migration since the oldest way back has a reverse. migrations.long.test.ts tries them with rows.
import { migrateBack, SCHEMA_VERSION } from '../../src/store/migrations/index.js'
import { openSerializedDatabase } from '../../src/store/open.js'
import { emptyImage } from '../../src/store/open-state.js'
import { OLDEST_WAY_BACK, schemaTextAt, schemaTextOf } from '../support/held-directory.js'
import { t } from '../support/tap.js'

t.test('each reverse gives exactly the schema before', async t => {
  const db = openSerializedDatabase(emptyImage(), 1 << 20)
  t.teardown(() => void db.close())
  for (let schema = SCHEMA_VERSION - 1; schema >= OLDEST_WAY_BACK.schema; schema--) {
    migrateBack(db, schema)
    t.strictSame(schemaTextOf(db), schemaTextAt(schema), `back to schema ${schema}`)
  }
  t.throws(() => migrateBack(db, 14), /The migration to schema 15 has no reverse/)
})
