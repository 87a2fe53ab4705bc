// Tests that an exception in a rule becomes a refusal, and that trouble of the machine still stops the store.
import type { Test } from 'tap'
import type { Command, Outcome } from '../../src/ledger/index.js'
import type { ApplyEntry } from '../../src/raft/index.js'
import type { Store } from '../../src/store/index.js'
import { plantBug, plantBugFor } from '../support/planted-bug.js'
import { t } from '../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  silentLog,
  temporaryDirectory,
} from './support.js'

const named = (hostname: string): Command => createAllocation(1, { hostname })
const hashOf = async (store: Store) => (await store.scans.stateHash(neverAborted)).hash

async function watchedStore(t: Test, directory = ':memory:') {
  const seen = { outcomes: [] as Outcome[], errors: [] as object[], failures: 0 }
  const log = { ...silentLog, error: (fields: object) => void seen.errors.push(fields) }
  const store = await openStore(t, directory, {}, { log, onRuleFailure: () => seen.failures++ })
  store.onApplied(requests => seen.outcomes.push(...requests.map(({ outcome }) => outcome)))
  return { store, seen }
}

function logWith(commands: readonly Command[]): ApplyEntry[] {
  const log = new EntryMaker()
  return [genesis, createNetwork('10.0.0.0/16'), ...commands].map(each => log.command(each))
}

t.test('a command that throws leaves nothing, and those around it are applied once', async t => {
  let decided = 0
  plantBug(t, (_, after) => {
    if (after?.hostname === 'before') decided++
    return after?.hostname === 'boom' ? new Error('planted') : null
  })
  const { store, seen } = await watchedStore(t, temporaryDirectory(t))
  await store.apply(logWith([named('before'), named('boom'), named('after')]))
  t.match(seen.outcomes.slice(2), [
    { ok: true, result: { allocation: { id: 1, hostname: 'before' } } },
    { ok: false, revision: 4 },
    { ok: true, result: { allocation: { id: 2, first: 0x0a000002n } } },
  ])
  t.strictSame(seen.outcomes[3]?.ok === false && seen.outcomes[3].refusal, {
    code: 'internal-error',
  })
  t.equal(decided, 1, 'the entry before it is not decided again')
  const revisions = store.reads.changesAfter({ revision: 2, n: 9 }, 9).map(row => row.revision)
  t.strictSame(revisions, [3, 5], 'history has nothing of it')
  t.match(store.reads.cluster()?.lastFailure, { revision: 4, command: 'allocation.create' })
  t.match(seen.errors, [{ index: 4, command: 'allocation.create', stack: /createAllocation/ }])
  t.equal(seen.failures, 1)
})

t.test('the state is the same whatever the batches, and after a restart in between', async t => {
  plantBugFor(t, 'boom')
  const bulk = { type: 'bulk', steps: [named('step'), named('boom')] } as Command
  const entries = logWith([named('a'), named('boom'), bulk, named('boom'), named('b')])
  const { store: atOnce } = await watchedStore(t)
  await atOnce.apply(entries)
  const directory = temporaryDirectory(t)
  for (const entry of entries) {
    const store = await openStore(t, directory)
    await store.apply([entry])
    await store.close()
  }
  const restarted = await openStore(t, directory)
  t.equal(await hashOf(restarted), await hashOf(atOnce))
  t.equal(restarted.failedIndex, 6)
  t.equal(restarted.reads.statistics(1)?.allocated, 2n)
})

t.test('a state hash just before the entry has nothing of it, not even its session', async t => {
  plantBugFor(t, 'boom')
  const log = new EntryMaker()
  const start = [genesis, createNetwork('10.0.0.0/16')].map(each => log.command(each))
  const [{ store }, { store: other }] = [await watchedStore(t), await watchedStore(t)]
  await other.apply(start)
  const applying = store.apply([...start, log.command(named('boom'), { nodeId: 2 })])
  const hash = store.hashAt(2)
  await applying
  t.equal((await hash)?.hash, await hashOf(other))
})

