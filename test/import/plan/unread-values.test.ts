// A value that cannot be imported is reported even if the rest of its row matches an existing entry.
import { QUOTED_ROWS_MAX } from '../../../src/import/plan/unread-values.js'
import { t } from '../../support/tap.js'
import { Importer } from '../importer.js'

const HOSTS = 'IP address,Hostname,MAC,VLAN,Expires,Gateway'
const NETWORKS = 'Subnet,Description,VLAN,Gateway'

function notesOnRows(importer: Importer, ...lines: readonly string[]): string[] {
  return importer.preview(lines.join('\n')).notes.filter(note => /changes? nothing/.test(note))
}

t.test('each field of an existing entry is reported, and the result stays the same', async t => {
  const importer = await Importer.start(t)
  importer.import(`${NETWORKS}\n10.0.0.0/24,Servers,,`)
  importer.import(`${HOSTS}\n10.0.0.5,web-1,,,,`)
  for (const [header, line, fault] of [
    [HOSTS, '10.0.0.5,web-1,zz,,,', "'zz' is not a MAC address"],
    [HOSTS, '10.0.0.5,web-1,,5000,,', "VLAN '5000' is not a number"],
    [HOSTS, '10.0.0.5,web-1,,,soon,', "'soon' is not a date"],
    [HOSTS, '10.0.0.5,web-1,,,,10.9.0.1', '10.9.0.1 does not become the gateway'],
    [NETWORKS, '10.0.0.0/24,Servers,5000,', "VLAN '5000' is not a number"],
    [NETWORKS, '10.0.0.0/24,Servers,,10.0.0.999', "the gateway '10.0.0.999' is not an address"],
  ] as const) {
    const value = line.split(',')[0]
    t.match(notesOnRows(importer, header, line), [`The row of ${value} changes nothing; ${fault}`])
    t.match(importer.preview(`${header}\n${line}`).rows[0], { value, result: 'same' })
  }
})

t.test('a row that is shown anyway, or whose values are all read, gets no note', async t => {
  const importer = await Importer.start(t)
  importer.import(`${HOSTS}\n10.0.0.5,web-1,,,,\n10.0.0.6,front desk,,,,`)
  for (const line of [
    '10.0.0.7,new,zz,,,',
    '10.0.0.5,renamed,zz,,,',
    '010.000.000.005,web-1,,,,',
    '10.0.0.6,front desk,,,,',
  ])
    t.same(notesOnRows(importer, HOSTS, line), [], line)
})

t.test('only the first rows are quoted, and the others are counted', async t => {
  const importer = await Importer.start(t)
  const lines = Array.from({ length: QUOTED_ROWS_MAX + 3 }, (_, at) => `10.0.0.${at + 1},a,zz,,,`)
  importer.import([HOSTS, ...lines].join('\n'))
  const notes = notesOnRows(importer, HOSTS, ...lines)
  t.equal(notes.length, QUOTED_ROWS_MAX + 1)
  t.match(notes.at(-1), /^Further rows .*: 3\.$/)
})
