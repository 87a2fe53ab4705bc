// Plants each bug, and requires its `caughtBy` file to fail, because that file is what guards against the bug.
import { t } from '../../support/tap.js'
import { failedAssertions } from './failed-assertions.js'
import { edited } from './mutate.js'
import { mutations } from './mutations.js'

// Each bug has its own time limit, because all of them together can exceed the file's limit on a busy machine.
// Renewing the file's limit would not help: when the file ends, tap compares its whole duration with that limit.
t.setTimeout(0)

for (const { name, caughtBy } of mutations)
  t.test(`${name} is caught by ${caughtBy}`, async t => {
    const { failed, thrown, stderr } = failedAssertions(caughtBy, name)
    t.ok(failed.length > 0, 'an assertion fails', { thrown, stderr })
  })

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
