// The requests of recorded-answers.long.test.ts, in an order in which they succeed: create and change, read, delete.
import type { OpenApiDocument } from '../../../src/http/operations/openapi.js'
import { inventoryStubRoutes } from '../../../src/http/surfaces/netbox/inventory/inventory-stubs.js'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { decodeJoinToken } from '../../../src/lib/index.js'
import { host as hostStep } from '../../ledger/import-samples.js'
import { apiExamples } from '../../support/api-examples.js'
import { applyRun } from '../../support/source-runs.js'
import { netboxAvailable, netboxBodies } from '../netbox/netbox-bodies.js'
import { PASSWORD } from '../subnet/office.js'
import { askEachKindOfStep, askForThingsOfOthers } from './recorded-answers-permissions.js'
import { nameOf, type Reply, routes, type World } from './recorded-answers-world.js'

/** What stands for the parameter that follows a path, such as '/api/users' → 5. */
type Ids = Record<string, string | number>

/** For a route that creates something: the field of its answer that has the id. */
const idFields: { readonly [route: string]: string } = {
  createImport: 'id',
  createUser: 'id',
  createPermanentToken: 'token_id',
  createFilter: 'filter_id',
  createRange: 'id',
  createRule: 'rule_id',
  createShare: 'share_token',
  createWebhook: 'webhook_id',
  ipamCreateHost: 'host_id',
  ipamCreateRegion: 'region_id',
  ipamCreateReservation: 'reservation_id',
}
/** Their examples sign in as the examples' user, or end the caller's session. */
const sessionRoutes = ['beginSession', 'login', 'changePassword']
/** Asked together, by `askJoining`. */
const joiningRoutes = ['createInvitations', 'listInvitations', 'joinCluster', 'revokeInvitation']
/** Asked by `askLaterRoutes`, which creates the network and the zone that they need. */
const laterRoutes = [
  'moveAllocation',
  'updateDhcpScope',
  'setDhcpHost',
  'updateDhcpHost',
  'deleteDhcpHost',
  'copyNetworks',
  'renameSite',
  'deleteSite',
  'createZoneKey',
  'deleteZoneKey',
  'readSource',
  'listSourceEntries',
  'forgetSource',
]

export async function askEverything(world: World): Promise<void> {
  const ids: Ids = {}
  await askExamples(world, ids)
  const netboxIds = await askNetboxWrites(world)
  for (const [list, [id = 0]] of Object.entries(netboxIds)) ids[`/api/${list}`] = id
  await askEachKindOfStep(world)
  await askForThingsOfOthers(world, String(ids['/ipam/regions']))
  await askWritesWithoutExample(world, ids)
  await askReads(world, ids)
  for (const [list, [first, second]] of Object.entries(netboxIds).reverse()) {
    await world.ask(`DELETE /api/${list}/`, [{ id: second }])
    await world.ask(`DELETE /api/${list}/${first}/`)
  }
  await askDeletes(world, ids)
  await askJoining(world)
  await askLaterRoutes(world)
  await askSessions(world)
}

