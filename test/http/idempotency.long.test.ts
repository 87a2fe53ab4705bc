// Sends every writing route of every API three times with one Idempotency-Key: twice in a row, and once more after
// everything that it refers to has been deleted.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Test } from 'tap'
import type { OpenApiDocument } from '../../src/http/operations/openapi.js'
import { inventoryStubRoutes } from '../../src/http/surfaces/netbox/inventory/inventory-stubs.js'
import { netboxSurface } from '../../src/http/surfaces/netbox/surface.js'
import {
  ADMIN,
  apiExamples,
  LinkedParameters,
  startMemberStubs,
  startOneNodeCluster,
} from '../support/api-examples.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { netboxAvailable, netboxBodies } from './netbox/netbox-bodies.js'

type Reasons = { readonly [route: string]: string }

/** Routes that are not sent here, and why a replay would be wrong or means nothing. */
const notReplayed: Reasons = {
  ...named('a sign-in checks the password each time, and tokens are never stored', [
    'beginLogin',
    'beginSession',
    'login',
    'refresh',
    'users_tokens_provision_create',
  ]),
  ...named('it ends the session that would retry it', ['endSession', 'logout', 'changePassword']),
  ipam_ip_ranges_available_ips_create: 'it is always refused: a range has all its addresses',
  reportSightings: 'a report is compared with what is known, so a retry has nothing new to write',
  freeImportKeptAddresses:
    'it frees what is still kept, so a retry has nothing new to write: kept-meetings.long.test.ts retries it',
  releaseSighting:
    'it needs a day of silence: sightings.long.test.ts, which can set the clock, retries it',
  ...named("it needs the cluster's own CA: invitations.long.test.ts retries it", [
    'createInvitations',
    'revokeInvitation',
    'joinCluster',
  ]),
  noteCheckedBackup:
    'it needs a backup of this cluster, and a second report changes nothing: see cluster-alerts.long.test.ts',
  ...named('it only reads', [
    'validateSubnet',
    'checkIpConflicts',
    'exportReport',
    'ipamInterpret',
    'ipamLookUpHosts',
  ]),
  ...named('it stores nothing, and a retry is meant to try again', [
    'testMail',
    'testWebhook',
    'testChangeWebhook',
    'transferLeadership',
  ]),
}
/** Routes whose retry writes nothing, but cannot give the first answer. */
const answersDiffer: Reasons = {
  ...named('the token is shown once', ['createPermanentToken', 'createToken']),
}
/** Routes that answer with the progress of work that goes on between the two requests. */
const showsProgress: readonly string[] = ['applyImport', 'undoImport']
/** Routes whose retry is refused once what they made has been deleted. It is not made again. */
const goneWhenLate: Reasons = {
  ...named('the answer is read from the import', [
    'createImport',
    'runSource',
    'applyImport',
    'undoImport',
  ]),
  ...named('the answer holds a secret that was deleted with it', [
    'createShare',
    'createWebhook',
    'createChangeWebhook',
    'createZoneKey',
  ]),
}

function named(reason: string, routes: readonly string[]): Reasons {
  return Object.fromEntries(routes.map(route => [route, reason]))
}

type Write = {
  readonly route: string
  readonly method: string
  readonly path: string
  readonly body?: unknown
  readonly contentType?: string
}
/** The first answer of each route. */
type Answers = Record<string, ReturnType<typeof JSON.parse>>
type Reply = { readonly response: Response; readonly text: string }

/** Sends writes, and collects what is wrong with the answers to their retries. */
class Retries {
  readonly faults: string[] = []
  readonly sent: { readonly write: Write; readonly first: Reply }[] = []

  constructor(
    readonly url: string,
    readonly cookie: string,
  ) {}

  async read(path: string) {
    const response = await fetch(this.url + path, { headers: { cookie: this.cookie } })
    return JSON.parse(await response.text())
  }

  async report(sightings: unknown): Promise<void> {
    const headers = { cookie: this.cookie, 'content-type': 'application/json' }
    const body = JSON.stringify(sightings)
    await fetch(`${this.url}/api/v1/sightings`, { method: 'POST', headers, body })
  }

