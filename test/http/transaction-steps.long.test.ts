// A step of a transaction accepts the fields of its single request, and they have the same effect.
import type { Json, OpenApiDocument } from '../../src/http/operations/openapi.js'
import type { Schemas } from '../../src/http/operations/published-schema.js'
import { t } from '../support/tap.js'
import { type Harness, startHarness } from './harness.js'
import { startOffice } from './subnet/office.js'

const PATH = '/api/v1/transactions'
const NETWORKS = '/api/v1/networks'

/** The operation of each step's single request. */
const requests: { readonly [step: string]: string } = {
  create_network: 'createNetwork',
  create_pool: 'createIpPool',
  create_number_pool: 'createNumberPool',
  allocate: 'createAllocation',
  allocate_block: 'allocateBlock',
  allocate_number: 'allocateNumber',
  release: 'releaseAllocation',
  restore: 'restoreAllocation',
  renew: 'renewAllocation',
  update: 'updateAllocation',
  move: 'moveAllocation',
  update_network: 'updateNetwork',
  reserve: 'reserve',
  update_reservation: 'updateReservation',
  unreserve: 'unreserve',
  create_range: 'createRange',
  update_range: 'updateRange',
  delete_range: 'deleteRange',
  open: 'openRun',
  release_block: 'releaseBlock',
  release_number: 'releaseNumber',
}

/** The deliberate differences, each with its reason. */
const exceptions = {
  'create_network.dry_run': 'Only a whole transaction can be previewed, with the /dry-run prefix.',
  'update_network.vrf': 'This query parameter qualifies a CIDR, and the transaction has it too.',
  'reserve.reason': 'The step was released with a higher limit, 1,000 characters.',
}

const transact = (harness: Harness, ...steps: object[]) => harness.call('POST', PATH, { steps })

t.test("each step's schema has the fields of its request", async t => {
  const harness = await startHarness(t)
  const { paths, components }: OpenApiDocument = (await harness.call('GET', '/openapi.json')).json
  const fieldsOf = (schema: unknown): Schemas => {
    const { $ref, properties = {} } = (schema ?? {}) as { $ref?: string; properties?: Schemas }
    return $ref ? fieldsOf(components.schemas[$ref.split('/').at(-1) ?? '']) : properties
  }
  // A step may also accept a reference in place of the value, and may describe the field differently.
  const rulesOf = (field: Json): string => {
    const [value, reference] = (field.anyOf ?? []) as Json[]
    const own = String(reference?.$ref).endsWith('/StepReference') ? value : field
    return JSON.stringify({ ...own, description: undefined, examples: undefined })
  }
  const operations = Object.values(paths).flatMap(one => Object.values(one))
  const steps = fieldsOf(components.schemas.TransactionStep)
  t.same(Object.keys(steps), Object.keys(requests))

  const differences = Object.entries(requests).flatMap(([kind, id]) => {
    const operation = operations.find(({ operationId }) => operationId === id)
    if (operation === undefined) return [`${id} is no operation`]
    const step = fieldsOf(steps[kind])
    const body = fieldsOf(operation.requestBody?.content['application/json']?.schema)
    const differing = Object.entries(body)
      .filter(([name, field]) => rulesOf(step[name] ?? {}) !== rulesOf(field))
      .map(([name]) => name)
    const parameters = operation.parameters.flatMap(({ name, in: place }) => {
      if (place === 'header') return name === 'If-Match' ? ['revision'] : []
      return place === 'path' && name === 'name' ? ['pool'] : [name]
    })
    const missing = parameters.filter(name => !(name in step))
    return [...new Set([...differing, ...missing])].map(name => `${kind}.${name}`)
  })
  t.same(differences, Object.keys(exceptions))
})

