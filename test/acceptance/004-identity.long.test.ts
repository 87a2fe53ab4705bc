// Tests sign-in, users and health under /api (the "office" API): response fields, permissions by role, and signing in
// with the two example clients of test/fixtures/document-004-clients.md.
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type OfficeHarness, PASSWORD, startOffice } from '../http/subnet/office.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { fakeAxios, fakeStorage } from './fake-axios.js'

const AUTH = '/api/auth'
const USERS = '/api/users'

t.test('every response has the documented fields', async t => {
  const office = await startOffice(t)
  const token = await office.token('admin')
  const userFields = 'id username email role is_active last_login created_at'
  const profileFields = 'id username email role theme created_at updated_at'
  // Gets id 4, after admin, manager and reader.
  const newcomer = {
    username: 'newuser',
    email: 'newuser@example.com',
    password: 'password123',
    role: 'user',
  }
  const health = await office.harness.call('GET', '/api/health')
  t.match(health.json, {
    status: 'healthy',
    version: '1.0.0',
    components: {
      database: { status: 'healthy', response_time: Number },
      redis: { status: 'disabled' },
    },
    metrics: { uptime: Number, memory_usage: Number, cpu_usage: Number },
  })
  t.match(health.json.timestamp, /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}Z$/)
  for (const [method, path, body, status, fields] of [
    ['GET', `${AUTH}/profile`, undefined, 200, profileFields],
    [
      'PUT',
      `${AUTH}/profile`,
      { email: 'newemail@example.com', theme: 'dark' },
      200,
      profileFields,
    ],
    ['POST', `${AUTH}/refresh`, undefined, 200, 'access_token token_type expires_in'],
    ['POST', USERS, newcomer, 201, userFields],
    ['PUT', `${USERS}/4/role`, { role: 'manager' }, 200, userFields],
    ['GET', `${USERS}/4`, undefined, 200, `${userFields} theme updated_at`],
    ['DELETE', `${USERS}/4`, undefined, 200, 'message'],
    ['POST', `${AUTH}/logout`, undefined, 200, 'message'],
  ] as const) {
    const answer = await office.callWithToken(token, method, path, body)
    t.equal(answer.status, status, `${method} ${path}`)
    for (const field of fields.split(' ')) t.ok(field in answer.json, `${method} ${path}: ${field}`)
  }
})

t.test('an unhealthy node returns 503 with the reason', async t => {
  const office = await startOffice(t)
  office.harness.readinessChecks.push({
    name: 'database',
    check: () => 'the state does not answer',
  })
  t.match(await office.harness.call('GET', '/api/health'), {
    status: 503,
    json: {
      status: 'unhealthy',
      reason: 'database: the state does not answer',
      components: { database: { status: 'unhealthy' } },
    },
  })
})

/**
 * Method, path, body, and the statuses for anonymous, reader, manager and admin. `own` stands for the caller's user id.
 */
const matrix: readonly (readonly [string, string, object | undefined, string])[] = [
  ['GET', '/api/health', undefined, '200 200 200 200'],
  ['POST', `${AUTH}/login`, { username: 'x', password: 'y' }, '401 401 401 401'],
  ['POST', `${AUTH}/refresh`, undefined, '401 200 200 200'],
  ['GET', `${AUTH}/profile`, undefined, '401 200 200 200'],
  ['PUT', `${AUTH}/profile`, { theme: 'dark' }, '401 200 200 200'],
  [
    'PUT',
    `${AUTH}/password`,
    { old_password: 'x', new_password: 'long enough' },
    '401 422 422 422',
  ],
  ['GET', `${AUTH}/permanent-tokens`, undefined, '401 200 200 200'],
  ['POST', `${AUTH}/permanent-tokens`, {}, '401 201 201 201'],
  ['DELETE', `${AUTH}/permanent-tokens/pt_99`, undefined, '401 404 404 404'],
  ['GET', `${AUTH}/permanent-tokens?user_id=4`, undefined, '401 403 403 200'],
  ['GET', `${USERS}/own`, undefined, '401 200 200 200'],
  ['GET', `${USERS}/own/permissions`, undefined, '401 200 200 200'],
  ['GET', USERS, undefined, '401 403 403 200'],
  ['POST', USERS, { username: 'n', email: 'n@x', password: 'long enough' }, '401 403 403 201'],
  ['GET', `${USERS}/4`, undefined, '401 403 403 200'],
  ['PUT', `${USERS}/4`, { theme: 'dark' }, '401 403 403 200'],
  ['PUT', `${USERS}/4/role`, { role: 'manager' }, '401 403 403 200'],
  ['GET', `${USERS}/4/permissions`, undefined, '401 403 403 200'],
  ['DELETE', `${USERS}/4`, undefined, '401 403 403 200'],
  ['POST', `${AUTH}/logout`, undefined, '401 200 200 200'],
]

