// A property: an edit of any one field of an export is applied or named. See properties/run.ts for longer runs.
import { isDeepStrictEqual } from 'node:util'
import type { Test } from 'tap'
import { entryKinds, fieldsByEntryKind } from '../../src/export/index.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'
import { type Fate, judgeEdit, stateOf } from './properties/edit-judge.js'
import { fileFormats } from './properties/edited-file.js'
import { drawEdits } from './properties/edits.js'
import { isEditable, keyOf } from './properties/field-rules.js'
import { preview, rowText } from './properties/quick-import.js'
import { type Fail, runSeeds } from './properties/run.js'
import type { TestNode } from './properties/test-node.js'

type Case = { readonly kind: string; readonly field: string; readonly fate: Fate }

const SEED_COUNT = 2
const fates: readonly Fate[] = [
  'applied',
  'named',
  'named late',
  'no change',
  'network stays',
  'failed',
]

t.setTimeout(0)

t.test('an edit of one field is applied or named, and can be undone', async t => {
  const cases: Case[] = []
  await runSeeds(t, SEED_COUNT, async (node, seed, fail) => {
    await checkUnedited(node, fail)
    let state = await stateOf(node)
    for (const edit of drawEdits(Object.values(state), node.nowMs, seededRandom(seed))) {
      // An earlier failure may have changed the entry for good.
      if (!isDeepStrictEqual(state[keyOf(edit.entry)], edit.entry)) continue
      const fate = await judgeEdit(node, state, edit, fail)
      cases.push({ kind: edit.entry.entry, field: edit.field, fate })
      if (fate === 'failed' || fate === 'network stays') state = await stateOf(node)
    }
  })
  const counts = fates.map(fate => `${cases.filter(one => one.fate === fate).length} ${fate}`)
  t.comment(`${cases.length} cases: ${counts.join(', ')}`)
  checkCoverage(t, cases)
})

async function checkUnedited(node: TestNode, fail: Fail): Promise<void> {
  const { length } = await node.entries()
  for (const format of fileFormats) {
    const { rows } = preview(node, await node.exportAs(format), 'overwrite')
    if (rows.length !== length)
      fail('rows and entries differ in number', `${format}, ${rows.length} for ${length}`)
    for (const row of rows.filter(({ result }) => result !== 'same'))
      fail(`an unedited ${row.type} is ${row.result}`, `${format}, ${rowText(row)}`)
  }
}

function checkCoverage(t: Test, cases: readonly Case[]): void {
  const missing = entryKinds.flatMap(kind => {
    const fieldsThatWere = (fate: Fate): Set<string> =>
      new Set(cases.filter(one => one.kind === kind && one.fate === fate).map(one => one.field))
    const [applied, late] = [fieldsThatWere('applied'), fieldsThatWere('named late')]
    const named = [...new Set([...fieldsThatWere('named'), ...late])].filter(
      field => !applied.has(field),
    )
    t.comment(
      `${kind}: applied [${[...applied]}], only named [${named}], named late [${[...late]}]`,
    )
    return fieldsByEntryKind[kind]
      .filter(field => !applied.has(field) && (isEditable(kind, field) || !named.includes(field)))
      .map(field => `${kind}.${field}`)
  })
  t.equal(missing.join(' '), '', 'every field was applied or, if it cannot be edited, named')
}
