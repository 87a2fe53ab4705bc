// Tests webhooks while leaders are killed, with a receiver that fails every third request and is restarted. Every event
// must end up in the delivery history as delivered, or as failed after three attempts. For a full run: IPAM_WEBHOOKS=20
// IPAM_WEBHOOK_EVENTS=500 IPAM_WEBHOOK_KILLS=10.
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { type ReceivedEvent, WebhookReceiver } from '../support/webhook-receiver.js'
import { type ClusterOfThree, leaderAmong, startCluster } from './cluster-of-three.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const WEBHOOKS = Number(process.env.IPAM_WEBHOOKS ?? 3)
const EVENTS = Number(process.env.IPAM_WEBHOOK_EVENTS ?? 40)
const KILLS = Number(process.env.IPAM_WEBHOOK_KILLS ?? 2)
const HOSTS_PER_REGION = 250
const ADMIN = { username: 'admin', password: 'correct horse battery' }
/** The receiver's downtime. Too short for ten events in a row to fail for good, which would disable the webhooks. */
const DOWN_MS = 300
const DELIVERIES_PAGE = 100

t.setTimeout(600_000 + KILLS * 30_000 + WEBHOOKS * EVENTS * 100)

/** `admin` is the admin's access token. */
type WebhookSetup = ClusterOfThree & { readonly admin: string; readonly receiver: WebhookReceiver }
type DeliveryAttempt = {
  readonly delivery_id: string
  readonly status_code: number | null
  readonly attempt_number: number
}

function withWebhookSettings({ options }: Daemon): Daemon {
  const environment = {
    IPAM_AUTH_CORE: 'required',
    IPAM_ADMIN_PASSWORD: ADMIN.password,
    IPAM_LIMITS_ENABLED: 'false',
    IPAM_WEBHOOKS_RETRY_WAIT: '500ms',
    IPAM_WEBHOOKS_PER_HOUR: '1000000',
  }
  return new Daemon({ ...options, environment: { ...options.environment, ...environment } })
}

async function start(t: Test): Promise<WebhookSetup> {
  const receiver = await new WebhookReceiver().open()
  t.teardown(() => receiver.close())
  receiver.statusOf = nth => (nth % 3 === 1 ? 503 : 200)
  const cluster = await startCluster(t, withWebhookSettings)
  const admin = await until('the admin can sign in', () => signIn(cluster.urls[0] as string, ADMIN))
  return { ...cluster, admin, receiver }
}

/** Retries a POST until `isDone` accepts the status. A killed leader may already have applied an earlier attempt. */
async function createWithRetry(
  { admin, urls }: WebhookSetup,
  path: string,
  body: object,
  isDone: (status: number) => boolean = status => status === 201,
): Promise<Record<string, string>> {
  let attempt = 0
  return until(`POST ${path} succeeds`, async () => {
    const url = urls[attempt++ % urls.length] as string
    const answer = await callAs(admin, url, path, { method: 'POST', body })
    return isDone(answer.status) ? (answer.body as Record<string, string>) : null
  })
}

/** @returns the webhooks' ids, by their path on the receiver */
async function registerWebhooks(setup: WebhookSetup): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>()
  for (let at = 1; at <= WEBHOOKS; at += 1) {
    const path = `/hook-${at}`
    const body = { webhook_url: `${setup.receiver.url}${path}`, events: ['host.allocated'] }
    const { webhook_id: id = '', secret_key: secret = '' } = await createWithRetry(
      setup,
      '/ipam/webhooks',
      body,
    )
    setup.receiver.secrets.set(path, secret)
    ids.set(path, id)
  }
  return ids
}

/** Allocates one host at a time, so that the events are in the order of the names. @returns the host names */
async function allocateHosts(setup: WebhookSetup): Promise<readonly string[]> {
  const names: string[] = []
  let region = ''
  for (let at = 0; at < EVENTS; at += 1) {
    if (at % HOSTS_PER_REGION === 0) {
      const body = { country: 'United States', region_name: `Region ${at}` }
      region = (await createWithRetry(setup, '/ipam/regions', body)).region_id ?? ''
    }
    const hostname = `host-${String(at).padStart(6, '0')}`
    // 409: an earlier attempt created the host, and its response was lost.
    const isCreated = (status: number) => status === 201 || status === 409
    await createWithRetry(setup, '/ipam/hosts', { region_id: region, hostname }, isCreated)
    names.push(hostname)
  }
  return names
}

