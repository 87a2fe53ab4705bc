// Calls every /ipam endpoint of a real daemon, anonymously and as each role, at both /ipam and /api/v1/ipam. Checks the
// status and the fields listed in ipam-endpoints.ts, and that no secret ends up in the daemon's log.
import { readFileSync } from 'node:fs'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { type IpamEndpoint, ipamEndpoints } from './ipam-endpoints.js'
import { FAST_ALERTS_ENVIRONMENT, IpamTestClient, stringField } from './ipam-test-client.js'
import {
  ADMIN_PASSWORD,
  type SignedInCluster,
  sendRequest,
  signIn,
  startSignedInCluster,
} from './signed-in-cluster.js'

const roles = ['nobody', 'user', 'manager', 'admin'] as const
/** Values for the `{name}` placeholders in paths and bodies. */
type Placeholders = ReadonlyMap<string, string>

t.test('every /ipam endpoint, as every role', async t => {
  // One node, which evaluates notification rules every second (FAST_ALERTS_ENVIRONMENT).
  const cluster = await startSignedInCluster(t, 1, FAST_ALERTS_ENVIRONMENT)
  const [url = ''] = cluster.urls
  const { tokens, placeholdersByRole } = await prepare(cluster)
  t.comment(`${'endpoint'.padEnd(80)} ${roles.join(' ')}  fields`)
  const secrets: string[] = []
  for (const endpoint of ipamEndpoints) {
    const statuses: number[] = []
    let lastBody: unknown = null
    for (const [roleIndex, token] of tokens.entries()) {
      const placeholders = await createPrerequisite(
        url,
        token,
        endpoint,
        roleIndex,
        new Map(placeholdersByRole[roleIndex]),
      )
      // Alternate between the two path prefixes.
      const path = fill(
        roleIndex % 2 === 0 ? endpoint.path : `/api/v1${endpoint.path}`,
        placeholders,
      )
      const body =
        JSON.parse(fill(JSON.stringify(endpoint.body?.(roleIndex) ?? null), placeholders)) ??
        undefined
      const answer = await sendRequest(url, token, endpoint.method, path, body)
      statuses.push(answer.status)
      lastBody = answer.body
      t.ok(hasValidErrorBody(answer.status, answer.body), `${path}: ${JSON.stringify(answer.body)}`)
      if (answer.status === 201) secrets.push(...secretsOf(answer.body))
    }
    const name = `${endpoint.method} ${endpoint.path}`
    t.equal(
      statuses.join(' '),
      endpoint.statuses,
      `${name}: ${JSON.stringify(lastBody).slice(0, 300)}`,
    )
    const fields = endpoint.fields.split(' ').filter(field => field !== '')
    const missing = fields.filter(field => valueAt(lastBody, field) === undefined)
    t.same(missing, [], `${name} has the listed fields: ${JSON.stringify(lastBody).slice(0, 300)}`)
    t.comment(`${name.padEnd(80)} ${statuses.join('  ')}  ${fields.length}`)
  }
  // Guards against endpoints being dropped from the table.
  t.ok(ipamEndpoints.length >= 32 + 25, `${ipamEndpoints.length} endpoints`)

  const [daemon] = cluster.daemons
  const log = readFileSync(daemon?.options.logFile ?? '', 'utf8')
  t.ok(log.length > 0, 'the daemon has written a log')
  t.ok(secrets.length >= 4, 'the responses contained secrets to look for')
  for (const secret of [ADMIN_PASSWORD, ...secrets, ...tokens.slice(1)])
    t.notOk(secret !== null && log.includes(secret), 'no secret is in the log')
})

/** The webhook keys and share tokens in a response. */
function secretsOf(body: unknown): string[] {
  return ['secret_key', 'share_token']
    .map(field => Reflect.get(body as object, field) as unknown)
    .filter(value => typeof value === 'string')
}

/** An error response must have the envelope that all errors of /ipam share. */
function hasValidErrorBody(status: number, body: unknown): boolean {
  if (status < 400) return true
  if (typeof body !== 'object' || body === null) return false
  const { success, error, message } = body as { [name: string]: unknown }
  return success === false && typeof error === 'string' && typeof message === 'string'
}

function fill(template: string, placeholders: Placeholders): string {
  return template.replace(
    /\{(\w+)\}/g,
    (all, placeholder: string) => placeholders.get(placeholder) ?? all,
  )
}

/** Sends the endpoint's `before` request, if any, and stores the new id in the placeholder `{made}`. */
async function createPrerequisite(
  url: string,
  token: string | null,
  endpoint: IpamEndpoint,
  roleIndex: number,
  placeholders: Map<string, string>,
): Promise<Placeholders> {
  if (endpoint.before === undefined || token === null) return placeholders.set('made', 'nothing')
  const [path, body, field] = endpoint.before(roleIndex)
  const answer = await sendRequest(
    url,
    token,
    'POST',
    path,
    JSON.parse(fill(JSON.stringify(body), placeholders)),
  )
  const id: unknown = Reflect.get(answer.body as object, field)
  return placeholders.set('made', typeof id === 'string' ? id : 'nothing')
}

/** Creates users and test data. @returns each caller's token and placeholder values, in the order of `roles` */
async function prepare({ urls: [url = ''], adminToken }: SignedInCluster): Promise<{
  readonly tokens: readonly (string | null)[]
  readonly placeholdersByRole: readonly Placeholders[]
}> {
  const world = new IpamTestClient(url, adminToken)
  for (const [username, role] of [
    ['reader', 'user'],
    ['manager', 'manager'],
  ]) {
    const email = `${username}@example.com`
    await world.post('/api/users', { username, email, password: ADMIN_PASSWORD, role })
  }
  const region = await world.createRegion(5, 23, 'base')
  const host = await world.post('/ipam/hosts', {
    ...{ region_id: region, hostname: 'web-1' },
    device_type: 'VM',
  })
  const hook = await world.post('/ipam/webhooks', {
    webhook_url: `${url}/livez`,
    events: ['region.created'],
  })
  // Creating a second region triggers the webhook, so that it has a delivery to list.
  await world.createRegion(5, 24, 'an event')
  await world.waitForDelivery(stringField(hook, 'webhook_id'))
  const common = [
    ['region', region],
    ['host', stringField(host, 'host_id')],
    ['hook', stringField(hook, 'webhook_id')],
  ] as const
  const tokens = [null, await signIn(url, 'reader'), await signIn(url, 'manager'), adminToken]
  const placeholdersByRole: Placeholders[] = []
  for (const token of tokens) {
    const placeholders = new Map<string, string>(common)
    if (token !== null) {
      const userWorld = new IpamTestClient(url, token)
      // A utilization threshold of 0% matches every region, so the user gets a notification.
      await userWorld.createRule('everything', 0)
      placeholders.set(
        'notification',
        await until('a notification arrives', () => userWorld.waitForNotification()),
      )
    }
    placeholdersByRole.push(placeholders)
  }
  return { tokens, placeholdersByRole }
}

/** @param path such as `results.0.region_id` @returns undefined if there is no such field */
function valueAt(value: unknown, path: string): unknown {
  return path.split('.').reduce<unknown>((parent, name) => {
    return typeof parent === 'object' && parent !== null ? Reflect.get(parent, name) : undefined
  }, value)
}
