// Tests three nodes whose clocks are hours apart, each leading in turn: cluster time follows the median clock and never
// goes backwards.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { type ClusterOfThree, leaderAmong, logOf, startCluster } from './cluster-of-three.js'
import { type Allocation, allocate, call, createNetwork } from './http.js'
import { withClockShifted } from './shifted-clock.js'
import { until } from './until.js'

const HOUR_MS = 3_600_000
/** The median clock is the correct one. */
const SHIFTS_MS = [5 * HOUR_MS, 0, -7 * HOUR_MS]
/** More than a slow test machine needs, and far less than any of the clock shifts. */
const TOLERANCE_MS = HOUR_MS
const SHORT_TTL_HOURS = 1.5 / 3600
const LONG_TTL_HOURS = 4
/** Two transfers let each node lead once, but an unplanned election in between may make more necessary. */
const TRANSFERS_MAX = 10

t.test('with clocks hours apart, leases expire on time under every leader', async t => {
  const cluster = await startCluster(t, (daemon, position) =>
    withClockShifted(daemon, SHIFTS_MS[position] as number),
  )
  const network = await createNetwork(cluster.urls[0] as string, '10.0.0.0/16')
  const formerLeaders = new Set<string>()
  const longLeases: Allocation[] = []
  for (let transfers = 0; formerLeaders.size < 3 && transfers <= TRANSFERS_MAX; transfers++) {
    const leader = await leaderAmong(cluster.daemons)
    const shiftMs = SHIFTS_MS[cluster.daemons.indexOf(leader)] as number
    if (!formerLeaders.has(leader.url)) {
      formerLeaders.add(leader.url)
      const name = `under a leader ${shiftMs / HOUR_MS} hours off`
      await t.test(name, async t => {
        longLeases.push(await checkLeases(t, cluster, network.id))
        await checkSkewMetric(t, leader.url)
        const lastLogLine = JSON.parse(logOf(leader).trimEnd().split('\n').at(-1) ?? '') as {
          time: string
        }
        const offMs = Date.parse(lastLogLine.time) - Date.now() - shiftMs
        t.ok(Math.abs(offMs) < TOLERANCE_MS, "the process's clock really is shifted")
      })
    }
    if (formerLeaders.size === 3) break
    const nextLeaderId = cluster.daemons.findIndex(({ url }) => !formerLeaders.has(url)) + 1
    const body = { node_id: nextLeaderId }
    const transfer = await call(leader.url, '/api/v1/cluster/transfer', { method: 'POST', body })
    t.equal(transfer.status, 204, `leadership moves to node ${nextLeaderId}`)
  }
  t.equal(formerLeaders.size, 3, 'each of the three has led')
  for (const url of cluster.urls) {
    for (const { id } of longLeases) {
      const { body } = await call(url, `/api/v1/allocations/${id}`)
      t.match(body, { id, status: 'allocated' }, `${id} is still allocated on ${url}`)
    }
    await checkHistoryOrder(t, url)
  }
})

/** @returns a lease that must outlive the test, although it has expired by the fastest node's clock */
async function checkLeases(
  t: Test,
  { urls }: ClusterOfThree,
  networkId: string,
): Promise<Allocation> {
  const [url] = urls as [string]
  const short = await allocate(url, { network_id: networkId, ttl_hours: SHORT_TTL_HOURS })
  const long = await allocate(url, { network_id: networkId, ttl_hours: LONG_TTL_HOURS })
  for (const { allocated_at } of [short, long]) {
    const offMs = Date.parse(allocated_at) - Date.now()
    t.ok(Math.abs(offMs) < TOLERANCE_MS, `allocated about now: ${allocated_at}`)
  }
  const ttlMs = Date.parse(long.expires_at as string) - Date.parse(long.allocated_at)
  t.equal(ttlMs, LONG_TTL_HOURS * HOUR_MS, 'the lease has the requested duration')
  const ended = await until('the short lease ends', async () => {
    const { body } = await call(url, `/api/v1/allocations/${short.id}`)
    return (body as Allocation).status === 'allocated' ? null : (body as Allocation)
  })
  t.equal(ended.status, 'expired')
  t.match((await call(url, `/api/v1/allocations/${long.id}`)).body, { status: 'allocated' })
  return long
}

async function checkSkewMetric(t: Test, url: string): Promise<void> {
  const { body } = await call(url, '/metrics')
  const [, seconds] = /^raft_clock_skew_seconds (\S+)$/m.exec(String(body)) ?? []
  const hours = Number(seconds) / 3600
  t.ok(hours > 11 && hours < 13, `the leader measures the skew: ${hours} hours`)
}

async function checkHistoryOrder(t: Test, url: string): Promise<void> {
  const { body } = await call(url, '/api/v1/audit?limit=10000')
  const newestFirst = (body as { timestamp: string }[]).map(({ timestamp }) => timestamp)
  t.same(newestFirst, newestFirst.toSorted().reverse(), `the history is in time order on ${url}`)
}
