// Every migration since the previous release has a reverse. migrations.long.test.ts tries them with rows.
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'
import { migrateBack, SCHEMA_VERSION } from '../../src/store/migrations/index.js'
import { openSerializedDatabase } from '../../src/store/open.js'
import { emptyImage } from '../../src/store/open-state.js'
import { schemaTextAt, schemaTextOf } from '../support/held-directory.js'
import { t } from '../support/tap.js'

t.test('each reverse gives exactly the schema before', async t => {
  const db = openSerializedDatabase(emptyImage(), 1 << 20)
  t.teardown(() => void db.close())
  for (let schema = SCHEMA_VERSION - 1; schema >= PREVIOUS_RELEASE.schema; schema--) {
    migrateBack(db, schema)
    t.strictSame(schemaTextOf(db), schemaTextAt(schema), `back to schema ${schema}`)
  }
  const { schema } = PREVIOUS_RELEASE
  t.throws(() => migrateBack(db, schema - 1), RegExp(`schema ${schema} has no reverse`))
})
