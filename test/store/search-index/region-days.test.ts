// Daily counts of regions (10.X.Y.0/24 networks) and their hosts in the search index, checked against a
// recount of all history records (Changes).

import type { Change, Command } from '../../../src/ledger/index.js'
import type { RegionDay, RegionDayQuery, Store } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  temporaryDirectory,
} from '../support.js'
import { retryWhileBusy } from './retry-while-busy.js'

const DAY_MS = 86_400_000
/** In days since the Unix epoch. */
const FIRST_DAY = 20_000
const STEPS = 300

/** A seeded linear congruential generator, so that runs are repeatable. */
function randomFrom(seed: number): (below: number) => number {
  let state = seed
  return below => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * below)
  }
}

function createRegion(cidr: string, name: string): Command {
  const region = { name, owner: null, description: null, tags: [] }
  return { type: 'region.create', place: { cidr }, region }
}

const zeroCounts: Omit<RegionDay, 'day'> = {
  regionsCreated: 0,
  regionsRetired: 0,
  hostsAllocated: 0,
  hostsReleased: 0,
  addressesAllocated: 0,
  addressesReleased: 0,
}

/** Computes the expected daily counts from the history records. */
function recounted(changes: readonly Change[], query: RegionDayQuery): RegionDay[] {
  const days = new Map<number, RegionDay>()
  for (const change of changes) {
    const { action, timeMs, before, after } = change
    const image = after ?? before
    const text = String(change.entity === 'network' ? image?.cidr : image?.ip)
    const [firstOctet, x = -1] = text.split('.').map(Number)
    const isRegion = change.entity === 'network'
    const regionId = isRegion ? change.entityId : change.regionId
    const day = Math.floor(timeMs / DAY_MS)
    if (regionId === undefined || firstOctet !== 10 || day < query.fromDay || day > query.toDay)
      continue
    const isSelected =
      query.regionId === null ? query.xFirst <= x && x <= query.xLast : query.regionId === regionId
    if (!isSelected) continue
    const counted = isRegion ? regionCounts(change) : hostCounts(change, action)
    if (counted === null) continue
    const soFar = days.get(day) ?? { day, ...zeroCounts }
    const add = (field: keyof typeof zeroCounts) => soFar[field] + (counted[field] ?? 0)
    days.set(day, {
      day,
      regionsCreated: add('regionsCreated'),
      regionsRetired: add('regionsRetired'),
      hostsAllocated: add('hostsAllocated'),
      hostsReleased: add('hostsReleased'),
      addressesAllocated: add('addressesAllocated'),
      addressesReleased: add('addressesReleased'),
    })
  }
  return [...days.values()].sort((a, b) => a.day - b.day)
}

function regionCounts({ before, after }: Change): Partial<RegionDay> | null {
  const [wasRegion, isRegionNow] = [before, after].map(image => image?.region_name !== undefined)
  if (wasRegion === isRegionNow) return null
  return isRegionNow ? { regionsCreated: 1 } : { regionsRetired: 1 }
}

function hostCounts({ after }: Change, action: string): Partial<RegionDay> | null {
  const [first = 0, last = first] = [after?.ip, after?.end_ip ?? after?.ip].map(ip =>
    Number(String(ip).split('.')[3]),
  )
  const size = last - first + 1
  if (action === 'allocation.created') return { hostsAllocated: 1, addressesAllocated: size }
  if (action !== 'allocation.released' && action !== 'allocation.expired') return null
  return { hostsReleased: 1, addressesReleased: size }
}

function allChanges(store: Store): Change[] {
  const changes: Change[] = []
  for (;;) {
    // `n` numbers the changes within a revision.
    const { revision = 0, n = 0 } = changes.at(-1) ?? {}
    const page = store.reads.changesAfter({ revision, n }, 500)
    if (page.length === 0) return changes
    changes.push(...page)
  }
}

t.test('daily region counts match a recount of the history', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  const random = randomFrom(3)
  let step = 0
  const apply = (command: Command) =>
    store.apply([
      entries.command(command, { timeMs: FIRST_DAY * DAY_MS + Math.floor((step * DAY_MS) / 7) }),
    ])
  apply(genesis)
  apply(createNetwork('10.0.0.0/8'))
  apply(createRegion('10.5.1.0/24', 'one'))
  apply(createRegion('10.6.1.0/24', 'two'))
  apply(createNetwork('10.5.1.64/26'))
  const randomCommand = (at: number): Command => {
    const kind = random(12)
    const networkId = 1 + random(6)
    if (kind < 4) return createAllocation(networkId, { ttlMs: random(3) === 0 ? DAY_MS : null })
    if (kind < 6) return createAllocation(networkId, { place: { count: 2 + random(3) } })
    if (kind < 9) return { type: 'allocation.release', id: 1 + random(80), ifRevision: null }
    if (kind === 9) return { type: 'expire', rowsMax: 100 }
    if (kind === 10) return createRegion(`10.7.${random(3)}.0/24`, `r-${at}`)
    const id = 6 + random(9)
    return { type: 'region.retire', id, ifRevision: null, cascade: true, reason: null }
  }
  const queries: RegionDayQuery[] = [
    { regionId: null, xFirst: 0, xLast: 255, fromDay: 0, toDay: FIRST_DAY * 2 },
    { regionId: null, xFirst: 6, xLast: 7, fromDay: FIRST_DAY + 3, toDay: FIRST_DAY + 20 },
    { regionId: 2, xFirst: 0, xLast: 255, fromDay: 0, toDay: FIRST_DAY * 2 },
    { regionId: 3, xFirst: 0, xLast: 255, fromDay: FIRST_DAY + 2, toDay: FIRST_DAY + 9 },
    { regionId: 1, xFirst: 0, xLast: 255, fromDay: 0, toDay: FIRST_DAY * 2 },
  ]
  for (; step < STEPS; step++) {
    apply(randomCommand(step))
    if (step % 100 !== 99) continue
    const changes = allChanges(store)
    for (const query of queries) {
      const found = await retryWhileBusy(() => store.searchIndex.regionDays(query, neverAborted))
      t.same(found, recounted(changes, query))
    }
  }
  const [all] = queries as [RegionDayQuery]
  const sums = (await store.searchIndex.regionDays(all, neverAborted)).reduce(
    (sum, day) => ({
      released: sum.released + day.hostsReleased,
      retired: sum.retired + day.regionsRetired,
    }),
    { released: 0, retired: 0 },
  )
  t.ok(sums.released > 10 && sums.retired > 0, 'there was something to count')
  const network = await store.searchIndex.regionDays({ ...all, regionId: 1 }, neverAborted)
  t.same(network, [], 'a plain network has no daily region counts')
})
