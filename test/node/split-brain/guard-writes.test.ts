// Which writes end the protection of an unused node, and when their clients get an answer.
import { setImmediate } from 'node:timers/promises'
import { GatewayError, type GatewayView } from '../../../src/gateway/index.js'
import type { Command, Outcome } from '../../../src/ledger/index.js'
import { deferred } from '../../../src/lib/index.js'
import { guardWrites } from '../../../src/node/split-brain/guard-writes.js'
import { t } from '../../support/tap.js'

const ACCEPTED = { ok: true } as Outcome
const REFUSED = { ok: false } as Outcome

/** Submits one command, which ends as given. The test decides through `stored` when the identity file is written. */
function submit(type: Command['type'], end: Outcome | Error) {
  const stored = deferred<boolean>()
  const seen = { isRecorded: false, isAnswered: false }
  const recordWrite = (): Promise<boolean> => {
    seen.isRecorded = true
    return stored.promise
  }
  const gateway = { submit: async () => (end instanceof Error ? Promise.reject(end) : end) }
  const guard = { isUnused: true, isServing: true, recordWrite }
  const answer = guardWrites(gateway as unknown as GatewayView, guard)
    .submit({ type } as Command, {} as never)
    .catch((error: unknown) => error)
    .finally(() => {
      seen.isAnswered = true
    })
  return { stored, seen, answer }
}

t.test('a write that changes nothing of value leaves the node unused', async t => {
  const rows: [string, Command['type'], Outcome | Error][] = [
    ['a refusal', 'allocation.create', REFUSED],
    ['no leader', 'allocation.create', new GatewayError('no-leader', 'known', '')],
    ['a failed sign-in', 'login.fail', ACCEPTED],
  ]
  for (const [what, type, end] of rows) {
    const { seen, answer } = submit(type, end)
    t.equal(await answer, end, what)
    t.notOk(seen.isRecorded, what)
  }
})

t.test('a write that may have taken effect is answered only once that is stored', async t => {
  for (const end of [ACCEPTED, new GatewayError('timeout', 'unknown', '')]) {
    const { stored, seen, answer } = submit('allocation.create', end)
    await setImmediate()
    t.same(seen, { isRecorded: true, isAnswered: false })
    stored.resolve(true)
    t.equal(await answer, end)
  }
})

t.test('a node that has yielded in the meantime does not acknowledge the write', async t => {
  const { stored, answer } = submit('allocation.create', ACCEPTED)
  stored.resolve(false)
  t.match(await answer, { code: 'stopping', outcome: 'unknown' })
})