async function askLaterRoutes(world: World): Promise<void> {
  const make = async (request: string, body: object) =>
    (await world.send('admin', request, body)).json.id
  const place = { network_id: await make('POST /api/v1/networks', { cidr: '198.19.0.0/24' }) }
  await world.ask(
    `POST /api/v1/allocations/${await make('POST /api/v1/allocations', place)}/move`,
    place,
  )
  await make(`PUT /api/v1/networks/${place.network_id}/dhcp`, {})
  await world.ask(`PATCH /api/v1/networks/${place.network_id}/dhcp`, { enabled: false })
  const host = `/api/v1/allocations/${await make('POST /api/v1/allocations', place)}/dhcp`
  await world.ask(`PUT ${host}`, { dns_servers: [], router: 'none' })
  await world.ask(`PATCH ${host}`, { lease_time: 600, router: null })
  await world.ask(`DELETE ${host}`)
  const pairs = [{ from: '198.19.0.0/24', to: '198.19.1.0/24' }]
  await world.ask('POST /api/v1/networks/copy', { pairs })
  await world.ask('POST /api/v1/cluster/confirm-data')
  await make(`PATCH /api/v1/networks/${place.network_id}`, { site: 'jena' })
  await world.ask('POST /api/v1/sites/jena/rename', { name: 'Gera' })
  await make('POST /api/v1/networks', { cidr: '198.19.2.0/24', site: 'suhl' })
  await world.ask('DELETE /api/v1/sites/suhl')
  const keys = '/api/v1/zones/keys.example/keys'
  await make('POST /api/v1/zones', { name: 'keys.example' })
  await world.ask(`POST ${keys}`, { name: 'certs', names: ['*'], types: ['TXT'] })
  await world.ask(`DELETE ${keys}/certs`)
  applyRun(world.ipam.gateway, 'listing', [hostStep('198.19.0.99')])
  await world.ask('GET /api/v1/sources/listing')
  await world.ask('GET /api/v1/sources/listing/entries')
  await world.ask('DELETE /api/v1/sources/listing')
  // Without Raft, only a change that is already in effect can complete.
  const { harness } = world.ipam.office
  const membership = { ...harness.raftStatus.membership, learners: [20] }
  harness.raftStatus = { ...harness.raftStatus, membership }
  const nodes = '/api/v1/cluster/nodes'
  await world.send('admin', `POST ${nodes}`, { node_id: 20, addr: 'n20:5001', voting: false })
  await world.ask(`POST ${nodes}/20/demote`)
  await world.ask(`POST ${nodes}/1/promote`)
}

function withIds(path: string, ids: Ids): string {
  return path.replace(/\/(:\w+|\{\w+\})/g, (_, __, at) => `/${ids[path.slice(0, at)] ?? 'none'}`)
}

async function askExamples(world: World, ids: Ids): Promise<void> {
  const document: OpenApiDocument = (await world.send(null, 'GET /openapi.json')).json
  for (const { method, path, operation, body } of apiExamples(document)) {
    const route = operation.operationId
    if ([...sessionRoutes, ...joiningRoutes, ...laterRoutes].includes(route)) continue
    const example = operation.parameters.find(parameter => parameter.in === 'path')?.example
    if (example !== undefined) ids[path.slice(0, path.indexOf('/{'))] ??= example
    if (route === 'adoptSighting') ids['/api/v1/networks/{id}/sightings'] = '10.0.0.240'
    if (route === 'markNotification') raiseNotification(world)
    const reply = await world.ask(`${method.toUpperCase()} ${withIds(path, ids)}`, body)
    const field = idFields[route]
    if (field !== undefined) ids[path] = reply.json[field]
    if (route === 'bulkAllocations') ids['/api/v1/changes'] = String(reply.headers['ipam-revision'])
    if (route === 'createRange') ids['/api/v1/actions'] = String(reply.headers['ipam-revision'])
    if (route === 'createShare') ids.share = reply.json.share_id
  }
}

/** Reports that the examples' region has crossed the threshold of their rule, as the leader would. */
function raiseNotification({ ipam }: World): void {
  const crossings = [{ ruleId: 1, resourceType: 'region', resourceId: 6 }] as const
  ipam.gateway.apply({ type: 'rules.review', crossings })
}

/** @returns the ids of the two objects in each list */
async function askNetboxWrites(world: World): Promise<Record<string, number[]>> {
  const made: Record<string, number[]> = {}
  for (const [list, bodyOf] of Object.entries(netboxBodies)) {
    // The examples have a subnet there.
    const moved = (n: number) =>
      JSON.parse(JSON.stringify(bodyOf(n, made)).replaceAll('192.168.', '172.30.'))
    const [first, second] = [moved(1), moved(2)]
    const { id } = (await world.ask(`POST /api/${list}/`, first)).json
    const [other] = [(await world.send('admin', `POST /api/${list}/`, second)).json].flat()
    made[list] = [id, other.id]
    for (const method of ['PATCH', 'PUT']) {
      await world.ask(`${method} /api/${list}/${id}/`, { ...first, description: method })
      await world.ask(`${method} /api/${list}/`, [{ ...second, id: other.id, description: method }])
    }
  }
  for (const [parent, action, list, body] of netboxAvailable) {
    const { json } = await world.ask(`POST /api/${parent}/${made[parent]?.[1]}/${action}/`, body)
    await world.send('admin', `DELETE /api/${list}/${json.id}/`)
  }
  // These are always refused.
  await world.ask(`POST /api/ipam/ip-ranges/${made['ipam/ip-ranges']?.[0]}/available-ips/`, {})
  for (const route of inventoryStubRoutes)
    if (route.method === 'POST') await world.ask(nameOf(route), {})
  return made
}

