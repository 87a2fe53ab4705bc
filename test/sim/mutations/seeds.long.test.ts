// Runs further seeds against the unchanged code, and checks what can be checked about the planted bugs without
// planting them.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { tierOf } from '../../runner/tiers.js'
import { cases } from '../../support/depth.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { runSeed } from '../run-seed.js'
import { compiledTestFile } from './failed-assertions.js'
import { edited } from './mutate.js'
import { mutations } from './mutations.js'

/** The tests of the single scenarios run lower seeds. */
const FIRST_SEED = 1001
const SEEDS = cases(2)

for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++)
  t.test(`npm run simulate -- --seed ${seed}`, async t => {
    const { findings } = await runSeed(seed)
    t.same(findings, [])
  })

t.test('every planted bug still applies to the code', async t => {
  for (const { name, module, edits } of mutations) {
    const code = readFileSync(join(projectRoot(), 'dist', `${module}.js`), 'utf8')
    t.doesNotThrow(() => edits.reduce(edited, code), name)
  }
})

t.test('every planted bug names a test file of the quick or long tier', async t => {
  for (const { name, caughtBy } of mutations) {
    t.ok(existsSync(compiledTestFile(caughtBy)), `${name}: ${caughtBy} exists`)
    t.not(tierOf(caughtBy), 'release', name)
  }
})