t.test('labels, gateway names and warnings are those of the single requests', async t => {
  const [single, stepwise] = [await startHarness(t), await startHarness(t)]
  const vlans = { name: 'vlans', kind: 'vlan', range_start: 10, range_end: 19 }
  for (const harness of [single, stepwise])
    await transact(harness, { create_number_pool: vlans }, { allocate_number: { pool: 'vlans' } })
  const timeless = (value: unknown) =>
    JSON.parse(JSON.stringify(value, (key, one) => (key.endsWith('_at') ? undefined : one)))
  const labels = { site: 'Berlin', tenant: 'acme', role: 'lan', status: 'reserved' }
  const writes = [
    { cidr: '10.0.0.0/24', ...labels, gateway: 'first', gateway_name: 'router', vlan_id: 10 },
    { site: 'Bonn', status: null },
    { gateway: 'last', gateway_name: 'edge' },
    { tags: ['a'], role: 'wan' },
    { gateway_name: null },
  ]
  const codes: string[] = []
  for (const body of writes) {
    const isNew = 'cidr' in body
    const { json } = isNew
      ? await single.call('POST', NETWORKS, body)
      : await single.call('PATCH', `${NETWORKS}/net-1`, body)
    const step = isNew ? { create_network: body } : { update_network: { id: 'net-1', ...body } }
    const { results, warnings = [] } = (await transact(stepwise, step)).json
    const { warnings: expectedWarnings = [], adopted_allocations: _, ...network } = json
    t.same(timeless(results), [timeless(network)], JSON.stringify(body))
    t.same(warnings, expectedWarnings)
    codes.push(...warnings.map(({ code }: { code: string }) => code))
    const hosts = async (harness: Harness) =>
      timeless((await harness.call('GET', '/api/v1/allocations?all=true')).json)
    t.same(await hosts(stepwise), await hosts(single))
  }
  t.same(codes, ['network-is-reserved', 'vlan-not-linked'])
})

const named = { create_network: { cidr: '10.0.0.0/16', gateway: 'first', gateway_name: 'core' } }

t.test("references, results and refusals keep the client's step numbers", async t => {
  const harness = await startHarness(t)
  const child = { parent: { step: 0 }, prefix_length: 24, gateway: 'last', gateway_name: 'edge' }
  const other = { create_network: { ...named.create_network, cidr: '10.1.0.0/24' } }
  const steps = [named, { create_network: child }, { allocate: { network_id: { step: 1 } } }]

  t.has((await transact(harness, ...steps, named)).json, { code: 409, step: 3 })
  for (const step of [2, 3, 7]) {
    const { json } = await transact(harness, ...steps, { allocate: { network_id: { step } } })
    t.has(json, { code: 400, step: 3, value: `step ${step}` })
  }
  t.has((await transact(harness, other, { create_network: { ...child, status: 'x' } })).json, {
    step: 1,
    field: 'steps[1].create_network.status',
    value: 'x',
  })
  t.has((await transact(harness, named, { create_network: { ...child, gateway: null } })).json, {
    step: 1,
    field: 'steps[1].create_network.gateway_name',
  })

  const send = () => harness.call('POST', PATH, { steps }, { 'Idempotency-Key': 'once' })
  const { json } = await send()
  t.match(json.results, [
    { id: 'net-1', gateway_name: 'core' },
    { id: 'net-2', gateway_name: 'edge' },
    { network_id: 'net-2', hostname: null },
  ])
  t.equal(json.results.length, 3)
  t.same((await send()).json, json, 'a replay, although the gateway has its name by now')
})

