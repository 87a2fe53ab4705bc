// The search index gives the same answers whether it followed each command or was built afresh, while networks are
// reshaped and moved and addresses released, restored and repaired.
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type Command, type Outcome, parseAddress, parseCidr } from '../../../src/ledger/index.js'
import { type ChangeQuery, type ChangeRow, Store } from '../../../src/store/index.js'
import { subnet } from '../../ledger/office.js'
import { allocate, deleteNetwork, expire, network, release, restore } from '../../ledger/world.js'
import { cases, isDeep } from '../../support/depth.js'
import { createVrf, move, repair } from '../../support/misplaced.js'
import { t } from '../../support/tap.js'
import { EntryMaker, genesis, membership, neverAborted, START_MS, silentLog } from '../support.js'
import { keyOfOccupant } from './model.js'
import { retryWhileBusy } from './retry-while-busy.js'

const RUNS = cases(20)
const SEED = 1
const ADDRESSES = 16
const VRF_IDS = [1, 2]
const STEP_MS = 300_000
const anyRevision = { ifRevision: null }

const address = (at: number) => `10.0.0.${at}`
const cidrOf = (at: number, length: number) =>
  `${address(at - (at % 2 ** (32 - length)))}/${length}`

const at = fc.nat(ADDRESSES - 1)
const networkId = fc.constantFrom(1, 1, 1, 2, 2, 3)
const claimId = fc.integer({ min: 1, max: 6 })
const length = fc.integer({ min: 27, max: 30 })
const vrf = fc.constantFrom('default', 'red')
const of = <Values extends unknown[]>(
  parts: { [Index in keyof Values]: fc.Arbitrary<Values[Index]> },
  make: (...values: Values) => Command,
  weight = 1,
) => ({ arbitrary: fc.tuple<Values>(...parts).map(values => make(...values)), weight })

const command = fc.oneof(
  of([at, length, vrf], (at, length, vrf) => network(cidrOf(at, length), { vrf, holdHours: 1 }), 2),
  of([networkId], id => deleteNetwork(id)),
  of([networkId, at], (id, at) => ({
    ...{ type: 'subnet.update', id, ...anyRevision },
    set: { gateway: address(at) },
  })),
  of([networkId, at], (id, at) => allocate(id, { ip: address(at) }, { hostname: 'host' }), 2),
  of([networkId], id => allocate(id, { count: 2 })),
  of([networkId], id => allocate(id, { prefixLength: 30 })),
  of([claimId, at], (id, at) => ({
    ...{ type: 'allocation.update', id, ...anyRevision },
    set: { hostname: `host-${at}` },
  })),
  of([claimId], id => release(id), 4),
  of([claimId], id => restore(id), 4),
  of([networkId, at], (networkId, at) => ({
    ...{ type: 'reservation.add', networkId, uid: `r${at}`, ip: address(at) },
    ...{ reason: 'host', expiresMs: null },
  })),
  of([networkId], id => ({ type: 'reservation.cancel', id, ...anyRevision, reason: null })),
  of([networkId, at, length], (id, at, length) => ({
    ...{ type: 'network.resize', id, ...anyRevision, cidr: cidrOf(at, length) },
  })),
  of([networkId, length], (id, prefixLength) => ({
    ...{ type: 'network.split', id, ...anyRevision, prefixLength },
  })),
  of([networkId, networkId], (id, other) => ({
    ...{ type: 'network.merge', id, ...anyRevision, others: [other] },
  })),
  of([networkId, vrf], move, 4),
  of([], () => expire()),
)
/** The index is asked only after the steps that say so, so it catches up with one command or with several. */
const steps = fc.array(fc.record({ command, isRead: fc.boolean() }), {
  minLength: 25,
  maxLength: 40,
})

const opening: readonly Command[] = [
  genesis,
  createVrf('red'),
  subnet('10.0.0.0/28', { gateway: address(14) }),
  ...[1, 2, 9].map(at => allocate(1, { ip: address(at) }, { hostname: 'host' })),
]

function openInMemory(image?: Uint8Array): Promise<Store> {
  const options = { directory: ':memory:', cachePagesBytes: 1 << 20, initialMembership: membership }
  return Store.open({ ...options, ...(image && { image }) }, { log: silentLog })
}

async function changes(store: Store, filter: Partial<ChangeQuery>): Promise<readonly ChangeRow[]> {
  const anyChange = { userId: null, actions: null, entities: null, address: null }
  const query = { ...anyChange, fromMs: null, beforeMs: null, skip: 0, limit: 1000, ...filter }
  return (await retryWhileBusy(() => store.searchIndex.changes(query, neverAborted))).rows
}

const nameOf = ({ revision, n, action }: ChangeRow) => `${revision}.${n} ${action}`

