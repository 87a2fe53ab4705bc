// Plants each bug twice. Its `caughtBy` file must fail, because that file is what guards against the bug. The simulator
// must find it within 200 seeds, which shows that the simulator has not become blind.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { t } from '../../support/tap.js'
import { failedAssertions } from './failed-assertions.js'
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
function simulate(mutation: string, args: readonly string[]) {
  const command = [...nodeFlags, main, '--mutation', mutation, ...args]
  const { stdout, stderr } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    maxBuffer: 1 << 26,
  })
  const found = /^FOUND: (.*)/m.exec(stdout)?.[1]
  const seed = /^again: .* --seed (\d+)$/m.exec(stdout)?.[1]
  return { found, seed, stderr }
}

// Each search has its own time limit, because all of them together can exceed the file's limit on a busy machine.
// Renewing the file's limit would not help: when the file ends, tap compares its whole duration with that limit.
t.setTimeout(0)

for (const { name, caughtBy, foundAt, foundIn = 'main' } of mutations) {
  t.test(`${name} is caught by ${caughtBy}`, async t => {
    const { failed, thrown, stderr } = failedAssertions(caughtBy, name)
    t.ok(failed.length > 0, 'an assertion fails', { thrown, stderr })
  })

  t.test(`${name} is found by the simulator`, { timeout: BUG_MS_MAX }, async t => {
    const search = ['--from', `${foundAt}`, '--seeds', `${SEEDS_MAX}`, '--scenario', foundIn]
    const { found, seed, stderr } = simulate(name, search)
    t.comment(`seed ${seed}: ${found}`)
    t.ok(found !== undefined && seed !== undefined, name, { stderr })
    t.notMatch(
      found ?? '',
      BROKEN_RUN,
      'found by a check of the simulator or an assertion of the product, not by a broken run',
    )
  })
}

t.test('a file that passes, or that cannot be loaded, catches no bug', async t => {
  t.same(failedAssertions('raft/core/quorum', 'forget-the-vote').failed, [])
  const missing = failedAssertions('no-such-file', 'forget-the-vote')
  t.same(missing.failed, [])
  t.match(missing.thrown, [/Cannot find module/])
  const unknown = failedAssertions('raft/core/election', 'no-such-bug')
  t.same(unknown.failed, [])
  t.match(unknown.stderr, /There is no mutation no-such-bug/)
})

t.test('an edit must match exactly once', async t => {
  t.equal(edited('a  (b,\n c) d', { find: 'b, c', replace: 'x' }), 'a  (x) d')
  t.throws(() => edited('a b', { find: 'c', replace: 'x' }), /occurs 0 times/)
  t.throws(() => edited('a b a', { find: 'a', replace: 'x' }), /occurs 2 times/)
})
