// Starts first: it takes several minutes.
// Tests the simulator itself: each planted bug must be found by its recorded seed, because that is the seed that CI
// runs against the unchanged code. If it is not, the test searches 200 seeds for a replacement.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { t } from '../../support/tap.js'
import { SEED_MS_MAX } from '../runner.js'
import { edited } from './mutate.js'
import { mutations } from './mutations.js'

const SEEDS_MAX = 200
const BUG_MS_MAX = 1_200_000
/** Failures of the planted edit itself, or of the simulator's process. They do not count as finding the bug. */
const BROKEN_RUN =
  /^its process ended|^the simulation did not finish|ReferenceError|SyntaxError|is not a function/
/** Source maps are of no use here, and are slow to load. */
const nodeFlags = process.execArgv.filter(flag => flag !== '--enable-source-maps')
const main = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? '../main.ts' : '../main.js', import.meta.url),
)

/** Runs the simulator with a planted bug. @returns the first finding and its seed, if any */
function simulate(mutation: string, args: readonly string[], timeout?: number) {
  const command = [...nodeFlags, main, '--mutation', mutation, ...args]
  const { stdout, stderr } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    maxBuffer: 1 << 26,
    timeout,
  })
  const found = /^FOUND: (.*)/m.exec(stdout)?.[1]
  const seed = /^again: .* --seed (\d+)$/m.exec(stdout)?.[1]
  return { found, seed, stderr }
}

// The time limit is for each bug, as all together can take longer on a busy machine.
t.beforeEach(() => t.setTimeout(BUG_MS_MAX))

for (const { name, foundAt, foundIn = 'main' } of mutations) {
  t.test(`${name} is found`, async t => {
    const known = simulate(name, ['--seed', `${foundAt}`, '--scenario', foundIn], SEED_MS_MAX)
    const search = ['--from', `${foundAt}`, '--seeds', `${SEEDS_MAX}`, '--scenario', foundIn]
    const { found, seed, stderr } = known.found === undefined ? simulate(name, search) : known
    t.comment(`seed ${seed}: ${found}`)
    t.ok(found !== undefined && seed !== undefined, name, { stderr })
    t.ok(known.found, 'foundAt and foundIn are up to date', { seedThatFindsIt: seed, found })
    t.notMatch(
      found ?? '',
      BROKEN_RUN,
      'found by a check of the simulator or an assertion of the product, not by a broken run',
    )
  })
}

t.test('an edit must match exactly once', async t => {
  t.equal(edited('a  (b,\n c) d', { find: 'b, c', replace: 'x' }), 'a  (x) d')
  t.throws(() => edited('a b', { find: 'c', replace: 'x' }), /occurs 0 times/)
  t.throws(() => edited('a b a', { find: 'a', replace: 'x' }), /occurs 2 times/)
})