async function answersOf(store: Store): Promise<Record<string, unknown>> {
  const answers: Record<string, unknown> = {}
  const within = parseCidr('10.0.0.0/24')
  if ('reason' in within) throw new Error(within.reason.text)
  for (const vrfId of VRF_IDS) {
    const inNetwork: string[] = (await changes(store, { vrfId, within })).map(nameOf)
    assert.deepEqual(inNetwork, [...new Set(inNetwork)], 'no change is listed twice')
    answers[`VRF ${vrfId}`] = inNetwork
    for (let at = 0; at < ADDRESSES; at++) {
      const found = await changes(store, { vrfId, address: parseAddress(address(at)) })
      answers[`${address(at)} in VRF ${vrfId}`] = found.map(nameOf)
    }
  }
  const { searchIndex } = store
  const search = { networkId: null, text: 'host', limit: 1000 }
  answers.elsewhere = (await searchIndex.searchOtherVrfs(search, neverAborted)).map(keyOfOccupant)
  // Once a part of a day's history is pruned, only the index that saw it still counts it.
  if (store.reads.oldestRevision() === 0)
    answers.days = await searchIndex.days(
      { networkId: null, fromDay: 0, toDay: 100_000 },
      neverAborted,
    )
  for (const text of [null, 'host']) {
    const filters = { ...search, text, status: null, fields: [], tags: [], skip: 0 }
    const query = { ...filters, order: 'ip_address', descending: false } as const
    const { rows, total } = await searchIndex.addresses(query, neverAborted)
    answers[`addresses with ${text}`] = { rows: rows.map(keyOfOccupant), total }
  }
  return answers
}

/** Every change of an allocation or reservation is listed at its address in its present VRF, and none in the other. */
async function assertWholeHistories(store: Store): Promise<void> {
  const history = store.reads.changesBefore(null, 10_000)
  for (const entity of ['allocation', 'reservation'] as const) {
    for (let id = 1; ; id++) {
      const row = store.reads[entity](id)
      if (row === null) break
      const isOwn = (change: ChangeRow) => change.entity === entity && change.entityId === id
      for (const vrfId of VRF_IDS) {
        const found = await changes(store, { vrfId, address: { family: 4, value: row.first } })
        const expected: readonly ChangeRow[] = vrfId === row.vrfId ? history.filter(isOwn) : []
        assert.deepEqual(found.filter(isOwn).map(nameOf), expected.map(nameOf))
      }
    }
  }
}

async function assertSameAsAfresh(store: Store): Promise<void> {
  const afresh = await openInMemory(store.serialize())
  try {
    assert.deepEqual(await answersOf(store), await answersOf(afresh))
    await assertWholeHistories(store)
  } finally {
    await afresh.close()
  }
}

t.test('an index that followed every step answers like one built afresh', async t => {
  const seen = new Set<string>()
  const property = fc.property(steps, steps, async (atVersion8, atVersion9) => {
    const store = await openInMemory()
    const entries = new EntryMaker()
    let outcome: Outcome | undefined
    store.onApplied(requests => (outcome = requests.at(-1)?.outcome))
    const run = async ({ command, isRead }: { command: Command; isRead: boolean }) => {
      const index = store.appliedIndex() + 1
      store.apply([entries.command(command, { timeMs: START_MS + index * STEP_MS })])
      const [last] = store.reads.changesBefore(null, 1)
      if (outcome?.ok && last?.revision === index) seen.add(command.type)
      if (last?.after && last.before && last.before.vrf_id !== last.after.vrf_id)
        seen.add(`${last.action} in another VRF`)
      if (isRead) await changes(store, { limit: 1 })
    }
    // Too rare by chance. From version 9 on, the same commands restore the address into the other VRF.
    const misplace = async () => {
      const { networkId = 1, vrfId = 1 } = store.reads.allocation(1) ?? {}
      for (const command of [
        release(1),
        move(networkId, vrfId === 1 ? 'red' : 'default'),
        restore(1),
      ])
        await run({ command, isRead: true })
    }
    try {
      for (const command of opening) await run({ command, isRead: true })
      for (const step of atVersion8) await run(step)
      await misplace()
      await assertWholeHistories(store)
      // The first command of version 9.
      await run({ command: repair(1, 2, 3, 4, 5, 6), isRead: false })
      for (const step of atVersion9) await run(step)
      await misplace()
      await assertSameAsAfresh(store)
      const changesMax = Math.floor(store.reads.retentionStats().changes.count / 2)
      const limits = {
        changesBeforeMs: 0,
        changesMax,
        idempotencyBeforeMs: 0,
        idempotencyMax: null,
      }
      await run({ command: { type: 'prune', ...limits, rowsMax: 1000 }, isRead: true })
      await assertSameAsAfresh(store)
    } finally {
      await store.close()
    }
  })
  await fc.assert(property, { numRuns: RUNS, seed: SEED })
  const expected = [
    ...['network.resize', 'network.split', 'network.merge', 'network.move', 'network.create'],
    ...['allocation.release', 'allocation.restore', 'allocations.repair', 'prune'],
    ...['allocation.moved in another VRF', 'allocation.restored in another VRF'],
  ]
  for (const what of isDeep ? expected : ['prune']) t.ok(seen.has(what), `${what} happens`)
})