  async sendTwice(write: Write): Promise<Reply> {
    const key = this.sent.length
    const first = await this.#send(write, key)
    this.sent.push({ write, first })
    const second = await this.#send(write, key)
    // The clock's answer shows the current time, and a new second may begin between the two requests.
    const stable = ({ text }: Reply): string =>
      write.route === 'settleClock' ? text.replace(/"time":"[^"]+"/, '') : text
    const isSame = showsProgress.includes(write.route) || stable(second) === stable(first)
    if (!first.response.ok) this.#fault(write, 'is refused', first)
    else if (write.route in answersDiffer) {
      if (second.response.ok) this.#fault(write, 'is run again', second)
    } else if (second.response.status !== first.response.status || !isSame)
      this.#fault(write, `answers a retry differently than ${first.text}`, second)
    else if (!second.response.headers.has('ipam-original-revision'))
      this.#fault(write, 'does not mark a retry as replayed', second)
    return first
  }

  /** An answer may show things as they are now, so only its status is compared. */
  async sendAllAgain(): Promise<void> {
    for (const [key, { write, first }] of this.sent.entries()) {
      const late = await this.#send(write, key)
      const isExcused = write.route in answersDiffer || write.route in goneWhenLate
      if (isExcused ? late.response.ok : late.response.status !== first.response.status)
        this.#fault(write, isExcused ? 'is run again' : 'refuses a late retry', late)
    }
  }

  /** The routes that were neither sent nor excused. */
  missing(routes: readonly string[]): string[] {
    const isSent = (route: string) => this.sent.some(({ write }) => write.route === route)
    return routes.filter(route => !isSent(route) && !(route in notReplayed))
  }

  async #send({ method, path, body, contentType }: Write, key: number): Promise<Reply> {
    const response = await fetch(this.url + path, {
      method: method.toUpperCase(),
      headers: {
        cookie: this.cookie,
        'content-type': contentType ?? 'application/json',
        'idempotency-key': `key-${key}`,
      },
      body: typeof body === 'string' ? body : (JSON.stringify(body) ?? null),
    })
    return { response, text: await response.text() }
  }

  #fault({ route }: Write, what: string, { response, text }: Reply): void {
    this.faults.push(`${route} ${what.slice(0, 400)}: ${response.status} ${text.slice(0, 400)}`)
  }
}

async function start(t: Test): Promise<Retries> {
  const { url } = await startOneNodeCluster(t)
  const signIn = await fetch(`${url}/api/v1/session`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(ADMIN),
  })
  return new Retries(url, signIn.headers.get('set-cookie')?.split(';', 1)[0] ?? '')
}

