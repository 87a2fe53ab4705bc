// Tests that new fields never move the CSV columns of a release.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { csvOf } from '../../../src/cli/output/csv.js'
import { ROW_KINDS } from '../../../src/cli/output/csv-row-kinds.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const namesIn = (list = ''): string[] => list.match(/\S+/g) ?? []
const rowOf = (list = ''): object => Object.fromEntries(namesIn(list).map(name => [name, null]))
const headerOf = (...rows: object[]): string => csvOf(rows, null).split('\n')[0] ?? ''

t.test('a new field follows all released columns, wherever the server puts it', async t => {
  for (const [name, { always, sometimes = '', added = '' }] of Object.entries(ROW_KINDS)) {
    const plain = rowOf(always)
    const full = rowOf(`${always} ${sometimes} warnings`)
    const later = rowOf(['unknown', ...namesIn(added).reverse()].join(' '))
    const expected = [headerOf(plain, full), ...namesIn(added), 'unknown'].join(',')
    t.equal(headerOf({ ...later, ...plain }, full), expected, name)
    t.equal(headerOf(plain, { ...full, ...later }), expected, name)
  }
})

t.test('the optional columns of allocations have the order of 1.4.0', async t => {
  const rows = ['new site inherited', 'moved_to', 'holders shared', 'mac_address other_macs']
  t.match(
    headerOf(...rows.map(fields => rowOf(`${ROW_KINDS.Allocation?.always} ${fields}`))),
    /,revision,holders,shared,mac_address,moved_to,other_macs,site,inherited,new$/,
  )
})

t.test('a new figure follows the released columns too', async t => {
  const fullness = { new: 1, size: 4, percent: 25 }
  t.match(
    headerOf({ ...rowOf(ROW_KINDS.Network?.always), fullness, inherited: {} }),
    /,revision,fullness,fullness_size,inherited,fullness_new$/,
  )
})

t.test('every field of the API has a place among the columns', async t => {
  const types = readFileSync(join(projectRoot(), 'src', 'client', 'types', 'schemas.ts'), 'utf8')
  for (const [name, kind] of Object.entries(ROW_KINDS)) {
    const fields = ['', 'Made', 'Listed'].flatMap(prefix => fieldsOf(prefix + name, types))
    const listed = [...Object.values(kind).flatMap(namesIn), 'warnings']
    const unlisted = fields.filter(field => !listed.includes(field))
    const missing = namesIn(kind.always).filter(field => !fields.includes(field))
    t.same(
      unlisted,
      [],
      `append new fields of ${name} to "added" in src/cli/output/csv-row-kinds.ts`,
    )
    t.same(missing, [], `${name} has the fields that identify it`)
  }
})

/** The top-level fields of a generated type. */
function fieldsOf(name: string, types: string): string[] {
  const body = new RegExp(`^export type ${name} = \\{$(.*?)^\\}`, 'ms').exec(types)?.[1] ?? ''
  return body.match(/(?<=^ {2}readonly )\w+/gm) ?? []
}
