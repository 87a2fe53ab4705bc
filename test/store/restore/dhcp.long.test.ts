// How long scopes are unsure after a restore or a recovery, on a real store.

import { join } from 'node:path'
import type { Test } from 'tap'
import {
  COMMAND_VERSION,
  type Command,
  leaseMsOf,
  unsureUntilMs,
} from '../../../src/ledger/index.js'
import { readLongRules, resetStateForNewCluster } from '../../../src/store/index.js'
import { client, lease, promise, serve, stopServing, withMac } from '../../ledger/dhcp-commands.js'
import { rule } from '../../ledger/dhcp-scopes.js'
import { anywhere, range } from '../../ledger/range-commands.js'
import {
  allocate,
  deleteNetwork,
  GENESIS,
  HOUR_MS,
  network,
  release,
  restore,
} from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { dataDirectoryAfter, STATE_FILE } from '../check/damaged-state.js'
import { EntryMaker, openStore, START_MS } from '../support.js'

const DAY_MS = 24 * HOUR_MS
const [SHORT_MS, LONG_MS] = [leaseMsOf({ leaseSeconds: 600 }), leaseMsOf({ leaseSeconds: 7200 })]
const RESTORE_MS = START_MS + 3 * DAY_MS
const REVIEW: Command = {
  type: 'alerts.review',
  networkIds: [1, 2],
  allocationIds: [],
  forgetBeforeMs: 0,
}
const resume = (networkId: number | null): Command => ({ type: 'dhcp.resume', networkId })

/** The backup has no command of version 13. Network 1 leases for ten minutes, and 2 for two hours. */
async function restored(t: Test, nowMs = RESTORE_MS, more: readonly Command[] = []) {
  const directory = await dataDirectoryAfter(t, [
    GENESIS,
    ...['10.0.1.0/24', '10.0.2.0/24', '10.0.3.0/24'].map(cidr => network(cidr)),
    serve(1, { leaseSeconds: 600 }),
    serve(2, { leaseSeconds: 7200 }),
    withMac(1, '10.0.1.5'),
    withMac(2, '10.0.1.6'),
    ...more,
  ])
  const member = { nodeId: 1, raftAddress: '', apiAddress: '', dataUuid: 'd-2' }
  const { index } = resetStateForNewCluster(join(directory, STATE_FILE), {
    ...{ action: 'cluster.restored', clusterUuid: 'c-2', member, removed: [] },
    ...{ effectsOff: true, isConfirmed: true, termAbove: 0, nowMs },
  })
  const store = await openStore(t, directory)
  const { reads } = store
  const entries = new EntryMaker(index)
  let answer = ''
  store.onApplied(requests => {
    for (const { outcome } of requests) answer = outcome.ok ? 'ok' : outcome.refusal.code
  })
  return {
    reads,
    /** Under the newest rules. @returns `ok`, or the refusal's code */
    ask: (command: Command, timeMs = RESTORE_MS) => {
      store.apply([{ ...entries.command(command, { timeMs, version: COMMAND_VERSION }), term: 2 }])
      return answer
    },
    apply: (command: Command, timeMs = RESTORE_MS) =>
      store.apply([{ ...entries.command(command, { timeMs }), term: 2 }]),
    /** For each scope, how much longer it is unsure. */
    leftMs: (atMs = RESTORE_MS) =>
      reads.plan
        .scopes()
        .map(one => (unsureUntilMs(one, { cluster: reads.cluster(), nowMs: atMs }) ?? atMs) - atMs),
  }
}

t.test("a rule's longer lease time keeps the scope unsure for as long", async t => {
  const rules = [rule('long', { settings: { lease_time: 7200 } })]
  const { leftMs, ask } = await restored(t, RESTORE_MS, [serve(1, { leaseSeconds: 600, rules })])
  t.same(leftMs(), [LONG_MS, LONG_MS])
  t.equal(ask(serve(1, { leaseSeconds: 600, rules: [] })), 'ok')
  t.same(leftMs(), [LONG_MS, LONG_MS], 'also once the rule is gone')
})

t.test("only a rule that outlasts its scope's lease time is named", async t => {
  const lasting = (seconds: number) => rule(`for-${seconds}`, { settings: { lease_time: seconds } })
  const directory = await dataDirectoryAfter(t, [
    GENESIS,
    ...['10.0.1.0/24', '10.0.2.0/24', '10.0.3.0/24'].map(cidr => network(cidr)),
    serve(1, { leaseSeconds: 600, rules: [lasting(900), lasting(7200)] }),
    serve(2, { leaseSeconds: 7200, rules: [lasting(900), lasting(7200)] }),
    serve(3, { leaseSeconds: 7200 }),
  ])
  t.same(readLongRules(join(directory, STATE_FILE)), [
    { cidr: '10.0.1.0/24', rule: 'for-7200', unsureMs: LONG_MS },
  ])
})

