// Many pynetbox clients allocate the next free address concurrently on three nodes, while the leader is killed.
import type { Test } from 'tap'
import { runPython } from '../../netbox/python.js'
import { type ClusterOfThree, leaderAmong } from '../cluster-of-three.js'
import { call } from '../http.js'
import { until } from '../until.js'

const THREADS = 64
const ADDRESSES_PER_THREAD = 2

export async function runPynetboxUnderKill(
  t: Test,
  { daemons, urls }: ClusterOfThree,
): Promise<void> {
  const [url = ''] = urls
  const request = { method: 'POST', body: { prefix: '172.18.0.0/16' } }
  const { body } = await call(url, '/api/ipam/prefixes/', request)
  const { id } = body as { readonly id: number }
  const totalCount = async () => {
    const response = await call(url, '/api/ipam/ip-addresses/?limit=1')
    return (response.body as { readonly count: number }).count
  }
  const countBefore = await totalCount()
  const allocatedCount = async () => (await totalCount()) - countBefore

  const scriptOutput = runPython(
    'race.py',
    [id, THREADS, ADDRESSES_PER_THREAD, ...urls].map(String),
  )
  const leader = await leaderAmong(daemons)
  await until('some addresses are allocated', async () => (await allocatedCount()) > THREADS / 2)
  await leader.end('SIGKILL')
  leader.start()
  const addresses = (await scriptOutput).trim().split('\n')

  t.equal(addresses.length, THREADS * ADDRESSES_PER_THREAD)
  t.equal(new Set(addresses).size, addresses.length, 'all addresses are distinct')
  await leader.ready()
  t.equal(await allocatedCount(), addresses.length, 'no retry allocated a second address')
}
