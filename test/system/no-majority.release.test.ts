// Tests the last surviving node of three: its data can still be read and backed up at level=none, with a token if one
// is required.
import { join } from 'node:path'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import { startCluster } from './cluster-of-three.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
const NETWORKS = '/api/v1/networks'

// The option `auth.core` says whether /api/v1 needs a token.
for (const core of ['required', 'open'])
  t.test(`auth.core: ${core}`, async t => {
    const environment = { IPAM_ADMIN_PASSWORD: ADMIN.password, IPAM_AUTH_CORE: core }
    const { directory, daemons } = await startCluster(t, ({ options }) => {
      return new Daemon({ ...options, environment })
    })
    const [survivor, ...others] = daemons as [Daemon, Daemon, Daemon]
    const accessToken = await signIn(survivor.url, ADMIN)
    const created = await callAs(accessToken, survivor.url, '/api/auth/permanent-tokens', {
      method: 'POST',
      body: { description: 'cron' },
    })
    const token = String(Reflect.get(created.body as object, 'token'))
    const body = { cidr: '10.0.0.0/16' }
    t.equal(
      (await callAs(accessToken, survivor.url, NETWORKS, { method: 'POST', body })).status,
      201,
    )
    for (const daemon of others) await daemon.end('SIGKILL')
    await until('the survivor has no leader', async () => {
      const { body } = await callAs(accessToken, survivor.url, '/api/v1/cluster/status')
      return Reflect.get(body as object, 'leader_id') === null
    })

    for (const [who, credential] of [
      ['a login', accessToken],
      ['a permanent token', token],
    ] as const)
      t.match(
        await callAs(credential, survivor.url, `${NETWORKS}?level=none`),
        { status: 200, body: [body] },
        who,
      )
    const anonymous = await call(survivor.url, `${NETWORKS}?level=none`)
    t.equal(anonymous.status, core === 'open' ? 200 : 401)
    const file = join(directory, 'alone.backup')
    const command = ['backup', file, '--level', 'none', '--server', survivor.url, '--token', token]
    t.match(await runIpam(...command), { code: 0, text: /verified/ })
    t.match(await runIpam('check', file), { code: 0, text: /state: OK/ })
  })
