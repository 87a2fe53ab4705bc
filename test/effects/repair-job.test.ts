// The leader's job that moves misplaced allocations, on a real store in virtual time.
import type { Test } from 'tap'
import { RepairJob } from '../../src/effects/index.js'
import { GatewayError } from '../../src/gateway/index.js'
import type { Command, Outcome } from '../../src/ledger/index.js'
import { EntryMaker, genesis, openStore, silentLog } from '../store/support.js'
import { misplacing, repair } from '../support/misplaced.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

const POLL_MS = 100

async function startJob(t: Test, commands: readonly Command[]) {
  const store = await openStore(t, ':memory:')
  const entries = new EntryMaker()
  const outcomes: Outcome[] = []
  store.onApplied(requests => outcomes.push(...requests.map(({ outcome }) => outcome)))
  store.apply([genesis, ...commands].map(command => entries.command(command)))
  const clock = new SimClock()
  const node = { isLeader: true, scans: 0, acceptedMax: Number.POSITIVE_INFINITY }
  const submitted: Command[] = []
  const submit = async (command: Command) => {
    if (submitted.length >= node.acceptedMax)
      throw new GatewayError('no-leader', 'known', 'no leader')
    submitted.push(command)
    store.apply([entries.command(command)])
    return outcomes.at(-1) as Outcome
  }
  const job = new RepairJob(
    { pollMs: POLL_MS, batchSize: 2 },
    {
      gateway: { submit },
      isLeader: () => node.isLeader,
      misplacedClaims: signal => {
        node.scans++
        return store.scans.misplacedClaims(signal)
      },
      clock: clock.node(),
      log: silentLog,
    },
  )
  t.teardown(() => job.close())
  // A scan yields to the real event loop, which each step of the clock lets run.
  const poll = async () => {
    for (let round = 0; round < 10; round++) {
      clock.at(0, () => {})
      await clock.run(POLL_MS)
    }
  }
  return { node, submitted, poll }
}

t.test('only a leader looks, and it repairs in batches', async t => {
  const { node, submitted, poll } = await startJob(t, misplacing(5))
  node.isLeader = false
  await poll()
  t.equal(node.scans, 0)
  node.isLeader = true
  await poll()
  t.same(submitted, [repair(1, 2), repair(3, 4), repair(5)])
  t.equal(node.scans, 1)
})

t.test('an interrupted repair goes on with what is left', async t => {
  const { node, submitted, poll } = await startJob(t, misplacing(3))
  node.acceptedMax = 1
  await poll()
  t.same(submitted, [repair(1, 2)])
  node.acceptedMax = Number.POSITIVE_INFINITY
  await poll()
  t.same(submitted, [repair(1, 2), repair(3)])
})

t.test('a healthy cluster is scanned once, and nothing is written', async t => {
  const { node, submitted, poll } = await startJob(t, misplacing(0))
  await poll()
  t.same([node.scans, submitted], [1, []])
})
