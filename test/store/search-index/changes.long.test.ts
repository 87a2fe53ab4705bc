// Searching history records (Changes) and daily allocation counts in the search index, checked against
// brute force.
import type { Test } from 'tap'
import type { Change, Cidr, Command } from '../../../src/ledger/index.js'
import { networkRange, parseAddress, parseCidr } from '../../../src/ledger/index.js'
import type { ChangeQuery, ChangeRow, DayCount, Store } from '../../../src/store/index.js'
import { atFullDepth } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import {
  allocateBlock,
  createAllocation,
  createNetwork,
  createPool,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  releaseAllocation,
  START_MS,
  temporaryDirectory,
} from '../support.js'
import { retryWhileBusy } from './retry-while-busy.js'

const DAY_MS = 86_400_000
const STEPS = 300
const HOUR_MS = 3_600_000

const matchAll: ChangeQuery = {
  userId: null,
  actions: null,
  entities: null,
  address: null,
  fromMs: null,
  beforeMs: null,
  skip: 0,
  limit: 1000,
}

const setup: readonly Command[] = [
  genesis,
  createNetwork('10.1.0.0/24', 1),
  createNetwork('2001:db8::/64'),
  createPool('10.2.0.0/24', { name: 'p4' }),
]

function commandAt(step: number): Command {
  switch (step % 6) {
    case 0:
      return createAllocation(1)
    case 1:
      return createAllocation(2, { place: { count: 3 } })
    case 2:
      return allocateBlock('p4', 29 + (step % 4))
    case 3:
      return releaseAllocation(1 + Math.floor(step / 2))
    case 4:
      return createAllocation(1, { ttlMs: 1 })
    default:
      return { type: 'expire', rowsMax: 10 }
  }
}

function fill(store: Store): void {
  const entries = new EntryMaker()
  store.apply(setup.map(command => entries.command(command)))
  for (let step = 0; step < STEPS; step++) {
    const user = step % 2 === 0 ? {} : { userId: step % 3 }
    store.apply([entries.command(commandAt(step), { timeMs: START_MS + step * HOUR_MS, ...user })])
  }
}

function allChanges(store: Store): ChangeRow[] {
  return store.reads.changesBefore(null, 100_000) as ChangeRow[]
}

/** Whether the record is about an allocation that includes the address. */
function covers({ entity, before, after }: Change, text: string): boolean {
  const image = after ?? before
  if (entity !== 'allocation' || image === null) return false
  const parse = (ip: unknown) => parseAddress(String(ip))
  const [wanted, first] = [parse(text), parse(image.ip)]
  const last = image.end_ip === null ? first : parse(image.end_ip)
  if (wanted === null || first === null || last === null) return false
  if (wanted.family !== first.family) return false
  return wanted.value >= first.value && wanted.value <= last.value
}

/** A Buffer comes back from the worker thread as a Uint8Array, so hashes are compared as hex. */
function withTextHash({ hash, ...change }: ChangeRow) {
  return { ...change, hash: Buffer.from(hash).toString('hex') }
}

/** Asserts that a search with these filters returns the changes for which `isMatch` is true. */
async function check(
  t: Test,
  store: Store,
  filters: Partial<ChangeQuery>,
  isMatch: (change: Change) => boolean,
) {
  const query = { ...matchAll, ...filters }
  const found = await retryWhileBusy(() => store.searchIndex.changes(query, neverAborted))
  const hits = allChanges(store).filter(isMatch)
  const name = JSON.stringify(filters, (_, value) =>
    typeof value === 'bigint' ? `${value}` : value,
  )
  const page = hits.slice(query.skip, query.skip + query.limit)
  t.strictSame(found.rows.map(withTextHash), page.map(withTextHash), name)
  t.equal(found.total, hits.length, name)
  t.equal(found.totalIsExact, true, name)
}