t.test('an edit builds on the earlier steps', async t => {
  const harness = await startHarness(t)
  await transact(harness, named)
  const edit = (fields: object) => ({ update_network: { id: 'net-1', ...fields } })
  const { json } = await transact(
    harness,
    { allocate: { network_id: 'net-1' } },
    { create_network: { parent: 'net-1', prefix_length: 24 } },
    edit({ tags: ['a'] }),
    edit({ site: 'bonn', id: '10.0.0.0/16' }),
    edit({ role: 'lan', gateway_name: 'router' }),
  )
  t.has(json.results?.at(-1), { site: 'bonn', role: 'lan', gateway_name: 'router' })
  t.ok(json.results?.at(-1).tags.includes('a'))

  for (const first of [edit({ gateway: 'last' }), { release: { id: 'alloc-1' } }]) {
    const refused = await transact(harness, first, edit({ gateway_name: 'router' }))
    t.has(refused.json, { code: 400, field: 'steps[1].update_network.gateway_name' })
  }
  t.equal((await transact(harness, edit({ site: 'a', revision: 1 }))).status, 412)
  t.equal((await transact(harness, edit({ site: 'a', id: 'net-9' }))).status, 404)
})

t.test('a reservation takes ttl_hours or until', async t => {
  const harness = await startHarness(t, {}, '10.0.0.0/24')
  const reserve = { network_id: 'net-1', ip: '10.0.0.5', ttl_hours: 2 }
  const both = await transact(harness, { reserve: { ...reserve, until: '2999-01-01T00:00:00Z' } })
  t.has(both.json, { code: 400, field: 'steps[0].reserve.until' })
  const [made] = (await transact(harness, { reserve })).json.results
  t.equal(Math.round((Date.parse(made.expires_at) - Date.parse(made.created_at)) / 60_000), 120)
})

t.test('a narrowed token may do in a step what it may do in a request', async t => {
  const office = await startOffice(t, { auth: 'required' })
  const admin = await office.token('admin')
  for (const cidr of ['10.0.0.0/24', '10.1.0.0/24'])
    await office.callWithToken(admin, 'POST', NETWORKS, { cidr, gateway: 'first' })
  const statuses: number[] = []
  for (const level of ['allocate', 'manage']) {
    const narrowing = { description: level, scopes: [{ cidr: '10.0.0.0/24' }], level }
    const { token } = (await office.callWithToken(admin, 'POST', '/api/v1/tokens', narrowing)).json
    for (const id of ['net-1', 'net-2']) {
      const steps = [{ update_network: { id, role: 'lan', gateway_name: 'step' } }]
      const step = await office.callWithToken(token, 'POST', PATH, { steps })
      const body = { role: 'wan', gateway_name: 'request' }
      const { status } = await office.callWithToken(token, 'PATCH', `${NETWORKS}/${id}`, body)
      t.equal(step.status, status === 200 ? 201 : status, `${level} on ${id}`)
      statuses.push(status)
    }
  }
  t.same(new Set(statuses), new Set([200, 403, 404]))
})

t.test('a CIDR is reserved, and a reservation is cancelled by its id, atomically', async t => {
  const harness = await startHarness(t)
  const reserve = { cidr: '10.9.0.0/24', reason: 'annex', ttl_hours: 2 }
  const listed = async () => (await harness.call('GET', '/api/v1/reservations')).json
  t.has((await transact(harness, { reserve }, { reserve })).json, { code: 409, step: 1 })
  t.same(await listed(), [])
  const { results } = (await transact(harness, { reserve })).json
  t.same(await listed(), results)
  const [{ id, revision }] = results
  for (const [step, field] of [
    [{ reserve: { ...reserve, ip: '10.9.0.1' } }, 'reserve.ip'],
    [{ reserve: { ip: '10.9.0.1' } }, 'reserve.network_id'],
    [{ unreserve: { id, ip: '10.9.0.1' } }, 'unreserve.ip'],
    [{ unreserve: { ip: '10.9.0.1', revision } }, 'unreserve.revision'],
  ] as const)
    t.has((await transact(harness, step)).json, { code: 400, field: `steps[0].${field}` })
  t.equal((await transact(harness, { unreserve: { id, revision: revision + 1 } })).status, 412)
  t.equal((await transact(harness, { unreserve: { id } }, { unreserve: { id } })).json.step, 1)
  t.same(await listed(), results)
  t.equal((await transact(harness, { unreserve: { id, revision } })).status, 200)
  t.same(await listed(), [])
})
