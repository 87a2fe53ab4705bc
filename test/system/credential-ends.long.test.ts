// Crosses each way to lose access with each credential, on a real node. Every row has its own user, who may manage one
// network through the role, a team or a grant. Deadlines and revoked tokens are in lost-access.long.test.ts.
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ipam } from '../support/command-line.js'
import { type Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { call } from './http.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

/**
 * `works`: it still writes, or still delivers the network's data. `reads`: it sees the network, but cannot write.
 * `blind`: it is accepted, but sees nothing of the network. `ends`: it is refused, closed or stopped.
 */
type Result = 'works' | 'reads' | 'blind' | 'ends'

const columns = [
  'password',
  'session',
  'login token',
  'API token',
  'session watch',
  'login watch',
  'token watch',
  'webhook',
  'public link',
  'firewall URL',
] as const

// A public link needs a role that reads everything. Those who rely on a team or grant made theirs before they became
// members, so it has ended already. The webhook was created with the login token, and must outlast it.
const TABLE = `
  loss              password  session  login  API    session  login  token  webhook  public  firewall
                                       token  token  watch    watch  watch           link    URL
  nothing           works     works    works  works  works    works  works  works    works   works
  nothing-in-team   works     works    works  works  works    works  works  works    ends    works
  deletion          ends      ends     ends   ends   ends     ends   ends   ends     ends    ends
  deactivation      ends      ends     ends   ends   ends     ends   ends   ends     ends    ends
  reactivation      works     ends     ends   works  ends     ends   ends   works    works   works
  lockout           ends      works    works  works  works    works  works  works    works   works
  password-reset    ends      ends     ends   works  ends     ends   works  works    works   works
  password-change   ends      ends     ends   works  ends     ends   works  works    works   works
  role-user         reads     reads    reads  reads  works    works  works  ends     works   works
  role-member       blind     blind    blind  blind  ends     ends   ends   ends     ends    ends
  leaving-team      blind     blind    blind  blind  ends     ends   ends   ends     ends    ends
  withdrawn-grant   blind     blind    blind  blind  ends     ends   ends   ends     ends    ends`

const rows = TABLE.split('\n')
  .slice(3)
  .map(line => line.trim().split(/ +/))

type Json = ReturnType<typeof JSON.parse>

const password = 'Correct-horse-7'
const newPassword = 'Battery-staple-8'
const CIDR = '10.200.0.0/24'
const LOCK_AFTER = 3

t.setTimeout(300_000)

t.test('each credential ends when it should', async t => {
  const directory = temporaryDirectory(t)
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  const environment = {
    IPAM_ADMIN_PASSWORD: password,
    IPAM_AUTH_CORE: 'required',
    IPAM_AUTH_LOCK_AFTER: String(LOCK_AFTER),
    IPAM_LIMITS_ENABLED: 'false',
  }
  const daemons = await makeCluster({ directory, nodes: 1, environment })
  killOnTeardown(t, daemons)
  const daemon = daemons[0] as Daemon
  const { url } = daemon
  daemon.start()
  await daemon.ready()
  const admin = await until('sign-in', () => signIn(url, { username: 'admin', password }))
  const send = (token: string, request: string, body?: object) => {
    const [method = '', path = ''] = request.split(' ')
    return callAs(token, url, path, { method, body })
  }
  const ask = async (request: string, body?: object, token = admin): Promise<Json> => {
    const answer = await send(token, request, body)
    if (answer.status < 300) return answer.body
    throw new Error(`${request} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
  }
  const { region_id } = await ask('POST /ipam/regions', { country: 'India', region_name: 'Pune' })
  const { id: network_id } = await ask('POST /api/v1/networks', { cidr: CIDR })
  const allocate = (hostname: string) => ask('POST /api/v1/allocations', { network_id, hostname })

  async function logIn(name: string): Promise<string> {
    const HOME = join(directory, name)
    const args = ['login', '--server', url, '--user', name]
    const { code, err } = await ipam(args, { HOME, IPAM_PASSWORD: password })
    if (code !== 0) throw new Error(err)
    const profiles = await readFile(join(HOME, '.config', 'ipam', 'profiles.json'), 'utf8')
    return JSON.parse(profiles).profiles.default.token
  }

  async function openWatch(token: string) {
    const response = await fetch(`${url}/api/v1/watch`, { headers: bearer(token) })
    if (!response.ok) throw new Error(`a watch was answered with ${response.status}`)
    const watch = { chunks: [] as string[], isClosed: false }
    const sink = new WritableStream<string>({ write: text => void watch.chunks.push(text) })
    const close = () => {
      watch.isClosed = true
    }
    response.body?.pipeThrough(new TextDecoderStream()).pipeTo(sink).then(close, close)
    return watch
  }

  async function equipAndLose(name: string) {
    const account = { username: name, email: `${name}@example.com`, password, role: 'manager' }
    const { id } = await ask('POST /api/users', account)
    const update = (set: object) => ask(`PUT /api/users/${id}`, set)
    const session = await signIn(url, { username: name, password })
    const shared = { resource_type: 'region', resource_id: region_id }
    const { share_token: link } = await ask('POST /ipam/shares', shared, session)
    const team =
      name.endsWith('-team') && (await ask('POST /api/v1/teams', { name, users: [name] }))
    const isMember = team || name === 'withdrawn-grant'
    const terms = { [team ? 'team' : 'user']: name, scope: { cidr: CIDR }, level: 'manage' }
    const grant = isMember && (await ask('POST /api/v1/grants', terms))
    if (isMember) await update({ role: 'member' })
    const login = await logIn(name)
    const { token } = await ask('POST /api/v1/tokens', {}, session)
    const narrowing = { scopes: [{ cidr: CIDR }], level: 'view' }
    const { token: firewall } = await ask('POST /api/v1/tokens', narrowing, session)
    const hook = await ask('POST /api/v1/webhooks', { url: `${receiver.url}/${name}` }, login)
    const watches = await Promise.all([session, login, token].map(openWatch))
    const losses: Record<string, () => Promise<unknown>> = {
      deletion: () => ask(`DELETE /api/users/${id}`),
      deactivation: () => update({ is_active: false }),
      reactivation: async () => {
        await update({ is_active: false })
        await until('the watches close', async () => watches.every(({ isClosed }) => isClosed))
        await update({ is_active: true })
      },
      lockout: async () => {
        const body = { username: name, password: 'a guess' }
        for (let n = 0; n < LOCK_AFTER; n++)
          await call(url, '/api/auth/login', { method: 'POST', body })
      },
      'password-reset': () => update({ password: newPassword }),
      'password-change': () =>
        ask('PUT /api/auth/password', { old_password: password, new_password: newPassword }, login),
      'role-user': () => update({ role: 'user' }),
      'role-member': () => update({ role: 'member' }),
      'leaving-team': () => ask(`PATCH /api/v1/teams/${name}`, { users: [] }),
      'withdrawn-grant': () => ask(`DELETE /api/v1/grants/${grant.id}`),
    }
    await losses[name]?.()
    return { name, session, login, token, firewall, link, hook, watches }
  }

  async function tryToken(token: string | null): Promise<Result> {
    if (token === null) return 'ends'
    const read = await send(token, 'GET /api/v1/networks')
    const written = await send(token, 'POST /api/v1/allocations', { network_id })
    if (written.status === 201) return 'works'
    if (read.status === 401) return 'ends'
    return JSON.stringify(read.body).includes(CIDR) ? 'reads' : 'blind'
  }

  function tryWatch(watch: Awaited<ReturnType<typeof openWatch>>): Promise<Result> {
    return until('the watch delivers or closes', async () => {
      if (watch.chunks.join('').includes('later-host')) return 'works'
      return watch.isClosed && 'ends'
    })
  }

  const isSent = (name: string): boolean =>
    receiver.received.some(({ path, body }) => path === `/${name}` && body.includes('later-host'))

  async function tryWebhook(name: string, id: string): Promise<Result> {
    const { body } = await send(admin, `GET /api/v1/webhooks/${id}`)
    if ((body as Json).is_active) await until(`${name} is sent the event`, async () => isSent(name))
    return isSent(name) ? 'works' : 'ends'
  }

  async function tryUrl(path: string, content: string, headers = {}): Promise<Result> {
    const response = await fetch(`${url}${path}`, { headers })
    if (!response.ok) return 'ends'
    return (await response.text()).includes(content) ? 'works' : 'blind'
  }

  const people = []
  for (const [name = ''] of rows) people.push(await equipAndLose(name))
  const { ip } = await allocate('later-host')
  await until('the event is sent', async () => isSent('nothing'))

  for (const [at, person] of people.entries()) {
    const { name, session, login, token, firewall, link, hook, watches } = person
    const basic = { authorization: `Basic ${btoa(`firewall:${firewall}`)}` }
    const results = [
      await tryToken(await signIn(url, { username: name, password }).catch(() => null)),
      await tryToken(session),
      await tryToken(login),
      await tryToken(token),
      ...(await Promise.all(watches.map(tryWatch))),
      await tryWebhook(name, hook.id),
      await tryUrl(`/ipam/shares/${link}`, 'Pune'),
      await tryUrl('/api/v1/export?format=list&empty=comment', ip, basic),
    ]
    for (const [column, credential] of columns.entries()) {
      const expected = rows[at]?.[column + 1]
      t.equal(results[column], expected, `${name}, ${credential}: ${expected}`)
    }
  }
})