t.test('the time counts from the restore, and a later command version adds none', async t => {
  const { reads, apply, leftMs } = await restored(t)
  t.same(leftMs(), [SHORT_MS, LONG_MS])
  const claim = reads.allocation(1)
  t.same(claim && reads.plan.promisesOf(claim, RESTORE_MS), [
    { mac: client(1).mac, untilMs: RESTORE_MS + SHORT_MS },
  ])
  apply(promise(2, 2, 600), RESTORE_MS + 60_000)
  t.equal(reads.cluster()?.commandVersion, 13)
  t.same(leftMs(), [SHORT_MS, LONG_MS])
})

t.test('neither keeping nor counting the downtime changes it', async t => {
  for (const keep of [true, false]) {
    const { reads, apply, leftMs } = await restored(t)
    apply(promise(2, 2, 600))
    apply({ type: 'clock.set', how: 'standstill', byMs: 3 * DAY_MS, corrections: 0 })
    t.same(leftMs(), [SHORT_MS, LONG_MS])
    apply({ type: 'clock.settle', keep })
    t.match(reads.cluster()?.time, { corrections: 1, waitingMs: 0 })
    t.same(leftMs(), [SHORT_MS, LONG_MS])
  }
})

t.test('a gap that is taken for a wrong clock leaves one lease time', async t => {
  for (const byMs of [400 * DAY_MS, -30 * DAY_MS]) {
    const lastMs = START_MS + 8
    const { apply, leftMs } = await restored(t, lastMs + byMs)
    t.same(leftMs(lastMs), [SHORT_MS, LONG_MS])
    apply({ type: 'clock.set', how: 'clocks', byMs, corrections: 0 }, lastMs)
    t.same(leftMs(lastMs + byMs), [SHORT_MS, LONG_MS])
  }
})

t.test('a clock that was ahead only for the restore does not prolong it', async t => {
  const { apply, leftMs } = await restored(t, RESTORE_MS + 100 * DAY_MS)
  apply(promise(2, 2, 600))
  apply(REVIEW)
  t.same(leftMs(), [SHORT_MS, LONG_MS])
})

t.test('a lower lease time does not shorten it, and a new scope has it too', async t => {
  const { apply, leftMs } = await restored(t)
  apply(serve(2, { leaseSeconds: 600 }))
  apply(serve(3, { leaseSeconds: 600 }))
  t.same(leftMs(), [SHORT_MS, LONG_MS, SHORT_MS])
})

t.test('once it is over, a higher lease time does not bring it back', async t => {
  const { reads, apply, leftMs } = await restored(t)
  apply(promise(2, 2, 600))
  apply(serve(1, { leaseSeconds: 86_400 }), RESTORE_MS + SHORT_MS)
  t.same(leftMs(RESTORE_MS + SHORT_MS), [0, LONG_MS - SHORT_MS])
  apply(REVIEW, RESTORE_MS + LONG_MS)
  t.equal(reads.cluster()?.lostLeases, undefined)
})

t.test('an operator resumes one scope or all, and history says so once', async t => {
  const { reads, apply, leftMs } = await restored(t)
  for (const id of [1, 1, 3, 9]) apply(resume(id))
  t.same(leftMs(), [0, LONG_MS])
  for (const id of [null, null]) apply(resume(id))
  t.equal(reads.cluster()?.lostLeases, undefined)
  const changes = reads.changesAfter({ revision: 0, n: 0 }, 100)
  t.same(
    changes.filter(({ action }) => action === 'dhcp.resumed').map(({ after }) => after),
    [{ cidr: '10.0.1.0/24' }, { cidr: null }],
  )
})

t.test('no caller gets an address that a lost lease may have', async t => {
  const { ask } = await restored(t)
  ask(range(1, '10.0.1.100', '10.0.1.109'))
  ask(serve(1, { leaseSeconds: 600, rangeIds: [3] }))
  const named = (last: number) => allocate(1, { ip: `10.0.1.${last}` })
  t.equal(ask({ ...named(109), force: true }), 'ok')
  t.equal(ask(release(4)), 'ok')
  const ip = '10.0.1.103'
  const commands: Command[] = [
    allocate(1, { rangeId: 3 }),
    named(101),
    allocate(0, { vrf: 'default', address: '10.0.1.102', outside: false }),
    { type: 'reservation.add', networkId: 1, ip, uid: 'r', reason: 'printer', expiresMs: null },
    { type: 'bulk', steps: [named(104)] },
    restore(4),
  ]
  for (const command of commands) t.match(ask(command), /scope-unsure|step/, command.type)
  t.equal(ask(allocate(1, { count: 1 })), 'ok', 'the rest of the network is open')
  t.equal(ask(lease(7, '10.0.1.107')), 'ok', 'the DHCP server probes')
  ask(resume(1))
  for (const command of commands) t.equal(ask(command), 'ok', command.type)
})

