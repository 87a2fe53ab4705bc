// Tests our CSV writer against csv-stringify, and the refusal of a cell that no workbook can hold.
import { stringify } from 'csv-stringify/sync'
import * as fc from 'fast-check'
import { columnsOf } from '../../src/export/entry.js'
import { cellsOf } from '../../src/export/formats/table.js'
import {
  csvText,
  type Entry,
  entryKinds,
  escapeFormula,
  formats,
  Warnings,
} from '../../src/export/index.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

const pieces = [...'",;\r\n\t\0 \'=+-@[\\a办', '😀', '$&']
const text = fc.array(fc.constantFrom(...pieces), { maxLength: 4 }).map(all => all.join(''))
const byLibrary = (rows: unknown[][]) =>
  stringify(rows, { record_delimiter: 'windows', quoted_match: /[\r\n]/ })

t.test('rows are written as csv-stringify writes them', async t => {
  const rows = fc.array(fc.array(fc.oneof(text, fc.integer(), fc.constant(null)), { minLength: 1 }))
  const samples = await fc.sample(rows, { numRuns: 300, seed: 1 })
  t.strictSame(samples.map(csvText), samples.map(byLibrary))
})

t.test('so are entries, without the fields that have no column', async t => {
  const value = fc.oneof(
    text,
    fc.integer(),
    fc.constantFrom(true, undefined),
    fc.array(text),
    fc.dictionary(text, text),
  )
  const fields = fc.dictionary(fc.constantFrom(...columnsOf(entryKinds)), value)
  const drawn = await fc.sample(fields, { numRuns: 500, seed: 2 })
  const entries = drawn.map(each => ({ entry: 'address', ...each }) as Entry)
  for (const kinds of [entryKinds, ['address'] as const]) {
    const zones = { domain: null, reverseZone: null, servedZone: null }
    const writer = formats.csv.open({ kinds, revision: 1, warnings: new Warnings(), ...zones })
    const rows = entries.map(entry =>
      [...cellsOf(entry, columnsOf(kinds)), null].map(escapeFormula),
    )
    t.equal(writer.write(entries), byLibrary(rows))
  }
})

t.test('a workbook with too long a cell is refused, and the message names the entry', async t => {
  const { harness, ask, finished } = await startImportServer(t)
  const fields = Array.from({ length: 40 }, (_, n) => [`field${n}`, 'x'.repeat(900)])
  const place = { entry: 'address', vrf: 'default', network: '10.0.0.0/24' }
  const entries = [
    { ...place, address: '10.0.0.4' },
    { ...place, address: '10.0.0.5', custom_fields: Object.fromEntries(fields) },
  ]
  const { json } = await ask('POST', '', JSON.stringify({ revision: 1, entries }))
  await ask('POST', `/${json.id}/apply`)
  await finished(json.id)
  const download = (query: string) => fetch(`${harness.url}/api/v1/export?${query}`)
  const refused = await download('format=xlsx')
  t.equal(refused.status, 413)
  t.match(await refused.text(), /32767 .* custom_fields of address 10\.0\.0\.5 in VRF default;/)
  t.match(await (await download('format=csv')).text(), /field39/)
})
