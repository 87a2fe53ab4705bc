// For every entity type declared by a schema (a "description"): values round-trip through database rows and packed
// fields (the array that goes into the binary encoding), and corruption is detected.
import { join } from 'node:path'
import * as fc from 'fast-check'
import { imageOf, kinds, type RecordDescription, snakeCase } from '../../src/ledger/index.js'
import { FieldReader } from '../../src/store/codec/field-reader.js'
import { connect } from '../../src/store/open.js'
import { RecordCodec } from '../../src/store/records/record-codec.js'
import { runs } from '../support/depth.js'
import { arbitraryOf } from '../support/record-arbitrary.js'
import { t } from '../support/tap.js'
import { openStore, temporaryDirectory } from './support.js'

// All descriptions, by table name.
// biome-ignore lint/suspicious/noExplicitAny: each description has a type of its own
const tables: Readonly<Record<string, RecordDescription<any, any>>> = Object.fromEntries(
  Object.entries(kinds).map(([name, kind]) => [snakeCase(name), kind]),
)
/** What error messages call the data being decoded. */
const ERROR_LABEL = 'A test'

for (const [table, description] of Object.entries(tables)) {
  const record = new RecordCodec(description)
  const values = arbitraryOf(description)

  t.test(`${table}: rows and packed fields round-trip`, async t => {
    const secrets = description.fields.filter(([, { isSecret }]) => isSecret).map(([name]) => name)
    await fc.assert(
      fc.property(values, value => {
        t.strictSame(record.fromRow(record.toRow(value)), value)
        const withoutSecrets = Object.fromEntries(
          Object.entries(value).filter(([name]) => !secrets.includes(name)),
        )
        t.strictSame(record.read(new FieldReader(record.pack(value), ERROR_LABEL)), withoutSecrets)
        const image = imageOf(description, value)
        t.strictSame(JSON.parse(JSON.stringify(image)), image, 'the history form is plain JSON')
      }),
      runs(30),
    )
  })

  // Fields added by later releases may be absent, so only the original ones are corrupted below.
  const requiredFieldCount = description.fields.filter(
    ([, { form, isSecret, isOptional, addedLater }]) =>
      form !== 'constant' && !isSecret && !isOptional && addedLater === null,
  ).length

  t.test(`${table}: a missing or wrongly typed field throws`, async t => {
    await fc.assert(
      fc.property(values, fc.nat(), (value, pick) => {
        const packed = record.pack(value)
        const at = pick % Math.min(packed.length, requiredFieldCount)
        t.throws(
          () => record.read(new FieldReader(packed.with(at, { no: 'field' }), ERROR_LABEL)),
          /damaged/,
        )
        t.throws(
          () => record.read(new FieldReader(packed.slice(0, at), ERROR_LABEL)),
          /it ends after/,
        )
      }),
      runs(30),
    )
  })
}

t.test('each description has the same columns as its table', async t => {
  const directory = temporaryDirectory(t)
  await (await openStore(t, directory)).close()
  const db = connect(join(directory, 'state', '0-0', 'state.db'))
  t.teardown(() => db.close())
  for (const [table, description] of Object.entries(tables)) {
    const columns = db.prepare<[], string>(`SELECT name FROM pragma_table_info('${table}')`).pluck()
    t.same(new RecordCodec(description).columns.split(', ').sort(), columns.all().sort(), table)
  }
})
