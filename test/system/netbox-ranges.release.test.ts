// NetBox's IP ranges on three real nodes.
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { call } from './http.js'

const RANGES = 10
const REQUESTS_PER_NODE = 4

t.setTimeout(600_000)

t.test('the first allocations of a range, sent to all nodes at once, all succeed', async t => {
  const { urls } = await startCluster(t)
  const create = async (url: string, path: string, body: object) => {
    const answer = await call(url, `/api/ipam/${path}/`, { method: 'POST', body })
    if (answer.status === 201) return answer.body as { id: number; address: string }
    throw new Error(`${path} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
  }
  const [firstUrl = ''] = urls
  await create(firstUrl, 'prefixes', { prefix: '10.4.0.0/16' })
  for (let octet = 1; octet <= RANGES; octet += 1) {
    const address = (last: number) => `10.4.${octet}.${last}/16`
    const ends = { start_address: address(1), end_address: address(100) }
    const { id } = await create(firstUrl, 'ip-ranges', ends)
    const requests = urls.flatMap((url, position) => [
      create(url, 'ip-addresses', { address: address(100 - position) }),
      ...Array.from({ length: REQUESTS_PER_NODE }, () =>
        create(url, `ip-ranges/${id}/available-ips`, {}),
      ),
    ])
    const made = await Promise.all(requests)
    t.equal(new Set(made.map(({ address }) => address)).size, requests.length)
  }
})
