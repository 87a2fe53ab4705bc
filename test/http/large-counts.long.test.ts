// Reads every route on a plan in which everything is larger than 2^64. The document must declare each such count, and the
// answer must also have it as text.
import { isLosslessNumber, parse } from 'lossless-json'
import { Client } from '../../src/client/index.js'
import { t } from '../support/tap.js'
import { OpenApiValidator } from './contract/openapi-validator.js'
import { routes } from './contract/recorded-answers-world.js'
import { startHarness } from './harness.js'
import { startIpam } from './region/ipam.js'

const plan: readonly (readonly [path: string, body: object])[] = [
  ['networks', { cidr: '2001:db8::/32' }],
  ['networks', { cidr: '2001:db8:f::/48' }],
  ['ranges', { network_id: 'net-1', first: '2001:db8:1::', last: '2001:db8:2::' }],
  ['allocations', { network_id: 'net-1', prefix_length: 48 }],
  ['reservations', { cidr: '2001:db8:9::/48', reason: 'Later' }],
  ['ip-pools', { name: 'sites', pool_type: 'ipv6', cidr: 'fd00::/32' }],
  ['ip-pools/sites/allocate', { prefix_length: 48 }],
]
const ids = ['1', '2', 'net-1', 'range-1', 'alloc-1', 'reservation-1', 'vrf-1', 'sites']
const queries = [
  '',
  'q=2001:db8:1::1',
  'ids=net-1',
  'prefix_length=48',
  'subnet_id=1&status=available',
]

/** The fields that JavaScript would round, and that have no exact text beside them. */
function roundedFields(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, field]) => {
    if (!isLosslessNumber(field)) return roundedFields(field)
    const isSafe = Number(field.value) <= Number.MAX_SAFE_INTEGER
    return isSafe || Reflect.get(value, `${name}_exact`) === field.value ? [] : [name]
  })
}

t.setTimeout(0)

t.test('every large count is declared, and is also given as text', { timeout: 0 }, async t => {
  const ipam = await startIpam(t)
  const netbox = await OpenApiValidator.at(`${ipam.office.harness.url}/api/schema/`)
  const faults = new Set<string>()
  let exactCount = 0
  const check = async (method: string, path: string, body?: object): Promise<number> => {
    const { status, headers, text, json } = await ipam.callAs('admin', method, path, body)
    if (json === null || status >= 300) return status
    if (text.includes('_exact":"')) exactCount += 1
    const mismatch = netbox.findMismatch(method, path, status, headers.get('content-type'), text)
    if (mismatch !== null) faults.add(mismatch)
    // NetBox's answers have only NetBox's fields.
    if (netbox.operation(method, path) === null)
      for (const name of roundedFields(parse(text))) faults.add(`${path}: ${name}`)
    return status
  }
  for (const [path, body] of plan) t.ok((await check('POST', `/api/v1/${path}`, body)) < 300, path)
  for (const { method, paths, answers, query } of routes) {
    if (method !== 'GET' || answers[200]?.schema === undefined || paths[0] === '/api/v1/watch')
      continue
    const fitting = queries.filter(one => one === '' || query?.properties[one.replace(/=.*/, '')])
    for (const path of new Set(ids.map(id => paths[0].replaceAll(/:\w+/g, id))))
      for (const one of fitting)
        await check('GET', `${path}?${one}`).catch((error: Error) => faults.add(error.message))
  }
  t.same([...faults], [])
  t.ok(exactCount > 20, `${exactCount} answers had such counts`)

  const subnet = await ipam.callAs('admin', 'GET', '/api/subnets/1')
  const sentBack = await ipam.callAs('admin', 'PUT', '/api/subnets/1', subnet.text)
  t.equal(sentBack.status, 200, 'the texts may be sent back')
})

t.test('the text begins at 2^53, and the client has a bigint in its place', async t => {
  const harness = await startHarness(t, {}, '2001:db8::/75')
  const { fullness } = (await harness.call('GET', '/api/v1/networks/net-1/stats')).json
  t.strictSame([fullness.size, fullness.size_exact], [Number.MAX_SAFE_INTEGER, undefined])
  const { json } = await harness.call('POST', '/api/v1/ip-pools', {
    name: 'a',
    pool_type: 'ipv6',
    cidr: 'fd00::/75',
  })
  t.equal(json.total_addresses_exact, '9007199254740992')

  const client = new Client({ servers: [harness.url], token: null })
  const pool = await client.call({
    method: 'GET',
    path: '/api/v1/ip-pools/{name}',
    params: { name: 'a' },
  })
  t.equal(pool.total_addresses, 2n ** 53n)
  t.notOk('total_addresses_exact' in pool)
})
