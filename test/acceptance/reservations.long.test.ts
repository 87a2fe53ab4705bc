// Tests that no endpoint group (/api/v1, its pools, /api, /ipam) on any node hands out reserved addresses. Only the
// holder gets them, by converting the reservation into a region, a network or a host.
import { t } from '../support/tap.js'
import { ADMIN_PASSWORD, sendRequest, signIn, startSignedInCluster } from './signed-in-cluster.js'

type Body = { readonly [field: string]: unknown }

t.test('no endpoint hands out reserved addresses', async t => {
  const { urls, adminToken } = await startSignedInCluster(t, 3)
  const somebody = { username: 'somebody', email: 'somebody@example.com', role: 'manager' }
  const user = { ...somebody, password: ADMIN_PASSWORD }
  t.equal((await sendRequest(urls[0] ?? '', adminToken, 'POST', '/api/users', user)).status, 201)
  const otherToken = await signIn(urls[0] ?? '', 'somebody')
  let turn = 0
  const asAdmin = (status: number, method: string, path: string, body?: unknown) =>
    requestAs(adminToken, status, method, path, body)
  // Sends each request to the next node in turn, and checks the status.
  const requestAs = async (
    token: string | null,
    status: number,
    method: string,
    path: string,
    body?: unknown,
  ) => {
    const answer = await sendRequest(urls[turn++ % urls.length] ?? '', token, method, path, body)
    const excerpt = JSON.stringify(answer.body).slice(0, 200)
    t.equal(answer.status, status, `${method} ${path} ${JSON.stringify(body) ?? ''}: ${excerpt}`)
    return answer.body as Body
  }
  const reserve = (fields: object) =>
    asAdmin(201, 'POST', '/ipam/reservations', { reason: 'kept', expires_in_days: 30, ...fields })

  const parent = await asAdmin(201, 'POST', '/api/v1/networks', { cidr: '10.5.0.0/16' })
  const subnetId = Number(String(parent.id).replace('net-', ''))
  const region = await reserve({ resource_type: 'region', x_octet: 5, y_octet: 23 })
  await reserve({ resource_type: 'host', x_octet: 5, y_octet: 0, z_octet: 1 })

  await t.test('a reserved address cannot be requested explicitly', async () => {
    for (const ip of ['10.5.23.9', '10.5.0.1']) {
      await requestAs(otherToken, 409, 'POST', '/api/v1/allocations', { network_id: parent.id, ip })
      await requestAs(otherToken, 422, 'POST', '/api/ips/allocate', {
        subnet_id: subnetId,
        ip_address: ip,
      })
    }
    const inside = { resource_type: 'host', x_octet: 5, y_octet: 23, z_octet: 9, reason: 'mine' }
    await requestAs(otherToken, 409, 'POST', '/ipam/reservations', inside)
    await requestAs(
      otherToken,
      404,
      'POST',
      `/ipam/reservations/${region.reservation_id}/convert`,
      {
        region_name: 'not mine',
      },
    )
  })

  await t.test('nobody else can create a network on or inside a reserved CIDR', async () => {
    for (const cidr of ['10.5.23.0/24', '10.5.23.128/25']) {
      await requestAs(otherToken, 409, 'POST', '/api/v1/networks', { cidr })
      await requestAs(otherToken, 409, 'POST', '/api/subnets', { network: cidr })
      await requestAs(otherToken, 409, 'POST', '/api/v1/ip-pools', {
        name: cidr,
        pool_type: 'ipv4',
        cidr,
      })
    }
    await asAdmin(409, 'POST', '/ipam/regions', { x_octet: 5, y_octet: 23, region_name: 'no' })
  })

  await t.test(
    'automatic allocation skips reserved addresses, in every endpoint group',
    async t => {
      const viaV1 = await asAdmin(201, 'POST', '/api/v1/allocations', { network_id: parent.id })
      t.equal(viaV1.ip, '10.5.0.2')
      const viaApi = await asAdmin(200, 'POST', '/api/ips/allocate', { subnet_id: subnetId })
      t.equal(viaApi.ip_address, '10.5.0.3')
      const pool = { name: 'blocks', pool_type: 'ipv4', cidr: '10.5.0.0/16' }
      await asAdmin(201, 'POST', '/api/v1/ip-pools', pool)
      const blocks: unknown[] = []
      for (let n = 0; n < 24; n++) {
        const block = await asAdmin(200, 'POST', '/api/v1/ip-pools/blocks/allocate', {
          prefix_length: 24,
        })
        blocks.push(block.allocated_cidr)
      }
      t.notOk(blocks.includes('10.5.23.0/24'), 'the reserved block is not allocated')
      t.ok(blocks.includes('10.5.22.0/24') && blocks.includes('10.5.24.0/24'), 'its neighbours are')
      const next = await asAdmin(201, 'POST', '/ipam/regions', {
        country: 'US',
        region_name: 'lowest',
      })
      t.equal(next.cidr, '10.1.0.0/24')
    },
  )

  await t.test('the holder converts the reservation into an ordinary region', async t => {
    const path = `/ipam/reservations/${region.reservation_id}/convert`
    const made = await asAdmin(201, 'POST', path, { region_name: 'ours' })
    await asAdmin(409, 'POST', path, { region_name: 'again' })
    const host = await asAdmin(201, 'POST', '/ipam/hosts', {
      region_id: made.resource_id,
      hostname: 'first',
    })
    t.equal(host.ip_address, '10.5.23.1')
  })

  await t.test('a cancelled reservation frees its addresses', async () => {
    const reservation = await reserve({ resource_type: 'region', x_octet: 7, y_octet: 7 })
    await requestAs(otherToken, 409, 'POST', '/api/v1/networks', { cidr: '10.7.7.0/24' })
    const { status } = await sendRequest(
      urls[0] ?? '',
      adminToken,
      'DELETE',
      `/ipam/reservations/${reservation.reservation_id}`,
    )
    t.equal(status, 204)
    await asAdmin(201, 'POST', '/api/v1/networks', { cidr: '10.7.7.0/24' })
  })
})
