// Webhooks of /api/v1, from a real node to a real receiver on loopback.
import type { Test } from 'tap'
import { Daemon, makeCluster } from '../support/processes.js'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { call } from './http.js'
import { bearer, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
const PATH = '/api/v1/webhooks'

t.setTimeout(600_000)

type Json = ReturnType<typeof JSON.parse>

/** One node whose core API is open, and a receiver. */
class Setup {
  constructor(
    readonly daemon: Daemon,
    readonly receiver: WebhookReceiver,
    readonly admin: string,
  ) {}

  /** @param token null = without signing in @throws unless the request succeeds */
  async ask(request: string, body?: object, token: string | null = this.admin): Promise<Json> {
    const [method = '', path = ''] = request.split(' ')
    const headers = token === null ? {} : bearer(token)
    const answer = await call(this.daemon.url, path, { method, body, headers })
    if (answer.status < 300) return answer.body
    throw new Error(`${request} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
  }

  /** @returns the webhook's path in the API */
  async addWebhook(path: string, filter: object, token?: string | null): Promise<string> {
    const made = await this.ask(`POST ${PATH}`, { url: this.receiver.url + path, ...filter }, token)
    this.receiver.secrets.set(path, made.secret_key)
    return `${PATH}/${made.id}`
  }

  /** What the path has accepted. */
  bodies(path: string): Json[] {
    return this.receiver.received
      .filter(event => event.path === path && event.status === 200)
      .map(({ body }) => JSON.parse(body))
  }

  /** The descriptions of what the path has accepted, once `last` is among them. */
  detailsUpTo(path: string, last: string): Promise<string[]> {
    return until(`${path} has "${last}"`, () => {
      const details = this.bodies(path).map(body => body.details)
      return details.includes(last) && details
    })
  }
}

async function start(t: Test): Promise<Setup> {
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  const environment = {
    IPAM_AUTH_CORE: 'open',
    IPAM_ADMIN_PASSWORD: ADMIN.password,
    IPAM_WEBHOOKS_RETRY_WAIT: '50ms',
    IPAM_ALERTS_REVIEW_EVERY: '1s',
  }
  const daemons = await makeCluster({ directory: temporaryDirectory(t), nodes: 1, environment })
  killOnTeardown(t, daemons)
  const daemon = daemons[0] as Daemon
  daemon.start()
  await daemon.ready()
  const admin = await until('the admin can sign in', () => signIn(daemon.url, ADMIN))
  return new Setup(daemon, receiver, admin)
}

/** The events of /watch from that revision on, up to the one with this description. */
async function watched(url: string, from: number, last: string): Promise<Json[]> {
  const { body } = await fetch(`${url}/api/v1/watch?from=${from}`)
  let text = ''
  for await (const chunk of body ?? []) {
    text += Buffer.from(chunk).toString()
    if (text.includes(last) && text.endsWith('\n\n')) break
  }
  return [...text.matchAll(/^data: (.*"action".*)$/gm)].map(([, json = '']) => JSON.parse(json))
}

t.test('changes arrive signed, filtered, and as /watch shows them', async t => {
  const setup = await start(t)
  const { receiver, daemon } = setup
  await setup.ask('POST /api/v1/vrfs', { name: 'lab' })
  const all = await setup.addWebhook('/all', {})
  await setup.addWebhook('/kind', { actions: ['allocation.*', 'network_deleted'] })
  await setup.addWebhook('/place', { vrf: 'lab', cidr: '10.1.0.0/16' })
  for (const vrf of ['default', 'lab']) {
    const { id } = await setup.ask('POST /api/v1/networks', { cidr: '10.1.0.0/29', vrf })
    await setup.ask('POST /api/v1/allocations', { network_id: id, count: 6, hostname: vrf })
    await setup.ask('POST /api/v1/reservations', { cidr: '10.1.9.0/24', vrf })
    await setup.ask('POST /api/v1/reservations', { cidr: '10.2.9.0/24', vrf })
  }
  await setup.ask('PUT /api/system/config', { smtp_user: 'not for webhooks' })
  await until('the VRF has an alert', async () => {
    return (await setup.ask('GET /api/v1/alerts?vrf=lab')).length === 1
  })
  const { id } = await setup.ask('POST /api/v1/networks', { cidr: '10.1.1.0/24', vrf: 'lab' })
  await setup.ask(`DELETE /api/v1/networks/${id}`)
  const last = 'Deleted network 10.1.1.0/24'
  t.strictSame(await setup.detailsUpTo('/kind', last), [
    'Allocated 10.1.0.1-10.1.0.6 to default',
    'Allocated 10.1.0.1-10.1.0.6 to lab',
    last,
  ])
  t.strictSame(await setup.detailsUpTo('/place', last), [
    'Created network 10.1.0.0/29',
    'Allocated 10.1.0.1-10.1.0.6 to lab',
    'Reserved 10.1.9.0/24 for admin',
    'Created network 10.1.1.0/24',
    last,
  ])
  t.equal((await setup.detailsUpTo('/all', last)).length, 10)
  const bodies = setup.bodies('/all')
  t.strictSame(bodies, await watched(daemon.url, bodies[0].revision, last))

  const deliveries: Json[] = await until('all attempts are recorded', async () => {
    const found = await setup.ask(`GET ${all}/deliveries`)
    return found.length === bodies.length && found
  })
  const sent = receiver.received.filter(({ path }) => path === '/all').reverse()
  t.strictSame(
    deliveries.map(({ delivery_id, revision }) => [delivery_id, revision]),
    sent.map(({ deliveryId, body }) => [deliveryId, JSON.parse(body).revision]),
  )
  const headers = bearer(setup.admin)
  const link = (await call(daemon.url, `${all}/deliveries?limit=6`, { headers })).headers.get(
    'link',
  )
  t.strictSame(await setup.ask(`GET ${link?.slice(1, link.indexOf('>'))}`), deliveries.slice(6))

  t.has(await setup.ask(`POST ${all}/test`), { status_code: 200, error_message: null })
  t.strictSame(Object.keys(setup.bodies('/all').at(-1)), Object.keys(bodies[0]))
  for (const { signatureIsGood, event, body } of receiver.received)
    t.ok(signatureIsGood && event === JSON.parse(body).action, event)
})

t.test('a webhook without an owner is retried, and muted once sign-in is required', async t => {
  const setup = await start(t)
  const { receiver, daemon } = setup
  receiver.statusOf = nth => (nth === 0 ? 503 : 200)
  await setup.addWebhook('/nobody', { actions: ['vrf.*'] }, null)
  await setup.ask('POST /api/v1/vrfs', { name: 'open' }, null)
  await setup.detailsUpTo('/nobody', 'Created VRF open')
  const [first, second] = receiver.received
  t.has(second, { attempt: 2, body: first?.body, deliveryId: first?.deliveryId })

  await daemon.end('SIGTERM')
  const environment = { ...daemon.options.environment, IPAM_AUTH_CORE: 'required' }
  const closed = new Daemon({ ...daemon.options, environment })
  killOnTeardown(t, [closed])
  closed.start()
  await closed.ready()
  await setup.addWebhook('/admin', { actions: ['vrf.*'] })
  for (const name of ['closed', 'still closed']) {
    await setup.ask('POST /api/v1/vrfs', { name })
    await setup.detailsUpTo('/admin', `Created VRF ${name}`)
  }
  t.strictSame(await setup.detailsUpTo('/nobody', 'Created VRF open'), ['Created VRF open'])
  t.equal((await setup.ask(`GET ${PATH}`)).length, 2, 'the admin sees both')
})

t.test('a disabled webhook raises an alert in Slack, and resends what it missed', async t => {
  const setup = await start(t)
  const { receiver } = setup
  const chat = await new WebhookReceiver().open()
  t.teardown(() => chat.close())
  const texts = () => chat.received.map(({ body }) => JSON.parse(body).text)
  const alerts = {
    url: `${chat.url}/T0/secret`,
    format: 'slack',
    actions: ['alert.*', 'ip_allocated'],
  }
  await setup.ask(`POST ${PATH}`, alerts)
  const hook = await setup.addWebhook('/vrfs', {
    actions: ['vrf.*'],
    authorization: 'Bearer abc\n',
  })
  await setup.addWebhook('/alerts', { actions: ['alert_resolved'] })

  receiver.statusOf = () => 500
  const names = Array.from({ length: 12 }, (_, n) => `v${n}`)
  for (const name of names.slice(0, -1)) await setup.ask('POST /api/v1/vrfs', { name })
  await until('the alert arrives', () => texts().length > 0)
  t.match(texts(), [/^Alert \(high\): Stopped, because deliveries kept failing.*: webhook-2\.$/])
  t.equal(chat.received[0]?.path, '/T0/secret')
  t.has(await setup.ask(`GET ${hook}`), { is_active: false, disabled_by_failures: true })
  await setup.ask('POST /api/v1/vrfs', { name: names.at(-1) })

  receiver.statusOf = () => 200
  await setup.ask(`PATCH ${hook}`, { is_active: true, resend_missed: true })
  const created = names.map(name => `Created VRF ${name}`)
  t.strictSame(await setup.detailsUpTo('/vrfs', 'Created VRF v11'), created)
  const sent = receiver.received.filter(({ path }) => path === '/vrfs')
  t.ok(sent.every(({ authorization }) => authorization === 'Bearer abc'))
  const resolved = await until('the alert is resolved', () => setup.bodies('/alerts')[0] ?? false)
  t.strictSame([resolved.after], await setup.ask('GET /api/v1/alerts?status=resolved'))

  const { id } = await setup.ask('POST /api/v1/networks', { cidr: '10.1.0.0/24' })
  await setup.ask('POST /api/v1/allocations', { network_id: id, hostname: 'web-1' })
  await until('the allocation arrives', () => texts().length === 3)
  t.match(texts()[1], /^Resolved: /)
  t.equal(texts()[2], 'Allocated 10.1.0.1 to web-1 (by admin)')
})
