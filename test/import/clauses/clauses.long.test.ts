// The codes and fields of an import's reasons, and where they arise.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { inflateRawSync } from 'node:zlib'
import type { Test } from 'tap'
import { templates } from '../../../src/import/clauses/templates.js'
import { type Clause, clause, PlanParts, unpackRows } from '../../../src/import/index.js'
import { PART_CHARACTERS_MAX, SHORT_IMPORT_VERSION } from '../../../src/ledger/index.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { Importer } from '../importer.js'

const codesOf = (parts: readonly Clause[] = []) => parts.map(({ code, fields }) => [code, fields])

async function previewAfter(t: Test, before: string, file: string) {
  const importer = await Importer.start(t)
  importer.import(before)
  return importer.preview(file).rows
}

t.test('a wrong code or a missing field does not compile', async t => {
  // @ts-expect-error
  t.ok(() => clause('row-unheard-of'))
  // @ts-expect-error
  t.ok(() => clause('row-backwards', { first: '10.0.0.9' }))
  t.strictSame(clause('row-not-vlan', { text: '{max} $&', max: 4094 }), {
    code: 'row-not-vlan',
    fields: { text: '{max} $&', max: '4094' },
    text: "VLAN '{max} $&' is not a number from 1 to 4094",
  })
})

t.test('every code of the catalogue is used', async t => {
  const source = ['src/import', 'src/service', 'src/http/surfaces/main']
    .map(folder => join(projectRoot(), folder))
    .flatMap(folder => readdirSync(folder, { recursive: true }).map(name => `${folder}/${name}`))
    .filter(path => path.endsWith('.ts') && !path.includes('/import/clauses/'))
    .map(path => readFileSync(path, 'utf8'))
    .join()
  t.same(
    Object.keys(templates).filter(code => !source.includes(`'${code}'`)),
    ['row-needs-upgrade'],
    'only stored previews of earlier releases have this code',
  )
})

t.test('a cell that reads like our own words stays one field', async t => {
  const before = 'IP,Description\n10.0.0.5/24,a here and b\n10.0.0.6/24,empty\n10.0.0.7/24,a'
  const file =
    'IP,Description,MAC\n10.0.0.5/24,c,\n10.0.0.6/24,c,\n10.0.0.7/24,"c; d",\n10.0.0.8/24,,"x; y"'
  const differs = (stored: string, imported: string) => [
    ['row-exists', {}],
    ['row-differs', { field: 'description', stored, imported }],
  ]
  const rows = await previewAfter(t, before, file)
  t.strictSame(
    rows.map(row => codesOf(row.clauses)),
    [
      differs('a here and b', 'c'),
      differs('empty', 'c'),
      differs('a', 'c; d'),
      [
        ['row-not-mac', { text: 'x; y' }],
        ['row-left-out', {}],
      ],
    ],
  )
  t.equal(rows[2]?.reason, 'it already exists: description is a here and c; d in the file')
})

t.test('a cell whose time is wrong is named once', async t => {
  const file = 'IP,Name,Expires\n10.0.0.5,a,2999-01-01 25:00'
  const [row] = await previewAfter(t, 'Subnet\n10.0.0.0/24', file)
  t.same(
    row?.clauses.map(({ code }) => code),
    ['row-bad-time', 'row-no-expiry'],
  )
})

t.test(
  'a refusal by the ledger keeps its code and fields, also for the rows behind it',
  async t => {
    const importer = await Importer.start(t)
    importer.import(
      'entry,vrf,address,last_address,outside\nnamed-range,default,10.0.0.200,10.0.1.9,true',
    )
    const [network, host] = importer.preview('Subnet,IP\n10.0.0.0/24,\n10.0.0.0/24,10.0.0.7').rows
    const refusal = network?.clauses[0]
    t.match(refusal, {
      code: 'range-in-the-way',
      fields: { range: '10.0.0.200-10.0.1.9' },
      text: network?.reason,
    })
    t.strictSame(host?.clauses, [
      clause('row-network-impossible', { cidr: '10.0.0.0/24' }),
      refusal,
    ])
    t.equal(host?.reason, `its network 10.0.0.0/24 cannot be made: ${network?.reason}`)
  },
)

t.test(
  'a part without reasons stores nothing for them, and one too large only English',
  async t => {
    const partOf = (reasonOf: (row: number) => Clause[]): string => {
      const parts = new PlanParts(500, SHORT_IMPORT_VERSION)
      const row = { sheet: null, type: 'address', value: '', result: 'same', changes: [] } as const
      const rows = Array.from({ length: 500 }, (_, at) => ({
        ...row,
        row: at,
        reason: reasonOf(at),
        cells: null,
        step: null,
      }))
      Array.from(parts.fill(rows))
      return parts.part(0).rows
    }
    t.notMatch(
      `${inflateRawSync(
        Buffer.from(
          partOf(() => []),
          'base64',
        ),
      )}`,
      /reason|spans/,
    )
    const noise = (row: number) =>
      createHash('shake256', { outputLength: 500 }).update(`${row}`).digest('base64')
    const large = partOf(row => [clause('row-in-use-as', { name: noise(row) })])
    t.ok(large.length <= PART_CHARACTERS_MAX)
    t.same(unpackRows(large)[7]?.clauses, [
      { code: null, fields: {}, text: `it is in use here as ${noise(7)}` },
    ])
  },
)
