// One of three nodes is left: what it knows can still be read and saved at level none, with a token where one is needed.
import { join } from 'node:path'
import t from 'tap'
import { Daemon } from '../support/processes.js'
import { startCluster } from './cluster-of-three.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
const NETWORKS = '/api/v1/networks'

for (const core of ['required', 'open'])
  t.test(`auth.core: ${core}`, async t => {
    const environment = { IPAM_ADMIN_PASSWORD: ADMIN.password, IPAM_AUTH_CORE: core }
    const { directory, daemons } = await startCluster(t, ({ options }) => {
      return new Daemon({ ...options, environment })
    })
    const [last, ...others] = daemons as [Daemon, Daemon, Daemon]
    const login = await signIn(last.url, ADMIN)
    const made = await callAs(login, last.url, '/api/auth/permanent-tokens', {
      method: 'POST',
      body: { description: 'cron' },
    })
    const token = String(Reflect.get(made.body as object, 'token'))
    const body = { cidr: '10.0.0.0/16' }
    t.equal((await callAs(login, last.url, NETWORKS, { method: 'POST', body })).status, 201)
    for (const daemon of others) await daemon.end('SIGKILL')
    await until('it knows of no leader', async () => {
      const { body } = await callAs(login, last.url, '/api/v1/cluster/status')
      return Reflect.get(body as object, 'leader_id') === null
    })

    for (const [who, shown] of [
      ['a login', login],
      ['a permanent token', token],
    ] as const)
      t.match(
        await callAs(shown, last.url, `${NETWORKS}?level=none`),
        { status: 200, body: [body] },
        who,
      )
    const nobody = await call(last.url, `${NETWORKS}?level=none`)
    t.equal(nobody.status, core === 'open' ? 200 : 401)
    const file = join(directory, 'alone.backup')
    const command = ['backup', file, '--level', 'none', '--server', last.url, '--token', token]
    t.match(await runIpam(...command), { code: 0, text: /verified/ })
    t.match(await runIpam('check', file), { code: 0, text: /state: sound/ })
  })