t.test('a command that works with fresh memory is applied, and reported', async t => {
  let throws = 1
  plantBug(t, (_, after) => (after?.hostname === 'once' && throws-- > 0 ? new Error('x') : null))
  const { store, seen } = await watchedStore(t)
  await store.apply(logWith([named('once')]))
  t.match(seen.outcomes[2], { ok: true, result: { allocation: { id: 1, first: 0x0a000001n } } })
  t.equal(store.failedIndex, 0)
  t.match([seen.failures, seen.errors], [1, [{ index: 3 }]])
})

t.test('the refusal is kept in the session, but not under the Idempotency-Key', async t => {
  const fix = plantBugFor(t, 'boom')
  const { store, seen } = await watchedStore(t)
  const log = new EntryMaker()
  const idempotency = { scopeHash: 'key', requestHash: 'body' }
  const start = [genesis, createNetwork('10.0.0.0/16')].map(each => log.command(each))
  const first = log.command(named('boom'), { idempotency })
  await store.apply([...start, first])
  fix()
  const resent = { ...log.empty(), kind: first.kind, data: first.data }
  await store.apply([resent, log.command(named('boom'), { idempotency })])
  const refused = { ok: false, refusal: { code: 'internal-error' } }
  t.match(seen.outcomes.slice(2), [refused, refused, { ok: true }])
  t.equal(seen.failures, 1)
})

t.test('the log has the stack, but no data that the message quotes', async t => {
  const error = new Error('cannot read "hunter2"\n    at hunter2')
  plantBug(t, action => (action === 'allocation.created' ? error : null))
  const { store, seen } = await watchedStore(t)
  await store.apply(logWith([named('a')]))
  t.match(seen.errors, [{ error: 'Error: cannot read ', stack: /rule-failures\.long\.test/ }])
  t.notMatch(JSON.stringify(seen.errors), /hunter2/)
})

t.test('errors of a statement are survived; those of the machine stop the store', async t => {
  const sqlite = (code: string) => Object.assign(new Error(code), { code })
  const cases: readonly (readonly [Error, boolean])[] = [
    [sqlite('SQLITE_CONSTRAINT_PRIMARYKEY'), true],
    [sqlite('SQLITE_MISMATCH'), true],
    [sqlite('SQLITE_TOOBIG'), true],
    [new RangeError('Division by zero'), true],
    [sqlite('SQLITE_FULL'), false],
    [sqlite('SQLITE_IOERR_WRITE'), false],
    [sqlite('SQLITE_CORRUPT'), false],
    [sqlite('SQLITE_NOMEM'), false],
    [new RangeError('Maximum call stack size exceeded'), false],
    [new RangeError('Array buffer allocation failed'), false],
  ]
  let planted: Error | null = null
  plantBug(t, action => (action === 'allocation.created' ? planted : null))
  for (const [error, survives] of cases) {
    planted = error
    const { store } = await watchedStore(t)
    const applying = async () => store.apply(logWith([named('a')]))
    await (survives ? t.resolves(applying, error.message) : t.rejects(applying, error))
    t.equal(store.hasFailed(), !survives, error.message)
  }
})

t.test('a large ledger loads in slices; lists under way end, and closing is safe', async t => {
  plantBugFor(t, 'boom')
  const bulk = { type: 'bulk', steps: Array.from({ length: 400 }, () => named('a')) } as Command
  const entries = logWith([createNetwork('10.1.0.0/16'), ...Array(8).fill(bulk), named('boom')])
  const directory = temporaryDirectory(t)
  const { store } = await watchedStore(t, directory)
  await store.apply(entries.slice(0, -1))
  const list = store.reads.networksInTreeOrder(1)[Symbol.iterator]()
  list.next()
  const applying = store.apply(entries)
  t.equal(store.isLoading, true)
  t.throws(() => list.next(), { code: 'state-reloaded' })
  await store.close()
  await applying
  const again = await openStore(t, directory)
  t.equal(again.appliedIndex(), entries.length - 1)
  await again.apply(entries)
  t.match([again.isLoading, again.failedIndex], [false, entries.length])
})
