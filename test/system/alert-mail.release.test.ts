// Tests alert mail against a real SMTP server while leaders are killed. Every alert must arrive. A mail may arrive
// twice only if its leader died between the server's reply and recording it. IPAM_MAIL_KILLS sets the number of kills.
import type { Test } from 'tap'
import { deferred } from '../../src/lib/index.js'
import { MailServer } from '../support/mail-server.js'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { type ClusterOfThree, leaderAmong, logOf, startCluster } from './cluster-of-three.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const KILLS = Number(process.env.IPAM_MAIL_KILLS ?? 3)
const SUBNETS_PER_KILL = 12
const ADMIN = { username: 'admin', password: 'correct horse battery' }
const SMTP_PASSWORD = 'staple of horses'
/** Delays of the kill, chosen so that the leader dies before, during and after the mail server's reply. */
const KILL_DELAYS_MS = [0, 12, 4, 30, 1, 80] as const
const REPLY_DELAY_MS_MAX = 8

t.setTimeout(600_000 + KILLS * 30_000)

/** `admin` is the admin's access token. */
type MailSetup = ClusterOfThree & { readonly admin: string; readonly server: MailServer }
type Alert = { readonly id: number; readonly network: string; readonly severity: string }

function withAlertMail({ options }: Daemon): Daemon {
  const environment = {
    IPAM_AUTH_CORE: 'required',
    IPAM_ADMIN_PASSWORD: ADMIN.password,
    IPAM_ALERTS_REVIEW_EVERY: '1s',
    IPAM_ALERTS_SMTP_TLS: 'offered',
    IPAM_LIMITS_ENABLED: 'false',
  }
  return new Daemon({ ...options, environment: { ...options.environment, ...environment } })
}

async function start(t: Test): Promise<MailSetup> {
  const server = await new MailServer({
    allowInsecureAuth: true,
    onAuth: ({ username, password }, _session, done) => {
      if (password === SMTP_PASSWORD) done(null, { user: username ?? '' })
      else done(new Error('wrong password'))
    },
  }).open()
  t.teardown(() => server.close())
  const cluster = await startCluster(t, withAlertMail)
  const url = cluster.urls[0] as string
  const admin = await until('the admin can sign in', () => signIn(url, ADMIN))
  const body = {
    ...{ smtp_host: '127.0.0.1', smtp_port: server.port, alert_email: 'noc@example.com' },
    ...{ smtp_user: 'ipam', smtp_password: SMTP_PASSWORD },
  }
  await write(admin, url, '/api/system/config', { method: 'PUT', body })
  return { ...cluster, admin, server }
}

/** @throws unless the request succeeds */
async function write(
  admin: string,
  url: string,
  path: string,
  request: { readonly method: string; readonly body: object },
): Promise<unknown> {
  const { status, body } = await callAs(admin, url, path, request)
  if (status === 200 || status === 201) return body
  throw new Error(`${url}${path} answered ${status}: ${JSON.stringify(body)}`)
}

/** Creates subnets of six addresses and fills them, which raises one alert each. */
async function fillSubnets({ admin, urls }: MailSetup, round: number): Promise<void> {
  const fill = async (at: number): Promise<void> => {
    const url = urls[at % urls.length] as string
    const network = { method: 'POST', body: { cidr: `10.${round}.${at}.0/29` } }
    const { id } = (await write(admin, url, '/api/v1/networks', network)) as { id: string }
    const addresses = { method: 'POST', body: { network_id: id, count: 6 } }
    await write(admin, url, '/api/v1/allocations', addresses)
  }
  await Promise.all(Array.from({ length: SUBNETS_PER_KILL }, (_, at) => fill(at)))
}

/** Raises alerts and kills the leader partway through mailing them. @returns the Message-ID of its last mail */
async function killLeaderWhileMailing(setup: MailSetup, round: number): Promise<string> {
  const { daemons, admin, server } = setup
  const leader = await leaderAmong(daemons, { headers: bearer(admin) })
  // `server.acceptedMails` lists the mails accepted so far. How many more come before the kill varies by round.
  const killAfterMails = server.acceptedMails.length + 1 + ((round * 5) % (SUBNETS_PER_KILL - 1))
  const killDelayMs = KILL_DELAYS_MS[round % KILL_DELAYS_MS.length] as number
  // Hold back all mail replies until the subnets are filled, so that the kill does not break those requests.
  const filled = deferred<void>()
  let killed = false
  server.judge = async () => {
    await filled.promise
    if (server.acceptedMails.length + 1 >= killAfterMails && !killed) {
      killed = true
      setTimeout(() => leader.signal('SIGKILL'), killDelayMs)
    }
    await pause((round * 3) % REPLY_DELAY_MS_MAX)
    return null
  }
  await fillSubnets(setup, round)
  filled.resolve()
  await leader.exited()
  // Let the mail server finish accepting the mail in progress, although its sender is dead.
  await pause(REPLY_DELAY_MS_MAX + 50)
  const last = server.acceptedMails.at(-1)?.messageId ?? ''
  server.judge = () => null
  leader.start()
  await leader.ready()
  return last
}

async function alertsOf({ admin, urls }: MailSetup): Promise<readonly Alert[]> {
  const path = '/api/reports/alerts?status=all&size=1000'
  const { status, body } = await callAs(admin, urls[0] as string, path)
  if (status !== 200) throw new Error(`alerts: ${status} ${JSON.stringify(body)}`)
  return (body as { readonly data: readonly Alert[] }).data
}

function pause(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms))
}

t.test(`every alert arrives while ${KILLS} leaders are killed`, async t => {
  const setup = await start(t)
  const { server } = setup
  const lastMailsBeforeKill = new Set<string>()
  for (let round = 0; round < KILLS; round++) {
    lastMailsBeforeKill.add(await killLeaderWhileMailing(setup, round))
    const expectedCount = (round + 1) * SUBNETS_PER_KILL
    await until('all mails have arrived', () => alertIds(server).size === expectedCount)
  }
  const alerts = await alertsOf(setup)
  t.equal(alerts.length, KILLS * SUBNETS_PER_KILL, 'an alert for each subnet')
  t.ok(alerts.every(({ severity }) => severity === 'critical'))
  t.strictSame(alertIds(server), new Set(alerts.map(({ id }) => id)), 'a mail for each alert')
  const duplicates = server.acceptedMails
    .map(({ messageId }) => messageId)
    .filter((messageId, at, all) => all.indexOf(messageId) !== at)
  t.ok(duplicates.length <= KILLS, 'at most one duplicate for each killed leader')
  t.strictSame(
    duplicates.filter(messageId => !lastMailsBeforeKill.has(messageId)),
    [],
    'only the last mail of a killed leader is duplicated',
  )
  t.ok(server.acceptedMails.every(({ user }) => user === 'ipam'))
  for (const daemon of setup.daemons) t.notMatch(logOf(daemon), SMTP_PASSWORD)
  t.comment(
    `${KILLS} leaders killed: ${alerts.length} alerts, ${server.acceptedMails.length} mails, ${duplicates.length} duplicates`,
  )
})

/** The ids of the alerts for which a mail has arrived. */
function alertIds({ acceptedMails }: MailServer): ReadonlySet<number> {
  return new Set(
    acceptedMails.map(({ headers }) => Number.parseInt(headers.get('x-ipam-alert') ?? '', 10)),
  )
}
