// `init` and `join` where the defaults do not hold: a company's CA with name constraints, and no sign-in.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client } from '../../src/client/index.js'
import { caLimits, companyAuthority } from '../support/company-authority.js'
import { writeAuthority } from '../support/own-authority.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { ipam, type Machine, machineAt } from './join-machines.js'
import { until } from './until.js'

const home = t.testdir()
const ports = await freePorts(4)
const [first, second] = ['first', 'second'].map(name =>
  machineAt(join(home, name), { port: ports.pop() as number, raftPort: ports.pop() as number }),
) as [Machine, Machine]
t.teardown(() => Promise.all([first, second].map(({ daemon }) => daemon.end('SIGKILL'))))

const authority = await companyAuthority({ intermediate: caLimits.names })
const configFile = join(first.directory, 'cluster.yaml')
mkdirSync(first.directory)
const { cert, key } = writeAuthority(first.directory, authority)
writeFileSync(configFile, `tls: { ca_cert: ${cert}, ca_key: ${key} }`)

function untilOpen({ daemon }: Machine): Promise<unknown> {
  const client = new Client({ servers: [daemon.url], ca: authority.cert })
  return until('it answers without a token', () =>
    client.call({ method: 'GET', path: '/api/v1/networks' }),
  )
}

t.test('init takes only an address that the CA permits', async t => {
  const init = ['cluster', 'init', ...first.flags]
  t.match(await ipam(home, [...init, '--address', 'localhost']), {
    code: 2,
    text: /do not permit localhost\./,
  })
  t.same(readdirSync(first.directory).sort(), ['ca.key', 'ca.pem', 'cluster.yaml'])
  t.match(await ipam(home, init), { code: 0 })
})

t.test('so does join, and the newcomer is as open as the member', async t => {
  writeFileSync(
    configFile,
    readFileSync(configFile, 'utf8').replace('core: required', 'core: open'),
  )
  first.daemon.start()
  await untilOpen(first)
  const login = ['login', '--server', first.daemon.url, '--ca', cert, '--user', 'admin']
  await until('admin is signed in', async () => (await ipam(home, login)).code === 0)
  const stdin = (await ipam(home, ['cluster', 'invite'])).stdout
  const words = ['cluster', 'join', ...second.flags]
  t.match(await ipam(home, [...words, '--address', 'localhost'], { stdin }), {
    code: 1,
    text: /localhost.*name constraints.*--address/,
  })
  t.notOk(existsSync(second.directory))
  t.match(await ipam(home, words, { stdin }), { code: 0, text: /is node 2 .*auth.core: open/s })
  second.daemon.start()
  t.same(await untilOpen(second), [])
})

t.test('neither node has logged a warning', async t => {
  const lines = [first, second].flatMap(({ daemon }) =>
    readFileSync(daemon.options.logFile, 'utf8').split('\n'),
  )
  // A busy machine causes these at any time.
  const ofLoad = /this process stalled|the log disk is not responding/
  t.same(
    lines.filter(line => /"level":"(warn|error)"/.test(line) && !ofLoad.test(line)),
    [],
  )
})
