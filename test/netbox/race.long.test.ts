// Many pynetbox clients allocate the next free address concurrently on three nodes, while the leader is killed.
import { t } from '../support/tap.js'
import { leaderAmong, startCluster } from '../system/cluster-of-three.js'
import { call } from '../system/http.js'
import { until } from '../system/until.js'
import { pynetboxSkipReason, runPython } from './python.js'

const THREADS = 64
const ADDRESSES_PER_THREAD = 2

t.test(
  'no two pynetbox threads get the same address, even if the leader is killed',
  { skip: pynetboxSkipReason },
  async t => {
    const { daemons, urls } = await startCluster(t)
    const [url = ''] = urls
    const request = { method: 'POST', body: { prefix: '10.20.0.0/16' } }
    const { body } = await call(url, '/api/ipam/prefixes/', request)
    const { id } = body as { readonly id: number }
    const allocatedCount = async () => {
      const response = await call(url, '/api/ipam/ip-addresses/?limit=1')
      return (response.body as { readonly count: number }).count
    }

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
  },
)
