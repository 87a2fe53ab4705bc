// Tables of VRFs import their route targets, and RDs and targets are compared by value.
import { t } from '../support/tap.js'
import { Importer } from './importer.js'
import { testOutcomes } from './outcome.js'
import { parseImportFile } from './read.js'

const RED = 'name,rd,import_targets,export_targets\nred,65000:7,65000:1 65000:2,192.0.2.1:3'
const ONE_EACH = { import_targets: '65000:1', export_targets: '65000:2' }

function fieldsOf(file: string): unknown {
  const { rows } = parseImportFile(Buffer.from(file))
  const [first] = rows
  return first && 'item' in first && first.item.type === 'vrf' ? first.item.customFields : null
}

t.test('headers say which direction a column has', async t => {
  const headers = [
    'name,import_targets,export_targets',
    'VRF,Import RT,Export route targets',
    'VRF,RT (import),RT (export)',
    'VRF,RT in,RT out',
    'VRF,Import,Export',
    'VRF,importRouteTargets,exportRouteTargets',
  ]
  for (const header of headers)
    t.strictSame(fieldsOf(`${header}\nred,65000:1,65000:2`), ONE_EACH, header)
  const both = { import_targets: '65000:1', export_targets: '65000:1' }
  for (const header of ['RT', 'Route target(s)', 'Import/Export RT', 'vrf-target'])
    t.strictSame(fieldsOf(`VRF,${header}\nred,65000:1`), both, header)
  t.strictSame(fieldsOf('VRF,RT,Import RT\nred,65000:2,65000:1'), {
    import_targets: '65000:2 65000:1',
    export_targets: '65000:2',
  })
  t.throws(() => fieldsOf('Name,RT\nhub,65000:1'), /has no column/, 'this may list only targets')
})

t.test('values are separated and spelled in many ways', async t => {
  const cells = [
    '65000:1, 65546:2',
    '65000:1;1.10:2;',
    '65000:1\r\n65546:2',
    '65000:1 / 65546:2',
    '065000 : 1 and 65546:2 65000:1',
    "['target:65000:1', 'target:65546L:2']",
  ]
  for (const cell of cells)
    t.strictSame(
      fieldsOf(`VRF,Import RT\nred,"${cell}"`),
      { import_targets: '65000:1 65546:2' },
      cell,
    )
})

t.test('a list that is too long is cut between two targets', async t => {
  const targets = Array.from({ length: 100 }, (_, index) => `65000:${10_000 + index}`)
  t.strictSame(fieldsOf(`VRF,Import RT\nred,${targets.join(' ')}`), {
    import_targets: targets.slice(0, 83).join(' '),
  })
})

testOutcomes(t, [
  {
    name: 'what is not a route target is named',
    file: 'VRF,Import/Export RT\na,65000:1 65000-2\nb,n/a\nc,import 65000:3 export 65000:4\nd,65000:5 / 65000:6',
    stored: [
      'vrf vrf=a custom_fields={import_targets:65000:1,export_targets:65000:1}',
      'vrf vrf=b',
      'vrf vrf=c',
      'vrf vrf=d',
    ],
    told: [
      "add a: its Import/Export RT '65000-2' is left out; it is not like 65000:100 or 192.0.2.1:100",
      "add c: its Import/Export RT 'import 65000:3 export 65000:4' is left out; imported and exported targets need a column each",
      "add d: its Import/Export RT '65000:5 / 65000:6' is left out; imported and exported targets need a column each",
    ],
  },
  {
    name: 'another spelling or order changes nothing',
    before: RED,
    file: 'name,rd,import_targets\nred,065000:7,65000:02 65000:1\nred,65000:07,65000:1 65000:2',
    stored: [],
    told: ['same red: the file has it twice'],
  },
  {
    name: 'an RD is found and is taken in any spelling',
    before: RED,
    file: 'name,rd\nblue,065000:7\n\nprefix,vrf\n10.1.1.0/24,65000:007',
    stored: ['network 10.1.1.0/24 vrf=red'],
    told: ['refused blue: the VRF red has its rd 065000:7', "'65000:007' is read as the VRF red."],
  },
])

t.test('an import that adds or changes targets can be undone', async t => {
  const importer = await Importer.start(t)
  importer.import('name,rd,export_targets\nred,065000:7,65000:9')
  const before = await importer.entries()
  importer.import(`${RED}\nblue,65000:8,65000:1,`, { existing: 'overwrite' })
  t.strictSame(
    (await importer.entries()).flatMap(({ custom_fields }) => custom_fields ?? []),
    [
      { rd: '065000:7', import_targets: '65000:1 65000:2', export_targets: '192.0.2.1:3' },
      { rd: '65000:8', import_targets: '65000:1' },
    ],
  )
  importer.undo()
  t.strictSame(await importer.entries(), before)
})

t.test('our own export of VRFs imports back whole', async t => {
  const [source, copy] = [await Importer.start(t), await Importer.start(t)]
  source.import(RED)
  const { text } = await source.harness.call('GET', '/api/v1/export?format=csv')
  copy.import(text)
  t.strictSame(await copy.entries(), await source.entries())
  t.has(source.preview(text, { existing: 'overwrite' }).parts, { stepCount: 0 })
})
