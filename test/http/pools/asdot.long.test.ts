// AS numbers typed as `1.10` (RFC 5396) reach the ledger as plain numbers.
import { t } from '../../support/tap.js'
import { harnessStarter } from '../harness.js'

const start = harnessStarter()
const POOLS = '/api/v1/number-pools'
const asns = { name: 'as', kind: 'asn', range_start: '1.0', range_end: '65535.65535' }

t.test('ranges, allocations and releases, also in a transaction', async t => {
  const harness = await start(t)
  const post = (path: string, body: object) => harness.call('POST', path, body)
  t.match((await post(POOLS, asns)).json, { range_start: 65_536, range_end: 4_294_967_295 })
  t.equal((await post(`${POOLS}/as/allocate`, { value: '1.10' })).json.value, '65546')
  t.equal((await post(`${POOLS}/as/allocate`, { value: '1.1' })).json.value, '65537')
  t.equal((await post(`${POOLS}/as/allocate`, { value: '65546' })).status, 409)
  t.equal((await post(`${POOLS}/as/release`, { value: '1.10' })).status, 204)
  const steps = [
    { release_number: { pool: 'as', value: '1.1' } },
    { allocate_number: { pool: 'as', value: '2.0' } },
  ]
  t.ok((await post('/api/v1/transactions', { steps })).status < 300)
  const left = await harness.call('GET', `${POOLS}/as/allocations`)
  t.match(left.json, { length: 1, 0: { value: '131072' } })
})

t.test('what is not an AS number in asdot is refused', async t => {
  const harness = await start(t)
  // JSON reads the number 1.10 as 1.1.
  for (const range_start of [1.1, '1.65536', '65536.0', '1.010', '0.1', '1.2.3', '100']) {
    const answer = await harness.call('POST', POOLS, { ...asns, range_start })
    t.match(answer, { status: 400, json: { field: 'range_start' } }, String(range_start))
  }
  t.equal((await harness.call('POST', POOLS, { ...asns, kind: 'vlan' })).status, 400)
  await harness.call('POST', POOLS, asns)
  const vlans = { name: 'v', kind: 'vlan', range_start: 1, range_end: 200, admin_value: '1.10' }
  t.equal((await harness.call('POST', POOLS, vlans)).json.admin_value, '1.10', 'a domain is a name')
  for (const [pool, value] of [
    ['as', '1.70000'],
    ['v', '0.100'],
    ['v', '1.10'],
  ] as const)
    t.equal((await harness.call('POST', `${POOLS}/${pool}/allocate`, { value })).status, 400, value)
})

t.test('the administrator of route targets, in the four-octet format only', async t => {
  const harness = await start(t)
  const post = (path: string, body: object) =>
    harness.call('POST', `/api/v1/rtrd-pools${path}`, body)
  const pool = { name: 'rt', pool_type: 'rt', admin_value: '1.10', range_start: 7, range_end: 9 }
  for (const format_type of [0, 1]) t.equal((await post('', { ...pool, format_type })).status, 400)
  t.equal((await post('', { ...pool, format_type: 2 })).json.admin_value, '65546')
  t.equal((await post('/rt/allocate', {})).json.value, '65546:7')
  t.equal((await post('/rt/release', { value: '1.10:7' })).status, 200)
})
