// Tests 16 concurrent clients on three real daemons, allocating blocks and route targets from the same pools: every
// result is unique, and no request fails.
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { call } from './http.js'

const CLIENTS = 16
const BLOCKS_PER_CLIENT = 50

t.test(`${CLIENTS} concurrent clients allocate blocks and route targets`, async t => {
  const { urls } = await startCluster(t)
  const post = async (client: number, path: string, body: object) => {
    const url = urls[client % urls.length] as string
    return call(url, `/api/v1/${path}`, { method: 'POST', body })
  }
  const blocks = { name: 'links', pool_type: 'ipv4', cidr: '10.1.0.0/16' }
  const numbers = { format_type: 0, admin_value: '65000', range_start: 1, range_end: 60_000 }
  t.equal((await post(0, 'ip-pools', blocks)).status, 201)
  // Two pools with the same range: a value allocated from one must never come from the other.
  for (const name of ['red', 'blue'])
    t.equal((await post(0, 'rtrd-pools', { name, pool_type: 'rt', ...numbers })).status, 201)

  const taken = { blocks: [] as string[], numbers: [] as string[] }
  const failures: string[] = []
  const client = async (n: number): Promise<void> => {
    for (let round = 0; round < BLOCKS_PER_CLIENT; round++) {
      const block = await post(n, 'ip-pools/links/allocate', { prefix_length: 30 })
      const number = await post(n, `rtrd-pools/${n % 2 === 0 ? 'red' : 'blue'}/allocate`, {})
      for (const answer of [block, number])
        if (answer.status !== 200) failures.push(`${answer.status} ${JSON.stringify(answer.body)}`)
      taken.blocks.push((block.body as { allocated_cidr: string }).allocated_cidr)
      taken.numbers.push((number.body as { value: string }).value)
    }
  }
  await Promise.all(Array.from({ length: CLIENTS }, (_, n) => client(n)))
  t.same(failures, [], 'no client got an error')
  const expectedCount = CLIENTS * BLOCKS_PER_CLIENT
  t.equal(new Set(taken.blocks).size, expectedCount, 'no block twice')
  t.equal(
    new Set(taken.numbers).size,
    expectedCount,
    'no route target twice, even across the overlapping pools',
  )
  for (const url of urls) {
    const { body } = await call(url, '/api/v1/ip-pools/links/allocations')
    const { total_allocations: total, allocations } = body as {
      readonly total_allocations: number
      readonly allocations: readonly { readonly allocated_cidr: string }[]
    }
    t.equal(total, expectedCount)
    t.same(new Set(allocations.map(({ allocated_cidr: cidr }) => cidr)), new Set(taken.blocks), url)
  }
})
