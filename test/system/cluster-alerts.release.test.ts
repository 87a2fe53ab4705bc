// Three nodes and a mail server: a rolling restart sends no mail, a dead node does, and without a majority no DHCP
// scope counts as served.
import { join } from 'node:path'
import { MailServer } from '../support/mail-server.js'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { leaderAmong, startCluster } from './cluster-of-three.js'
import { runIpam } from './run-ipam.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
/** Far longer than a restart takes, also on a busy machine. */
const AFTER_SECONDS = 20

t.setTimeout(600_000)

t.test('what needs attention reaches the mail server', async t => {
  const server = await new MailServer({}).open()
  t.teardown(() => server.close())
  const environment = {
    IPAM_ADMIN_PASSWORD: ADMIN.password,
    IPAM_ALERTS_AFTER: `${AFTER_SECONDS}s`,
  }
  const { daemons, directory } = await startCluster(t, ({ options }) => {
    return new Daemon({ ...options, environment: { ...options.environment, ...environment } })
  })
  const token = await until('the admin can sign in', () => signIn(daemons[0]?.url ?? '', ADMIN))
  const ask = async (node: Daemon, path: string, method = 'GET', body?: object) =>
    (await callAs(token, node.url, path, { method, ...(body && { body }) })).body
  const mail = { smtp_host: '127.0.0.1', smtp_port: server.port, alert_email: 'noc@example.com' }
  await ask(daemons[0] as Daemon, '/api/system/config', 'PUT', mail)

  for (const daemon of daemons) {
    await daemon.end('SIGTERM')
    daemon.start()
    await daemon.ready()
  }
  const victim = await leaderAmong(daemons, { headers: bearer(token) })
  const victimId = daemons.indexOf(victim) + 1
  const [survivor, other] = daemons.filter(daemon => daemon !== victim) as [Daemon, Daemon]
  const ipam = (...args: string[]) => runIpam(...args, '--server', survivor.url, '--token', token)
  const alerts = async (status: string) =>
    (await ask(survivor, `/api/v1/alerts?status=${status}`)) as { kind: string }[]
  const metrics = async () =>
    (await fetch(`${survivor.url}/metrics`, { headers: bearer(token) })).text()

  t.match(await ipam('cluster', 'status', '--check'), { code: 0, text: /No backup is known/ })
  t.match(await ipam('backup', join(directory, 'one.backup')), { code: 0 })
  t.match(await ipam('cluster', 'status'), { text: /Last backup: .*, checked\./ })
  t.match(await metrics(), /^ipam_backup_checked_timestamp_seconds [1-9]/m)
  // No node serves DHCP.
  for (const cidr of ['10.0.1.0/24', '10.0.2.0/24']) {
    const { id } = (await ask(survivor, '/api/v1/networks', 'POST', { cidr })) as { id: string }
    await ask(survivor, `/api/v1/networks/${id}/dhcp`, 'PUT', {})
  }

  await victim.end('SIGKILL')
  await until('both mails have arrived', () => server.acceptedMails.length >= 2)
  victim.start()
  await victim.ready()
  await until('the alert has ended', async () => (await alerts('open')).length === 2)
  t.strictSame(server.acceptedMails.map(({ headers }) => headers.get('subject')).sort(), [
    '[IPAM] Critical: no node serves the DHCP scope 10.0.1.0/24 (+1)',
    `[IPAM] High: Node ${victimId} does not answer`,
  ])
  t.match(await alerts('resolved'), { length: 1, 0: { code: 'unreachable', node_id: victimId } })
  t.match(await metrics(), /^ipam_dhcp_scope_served{network="10.0.1.0\/24"} 0$/m)

  await Promise.all([victim.end('SIGKILL'), other.end('SIGKILL')])
  await until('the scopes say why', async () => {
    const scopes = await ask(survivor, '/api/v1/dhcp/scopes?level=none')
    return JSON.stringify(scopes).includes('"not_served_code":"no-majority"')
  })
})
