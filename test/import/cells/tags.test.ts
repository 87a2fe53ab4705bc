// Cells of tags that other programs write as JSON or as Python literals.
import { t } from '../../support/tap.js'
import { summarizeRows } from '../summary.js'

const rowWith = (cell: string): string[] =>
  summarizeRows(`CidrBlock,Tags\n10.0.0.0/24,"${cell.replaceAll('"', '""')}"\n`)

t.test('a list or map of tags is not cut at its commas', async t => {
  for (const cell of [
    '[{"Key": "Owner", "Value": "Ops"}, {"Key": "old", "Value": ""}]',
    "[{'Key': 'Owner', 'Value': 'Ops'}, {'Key': 'old', 'Value': ''}]",
    '{"Owner": "Ops", "old": null}',
    '["Owner=Ops", "old"]',
    'Owner=Ops; old',
  ])
    t.same(rowWith(cell), ['network 10.0.0.0/24 tags=Owner=Ops,old'], cell)
  t.same(rowWith('[]'), ['network 10.0.0.0/24'])
  const json = '[{"CidrBlock": "10.0.0.0/24", "Tags": [{"Key": "dns", "Value": "10.0.0.2"}]}]'
  t.same(summarizeRows(json), ['network 10.0.0.0/24 tags=dns=10.0.0.2'])
})

t.test('one that cannot be read is left out with a note', async t => {
  for (const cell of ['[{"Key": "Owner", "Val', '@{Key=Owner; Value=Ops}', '{"a": {"b": 1}}'])
    t.match(rowWith(cell), [/^network 10.0.0.0\/24 \(its Tags '.*' is left out\)$/], cell)
})
