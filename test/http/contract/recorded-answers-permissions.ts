// The requests of recorded-answers.long.test.ts whose permission depends on more than the path.
import type { World } from './recorded-answers-world.js'

/** Each kind of step alone in a transaction, and then in a bulk request. Also the undoing of each. */
export async function askEachKindOfStep(world: Pick<World, 'ask' | 'send'>): Promise<void> {
  const transact = async (kind: string, body: object) => {
    const steps = [{ [kind]: body }]
    return (await world.ask(`POST /api/v1/transactions ${kind}`, { steps })).json.results[0]
  }
  const network = await transact('create_network', { cidr: '172.31.0.0/24' })
  const place = { network_id: network.id }
  await transact('update_network', { id: network.id, description: 'Steps' })
  await transact('create_pool', { name: 'steps', pool_type: 'ipv4', cidr: '172.31.1.0/24' })
  await transact('allocate_block', { pool: 'steps', prefix_length: 30 })
  await transact('release_block', { pool: 'steps', allocated_cidr: '172.31.1.0/30' })
  const numbers = { name: 'step-vlans', kind: 'vlan', range_start: 300, range_end: 399 }
  await transact('create_number_pool', numbers)
  await transact('allocate_number', { pool: numbers.name })
  await transact('release_number', { pool: numbers.name, value: '300' })

  const bulk = async (kind: string, body: object) => {
    const steps = [{ [kind]: body }]
    const { json } = await world.ask(`POST /api/v1/allocations/bulk ${kind}`, { steps })
    return json.allocations[0]
  }
  for (const ask of [transact, bulk]) {
    const { id } = await ask('allocate', { ...place, ttl_hours: 1 })
    await ask('renew', { id, ttl_hours: 2 })
    await ask('update', { id, description: 'Changed' })
    await ask('release', { id })
    await ask('restore', { id })
    await ask('reserve', { ...place, ip: '172.31.0.99', reason: 'Steps' })
    await ask('unreserve', { ip: '172.31.0.99' })
  }
  const range = await transact('create_range', { first: '172.31.0.200', last: '172.31.0.209' })
  await transact('update_range', { id: range.id, name: 'Steps' })
  await transact('delete_range', { id: range.id })
  const several = [{ allocate: place }, { update_network: { id: network.id, vlan_id: 7 } }]
  await world.ask('POST /api/v1/transactions several kinds', { steps: several })
  await world.ask('POST /api/v1/transactions invalid', { steps: [{ release: { id: 'none' } }] })

  const undo = async (kind: string, body: object, isKept = false) => {
    const steps = [{ [kind]: body }]
    const { json, headers } = await world.send('admin', 'POST /api/v1/transactions', { steps })
    if (!isKept)
      await world.ask(`POST /api/v1/changes/${headers['ipam-revision']}/undo ${kind}`, {})
    return json.results[0]
  }
  await undo('allocate', place)
  await undo('update_network', { id: network.id, description: 'Undone' })
  const created = await undo('create_network', { cidr: '172.31.2.0/24' })
  // The comparison with 1.6.0, which refuses that undo, needs the same plan afterwards.
  await world.send('admin', `DELETE /api/v1/networks/${created.id}`)
  await undo('allocate_block', { pool: 'steps', prefix_length: 30 })
  await undo('allocate_number', { pool: numbers.name })
  const { id } = await undo('allocate', place, true)
  await undo('update', { id, description: 'Undone' })
  await undo('release', { id })
  const reserved = { ...place, ip: '172.31.0.98', reason: 'Undone' }
  await undo('reserve', reserved)
  await undo('reserve', { ...reserved, ip: '172.31.0.97' }, true)
  await undo('unreserve', { ip: '172.31.0.97' })
}

/** The things of the user "other", the lists of everybody's things, and the caller's own account. */
export async function askForThingsOfOthers(world: World, regionId: string): Promise<void> {
  await world.send('admin', 'PUT /api/users/4/role', { role: 'manager' })
  const make = async (path: string, field: string, body: object) => {
    const { json, text } = await world.send('other', `POST ${path}`, body)
    if (json[field] === undefined) throw new Error(`${path} made nothing: ${text}`)
    return `${path}/${json[field]}`
  }
  const place = { resource_type: 'region', x_octet: 5, reason: 'Of another' }
  const reservation = await make('/ipam/reservations', 'reservation_id', { ...place, y_octet: 50 })
  const converted = await make('/ipam/reservations', 'reservation_id', { ...place, y_octet: 51 })
  const share = await make('/ipam/shares', 'share_id', {
    resource_type: 'country',
    resource_id: 'US',
    expires_in_days: 7,
  })
  const webhook = await make('/ipam/webhooks', 'webhook_id', {
    webhook_url: 'https://example.com/other',
    events: ['capacity.warning'],
  })
  const rule = await make('/ipam/notifications/rules', 'rule_id', {
    rule_name: 'Of another',
    conditions: { utilization_threshold: 1, resource_type: 'region' },
  })
  const filter = await make('/ipam/preferences/filters', 'filter_id', {
    name: 'Of another',
    criteria: { tags: { environment: 'test' } },
  })
  const token = await make('/api/auth/permanent-tokens', 'token_id', { description: 'Of another' })
  const host = await make('/ipam/hosts', 'host_id', { region_id: regionId, hostname: 'other-1' })

  for (const list of ['reservations', 'shares', 'webhooks'])
    await world.ask(`GET /ipam/${list}?all=true of everybody`)
  const ask = (line: string, body?: object) => world.ask(`${line} of another`, body)
  await ask('GET /api/auth/permanent-tokens?user_id=4')
  await ask('GET /api/users/4')
  await ask('GET /api/users/4/permissions')
  await ask(`GET ${reservation}`)
  await ask(`POST ${converted}/convert`, { region_name: 'Of another' })
  await ask(`GET ${webhook}/deliveries`)
  await ask(`POST ${webhook}/test`)
  await ask(`PATCH ${webhook}`, { description: 'Changed' })
  await ask(`PATCH ${rule}`, { severity: 'critical' })
  for (const path of [reservation, share, webhook, rule, filter, token]) await ask(`DELETE ${path}`)
  await world.ask(`PATCH ${host} to release it`, { status: 'Released' })

  const { id } = world.ipam.office.user(world.caller.username ?? 'admin')
  await world.ask(`GET /api/users/${id} own`)
  await world.ask(`GET /api/users/${id}/permissions own`)
  await world.ask(`GET /api/auth/permanent-tokens?user_id=${id} own`)
}