for (const where of ['on disk', 'in memory']) {
  // The same queries run in both places, so CI shows only the first test on disk, where each starts a thread.
  const further = where === 'on disk' ? atFullDepth(t) : t

  t.test(`history ${where} is searched by each filter, and by several at once`, async t => {
    const store = await openStore(t, where === 'on disk' ? temporaryDirectory(t) : ':memory:')
    fill(store)
    await check(t, store, {}, () => true)
    await check(t, store, { skip: 10, limit: 5 }, () => true)
    await check(t, store, { userId: 1 }, ({ origin }) => origin.userId === 1)
    await check(t, store, { userId: 77 }, () => false)
    const endActions = ['allocation.released', 'allocation.expired'] as const
    await check(t, store, { actions: endActions }, ({ action }) =>
      endActions.some(each => each === action),
    )
    await check(t, store, { actions: [] }, () => false)
    await check(t, store, { actions: ['vrf.deleted'] }, () => false)
    await check(t, store, { entities: ['network', 'cluster'] }, ({ entity }) =>
      ['network', 'cluster'].includes(entity),
    )
    const [fromMs, beforeMs] = [START_MS + 30 * HOUR_MS, START_MS + 60 * HOUR_MS]
    const isBetween = ({ timeMs }: Change) => timeMs >= fromMs && timeMs < beforeMs
    await check(t, store, { fromMs, beforeMs }, isBetween)
    await check(t, store, { fromMs: beforeMs, beforeMs: fromMs }, () => false)
    await check(
      t,
      store,
      { fromMs, beforeMs, userId: 2, actions: endActions, entities: ['allocation'] },
      change =>
        isBetween(change) &&
        change.origin.userId === 2 &&
        endActions.some(action => action === change.action),
    )
  })

  further?.test(`history ${where} is searched by date, even across clock corrections`, async t => {
    const store = await openStore(t, where === 'on disk' ? temporaryDirectory(t) : ':memory:')
    const entries = new EntryMaker()
    store.apply(setup.map(command => entries.command(command)))
    const tenYearsMs = 3650 * DAY_MS
    let corrections = 0
    for (const byMs of [tenYearsMs, -tenYearsMs, -40 * HOUR_MS, 20 * HOUR_MS]) {
      // Shifts cluster time by `byMs`. `corrections` must be the number of earlier corrections.
      const shiftClock = {
        type: 'clock.set',
        how: 'clocks',
        byMs,
        corrections: corrections++,
      } as const
      for (let hour = 0; hour < 30; hour++) {
        const timeMs = START_MS + (corrections * 30 + hour) * HOUR_MS
        store.apply([entries.command(createAllocation(1), { timeMs })])
      }
      store.apply([
        entries.command(shiftClock, {
          timeMs: START_MS + corrections * 30 * HOUR_MS + 29 * HOUR_MS,
        }),
      ])
    }
    const hours = [0, 20, 45, 70, 100, 150].map(hour => START_MS + hour * HOUR_MS)
    for (const fromMs of [null, ...hours, START_MS + tenYearsMs])
      for (const beforeMs of [...hours, START_MS + tenYearsMs + 40 * HOUR_MS, null])
        await check(t, store, { fromMs, beforeMs }, ({ timeMs }) => {
          return timeMs >= (fromMs ?? 0) && timeMs < (beforeMs ?? Number.POSITIVE_INFINITY)
        })
  })

  further?.test(
    `the history of an address ${where} has all allocations that covered it`,
    async t => {
      const store = await openStore(t, where === 'on disk' ? temporaryDirectory(t) : ':memory:')
      fill(store)
      for (const text of ['10.1.0.1', '10.1.0.200', '10.2.0.0', '10.2.0.9', '2001:db8::2', '::1']) {
        const address = parseAddress(text)
        await check(t, store, { address }, change => covers(change, text))
        await check(
          t,
          store,
          { address, actions: ['allocation.created'] },
          change => covers(change, text) && change.action === 'allocation.created',
        )
      }
    },
  )

  further?.test(`the history of a CIDR ${where} has all allocations that start in it`, async t => {
    const store = await openStore(t, where === 'on disk' ? temporaryDirectory(t) : ':memory:')
    fill(store)
    for (const text of ['10.1.0.0/24', '10.1.0.0/28', '10.2.0.0/16', '2001:db8::/64', '::/0']) {
      const within = cidrOf(text)
      const { first, last } = networkRange(within)
      await check(t, store, { within }, ({ entity, after, before }) => {
        const start = parseAddress(String((after ?? before)?.ip))
        if (entity !== 'allocation' || start?.family !== within.family) return false
        return first <= start.value && start.value <= last
      })
    }
  })

  further?.test(`daily counts ${where} give allocations and releases per network`, async t => {
    const store = await openStore(t, where === 'on disk' ? temporaryDirectory(t) : ':memory:')
    fill(store)
    const counted = countDays(allChanges(store))
    const firstDay = Math.floor(START_MS / DAY_MS)
    const days = (networkId: number | null, fromDay: number, toDay: number) =>
      retryWhileBusy(() => store.searchIndex.days({ networkId, fromDay, toDay }, neverAborted))
    t.strictSame(await days(null, 0, firstDay + 1000), counted)
    t.strictSame(
      await days(3, firstDay + 1, firstDay + 3),
      counted.filter(
        ({ networkId, day }) => networkId === 3 && day > firstDay && day <= firstDay + 3,
      ),
    )
    t.strictSame(await days(99, 0, firstDay + 1000), [])
  })
}

