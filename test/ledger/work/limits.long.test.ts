// What commands do at the limits that bound their work, on SQLite.
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import type { OpenStoreOptions } from '../../../src/store/index.js'
import { IN_MEMORY, openState } from '../../../src/store/open-state.js'
import { t } from '../../support/tap.js'
import { client, promise, serve, stopServing, withMac } from '../dhcp-commands.js'
import { move, resize, split, vrf } from '../reshaping.js'
import { allocate, GENESIS, network, release, restore, START_MS } from '../world.js'
import { CountedLedger } from './lopsided-state.js'

/** Network 1 is 10.0.0.0/15. `run` gives the refusal, or null. */
async function start(t: Test) {
  const options = { directory: IN_MEMORY, cachePagesBytes: 1 << 24 } as OpenStoreOptions
  const state = new CountedLedger(await openState(options), 0, false)
  t.teardown(() => state.db.close())
  const run = (command: Command) => {
    const outcome = state.execute(command)
    return outcome.ok ? null : outcome.refusal
  }
  const runAll = (commands: readonly Command[]) =>
    t.strictSame(commands.map(run).filter(Boolean), [])
  runAll([GENESIS, vrf('red'), network('10.0.0.0/15')])
  return { rows: state.rows, run, runAll }
}

const times = (count: number, make: (index: number) => Command) =>
  Array.from({ length: count }, (_, index) => make(index))
const edit =
  (id: number) =>
  (index: number): Command => ({
    type: 'network.update',
    id,
    ifRevision: null,
    set: { description: `${index}` },
  })

t.test('a move changes up to 4,096 things', async t => {
  const { rows, run, runAll } = await start(t)
  runAll(times(4096, () => allocate(1)))
  t.match(run(move(1, 'red')), { code: 'too-many-rows', rows: 4097, rowsMax: 4096 })
  runAll([release(1), move(1, 'red')])
  t.match(rows.allocation(4096), { vrfId: 2 })
})

t.test('the steps of a transaction share what it may read', async t => {
  const { run, runAll } = await start(t)
  runAll(times(1000, () => allocate(1)))
  const steps = Array.from({ length: 70 }, (_, n) => resize(1, `10.0.0.0/${16 + (n % 2)}`))
  const refusal = { code: 'too-many-rows', rowsMax: 65_536 }
  t.match(run({ type: 'transaction', steps }), { step: 65, refusal })
})

t.test('a move takes up to 65,536 sightings along', async t => {
  const { rows, run } = await start(t)
  const seen = {
    vrfId: 1,
    family: 4,
    mac: null,
    source: 'ping',
    firstSeenMs: START_MS,
    seenMs: START_MS,
  } as const
  for (let n = 0; n <= 65_536; n++)
    rows.sightings.save({ ...seen, address: BigInt((10 << 24) + n) })
  t.match(run(move(1, 'red')), { code: 'too-many-rows', rows: 65_537 })
  rows.sightings.delete({ ...seen, address: 10n << 24n })
  t.equal(run(move(1, 'red')), null)
})

t.test(
  'a promise keeps a network in its VRF, however many addresses with a MAC come first',
  async t => {
    const { run, runAll } = await start(t)
    runAll([
      serve(1, { rangeIds: [] }),
      ...times(300, () => ({ ...allocate(1), facts: { mac: client(2).mac } })),
    ])
    runAll([withMac(1, '10.0.9.9'), promise(301, 1, 3600), stopServing(1)])
    t.match(run(move(1, 'red')), { code: 'lease-in-the-way', ip: '10.0.9.9' })
  },
)

t.test(
  'an address is not restored into its former VRF if history cannot tell where it went',
  async t => {
    const prune: Command = {
      type: 'prune',
      changesBeforeMs: 2 * START_MS,
      changesMax: null,
      idempotencyBeforeMs: 0,
      idempotencyMax: null,
      rowsMax: 1000,
    }
    const untraceable = { code: 'network-untraceable', id: 1 }
    for (const [since, refusal] of [
      [times(200, edit(3)), null],
      [times(300, edit(3)), untraceable],
      [[prune], untraceable],
    ] as const) {
      const { rows, run, runAll } = await start(t)
      runAll([network('10.0.1.0/24'), allocate(2, { ip: '10.0.1.200' }), release(1)])
      runAll([split(2, 25), move(3, 'red'), ...since])
      t.strictSame(run(restore(1)), refusal)
      t.match(rows.allocation(1), refusal ? { status: 'released' } : { networkId: 3, vrfId: 2 })
    }
  },
)