/** Kills the leader at evenly spaced points of the deliveries, and briefly takes the receiver down each time. */
async function killLeaders({ daemons, admin, receiver }: WebhookSetup): Promise<void> {
  for (let round = 1; round <= KILLS; round += 1) {
    const requestsBeforeKill = Math.floor((round * WEBHOOKS * EVENTS) / (KILLS + 1))
    while (receiver.received.length < requestsBeforeKill) await sleep(5)
    const leader = await leaderAmong(daemons, { headers: bearer(admin) })
    await leader.end('SIGKILL')
    await receiver.close()
    await sleep(DOWN_MS)
    await receiver.open()
    leader.start()
    await leader.ready()
  }
}

async function historyOf(
  { admin, urls }: WebhookSetup,
  id: string,
): Promise<readonly DeliveryAttempt[]> {
  const attempts: DeliveryAttempt[] = []
  for (let page = 1; ; page += 1) {
    const path = `/ipam/webhooks/${id}/deliveries?page=${page}&page_size=${DELIVERIES_PAGE}`
    const { status, body } = await callAs(admin, urls[0] as string, path)
    if (status !== 200) throw new Error(`${path} answered ${status}: ${JSON.stringify(body)}`)
    const { deliveries } = body as { readonly deliveries: readonly DeliveryAttempt[] }
    attempts.push(...deliveries)
    if (deliveries.length < DELIVERIES_PAGE) return attempts
  }
}

/** The number of events that were delivered or have used all three attempts. */
function finishedEventCount(attempts: readonly DeliveryAttempt[]): number {
  const ended = attempts.filter(
    ({ status_code: status, attempt_number: number }) =>
      number === 3 || (status !== null && status < 300),
  )
  return new Set(ended.map(({ delivery_id: id }) => id)).size
}

function hostnameOf({ body }: ReceivedEvent): string {
  return (JSON.parse(body) as { readonly data: { readonly hostname: string } }).data.hostname
}

function withoutRepeats(received: readonly ReceivedEvent[]): readonly ReceivedEvent[] {
  const seen = new Set<string>()
  return received.filter(({ deliveryId }) => !seen.has(deliveryId) && seen.add(deliveryId))
}

t.test(`${EVENTS} events to ${WEBHOOKS} webhooks while ${KILLS} leaders are killed`, async t => {
  const setup = await start(t)
  const { receiver } = setup
  const ids = await registerWebhooks(setup)
  const [names] = await Promise.all([allocateHosts(setup), killLeaders(setup)])
  for (const [path, id] of ids) {
    await until('every event is delivered or has failed for good', async () => {
      return finishedEventCount(await historyOf(setup, id)) === EVENTS
    })
    const received = receiver.received.filter(each => each.path === path)
    const firstAttempts = received.filter(({ attempt }) => attempt === 1)
    t.strictSame(
      withoutRepeats(firstAttempts).map(hostnameOf),
      namesWithFirstAttempt(names, firstAttempts),
      'in order',
    )
    for (const { deliveryId, body } of received)
      if (received.some(other => other.deliveryId === deliveryId && other.body !== body))
        t.fail(`${deliveryId} was sent with different bodies`)
    t.equal(
      new Set(received.map(hostnameOf)).size,
      withoutRepeats(received).length,
      'one delivery id per event',
    )
  }
  t.ok(
    receiver.received.every(({ signatureIsGood }) => signatureIsGood),
    'all signatures are valid',
  )
  const duplicates = receiver.received.length - distinctAttempts(receiver.received)
  t.comment(`${receiver.received.length} requests, ${duplicates} of them duplicates`)
  t.ok(
    duplicates <= KILLS * WEBHOOKS * 2,
    'duplicates are limited to what was in flight when a leader died',
  )
})

/** The names whose first attempt reached the receiver; attempts made while it was down did not. */
function namesWithFirstAttempt(
  names: readonly string[],
  firstAttempts: readonly ReceivedEvent[],
): readonly string[] {
  const reached = new Set(firstAttempts.map(hostnameOf))
  return names.filter(name => reached.has(name))
}

function distinctAttempts(received: readonly ReceivedEvent[]): number {
  return new Set(received.map(({ deliveryId, attempt }) => `${deliveryId} ${attempt}`)).size
}