/** Network 3 serves range 3, which spans both its halves, for ten minutes. */
const SERVED = [
  range(3, '10.0.3.100', '10.0.3.199'),
  serve(3, { leaseSeconds: 600, rangeIds: [3] }),
]
const WITHOUT_RANGE: Command[] = [stopServing(3), { type: 'range.delete', id: 3, ifRevision: null }]
const LAB: Command = { type: 'vrf.create', name: 'lab', description: null }
const SPLIT: Command = { type: 'network.split', id: 3, ifRevision: null, prefixLength: 25 }

t.test('the ranges of the restore stay closed, whatever becomes of their scope', async t => {
  const move: Command[] = [LAB, { type: 'network.move', id: 3, vrf: 'lab', ifRevision: null }]
  const fates: { readonly [name: string]: readonly Command[] } = {
    'without the range': [serve(3, { leaseSeconds: 600 })],
    off: [stopServing(3)],
    'off, and all others resumed': [stopServing(3), resume(1), resume(2), REVIEW],
    split: [...WITHOUT_RANGE, SPLIT],
    merged: [
      ...WITHOUT_RANGE,
      stopServing(2),
      { type: 'network.merge', id: 2, ifRevision: null, others: [3] },
    ],
    moved: [...WITHOUT_RANGE, ...move],
    deleted: [...WITHOUT_RANGE, deleteNetwork(3)],
    'made anew': [...WITHOUT_RANGE, deleteNetwork(3), network('10.0.3.0/24')],
  }
  for (const [name, commands] of Object.entries(fates)) {
    const { ask } = await restored(t, RESTORE_MS, SERVED)
    for (const command of commands) t.equal(ask(command), 'ok', `${name}: ${command.type}`)
    const at = (ip: string) => anywhere(ip, name === 'moved' ? 'lab' : 'default')
    t.equal(ask(at('10.0.3.99')), 'ok', `${name}: beside the range`)
    t.equal(ask(at('10.0.3.150'), RESTORE_MS + SHORT_MS - 1), 'scope-unsure', name)
    t.equal(ask(at('10.0.3.150'), RESTORE_MS + SHORT_MS), 'ok', `${name}: after a lease time`)
  }
})

t.test('a network without a scope can be resumed, which opens only its own addresses', async t => {
  const { reads, ask } = await restored(t, RESTORE_MS, SERVED)
  for (const command of [...WITHOUT_RANGE, SPLIT, LAB]) t.equal(ask(command), 'ok', command.type)
  t.equal(ask(anywhere('10.0.3.110', 'lab')), 'ok', 'another VRF is open')
  t.equal(ask(anywhere('10.0.3.10')), 'ok')
  ask(resume(reads.allocation(5)?.networkId ?? 0))
  t.equal(ask(anywhere('10.0.3.110')), 'ok')
  t.equal(ask(anywhere('10.0.3.150')), 'scope-unsure')
  ask(resume(null))
  t.equal(ask(anywhere('10.0.3.150')), 'ok')
})

t.test('the time counts from the start, and clocks that are ahead do not shorten it', async t => {
  const { reads, ask, leftMs } = await restored(t)
  const standstill = { type: 'clock.set', how: 'standstill' } as const
  const startMs = RESTORE_MS + HOUR_MS
  ask({ ...standstill, byMs: startMs - START_MS - 8, corrections: 0 }, startMs)
  t.same(leftMs(startMs), [SHORT_MS, LONG_MS])
  const laterMs = startMs + DAY_MS + 1000
  ask({ ...standstill, byMs: DAY_MS, corrections: 1 }, laterMs)
  t.same(leftMs(laterMs), [SHORT_MS - 1000, LONG_MS - 1000])
  const claim = reads.allocation(1)
  t.same(claim && reads.plan.promisesOf(claim, laterMs), [
    { mac: client(1).mac, untilMs: laterMs + SHORT_MS - 1000 },
  ])
})

t.test('a static address is held although its scope is off and its network split', async t => {
  const statics = [withMac(3, '10.0.3.200', { networkId: 3 }), serve(3, { leaseSeconds: 600 })]
  const { reads, ask } = await restored(t, RESTORE_MS, statics)
  for (const command of [stopServing(3), SPLIT, release(3)]) t.equal(ask(command), 'ok')
  t.equal(reads.allocation(3)?.heldUntilMs, RESTORE_MS + SHORT_MS)
})

t.test('a transaction that is refused makes no scope sure', async t => {
  const { ask, leftMs } = await restored(t)
  ask(network('10.0.4.0/24'))
  // Without the second, no scope is left that is unsure by then.
  const steps = [stopServing(2), serve(1, { leaseSeconds: 600 }), serve(9)]
  const laterMs = RESTORE_MS + SHORT_MS
  t.equal(ask({ type: 'transaction', steps }, laterMs), 'step-refused')
  t.equal(ask({ type: 'effects.switch', on: true }, laterMs), 'ok')
  t.same(leftMs(laterMs), [0, LONG_MS - SHORT_MS])
})
