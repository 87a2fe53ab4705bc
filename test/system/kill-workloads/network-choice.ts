// Many clients fill the networks that match one filter, on three real nodes, while the leader is killed.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { type ClusterOfThree, leaderAmong } from '../cluster-of-three.js'
import { trackNewAllocations } from '../cluster-queries.js'
import { type Allocation, type Answer, call } from '../http.js'

const CLIENTS = 64
const NETWORKS = 20
const ADDRESSES = NETWORKS * 126
const RETRIES_MAX = 1200
const labels = { site: 'berlin', role: 'servers' }

/** Asks node after node until one answers. Half of the clients rely on a holder for that, and half on a key. */
async function take(urls: readonly string[], client: number, hostname: string): Promise<Answer> {
  const body = { network_filter: labels, hostname, ...(client % 2 === 0 && { holder: hostname }) }
  const headers = client % 2 === 0 ? {} : { 'idempotency-key': hostname }
  for (let turn = client; turn < RETRIES_MAX; turn++) {
    const url = String(urls[turn % urls.length])
    const answer = await call(url, '/api/v1/allocations', { method: 'POST', body, headers }).catch(
      () => null,
    )
    if (answer !== null && answer.status !== 503) return answer
    if (answer !== null) await sleep(50)
  }
  throw new Error(`No node answered for ${hostname}.`)
}

export async function fillNetworksUnderKill(
  t: Test,
  { daemons, urls }: ClusterOfThree,
): Promise<void> {
  const leader = await leaderAmong(daemons)
  const newAllocationsAt = await trackNewAllocations(leader.url)
  for (let n = NETWORKS; n >= 0; n--) {
    const body = { cidr: `172.19.${n}.0/25`, ...labels, ...(n === 0 && { site: 'bonn' }) }
    await call(leader.url, '/api/v1/networks', { method: 'POST', body })
  }
  const given: Answer[] = []
  const fill = async (_: unknown, client: number): Promise<Answer> => {
    for (let n = 0; ; n++) {
      const answer = await take(urls, client, `host-${client}-${n}`)
      if (answer.status >= 300) return answer
      if (given.push(answer) === ADDRESSES / 3) await leader.end('SIGKILL')
    }
  }
  const refusals = await Promise.all(Array.from({ length: CLIENTS }, fill))
  const told = given.map(({ body }) => body as Allocation)
  t.same([told.length, new Set(told.map(({ ip }) => ip)).size], [ADDRESSES, ADDRESSES])
  t.match(refusals, Array(CLIENTS).fill({ body: { reason: 'networks-full', networks: NETWORKS } }))
  const revisions = (answers: readonly Answer[]) =>
    answers.map(({ headers }) => Number(headers.get('ipam-revision')))
  const lastMade = Math.max(
    ...given.map(({ headers }) => Number.parseInt(String(headers.get('etag')).slice(1), 10)),
  )
  t.ok(
    Math.min(...revisions(refusals)) > lastMade,
    'every refusal comes after the last allocation in the log',
  )

  leader.start()
  await leader.ready()
  const lines = (list: readonly Allocation[]) =>
    list.map(({ ip, hostname }) => `${ip} ${hostname}`).sort()
  for (const url of urls)
    t.same(lines(await newAllocationsAt(url)), lines(told), 'a node has what was told')
}