async function askWritesWithoutExample(world: World, ids: Ids): Promise<void> {
  const { gateway } = world.ipam
  for (const action of ['apply', 'free', 'undo']) {
    await world.ask(`POST /api/v1/imports/${ids['/api/v1/imports']}/${action}`)
    // The leader's job: the example's import has one part.
    for (const { uid, part, step } of gateway.store.reads.imports.running(1))
      gateway.apply({ type: 'import.advance', uid, part, step })
  }
  const run = await world.send('admin', 'POST /api/v1/allocations', {
    network_id: 'net-1',
    count: 2,
  })
  await world.ask(`POST /api/v1/allocations/${run.json.id}/make-static`)
  await world.ask(`POST /api/v1/allocations/${run.json.id}/open`)
  await world.send('admin', `DELETE /api/v1/ranges/${run.json.id.replace('alloc', 'range')}`)
  const seen = { mac_address: '02:00:5e:10:00:08', source: 'neighbor' }
  const sightings = ['10.0.0.240', '10.0.0.241'].map(ip => ({ ip, ...seen }))
  await world.send('admin', 'POST /api/v1/sightings', { sightings })
  // The last is refused, as nothing is silent yet.
  for (const action of ['241/ignore', '240/accept', '240/release'])
    await world.ask(`POST /api/v1/networks/net-1/sightings/10.0.0.${action}`)
  await world.ask(`POST /ipam/webhooks/${ids['/ipam/webhooks']}/test`)
  await world.ask(`POST /api/v1/webhooks/${ids['/api/v1/webhooks']}/test`)
  await world.send('admin', 'PUT /api/system/config', {
    email_notifications_enabled: true,
    smtp_server: 'mail.example.com',
  })
  await world.ask('POST /api/system/config/test')
  const credentials = { username: world.caller.username ?? 'admin', password: PASSWORD }
  const token = await world.ask('POST /api/users/tokens/provision/', credentials)
  ids['/api/users/tokens'] = token.json.id
  // The examples' reservation has become a region.
  const spare = { resource_type: 'region', x_octet: 5, y_octet: 99, reason: 'Spare' }
  const reservation = await asCallerOrAdmin(world, 'POST /ipam/reservations', spare)
  ids['/ipam/reservations'] = reservation.json.reservation_id
  // So many that a job does it.
  const job = await world.ask('POST /ipam/bulk/tags as a job', {
    resource_type: 'host',
    resource_ids: Array.from({ length: 101 }, (_, n) => world.ipam.uuid('host', 1000 + n)),
    operation: 'add',
    tags: { rack: '1' },
  })
  ids['/ipam/bulk/jobs'] = job.json.job_id
}

async function asCallerOrAdmin(world: World, line: string, body: unknown): Promise<Reply> {
  const reply = await world.send(world.caller.username, line, body)
  return reply.status < 400 ? reply : world.send('admin', line, body)
}

