// Reading what a pool would hand out next.
import { t } from '../../support/tap.js'
import { harnessStarter } from '../harness.js'

const start = harnessStarter()

t.test('the next number of a pool', async t => {
  const harness = await start(t)
  const vlans = { name: 'vlans', kind: 'vlan', range_start: 100, range_end: 101 }
  await harness.call('POST', '/api/v1/number-pools', vlans)
  for (const next of ['100', '101', null]) {
    t.equal((await harness.call('GET', '/api/v1/number-pools/vlans')).json.next_free, next)
    t.match((await harness.call('GET', '/api/v1/number-pools')).json, [{ next_free: next }])
    const taken = await harness.call('POST', '/api/v1/number-pools/vlans/allocate', {})
    if (next !== null) t.equal(taken.json.value, next)
  }
})

t.test('the next block of a pool, by its strategy', async t => {
  const harness = await start(t)
  const pool = { name: 'links', pool_type: 'ipv4', cidr: '10.0.0.0/24', strategy: 'last' }
  await harness.call('POST', '/api/v1/ip-pools', pool)
  const next = (length: number) =>
    harness.call('GET', `/api/v1/ip-pools/links/next?prefix_length=${length}`)
  t.strictSame((await next(30)).json, { cidr: '10.0.0.252/30' })
  const taken = await harness.call('POST', '/api/v1/ip-pools/links/allocate', { prefix_length: 30 })
  t.equal(taken.json.allocated_cidr, '10.0.0.252/30')
  t.strictSame((await next(30)).json, { cidr: '10.0.0.248/30' })
  for (const length of [8, 24, 64]) t.strictSame((await next(length)).json, { cidr: null })
  t.equal((await harness.call('GET', '/api/v1/ip-pools/none/next?prefix_length=30')).status, 404)
})
