// Runs the seed and scenario of every planted bug against the unchanged code. These runs are known to reach the rules
// that the bugs break, so they fail if such a bug is ever written.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { runSeed } from '../run-seed.js'
import { edited } from './mutate.js'
import { type Mutation, mutations } from './mutations.js'

const runOf = ({ foundAt, foundIn = 'main' }: Mutation): string =>
  `npm run simulate -- --seed ${foundAt} --scenario ${foundIn}`

for (const [run, { foundAt, foundIn = 'main' }] of new Map(mutations.map(bug => [runOf(bug), bug])))
  t.test(run, async t => {
    const { findings } = await runSeed(foundAt, foundIn)
    const names = mutations.filter(bug => runOf(bug) === run).map(({ name }) => name)
    t.same(findings, [], `the code has none of the bugs ${names.join(', ')}`)
  })

t.test('every planted bug still applies to the code', async t => {
  for (const { name, module, edits } of mutations) {
    const code = readFileSync(join(projectRoot(), 'dist', `${module}.js`), 'utf8')
    t.doesNotThrow(() => edits.reduce(edited, code), name)
  }
})
