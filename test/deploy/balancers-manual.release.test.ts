// Runs docs/operate/load-balancer.md as written, after `init` and `join`: with host names, and TLS on both sides.
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { Running } from '../dhcp/host.js'
import { needsLab } from '../dhcp/lab.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { bashBlocks } from '../system/doc-code-blocks.js'
import { until } from '../system/until.js'
import { type Balancer, balancers } from './load-balancers.js'
import { APART, type Machine, type NamedMachines, openNamedMachines } from './named-machines.js'

const NODES = { node1: '192.0.2.11', node2: '192.0.2.12', node3: '192.0.2.13' }
const { node1, node2, node3 } = NODES
const FRONT = '192.0.2.2'
const STRANGER = '192.0.2.3'
const MOVED = '192.0.2.23'
const PASSWORD = 'only for this test 1'

const SHORT_TIMERS = [
  ...['valid', 'nx', 'other', 'refused', 'timeout'].map(status => `hold ${status} 100ms`),
  ...['resolve', 'retry'].map(event => `timeout ${event} 50ms`),
].join('\n')
/** Two are sent every 50 ms, so these take far longer than any of the timers. */
const QUERIES = 60

/** Leads from the new address to node 3, and holds each TLS handshake up for 120 ms. */
const SLOW_WAY = `net.createServer(outer => setTimeout(() => {
  stream.pipeline(outer, net.connect(8080, "${node3}"), outer, () => {})
}, 120, outer.on("error", () => {}))).listen(8080)`

/** Keeps the manual's commands from the real machine's files, and stands in for systemd. */
const SERVICES = {
  haproxy: `for path in /etc/haproxy /etc/default; do mount -t tmpfs none $path; done
    restart() {
      (set -a; . /etc/default/haproxy; exec haproxy -db -f /etc/haproxy/haproxy.cfg) &
      until ss -ltn | grep -q ':443 '; do kill -0 $!; sleep 0.05; done
    }`,
  nginx: `for path in /etc/nginx /var/lib/nginx; do mount -t tmpfs none $path; done
    mkdir /etc/nginx/conf.d
    echo 'pid /etc/nginx/pid; error_log stderr; events {} http { access_log off; include conf.d/*; }' > /etc/nginx/nginx.conf
    restart() { nginx -e stderr; }`,
}

const skip =
  needsLab(...balancers, 'dnsmasq', 'openssl', 'curl', 'ss').skip ||
  (spawnSync('unshare', [...APART, 'true']).status !== 0 && 'no mount namespace can be made')

const blockWith = (page: string, text: string): string =>
  bashBlocks(`docs/operate/${page}`).find(block => block.includes(text)) ?? 'false'

t.test('the balancers of the manual, after init and join', { skip }, async t => {
  const machines = await openNamedMachines(t)
  const { nodeDirectory, token } = await formCluster(machines)
  // It knows node 1 only from /etc/hosts, and the others only from DNS.
  const front = await machines.add(FRONT, { ipam: FRONT, node1 })
  await front.run(blockWith('load-balancer.md', '-CAkey').replaceAll('/etc/ipam', nodeDirectory))
  t.match(await front.run('openssl verify -x509_strict -CAfile ca.pem server.pem'), 'OK')
  copyConfigurations(front)

  const status = `curl -sSf --cacert ca.pem -H 'Authorization: Bearer ${token}' https://ipam.example.com/api/v1/cluster/status`
  const answers = (id: number) =>
    until(`node ${id} answers`, async () => JSON.parse(await front.run(status)).node_id === id)

  await t.test('HAProxy keeps names from /etc/hosts, and follows DNS', async t => {
    await machines.publish({ node2 })
    const { output } = await install(t, front, 'haproxy')
    t.match(output(), /^ready$/m, 'it serves, though nobody knows node 3')
    await until('the timers have run out', () => machines.queryCount('node1') > QUERIES)
    for (const id of [1, 2]) await answers(id)

    await machines.publish({ node2, node3: FRONT })
    await until('node 3 is tried', () => /node3 is DOWN, reason: Layer4/.test(output()))
    const moved = await machines.add(MOVED, {})
    moved.start(`"${process.execPath}" -e '${SLOW_WAY}'`)
    await machines.publish({ node2, node3: MOVED })
    await until('a slow check passes', () => /node3 is UP.*check passed/.test(output()))
    await until('the last resort follows', () =>
      new RegExp(`last3 .* to '?${MOVED}`).test(output()),
    )
    await answers(3)
    t.notMatch(output(), /DOWN for maintenance/)
  })

  await machines.publish({ node2, node3 })
  await t.test('nginx reaches every node', async t => {
    const { output } = await install(t, front, 'nginx')
    t.match(output(), /^ready$/m)
    for (const id of [1, 2, 3]) await answers(id)
  })

  const stranger = await machines.add(STRANGER, { ipam: STRANGER, node1 })
  await stranger.run(blockWith('tls.md', '-CAkey').replaceAll('node1', 'ipam'))
  copyConfigurations(stranger)
  for (const balancer of balancers)
    await t.test(`${balancer} refuses the nodes of another CA`, async t => {
      // HAProxy's 503 takes ten retries, so its log is usually first.
      const refusal = /SSL handshake failure|503 Service Unavailable|SSL certificate verify error/
      const { output } = await install(t, stranger, balancer, refusal)
      t.notMatch(output(), /^ready$/m)
    })
})

