// Tests that the endpoint groups ("surfaces") share their data: what is written through /api/v1 ("core"), /api
// ("office") or the pool endpoints can be read through the others, on another node.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { sendRequest, startSignedInCluster } from './signed-in-cluster.js'

type Body = { readonly [field: string]: unknown }

t.test('what one endpoint group writes, the others read', async t => {
  const { urls, adminToken } = await startSignedInCluster(t, 3)
  let turn = 0
  // Sends each request to the next node in turn, and checks the status.
  const request = async (status: number, method: string, path: string, body?: unknown) => {
    const url = urls[turn++ % urls.length] ?? ''
    const answer = await sendRequest(url, adminToken, method, path, body)
    t.equal(
      answer.status,
      status,
      `${method} ${path}: ${JSON.stringify(answer.body).slice(0, 300)}`,
    )
    return answer.body as Body
  }

  const network = await request(201, 'POST', '/api/v1/networks', {
    cidr: '10.1.0.0/24',
    description: 'core',
  })
  const subnet = await request(201, 'POST', '/api/subnets', {
    network: '10.2.0.0/24',
    gateway: '10.2.0.1',
    vlan_id: 20,
    description: 'office',
  })
  await request(201, 'POST', '/api/v1/ip-pools', {
    name: 'blocks',
    cidr: '10.3.0.0/24',
    pool_type: 'ipv4',
    description: 'pools',
  })

  const subnetId = Number(String(network.id).replace('net-', ''))
  const networks = (await request(200, 'GET', '/api/v1/networks')) as unknown as readonly Body[]
  t.same(
    networks.map(({ cidr }) => cidr),
    ['10.1.0.0/24', '10.2.0.0/24', '10.3.0.0/24'],
    '/api/v1 lists the networks of all three groups',
  )
  const subnets = await request(200, 'GET', '/api/subnets')
  t.same(
    (subnets.data as readonly Body[]).map(({ network }) => network),
    ['10.1.0.0/24', '10.2.0.0/24', '10.3.0.0/24'],
    '/api lists them too',
  )
  t.match(networks[1], { gateway: '10.2.0.1', vlan_id: 20 })

  const byCore = await request(201, 'POST', '/api/v1/allocations', {
    network_id: network.id,
    hostname: 'core-host',
  })
  const byOffice = await request(200, 'POST', '/api/ips/allocate', {
    subnet_id: subnet.id,
    hostname: 'office-host',
    mac_address: '00-11-22-33-44-55',
  })
  const byPools = await request(200, 'POST', '/api/v1/ip-pools/blocks/allocate', {
    prefix_length: 30,
    description: 'uplink',
  })
  t.equal(byOffice.ip_address, '10.2.0.2', 'the gateway is not handed out')

  const allocations = (await request(
    200,
    'GET',
    '/api/v1/allocations',
  )) as unknown as readonly Body[]
  t.same(
    allocations.map(({ ip, hostname }) => [ip, hostname]),
    [
      [byCore.ip, 'core-host'],
      ['10.2.0.2', 'office-host'],
      ['10.3.0.0', null],
    ],
    '/api/v1 lists the allocations of all three groups',
  )
  await checkOffice(t, request, { subnetId, byCore, byPools })
  const pool = await request(200, 'GET', '/api/v1/ip-pools/blocks')
  t.match(pool, { allocated_count: 4, available_count: 252 })

  await request(200, 'PUT', '/api/ips/10.1.0.9/reserve', { reason: 'for the printer' })
  const reservedAddress = { network_id: network.id, ip: '10.1.0.9' }
  const refused = await sendRequest(
    urls[0] ?? '',
    null,
    'POST',
    '/api/v1/allocations',
    reservedAddress,
  )
  t.equal(refused.status, 409, 'an address reserved through /api is refused by /api/v1')

  await request(200, 'PUT', `/api/ips/${byCore.ip}/release`, { reason: 'gone' })
  const after = await request(200, 'GET', `/api/v1/allocations/${byCore.id}`)
  t.equal(after.status, 'released', 'an address released through /api is released in /api/v1')
})

type CheckedRequest = (
  status: number,
  method: string,
  path: string,
  body?: unknown,
) => Promise<Body>

async function checkOffice(
  t: Test,
  request: CheckedRequest,
  created: { readonly subnetId: number; readonly byCore: Body; readonly byPools: Body },
): Promise<void> {
  const { subnetId, byCore } = created
  const ips = await request(200, 'GET', '/api/ips')
  t.same(
    (ips.data as readonly Body[]).map(({ ip_address, status }) => [ip_address, status]),
    [
      [byCore.ip, 'allocated'],
      ['10.2.0.1', 'allocated'],
      ['10.2.0.2', 'allocated'],
      ['10.3.0.0', 'allocated'],
    ],
    '/api lists the allocations of all three groups, and the gateway',
  )
  const coreHost = await request(200, 'GET', `/api/ips/${byCore.ip}`)
  t.match(coreHost, { hostname: 'core-host', subnet_id: subnetId, status: 'allocated' })
  const inBlock = await request(200, 'GET', '/api/ips/10.3.0.2')
  t.match(inBlock, { status: 'allocated' }, 'an address inside a block counts as allocated')
  const history = await request(200, 'GET', `/api/ips/${byCore.ip}/history`)
  t.match(history.data, [{ action: 'allocate', new_values: { hostname: 'core-host' } }])
}
