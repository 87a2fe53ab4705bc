// The command line on bad days, with three real nodes that have the cluster's CA: one dies, then another.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { makeAuthority } from '../../src/lib/index.js'
import { ipam } from '../support/command-line.js'
import { Daemon, freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'

const PASSWORD = 'a password for tests 1A!'

t.setTimeout(180_000)

t.test('commands outlive a node, and the status says what is wrong', async t => {
  t.setTimeout(180_000)
  const directory = temporaryDirectory(t)
  const at = (name: string) => join(directory, name)
  const { cert, key } = await makeAuthority()
  for (const [name, text] of Object.entries({ 'ca.pem': cert, 'ca.key': key, secret: PASSWORD }))
    writeFileSync(at(name), text, { mode: 0o600 })
  const ports = await freePorts(6)
  const nodes = [1, 2, 3].map(id => ({
    node_id: id,
    api_addr: `127.0.0.1:${ports[id - 1]}`,
    raft_addr: `127.0.0.1:${ports[id + 2]}`,
  }))
  const daemons = nodes.map(({ node_id: node, api_addr }) => {
    const tls = { ca_cert: at('ca.pem'), ca_key: at('ca.key') }
    const own = { node, data_dir: at(`data-${node}`), auth: { core: 'required' } }
    writeFileSync(
      at(`${node}.yaml`),
      JSON.stringify({ nodes, tls, secret_file: at('secret'), ...own }),
    )
    return new Daemon({
      args: ['--config', at(`${node}.yaml`)],
      url: `https://${api_addr}`,
      logFile: at(`${node}.log`),
      environment: { IPAM_ADMIN_PASSWORD: PASSWORD },
    })
  })
  const [one, two, three] = daemons as [Daemon, Daemon, Daemon]
  killOnTeardown(t, daemons)
  for (const daemon of daemons) daemon.start()
  const machine = (name: string, more = {}) => {
    mkdirSync(at(name))
    const environment = { XDG_CONFIG_HOME: at(name), IPAM_PASSWORD: PASSWORD, ...more }
    return (line: string) => ipam(line.split(' '), environment)
  }
  const [laptop, member] = [machine('laptop'), machine('member', { IPAM_CONFIG: at('1.yaml') })]
  /** Leaves a profile as a sign-in does while there is one node. */
  const forgetMembers = (name: string) => {
    const file = at(`${name}/ipam/profiles.json`)
    const saved = JSON.parse(readFileSync(file, 'utf8'))
    t.same(saved.profiles.default.members, [one.url, two.url, three.url])
    saved.profiles.default.members = [one.url]
    writeFileSync(file, JSON.stringify(saved))
  }
  const statusWith = (pattern: RegExp) =>
    until(`the status has ${pattern}`, async () => {
      const run = await laptop('cluster status --check')
      return pattern.test(run.out) ? run : null
    })

  await until('admin signs in', async () => (await member('login -u admin')).code === 0)
  t.match(await laptop(`login -u admin --server ${one.url} --ca ${at('ca.pem')}`), { code: 0 })
  const well = await statusWith(
    /3 of 3 voters answer: the cluster tolerates 1 failure\.\nNo backup is known.*\n(Nothing|.*\n- The disk)/,
  )
  // This machine's disk may really be nearly full.
  t.equal(well.code, /The disk of/.test(well.out) ? 1 : 0, well.out)
  forgetMembers('member')
  forgetMembers('laptop')
  t.match(await laptop('network add 10.1.0.0/24'), { code: 0, err: '' })
  const status = JSON.parse((await laptop(`cluster status --json --server ${three.url}`)).out)
  t.has(status, { node_id: 3, can_invite: true }, 'another member gets CA and token')
  t.match(status.members[2].certificate_expires_at, /^\d{4}-/)

  await one.end('SIGKILL')
  t.match(await laptop('allocate -n 10.1.0.0/24 -H a'), { code: 0, out: /10\.1\.0\.1\b/ })
  t.match(await member('allocate -n 10.1.0.0/24'), { code: 0, out: /10\.1\.0\.2\b/ })
  t.match(
    await statusWith(
      /2 of 3 voters answer: the cluster tolerates no further failure\.\nNo backup is known.*\n.*\n- Node/,
    ),
    {
      code: 1,
      out: /\n1 .* silent\n.*Needs attention:\n- Node 1 does not answer/s,
      err: /needs attention: unreachable/,
    },
  )

  t.match(await laptop(`who 10.1.0.2 --server ${three.url}`), { code: 0, err: /^$/ })
  await two.end('SIGKILL')
  const { out } = await statusWith(/no leader.*1 of 3 voters answers: no majority/s)
  t.match(out, /\n1 .* silent\n2 .* silent\n3 .* -\n/)
  const [table, json, users] = await Promise.all([
    laptop('who 10.1.0.1'),
    laptop('who 10.1.0.1 --json'),
    laptop('user list'),
  ])
  t.match(table, { code: 0, out: /allocated as/, err: /^warning: .*may be out of date[^\n]*\n$/ })
  t.match(users, { code: 0, out: /admin/, err: /may be out of date/ }, 'from /api too')
  t.match(json, { code: 1, err: /\(503\)/ }, 'a program never gets old data')

  await three.end('SIGKILL')
  t.match(await laptop('list'), {
    code: 3,
    err: /no server answered.*ipam login --server .*ca\.pem/,
  })
})
