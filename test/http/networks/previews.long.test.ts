// A validation or preview says what the real request then does.
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { allocate, block, network, pool, release } from '../../ledger/world.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'
import { startOffice } from '../subnet/office.js'

async function start(t: Test) {
  const gateway = await StoreGateway.open()
  t.teardown(() => gateway.store.close())
  const office = await startOffice(t, {}, new Harness(gateway))
  const token = await office.token('admin')
  const call = (method: string, path: string, body?: object) =>
    office.callWithToken(token, method, path, body)
  const run = (command: Command) => {
    const outcome = gateway.apply(command)
    if (!outcome.ok) throw new Error(`${command.type}: ${outcome.refusal.code}`)
  }
  return { gateway, call, run }
}

t.test('validate accepts exactly the subnets that POST creates', async t => {
  const { gateway, call, run } = await start(t)
  await call('POST', '/api/subnets', { network: '10.0.0.0/24', gateway: '10.0.0.1' })
  run(network('10.0.0.128/26'))
  for (const place of [{ ip: '10.0.0.32' }, { first: '10.0.0.44', last: '10.0.0.50' }])
    run(allocate(1, place))
  run(allocate(1, { prefixLength: 28 }))
  await call('POST', '/api/v1/reservations', { cidr: '10.0.0.96' })
  const cidrs = [24, 26, 27, 28, 29].flatMap(length =>
    [0, 16, 32, 48, 96, 128].map(first => `10.0.0.${first}/${length}`),
  )
  const extras = [
    { gateway: '10.9.9.9' },
    { gateway: 'x' },
    { tags: ['a=1', 'a=2'] },
    {},
    { gateway: '10.0.0.1' },
  ]
  const bodies = [...cidrs, ' 10.7.0.0/24', '10.7.0.0/33', '10.7.0.0', 'fd00::/64'].flatMap(cidr =>
    extras.map(extra => ({ network: cidr, ...extra })),
  )
  const seen = new Set<string>()
  const compare = async (body: object) => {
    const index = gateway.store.appliedIndex()
    const { is_valid, message } = (await call('POST', '/api/subnets/validate', body)).json
    const wrote = gateway.store.appliedIndex() !== index
    const { status } = await call('POST', '/api/subnets', body)
    t.strictSame([is_valid, wrote], [status === 201, false], JSON.stringify(body))
    seen.add(message)
  }
  for (const body of bodies) await compare(body)
  const field = { entityType: 'subnet', fieldName: 'rack', fieldType: 'text' } as const
  run({ type: 'custom-field.create', ...field, isRequired: true, fieldOptions: null })
  for (const custom_fields of [{}, { other: 1 }, { rack: 1 }, { rack: 'r' }])
    await compare({ network: '10.8.0.0/24', custom_fields })
  for (const reason of [
    /can be made/,
    /exists/,
    /would enclose/,
    /partly inside/,
    /reserv/,
    /required/,
  ])
    t.match([...seen].join('\n'), reason)
})

t.test('the next region, host and block are those that a request then gets', async t => {
  const { gateway, call, run } = await start(t)
  run(network('10.0.0.0/16'))
  run(allocate(1, { ip: '10.0.0.9' }))
  let region = { region_id: '', cidr: '' }
  for (const region_name of ['one', 'two', 'three']) {
    const next = await call('GET', '/ipam/regions/preview-next?country=IN')
    region = (await call('POST', '/ipam/regions', { country: 'IN', region_name })).json
    t.match(region, { cidr: next.json.cidr, region_name })
  }
  run(pool('p', region.cidr))
  run(block('p', 30))
  for (const status of ['Active', 'Reserved', 'Active']) {
    t.equal((await call('PATCH', `/ipam/regions/${region.region_id}`, { status })).status, 200)
    for (const prefix_length of [23, 24, 26, 30, 32, 33]) {
      const preview = await call('GET', `/ipam/hosts/preview-next?region_id=${region.region_id}`)
      const hostname = `host-${gateway.store.appliedIndex()}`
      const host = await call('POST', '/ipam/hosts', { region_id: region.region_id, hostname })
      t.equal(host.status === 201, status === 'Active')
      t.equal(preview.json.ip_address, host.json.ip_address)
      const next = await call('GET', `/api/v1/ip-pools/p/next?prefix_length=${prefix_length}`)
      const made = await call('POST', '/api/v1/ip-pools/p/allocate', { prefix_length })
      t.equal(next.json.cidr, made.json.allocated_cidr ?? null, `/${prefix_length}, ${status}`)
    }
  }
})

t.test('conflict-check calls free exactly the addresses that can be allocated', async t => {
  const { call, run } = await start(t)
  run(network('10.0.0.0/28', { holdHours: 1 }))
  await call('PUT', '/api/subnets/1', { gateway: '10.0.0.1' })
  for (const place of [{ count: 1 }, { count: 1 }, { count: 3 }]) run(allocate(1, place))
  run(release(1))
  const addresses = Array.from({ length: 17 }, (_, index) => `10.0.0.${index}`)
  const { data } = (await call('POST', '/api/ips/conflict-check', { ip_addresses: addresses })).json
  for (const [index, ip_address] of addresses.entries()) {
    const { status } = await call('POST', '/api/ips/allocate', { subnet_id: 1, ip_address })
    const isGateway = ip_address === '10.0.0.1'
    t.equal(data[index].status === 'free' || isGateway, status === 200, ip_address)
  }
  t.not(data[1].status, 'free', 'the gateway is in use, although it can be allocated to name it')
})