function cidrOf(text: string): Cidr {
  const cidr = parseCidr(text)
  if ('reason' in cidr) throw new Error(cidr.reason.text)
  return cidr
}

function countDays(changes: readonly Change[]): DayCount[] {
  const days = new Map<string, DayCount>()
  for (const { action, timeMs, after } of changes) {
    const isCreation = action === 'allocation.created'
    if (!isCreation && !['allocation.released', 'allocation.expired'].includes(action)) continue
    const day = Math.floor(timeMs / DAY_MS)
    const networkId = Number(after?.network_id)
    const numberOf = (ip: unknown) => parseAddress(String(ip))?.value ?? 0n
    const size = Number(numberOf(after?.end_ip ?? after?.ip) - numberOf(after?.ip)) + 1
    const old = days.get(`${day} ${networkId}`)
    days.set(`${day} ${networkId}`, {
      networkId,
      day,
      allocated: (old?.allocated ?? 0) + Number(isCreation),
      released: (old?.released ?? 0) + Number(!isCreation),
      addressesAllocated: (old?.addressesAllocated ?? 0) + (isCreation ? size : 0),
      addressesReleased: (old?.addressesReleased ?? 0) + (isCreation ? 0 : size),
    })
  }
  return [...days.values()].sort((a, b) => a.day - b.day || a.networkId - b.networkId)
}

t.test('history and daily counts separate VRFs that have the same addresses', async t => {
  const store = await openStore(t, ':memory:')
  const entries = new EntryMaker()
  const commands: readonly Command[] = [
    genesis,
    { type: 'vrf.create', name: 'lab', description: null },
    createNetwork('10.1.0.0/24'),
    {
      ...{ type: 'network.create', vrf: 'lab', place: { cidr: '10.1.0.0/24' } },
      ...{ description: null, tags: [], holdHours: 0 },
    },
    createAllocation(1),
    createAllocation(2, { place: { count: 5 } }),
  ]
  store.apply(commands.map(command => entries.command(command)))
  const revisions = async (vrfId: number) => {
    const query = { ...matchAll, address: parseAddress('10.1.0.1'), vrfId }
    const { rows } = await retryWhileBusy(() => store.searchIndex.changes(query, neverAborted))
    return rows.map(({ revision }) => revision)
  }
  t.strictSame(await revisions(1), [5])
  t.strictSame(await revisions(2), [6])
  const within = { ...matchAll, within: cidrOf('10.1.0.0/24'), vrfId: 2 }
  const inNetwork = await retryWhileBusy(() => store.searchIndex.changes(within, neverAborted))
  t.match(inNetwork.rows, [{ revision: 6 }])
  const days = async (networkId: number | null) => {
    const query = { networkId, fromDay: 0, toDay: 100_000 }
    return (await store.searchIndex.days(query, neverAborted)).map(day => day.networkId)
  }
  t.strictSame(await days(null), [1], 'without a network id, only the default VRF')
  t.strictSame(await days(2), [2])
})

t.test('the history of an address includes reservations and gateway changes', async t => {
  const store = await openStore(t, ':memory:')
  const entries = new EntryMaker()
  const gateway = (ip: string | null): Command => {
    return { type: 'subnet.update', id: 1, ifRevision: null, set: { gateway: ip } }
  }
  const reservation = {
    type: 'reservation.create',
    uid: 'u',
    vrf: 'default',
    reason: null,
  } as const
  const commands: readonly Command[] = [
    genesis,
    createNetwork('10.1.0.0/24'),
    gateway('10.1.0.1'),
    gateway('10.1.0.2'),
    gateway(null),
    { ...reservation, ip: '10.1.0.1', expiresMs: null },
    { type: 'reservation.cancel', id: 1, ifRevision: null, reason: null },
    createAllocation(1),
  ]
  store.apply(commands.map(command => entries.command(command)))
  const historyOf = async (text: string) => {
    const query = { ...matchAll, address: parseAddress(text) }
    const { rows } = await retryWhileBusy(() => store.searchIndex.changes(query, neverAborted))
    return rows.map(({ action, revision }) => `${revision} ${action}`)
  }
  t.strictSame(await historyOf('10.1.0.1'), [
    '8 allocation.created',
    '7 reservation.cancelled',
    '6 reservation.created',
    '4 network.updated',
    '3 network.updated',
  ])
  t.strictSame(await historyOf('10.1.0.2'), ['5 network.updated', '4 network.updated'])
})
