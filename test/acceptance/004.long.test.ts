// Calls every endpoint under /api (the "office" API) of a real daemon, anonymously and as each role. Checks the status
// and the fields listed in office-endpoints.ts, and that no secret ends up in the daemon's log.
import { readFileSync } from 'node:fs'
import { t } from '../support/tap.js'
import { type OfficeEndpoint, officeEndpoints } from './office-endpoints.js'
import {
  ADMIN_PASSWORD,
  type SignedInCluster,
  sendRequest,
  signIn,
  startSignedInCluster,
} from './signed-in-cluster.js'

const roles = ['nobody', 'user', 'manager', 'admin'] as const

t.test('every /api endpoint, as every role', async t => {
  const cluster = await startSignedInCluster(t, 1)
  const [url = ''] = cluster.urls
  const tokens = await prepare(cluster)
  t.comment(`${'endpoint'.padEnd(44)} ${roles.join(' ')}  fields`)
  for (const endpoint of officeEndpoints) {
    const statuses: number[] = []
    let lastBody: unknown = null
    for (const [n, token] of tokens.entries()) {
      const path = await pathFor(cluster, endpoint, n)
      const answer = await sendRequest(url, token, endpoint.method, path, endpoint.body?.(n))
      statuses.push(answer.status)
      lastBody = answer.body
    }
    const name = `${endpoint.method} ${endpoint.endpoint}`
    t.equal(
      statuses.join(' '),
      endpoint.statuses,
      `${name}: ${JSON.stringify(lastBody).slice(0, 200)}`,
    )
    const fields = endpoint.fields.split(' ').filter(field => field !== '')
    const missing = fields.filter(field => valueAt(lastBody, field) === undefined)
    t.same(missing, [], `${name} has the listed fields`)
    t.comment(`${name.padEnd(44)} ${statuses.join('  ')}  ${fields.length}`)
  }
  t.ok(officeEndpoints.length + 1 >= 40, `${officeEndpoints.length} endpoints and the login`)

  const [daemon] = cluster.daemons
  const log = readFileSync(daemon?.options.logFile ?? '', 'utf8')
  t.ok(log.length > 0, 'the daemon has written a log')
  for (const secret of [ADMIN_PASSWORD, 'password123', 'argon2id', ...tokens.slice(1)])
    t.notOk(secret !== null && log.includes(secret), 'no secret is in the log')
})

/** Creates the users and data that the endpoints need. @returns tokens in the order of `roles` */
async function prepare({
  urls: [url = ''],
  adminToken,
}: SignedInCluster): Promise<(string | null)[]> {
  const subnet = {
    network: '192.168.1.0/24',
    gateway: '192.168.1.1',
    vlan_id: 100,
    location: '总部',
  }
  const steps: readonly (readonly [string, object])[] = [
    [
      '/api/users',
      { username: 'reader', email: 'reader@example.com', password: ADMIN_PASSWORD, role: 'user' },
    ],
    [
      '/api/users',
      {
        username: 'manager',
        email: 'manager@example.com',
        password: ADMIN_PASSWORD,
        role: 'manager',
      },
    ],
    [
      '/api/users',
      { username: 'leaver', email: 'leaver@example.com', password: ADMIN_PASSWORD, role: 'user' },
    ],
    ['/api/subnets', subnet],
    ['/api/tags', { name: 'office', color: '#0000ff' }],
    ['/api/custom-fields', { entity_type: 'ip', field_name: 'contact', field_type: 'text' }],
  ]
  for (const [path, body] of steps) {
    const { status, body: responseBody } = await sendRequest(url, adminToken, 'POST', path, body)
    if (status !== 201) throw new Error(`POST ${path}: ${status} ${JSON.stringify(responseBody)}`)
  }
  const allocated = await sendRequest(url, adminToken, 'POST', '/api/ips/allocate', {
    subnet_id: 1,
  })
  if (allocated.status !== 200) throw new Error(`allocate: ${JSON.stringify(allocated.body)}`)
  return [null, await signIn(url, 'reader'), await signIn(url, 'manager'), adminToken]
}

/**
 * The request path for the caller with role `roles[n]`. If the endpoint has a `before` request, sends it first and
 * replaces `{made}` in the path with the id of the object it created.
 */
async function pathFor(
  cluster: SignedInCluster,
  endpoint: OfficeEndpoint,
  n: number,
): Promise<string> {
  const path = endpoint.path?.(n) ?? endpoint.endpoint
  if (endpoint.before === undefined) return path
  const [method, setupPath, body] = endpoint.before(n)
  const answer = await sendRequest(
    cluster.urls[0] ?? '',
    cluster.adminToken,
    method,
    setupPath,
    body,
  )
  return path.replace('{made}', String(Reflect.get(answer.body as object, 'id')))
}

/** @param path such as `data.0.id` @returns undefined if there is no such field */
function valueAt(value: unknown, path: string): unknown {
  return path.split('.').reduce<unknown>((at, name) => {
    return typeof at === 'object' && at !== null ? Reflect.get(at, name) : undefined
  }, value)
}