/** @returns the URL of a receiver for the example's webhook */
async function startReceiver(t: Test): Promise<string> {
  const server = createServer((_, response) => response.end()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  t.teardown(() => server.close())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

t.test('every write of the OpenAPI document is replayed', async t => {
  const retries = await start(t)
  const withTestAddresses = await startMemberStubs(t)
  const receiver = await startReceiver(t)
  const document: OpenApiDocument = await retries.read('/openapi.json')
  const linked = new LinkedParameters()
  const answers: Answers = {}
  for (const example of apiExamples(document)) {
    const { method, contentType, operation } = example
    const route = operation.operationId
    if (route === 'reportSightings') await retries.report(example.body)
    if (route in notReplayed) continue
    if (route === 'markNotification')
      await until('a notification rule has created a notification', async () => {
        return (await retries.read('/ipam/notifications/unread')).unread_count > 0
      })
    const text = typeof example.body === 'string' ? example.body : JSON.stringify(example.body)
    const body = withTestAddresses(text).replace('https://example.com', receiver)
    const write = { route, method, path: linked.pathOf(example), body, contentType }
    const first = await retries.sendTwice(write)
    await linked.remember(operation, first.response, first.text)
    answers[route] = JSON.parse(first.text || 'null')
    if (route === 'markNotification') answers.notificationPath = write.path
  }
  // The examples' reservation has become a region.
  const spare = await retries.sendTwice({
    route: 'ipamCreateReservation',
    method: 'POST',
    path: '/ipam/reservations',
    body: { resource_type: 'region', x_octet: 5, y_octet: 99, reason: 'Spare' },
  })
  answers.spareReservation = JSON.parse(spare.text)
  const run = await retries.sendTwice({
    route: 'createAllocation',
    method: 'POST',
    path: '/api/v1/allocations',
    body: { network_id: answers.createNetwork.id, count: 2 },
  })
  const staticPath = `/api/v1/allocations/${JSON.parse(run.text).id}/make-static`
  await retries.sendTwice({ route: 'makeStatic', method: 'POST', path: staticPath })
  const hostPath = `/api/v1/allocations/${JSON.parse(run.text).id}/dhcp`
  await retries.sendTwice({ route: 'deleteDhcpHost', method: 'DELETE', path: hostPath })
  const openPath = `/api/v1/allocations/${JSON.parse(run.text).id}/open`
  const opened = await retries.sendTwice({ route: 'openRun', method: 'POST', path: openPath })
  for (const { id } of [answers.createRange, JSON.parse(opened.text)])
    await retries.sendTwice({
      route: 'deleteRange',
      method: 'DELETE',
      path: `/api/v1/ranges/${id}`,
    })
  const { cidr, vrf } = await retries.read(`/api/v1/networks/${answers.createNetwork.id}`)
  const byCidr = await retries.sendTwice({
    route: 'createAllocation',
    method: 'POST',
    path: '/api/v1/allocations',
    body: { network_id: cidr, vrf },
  })
  const sparePath = `/api/v1/allocations/${JSON.parse(byCidr.text).id}`
  await retries.sendTwice({ route: 'deleteAllocation', method: 'DELETE', path: sparePath })
  const body = { cidr: '198.19.2.0/24', site: 'suhl' }
  await retries.sendTwice({
    route: 'createNetwork',
    method: 'POST',
    path: '/api/v1/networks',
    body,
  })
  await retries.sendTwice({ route: 'deleteSite', method: 'DELETE', path: '/api/v1/sites/suhl' })
  await actOnSightings(retries, answers.createNetwork.id)
  await forgetSource(retries, answers.runSource)
  for (const [route, method, path] of writesWithoutBody(answers)) {
    if (route === 'ipamDeleteCountry') await releaseAllocations(retries)
    await retries.sendTwice({ route, method, path })
    if (route === 'applyImport' || route === 'undoImport')
      await until('the import has ended', async () => {
        return (await retries.read(path.replace(/\/\w+$/, ''))).ended_at !== null
      })
  }
  await retries.sendAllAgain()
  t.same(retries.faults, [])
  const writes = Object.values(document.paths).flatMap(({ get: _, ...others }) =>
    Object.values(others),
  )
  t.same(retries.missing(writes.map(({ operationId }) => operationId)), [])
})

/** A source exists only once its first run has been applied. */
async function forgetSource(retries: Retries, run: Answers[string]): Promise<void> {
  const importPath = `/api/v1/imports/${run.import.id}`
  await retries.sendTwice({ route: 'applyImport', method: 'POST', path: `${importPath}/apply` })
  await until('the run has ended', async () => (await retries.read(importPath)).ended_at !== null)
  const path = `/api/v1/sources/${run.source}`
  await retries.sendTwice({ route: 'forgetSource', method: 'DELETE', path })
  await retries.sendTwice({ route: 'deleteImport', method: 'DELETE', path: importPath })
}

async function actOnSightings(retries: Retries, network: string): Promise<void> {
  const ips = { ignore: '10.0.0.241', accept: '10.0.0.240' }
  const seen = { mac_address: '02:00:5e:10:00:08', source: 'neighbor' }
  await retries.report({ sightings: Object.values(ips).map(ip => ({ ip, ...seen })) })
  for (const [action, ip] of Object.entries(ips)) {
    const path = `/api/v1/networks/${network}/sightings/${ip}/${action}`
    const { text } = await retries.sendTwice({ route: `${action}Sighting`, method: 'POST', path })
    if (action !== 'ignore') continue
    const kept = `/api/v1/reservations/${JSON.parse(text).id}`
    await retries.sendTwice({ route: 'unreserve', method: 'DELETE', path: kept })
  }
}

/** In an order in which they succeed after the examples. */
function writesWithoutBody(
  made: Answers,
): (readonly [route: string, method: string, path: string])[] {
  const importPath = `/api/v1/imports/${made.createImport.id}`
  const deletes = {
    deleteImport: importPath,
    revokePermanentToken: `/api/auth/permanent-tokens/${made.createPermanentToken.token_id}`,
    unlinkUser: `/api/v1/users/${made.createUser.username}/identity`,
    revokeToken: `/api/v1/tokens/${made.createToken.id}`,
    deleteGrant: `/api/v1/grants/${made.createGrant.id}`,
    deleteTeam: `/api/v1/teams/${made.createTeam.id}`,
    deleteUser: `/api/users/${made.createUser.id}`,
    removeNode: '/api/v1/cluster/nodes/4',
    deleteWebhook: `/ipam/webhooks/${made.createWebhook.webhook_id}`,
    deleteChangeWebhook: `/api/v1/webhooks/${made.createChangeWebhook.id}`,
    deleteNotification: made.notificationPath,
    deleteRule: `/ipam/notifications/rules/${made.createRule.rule_id}`,
    deleteFilter: `/ipam/preferences/filters/${made.createFilter.filter_id}`,
    revokeShare: `/ipam/shares/${made.createShare.share_id}`,
    ipamDeleteReservation: `/ipam/reservations/${made.spareReservation.reservation_id}`,
    ipamReleaseHost: `/ipam/hosts/${made.ipamCreateHost.host_id}?reason=test`,
    ipamRetireRegion: `/ipam/regions/${made.ipamCreateRegion.region_id}?reason=test&cascade=true`,
    ipamDeleteCountry: '/ipam/countries/IS',
    deleteCustomField: `/api/custom-fields/${made.createCustomField.id}`,
    deleteTag: `/api/tags/${made.createTag.id}`,
    deleteSubnet: `/api/subnets/${made.createSubnet.id}`,
    deleteRtrdPool: `/api/v1/rtrd-pools/${made.createRtrdPool.name}`,
    deleteNumberPool: `/api/v1/number-pools/${made.createNumberPool.name}`,
    deleteIpPool: `/api/v1/ip-pools/${made.createIpPool.name}`,
    deleteZoneKey: `/api/v1/zones/${made.createZone.name}/keys/${made.createZoneKey.name}`,
    deleteRecord: `/api/v1/zones/${made.createZone.name}/records/${made.createRecord.id}`,
    deleteZone: `/api/v1/zones/${made.createZone.name}`,
    deleteDhcpScope: `/api/v1/networks/${made.createNetwork.id}/dhcp`,
    forgetSightings: `/api/v1/networks/${made.createNetwork.id}/sightings`,
    deleteVrf: `/api/v1/vrfs/${made.createVrf.id}`,
    unreserve: `/api/v1/reservations/${made.reserve.id}`,
    deleteNetwork: `/api/v1/networks/${made.createNetwork.id}`,
  }
  return [
    ['applyImport', 'POST', `${importPath}/apply`],
    ['undoImport', 'POST', `${importPath}/undo`],
    ['confirmData', 'POST', '/api/v1/cluster/confirm-data'],
    ['promoteNode', 'POST', '/api/v1/cluster/nodes/1/promote'],
    ['demoteNode', 'POST', '/api/v1/cluster/nodes/4/demote'],
    ...Object.entries(deletes).map(([route, path]) => [route, 'DELETE', path] as const),
  ]
}

/** Releases what would keep the examples' networks from being deleted. */
async function releaseAllocations(retries: Retries): Promise<void> {
  for (const { id, status } of await retries.read('/api/v1/allocations'))
    if (status === 'allocated' && id !== undefined)
      await retries.sendTwice({
        route: 'releaseAllocation',
        method: 'POST',
        path: `/api/v1/allocations/${id}/release`,
        body: {},
      })
}

t.test("every write of NetBox's API is replayed", async t => {
  const retries = await start(t)
  // The stubs for devices and the like refuse every write.
  const routes = netboxSurface.routes.filter(
    route => !['GET', 'OPTIONS'].includes(route.method) && !inventoryStubRoutes.includes(route),
  )
  const send = async (method: string, pattern: string, id: number | null, body?: unknown) => {
    const route = routes.find(one => one.method === method && one.paths[0] === `/api/${pattern}/`)
    const path = `/api/${pattern.replace(':id', String(id))}/`
    const { text } = await retries.sendTwice({ route: route?.id ?? path, method, path, body })
    return JSON.parse(text || 'null')
  }
  /** The ids in each list. */
  const made: Answers = {}
  for (const [list, bodyOf] of Object.entries(netboxBodies)) {
    const [first, second] = [bodyOf(1, made), bodyOf(2, made)]
    const { id } = await send('POST', list, null, first)
    const [other] = [await send('POST', list, null, [second])].flat()
    made[list] = [id, other.id]
    for (const method of ['PATCH', 'PUT']) {
      await send(method, `${list}/:id`, id, { ...first, description: method })
      await send(method, list, null, [{ ...second, id: other.id, description: method }])
    }
  }
  for (const [parent, action, list, body] of netboxAvailable) {
    const { id } = await send('POST', `${parent}/:id/${action}`, made[parent][1], body)
    await send('DELETE', `${list}/:id`, id)
  }
  for (const list of Object.keys(netboxBodies).reverse()) {
    await send('DELETE', list, null, [{ id: made[list][1] }])
    await send('DELETE', `${list}/:id`, made[list][0])
  }
  await retries.sendAllAgain()
  t.same(retries.faults, [])
  t.same(retries.missing(routes.map(({ id }) => id)), [])
})
