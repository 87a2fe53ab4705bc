// A property: after our JSON is imported into an empty node, both nodes answer alike. See properties/run.ts for longer runs.

import { entryKinds, fieldsByEntryKind } from '../../src/export/index.js'
import { cases, isDeep } from '../support/depth.js'
import { t } from '../support/tap.js'
import { runSeeds } from './properties/run.js'
import { checkWholePlan } from './properties/whole-plan.js'

const SEED_COUNT = 4

t.setTimeout(0)

t.test('our JSON brings the plan back whole, and an undo takes it away', async t => {
  const filled = new Set<string>()
  const counts = { states: 0, entries: 0, answers: 0 }
  await runSeeds(t, cases(SEED_COUNT), async (node, _, fail) => {
    const entries = await node.entries()
    for (const entry of entries) for (const field in entry) filled.add(`${entry.entry}.${field}`)
    const answers = await checkWholePlan(node, fail)
    counts.states += 1
    counts.entries += entries.length
    counts.answers += Object.values(answers).flatMap(Object.keys).length
  })
  const all = entryKinds.flatMap(kind => fieldsByEntryKind[kind].map(field => `${kind}.${field}`))
  const missing = all.filter(field => !filled.has(field))
  t.comment(
    `${counts.states} states, ${counts.entries} entries, ${counts.answers} answers compared`,
  )
  t.comment(`${all.length - missing.length} of ${all.length} fields of ${entryKinds.join(', ')}`)
  if (isDeep) t.equal(missing.join(' '), '', 'every field of every kind had a value')
})
