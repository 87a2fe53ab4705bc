// Tests the compose file: the real Compose accepts it, and the containers that it asks the engine for form a cluster.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { callAs, signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { type CreateRequest, composeUp } from './compose-engine.js'
import { cannotRunContainers, imageEnvironment, startContainer } from './container.js'

const NODES = ['node1', 'node2', 'node3']
const PASSWORD = 'for tests only'
const skip =
  spawnSync('sh', ['-c', 'command -v docker-compose']).status !== 0 &&
  'docker-compose is not installed'

t.test('without a secret, Compose says where to put one', { skip }, async t => {
  await t.rejects(composeUp(t, ''), /IPAM_SECRET.*deploy\/docker\/\.env/)
})

t.test(
  'the nodes form a cluster, and keep their data in new containers that answer DNS',
  { skip: skip || cannotRunContainers() },
  async t => {
    const variables = `IPAM_SECRET='a secret with "quotes", %s, \\n and $HOME'\nIPAM_ADMIN_PASSWORD=${PASSWORD}\n`
    const started = await composeUp(t, variables)
    t.ok(started.has('ipam-balancer-1'))
    const requests = NODES.map(name => started.get(`ipam-${name}-1`) as CreateRequest)
    for (const [at, { User, HostConfig }] of requests.entries()) {
      t.equal(User, '', 'the user is that of the image')
      t.match(HostConfig, { ReadonlyRootfs: true, CapDrop: ['ALL'] })
      t.same(HostConfig.Binds, [`ipam_${NODES[at]}:/data:rw`], 'the volume keeps its name')
    }

    const { start, url, dig } = await makeMachine(t)
    const first = await start(requests)
    const token = await signIn(url(0), { username: 'admin', password: PASSWORD })
    const post = (at: number, path: string, body: unknown) =>
      callAs(token, url(at), path, { method: 'POST', body })
    t.match(await post(1, '/api/v1/networks', { cidr: '10.0.0.0/24' }), { status: 201 })
    for (const node of first) t.notMatch(node.log(), /others can read/)

    await Promise.all(first.map(node => node.kill()))
    const withDns = await composeUp(t, variables, ['compose.yaml', 'compose.dns.yaml'])
    const published = [{ HostIp: '127.0.53.2', HostPort: '53' }]
    t.same(withDns.get('ipam-node2-1')?.HostConfig.PortBindings, {
      '5300/udp': published,
      '5300/tcp': published,
    })
    await start(NODES.map(name => withDns.get(`ipam-${name}-1`) as CreateRequest))
    t.match(await post(2, '/api/v1/allocations', { network_id: 'net-1' }), {
      status: 201,
      body: { ip: '10.0.0.1' },
    })
    await post(0, '/api/v1/zones', { name: 'lab.example' })
    for (const at of NODES.keys()) t.equal(dig(at, 'lab.example', 'NS'), 'localhost.\n')
  },
)

/** Stands in for the engine. The containers share one network, so each gets a loopback address, and all get free ports. */
async function makeMachine(t: Test) {
  const directory = temporaryDirectory(t)
  const [httpPort, peerPort, dnsPort] = await freePorts(3)
  const addressOf = (at: number) => `127.0.13.${at + 1}`
  const url = (at: number) => `http://${addressOf(at)}:${httpPort}`
  const hosts = join(directory, 'hosts')
  writeFileSync(hosts, NODES.map((name, at) => `${addressOf(at)} ${name}\n`).join(''))

  function run({ Entrypoint, Cmd, Env, HostConfig }: CreateRequest, at: number) {
    const imageVariables = Object.entries(imageEnvironment()).map(pair => pair.join('='))
    const assignments = Env.filter(variable => variable.includes('='))
    const variables = [...imageVariables, ...assignments].map(variable =>
      variable
        .replaceAll('0.0.0.0', addressOf(at))
        .replaceAll(':8080', `:${httpPort}`)
        .replaceAll(':5001', `:${peerPort}`)
        .replace('DNS_PORT=5300', `DNS_PORT=${dnsPort}`)
        .split(/=(.*)/s, 2),
    )
    const volumes = (HostConfig.Binds ?? []).flatMap(bind => {
      const [name = '', path = ''] = bind.split(':')
      mkdirSync(join(directory, name), { recursive: true })
      return ['--bind', join(directory, name), path]
    })
    const inMemory = Object.keys(HostConfig.Tmpfs ?? {}).flatMap(path => ['--tmpfs', path])
    return startContainer(t, {
      command: [...(Entrypoint ?? []), ...(Cmd ?? [])],
      environment: Object.fromEntries(variables),
      mounts: [...volumes, ...inMemory, '--ro-bind', hosts, '/etc/hosts'],
    })
  }

  async function start(requests: readonly CreateRequest[]) {
    const nodes = requests.map(run)
    for (const [at, name] of NODES.entries())
      await until(`${name} is ready`, async () => (await fetch(`${url(at)}/readyz`)).ok)
    return nodes
  }

  const dig = (at: number, ...question: string[]) =>
    String(execFileSync('dig', [`@${addressOf(at)}`, `-p${dnsPort}`, '+short', ...question]))

  return { start, url, dig }
}