/** Runs the lines of docs/operate/cluster.md. @returns what is /etc/ipam for node 1, and a token of admin */
async function formCluster(machines: NamedMachines) {
  const [init, login, invite, ...joins] = blockWith('cluster.md', 'cluster init')
    .replaceAll(/ +#.*/g, '')
    .trim()
    .split('\n')
  const startNode = async (name: keyof typeof NODES, line = ''): Promise<Machine> => {
    const machine = await machines.add(NODES[name], NODES)
    await machine.run(`IPAM_ADMIN_PASSWORD='${PASSWORD}' ${line} --dir ipam`)
    machine.start('ipam serve --config ipam/cluster.yaml > node.log 2>&1')
    const curl = `curl -sSf --cacert ipam/ca.pem https://${name}.example.com:8080/readyz`
    await until(`${name} is ready`, () => machine.run(curl))
    return machine
  }
  const first = await startNode('node1', init)
  const variables = `export IPAM_CONFIG=ipam/cluster.yaml IPAM_PASSWORD='${PASSWORD}'`
  const invitations = (await first.run(`${variables}; ${login}; ${invite}`)).match(/ipamjoin\S+/g)
  for (const [at, name] of (['node2', 'node3'] as const).entries())
    await startNode(name, joins[at]?.replace('TOKEN', invitations?.[at] ?? ''))
  const token = await first.run(`${variables}; ipam token create --user admin 2> /dev/null`)
  return { nodeDirectory: join(first.directory, 'ipam'), token: token.trim() }
}

/** The shipped files, but for the timers of HAProxy's resolver. They end its section, where the last value wins. */
function copyConfigurations({ directory }: Machine): void {
  for (const name of ['haproxy.cfg', 'nginx.conf']) {
    const shipped = readFileSync(join(projectRoot(), 'deploy', name), 'utf8')
    const hurried = shipped.replace(/^resolvers .*\n( .*\n)+/m, `$&${SHORT_TIMERS}\n`)
    writeFileSync(join(directory, name), hurried)
  }
}

/** Runs the manual's commands, and waits for this output. The balancer goes on until the test ends. */
async function install(
  t: Test,
  machine: Machine,
  balancer: Balancer,
  awaited = /all lines have run/,
): Promise<Running> {
  const running = machine.start(`${SERVICES[balancer]}
    systemctl() { if [ $1 = restart ]; then restart; fi; }
    ${blockWith('load-balancer.md', `systemctl restart ${balancer}`)}
    echo; echo 'all lines have run'; sleep infinity`)
  t.teardown(async () => {
    if (!t.passing()) t.comment(running.output())
    await running.stop()
  })
  const isDone = () => awaited.test(running.output())
  await until(`${balancer} is set up`, () => isDone() || running.child.exitCode !== null)
  if (!isDone()) throw new Error(running.output())
  return running
}
