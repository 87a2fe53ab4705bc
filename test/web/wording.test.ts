// Tests how the console names fields in refusals, and how it abbreviates large counts.
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

const { withLabels } = await importWebModule<{
  withLabels(sentence: string, field: string, labels: Map<string, string>): string
}>('errors/field-labels.ts')
const { asPowerOfTwo } = await importWebModule<{ asPowerOfTwo(value: number | bigint): string }>(
  'ui/power-of-two.ts',
)

const labels = new Map([
  ['name', 'Host name'],
  ['vlan_id', 'VLAN'],
  ['end_date', 'Last day'],
  ['options', 'Options'],
  ['pairs[0].to', 'New network'],
])

t.test("a field is named by its label, by its group's, or in plain words", async t => {
  const names = {
    name: 'Host name',
    vlan: 'VLAN',
    'pairs[0].to': 'New network',
    'options[2].code': 'Options #3, code',
    'steps[1].allocate.name': 'Host name',
    ip_restrictions: 'ip restrictions',
  }
  for (const [field, label] of Object.entries(names))
    t.equal(
      withLabels(`Invalid value 7 for ${field}: it is wrong.`, field, labels),
      `Invalid value 7 for ${label}: it is wrong.`,
    )
})

t.test('other fields are named too, but not ordinary words or what the user typed', async t => {
  t.equal(
    withLabels('Invalid value "end_date" for name: a name must precede end_date.', 'name', labels),
    'Invalid value "end_date" for Host name: a name must precede Last day.',
  )
  t.equal(withLabels('name ist ungültig.', 'name', labels), 'Host name ist ungültig.')
  t.equal(withLabels('The tag my_tag exists.', 'name', labels), 'The tag my_tag exists.')
})

t.test('a large count is the nearest power of two, marked if that is not close', async t => {
  const counts = [2 ** 32 - 2, 2n ** 64n - 1n, 2n ** 72n, 3 * 2 ** 31]
  t.strictSame(counts.map(asPowerOfTwo), ['2³²', '2⁶⁴', '2⁷²', '≈2³³'])
})