/** Asks every route that only reads. */
async function askReads(world: World, madeIds: Ids): Promise<void> {
  const region = madeIds['/ipam/regions']
  const ids: Ids = {
    ...madeIds,
    '/api/v1/addresses': '10.5.23.1',
    '/ipam/hosts/by-ip': '10.5.23.1',
    '/ipam/statistics/forecast': 'region',
    '/ipam/statistics/forecast/:resource_type': String(region),
    '/api/v1/sites': 'berlin',
    '/docs': 'initializer.js',
  }
  const queries: Ids = {
    search: '?q=web',
    hostHistory: '?q=web-1',
    searchIps: '?q=server',
    watch: '?from=1',
    networkForecast: '?ids=net-1',
    explainDhcpClient: '?client=52:54:00:12:34:56&network_id=net-1',
    nextBlock: '?prefix_length=30',
    ipamPreviewNextHost: `?region_id=${region}`,
    ipamPreviewNextRegion: '?country=India',
  }
  for (const { method, paths, id } of routes)
    if (
      (method === 'GET' || method === 'OPTIONS') &&
      ![...joiningRoutes, ...laterRoutes].includes(id)
    )
      await world.ask(`${method} ${withIds(paths[0], ids)}${queries[id] ?? ''}`)
}

async function askDeletes(world: World, madeIds: Ids): Promise<void> {
  const ids: Ids = {
    ...madeIds,
    '/ipam/shares': String(madeIds.share),
    '/api/v1/reservations': 'reservation-2',
    '/api/v1/zones/:name/records': 'record-1',
    // Not a member: without Raft, a member would never leave.
    '/api/v1/cluster/nodes': 9,
  }
  await world.ask(`DELETE /ipam/hosts/${ids['/ipam/hosts']}?reason=test`)
  await world.ask(`DELETE /ipam/regions/${ids['/ipam/regions']}?reason=test&cascade=true`)
  const allocations = await world.send('admin', 'GET /api/v1/allocations')
  for (const { id } of allocations.json)
    await world.send('admin', `POST /api/v1/allocations/${id}/release`, {})
  // Backwards, so that pools and subnets go before networks.
  for (const route of [...routes].reverse()) {
    const { method, paths, id } = route
    if ([...joiningRoutes, ...laterRoutes].includes(id)) continue
    if (method === 'DELETE' && id !== 'endSession' && !world.answers.has(nameOf(route)))
      await world.ask(`DELETE ${withIds(paths[0], ids)}`)
  }
}

async function askJoining(world: World): Promise<void> {
  const { gateway } = world.ipam
  // The leader's job: it ends the change that the examples began.
  for (const { nodeId, leaving } of gateway.store.reads.cluster()?.members ?? [])
    if (leaving) gateway.apply({ type: 'member.forget', nodeId })
  const { json } = await world.ask('POST /api/v1/cluster/invitations', { count: 2 })
  const token = decodeJoinToken(json.tokens[0])
  if ('problem' in token) throw new Error(token.problem)
  const newcomer = {
    secret: token.secret.toString('base64url'),
    nonce: 'the nonce of node 6',
    addr: 'node6.example.com:5001',
    api_addr: 'node6.example.com:8080',
    version: '1.0.0',
    command_version: COMMAND_VERSION,
    time_ms: gateway.timeMs,
  }
  const line = 'POST /api/v1/cluster/join'
  await world.ask(`${line} dry run`, { ...newcomer, dry_run: true })
  await world.ask(line, newcomer)
  await world.ask(`${line} used`, { ...newcomer, nonce: 'the nonce of another' })
  await world.ask(`${line} unknown`, { ...newcomer, secret: 'A'.repeat(newcomer.secret.length) })
  await world.ask(`DELETE /api/v1/cluster/invitations/${json.invitations[1].id}`)
  await world.ask('GET /api/v1/cluster/invitations')
}

/** Last, as they end the caller's token. */
async function askSessions(world: World): Promise<void> {
  const username = world.caller.username ?? 'admin'
  const credentials = { username, password: PASSWORD }
  const signInAgain = (reply: Reply) =>
    Object.assign(world.ipam.tokens, { [username]: reply.json.access_token })
  await world.ask('POST /api/v1/session', credentials)
  await world.ask('DELETE /api/v1/session')
  signInAgain(await world.ask('POST /api/auth/refresh'))
  await world.ask('POST /api/auth/logout')
  signInAgain(await world.ask('POST /api/auth/login', credentials))
  await world.ask('PUT /api/auth/password', {
    old_password: PASSWORD,
    new_password: 'staple battery horse correct',
  })
}
