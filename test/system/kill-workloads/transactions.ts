// Tests transactions (an address, a /30, a route target and a route distinguisher) while the leader is killed: all four
// are allocated or none. IPAM_TRANSACTION_KILLS sets the number of kills, and IPAM_TEST_SEED their timing.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { isDeep } from '../../support/depth.js'
import type { Daemon } from '../../support/processes.js'
import { seededRandom } from '../../support/seeded-random.js'
import { type ClusterOfThree, leaderAmong } from '../cluster-of-three.js'
import { call, createNetwork } from '../http.js'

const KILLS = Number(process.env.IPAM_TRANSACTION_KILLS ?? (isDeep ? 4 : 1))
/** Sent concurrently, spread over the nodes. */
const TRANSACTIONS_PER_KILL = 6
/** The kill happens while the transactions are in flight: some commit before it, some after, some never. */
const KILL_AFTER_MS_MAX = 40

type Outcome = 'done' | 'refused' | 'unknown'

export async function transactUnderKills(
  t: Test,
  cluster: ClusterOfThree,
  seed: number,
): Promise<void> {
  const random = seededRandom(seed)
  const { urls, daemons } = cluster
  const networkId = await prepare(urls[0] as string)
  const outcomes = new Map<string, Outcome>()
  for (let kill = 0; kill < KILLS; kill++) {
    const leader = await leaderAmong(daemons)
    const names = Array.from({ length: TRANSACTIONS_PER_KILL }, (_, n) => `t-${kill}-${n}`)
    const sent = names.map((name, n) =>
      send(urls[n % urls.length] as string, name, transaction(networkId, name, n)),
    )
    await sleep(random() * KILL_AFTER_MS_MAX)
    const ended = leader.end('SIGKILL')
    for (const [n, outcome] of (await Promise.all(sent)).entries())
      outcomes.set(names[n] as string, outcome)
    await ended
    await restart(cluster, leader)
  }
  const counts = await countByName(cluster, networkId)
  const partial = [...outcomes.keys()].filter(name => ![0, 4].includes(counts.get(name)?.size ?? 0))
  t.same(partial, [], 'each transaction was applied completely or not at all')
  const lost = [...outcomes].filter(
    ([name, outcome]) => outcome === 'done' && counts.get(name)?.size !== 4,
  )
  t.same(lost, [], 'acknowledged transactions are present')
  const refusedButApplied = [...outcomes].filter(
    ([name, outcome]) => outcome === 'refused' && counts.has(name),
  )
  t.same(refusedButApplied, [], 'refused transactions left nothing behind')
  const duplicated = [...counts].filter(([, kinds]) =>
    [...kinds.values()].some(count => count !== 1),
  )
  t.same(duplicated, [], 'nothing happened twice')
  const tally = (outcome: Outcome) =>
    [...outcomes.values()].filter(value => value === outcome).length
  t.ok(tally('done') > 0, 'some were acknowledged')
  t.comment(
    `transactions ${outcomes.size}: acknowledged ${tally('done')}, refused ${tally('refused')}, unknown ${tally('unknown')}; kills ${KILLS}`,
  )
}

/** @returns the id of the network from which addresses are taken */
async function prepare(url: string): Promise<string> {
  const { id } = await createNetwork(url, '172.16.0.0/16')
  const numberRange = { admin_value: '65000', format_type: 0, range_start: 1, range_end: 60_000 }
  for (const [path, body] of [
    ['/api/v1/ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '172.17.0.0/16' }],
    ['/api/v1/rtrd-pools', { name: 'targets', pool_type: 'rt', ...numberRange }],
    ['/api/v1/rtrd-pools', { name: 'routes', pool_type: 'rd', ...numberRange }],
  ] as const) {
    const { status, body: answer } = await call(url, path, { method: 'POST', body })
    if (status !== 201) throw new Error(`${path} answered ${status}: ${JSON.stringify(answer)}`)
  }
  return id
}

/** Every third transaction ends with a step that is refused, so its first three steps must be rolled back. */
function transaction(networkId: string, name: string, n: number): object {
  return {
    steps: [
      { allocate: { network_id: networkId, hostname: name } },
      { allocate_block: { pool: 'links', prefix_length: 30, allocated_to: name } },
      { allocate_number: { pool: 'targets', allocated_to: name } },
      { allocate_number: { pool: n % 3 === 2 ? 'nowhere' : 'routes', allocated_to: name } },
    ],
  }
}

/** Sends a transaction without retrying, because the test is about what happens when nobody retries. */
async function send(url: string, name: string, body: object): Promise<Outcome> {
  try {
    const headers = { 'idempotency-key': name }
    const { status } = await call(url, '/api/v1/transactions', { method: 'POST', body, headers })
    if (status === 201) return 'done'
    return status === 404 ? 'refused' : 'unknown'
  } catch {
    return 'unknown'
  }
}

async function restart({ daemons }: ClusterOfThree, daemon: Daemon): Promise<void> {
  daemon.start()
  await Promise.all(daemons.map(each => each.ready()))
}

/** The number of allocations by transaction name and kind. @throws if the three nodes disagree */
async function countByName(
  { urls }: ClusterOfThree,
  networkId: string,
): Promise<Map<string, Map<string, number>>> {
  const views = await Promise.all(urls.map(url => countAt(url, networkId)))
  const text = (view: Map<string, Map<string, number>>) =>
    JSON.stringify([...view].map(([name, kinds]) => [name, [...kinds]]))
  for (const view of views) {
    if (text(view) !== text(views[0] as never)) throw new Error('the nodes list different things')
  }
  return views[0] as Map<string, Map<string, number>>
}

async function countAt(url: string, networkId: string): Promise<Map<string, Map<string, number>>> {
  const counts = new Map<string, Map<string, number>>()
  const count = (name: string | null, kind: string) => {
    const kinds = counts.get(name ?? '') ?? new Map<string, number>()
    kinds.set(kind, (kinds.get(kind) ?? 0) + 1)
    counts.set(name ?? '', kinds)
  }
  type Row = { readonly hostname?: string | null; readonly allocated_to?: string | null }
  const path = `/api/v1/allocations?network_id=${networkId}`
  for (const row of (await call(url, path)).body as Row[]) count(row.hostname ?? null, 'address')
  for (const [kind, pool] of [
    ['block', 'ip-pools/links'],
    ['rt', 'rtrd-pools/targets'],
    ['rd', 'rtrd-pools/routes'],
  ] as const) {
    const { body } = await call(url, `/api/v1/${pool}/allocations`)
    for (const row of (body as { allocations: Row[] }).allocations) {
      count(row.allocated_to ?? null, kind)
    }
  }
  return counts
}
