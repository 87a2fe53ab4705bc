// Tests the simulator itself: it must find each planted bug within 200 seeds.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import t from 'tap'
import { edited } from './mutate.js'
import { mutations } from './mutations.js'

const SEEDS_MAX = 200
/** Failures of the planted edit itself, or of the simulator's process. They do not count as finding the bug. */
const BROKEN_RUN =
  /^its process ended|^the simulation did not finish|ReferenceError|SyntaxError|is not a function/
/** Source maps are of no use here, and are slow to load. */
const nodeFlags = process.execArgv.filter(flag => flag !== '--enable-source-maps')
const main = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? '../main.ts' : '../main.js', import.meta.url),
)

for (const { name, foundAt } of mutations) {
  t.test(`${name} is found`, async t => {
    // `foundAt` is a seed known to find the bug. If it no longer does, the search continues with the next seeds.
    const seeds = ['--from', `${foundAt}`, '--seeds', `${SEEDS_MAX}`, '--jobs', '1']
    const args = [main, '--mutation', name, ...seeds]
    const { stdout, stderr } = spawnSync(process.execPath, [...nodeFlags, ...args], {
      encoding: 'utf8',
      maxBuffer: 1 << 26,
    })
    const found = /^FOUND: (.*)/m.exec(stdout)?.[1]
    const seed = /^again: .* --seed (\d+)$/m.exec(stdout)?.[1]
    t.comment(`seed ${seed}: ${found}`)
    t.ok(found !== undefined && seed !== undefined, name, { stderr })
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