t.test('each role gets the expected status', async t => {
  const office = await startOffice(t)
  await office.addUser('other', 'user')
  const tokens = [null, 'reader', 'manager', 'admin'].map(name => name && office.token(name))
  const resolvedTokens = await Promise.all(tokens)
  t.comment(`${'endpoint'.padEnd(48)} none reader manager admin`)
  for (const [method, path, body, expected] of matrix) {
    const statuses: number[] = []
    for (const [index, token] of resolvedTokens.entries())
      statuses.push(
        // The ids of admin, manager and reader are 1, 2 and 3.
        (await ask(office, token, method, path.replace('own', String(4 - index)), body)).status,
      )
    t.equal(statuses.join(' '), expected, `${method} ${path}`)
    t.comment(`${`${method} ${path}`.padEnd(48)} ${statuses.join('  ')}`)
  }
})

function ask(
  office: OfficeHarness,
  token: string | null,
  method: string,
  path: string,
  body?: object,
) {
  return token === null
    ? office.harness.call(method, path, body)
    : office.callWithToken(token, method, path, body)
}

/** What each role may do; the columns are admin, manager and user. */
const documentedPermissions = {
  view_ips: [true, true, true],
  allocate_ips: [true, true, false],
  release_ips: [true, true, false],
  manage_subnets: [true, true, false],
  user_management: [true, false, false],
  system_configuration: [true, false, false],
  view_reports: [true, true, true],
  export_data: [true, true, false],
}

t.test('the permissions endpoint returns the documented matrix', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  for (const [column, id] of [1, 2, 3].entries()) {
    const { json } = await office.callWithToken(admin, 'GET', `${USERS}/${id}/permissions`)
    const expected = Object.entries(documentedPermissions).map(([name, row]) => [name, row[column]])
    t.strictSame(json.functions, Object.fromEntries(expected), json.role)
  }
})

/** The example clients, as Markdown code blocks. */
const clientsMarkdown = readFileSync(
  join(projectRoot(), 'test/fixtures/document-004-clients.md'),
  'utf8',
)

function clientCode(language: string): string {
  const [, code = ''] =
    new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\`$`, 'ms').exec(clientsMarkdown) ?? []
  return code
}

t.test('the JavaScript client signs in, and logs a failed sign-in', async t => {
  const office = await startOffice(t)
  const code = clientCode('javascript').replace('https://your-domain.com', office.harness.url)
  const storage = fakeStorage()
  const loggedErrors: unknown[] = []
  const loadClient = new Function(
    'axios',
    'localStorage',
    'console',
    `${code}; return { login, api }`,
  )
  const console = { error: (...words: unknown[]) => loggedErrors.push(words) }
  const { login, api } = loadClient(fakeAxios, storage, console)
  const answer = await login('admin', PASSWORD)
  t.equal(answer.user.role, 'admin')
  t.equal(storage.getItem('access_token'), answer.access_token)
  t.equal((await api.get('/auth/profile')).data.username, 'admin', 'later requests carry the token')
  await t.rejects(login('admin', 'wrong'))
  t.match(loggedErrors, [['登录失败:', { error: { code: 'INVALID_CREDENTIALS' } }]])
})

const run = promisify(execFile)

t.test('the Python client signs in', async t => {
  const hasRequests = await run('python3', ['-c', 'import requests']).then(
    () => true,
    () => false,
  )
  if (!hasRequests) {
    t.pass('there is no Python with requests here', { skip: true })
    return
  }
  const office = await startOffice(t)
  // Cut off the client's own usage example, which starts at a Chinese comment that says "usage example".
  const [classes = ''] = clientCode('python').split('# 使用示例')
  const script = `
client = IPAMClient("${office.harness.url}/api", "admin", "${PASSWORD}")
print(client.session.get(f"{client.base_url}/auth/profile").json()["username"])
try:
    IPAMClient("${office.harness.url}/api", "admin", "wrong")
except requests.HTTPError as error:
    print(error.response.status_code)
`
  const { stdout } = await run('python3', ['-c', classes + script])
  t.equal(stdout, 'admin\n401\n')
})
