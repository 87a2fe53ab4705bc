// What `ipam cluster init` and `join` make of their flags, and what they refuse before they write anything.
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { type MachineOptions, machineOf } from '../../../src/cli/local/machine.js'
import { chooseAddress } from '../../../src/cli/local/machine-address.js'
import { requireFreePorts, requirePermittedPorts } from '../../../src/cli/local/machine-ports.js'
import { checkConfiguration, writeMemberFiles } from '../../../src/cli/local/member-files.js'
import { isKeptFromLowPorts, parseVariables } from '../../../src/cli/local/service-unit.js'
import { formatHostPort } from '../../../src/config/index.js'
import { projectRoot } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const names: Record<string, string[]> = {
  'node1.example.com': ['10.0.0.1'],
  debian: ['127.0.1.1'],
  elsewhere: ['10.0.0.9'],
}
const choose = (typed: string | undefined, routable = ['10.0.0.1'], behindNat = false) =>
  chooseAddress(typed, { routable, resolve: async name => names[name] ?? [] }, behindNat)

t.test('the address', async t => {
  t.same(await choose(undefined), { host: '10.0.0.1', listenHost: '10.0.0.1' })
  t.match(await choose('Node1.Example.com.'), { listenHost: /^node1.example.com$/ })
  t.same(await choose('debian'), { host: 'debian', listenHost: '0.0.0.0' })
  t.match(await choose('[FD00:0::1]', ['fd00::1']), { host: /^fd00::1$/ })
  t.match(await choose('10.0.0.9', ['10.0.0.1'], true), { host: '10.0.0.9' })
  await t.rejects(choose(undefined, []), /no address .* --address 127.0.0.1/)
  await t.rejects(choose(undefined, ['10.0.0.1', '10.1.0.1']), /10.0.0.1 or --address 10.1.0.1/)
  for (const [typed, error] of [
    ['10.0.0.9', /not an address of this machine.* --address 10.0.0.1/],
    ['elsewhere', /elsewhere \(10.0.0.9\) is not an address/],
    ['typo', /the name typo is not known/],
    ['0.0.0.0', /no other node can connect/],
    ['10.0.0.1:8080', /Ports go in --port/],
    ['https://node1', /takes a host name/],
    ['10.0.0.300', /takes a host name/],
    ['', /takes a host name/],
  ] as const)
    await t.rejects(choose(typed), error, typed)
})

const local = (dir: string, options: MachineOptions = {}, environment = {}) =>
  machineOf({ dir, address: '127.0.0.2', ...options }, environment)

t.test('a node goes on listening where it did, and keeps its port', async t => {
  for (const [listen, expected] of [
    ['127.0.0.1:9000', ['127.0.0.2:9000', '127.0.0.1:9000']],
    ['0.0.0.0:9000', ['0.0.0.0:9000']],
  ] as const) {
    const machine = await local(t.testdir({ 'cluster.yaml': `listen: ["${listen}"]` }))
    t.same([machine.apiAddress, machine.listen.map(formatHostPort)], ['127.0.0.2:9000', expected])
  }
})

t.test('ports that cannot work are refused', async t => {
  const dir = t.testdir()
  await t.rejects(local(dir, { port: '5001' }), /both 5001/)
  await t.rejects(local(dir, { raftPort: '0' }), /--raft-port must be a port/)
  await t.rejects(local(dir, { port: 'http' }), /--port must be a port/)
  const server = createServer()
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  t.teardown(() => server.close())
  const port = String((server.address() as { port: number }).port)
  const machine = await local(dir, { address: '127.0.0.1', port })
  await t.rejects(requireFreePorts(machine), /in use by another program.* --port/)
})

t.test('a DNS port that is in use is refused', async t => {
  const socket = createSocket('udp4')
  await once(socket.bind(0, '127.0.0.1'), 'listening')
  t.teardown(() => socket.close())
  const machine = await local(
    t.testdir(),
    {},
    { IPAM_DNS_LISTEN: `127.0.0.1:${socket.address().port}` },
  )
  await t.rejects(
    requireFreePorts({ ...machine, listen: [], peerListen: [] }),
    /in use .* dns.listen/,
  )
})

t.test('a low port is refused only for a service that may not have it', async t => {
  const dir = t.testdir()
  const service = { environment: {}, origins: {}, owner: { uid: 1, gid: 1 }, portMin: 1024 }
  for (const [options, environment, error] of [
    [{ port: '443' }, {}, /port 443.* --port.*low-ports.conf/s],
    [{ raftPort: '1023' }, {}, /port 1023.* --raft-port/],
    [{}, { IPAM_DNS_LISTEN: '127.0.0.1:53' }, /port 53.* dns.listen/],
    [{}, { IPAM_DHCP_INTERFACES: 'eth0' }, /port 67.* dhcp.interfaces/],
  ] as const) {
    const machine = await local(dir, options, environment)
    t.throws(() => requirePermittedPorts({ ...machine, service }), error)
    requirePermittedPorts({ ...machine, service: { ...service, portMin: 0 } })
    requirePermittedPorts(machine)
  }
  requirePermittedPorts({ ...(await local(dir, { port: '1024' })), service })
})

t.test('a unit is kept from low ports only if that is certain', async t => {
  const right = 'cap_net_bind_service'
  for (const [unit, uid, ambient, bounding, privateUsers, noNewPrivileges, isKept] of [
    ['as shipped', 1, '', '', 'yes', 'yes', true],
    ['with the drop-in', 1, right, right, 'no', 'yes', false],
    ['in a user namespace', 1, right, right, 'yes', 'yes', true],
    ['allowed but not given', 1, '', right, 'no', 'yes', true],
    ['perhaps with setcap', 1, '', right, 'no', 'no', false],
    ['as root', 0, '', right, 'no', 'yes', false],
    ['as root without capabilities', 0, '', '', 'no', 'yes', true],
  ] as const) {
    const shown = [
      `AmbientCapabilities=${ambient}`,
      `CapabilityBoundingSet=${bounding}`,
      `PrivateUsers=${privateUsers}`,
      `NoNewPrivileges=${noNewPrivileges}`,
    ]
    t.equal(isKeptFromLowPorts(shown, uid), isKept, unit)
  }
})

t.test('the configuration in force is checked, and nothing is written', async t => {
  for (const [text, environment, error] of [
    ['log: { level: loud }', {}, /log.level in .*cluster.yaml/],
    ['raft: { election: 60ms }', {}, /four times/],
    ['tls: { peer_cert: /a }', {}, /Remove tls.peer_cert/],
    [
      'node: 1',
      { IPAM_AUTH_CORE: 'open' },
      /IPAM_AUTH_CORE=open in the environment would override/,
    ],
    ['node: 1', { IPAM_NODE: '1' }, /IPAM_NODE=1 .* node: 2/],
  ] as const) {
    const dir = t.testdir({ 'cluster.yaml': text })
    const check = async () => checkConfiguration(await local(dir, {}, environment), { nodeId: 2 })
    await t.rejects(check, error, text)
    t.same(readdirSync(dir), ['cluster.yaml'])
  }
  await checkConfiguration(await local(t.testdir(), {}, { IPAM_NODE: '2' }), { nodeId: 2 })
})

const files = {
  nodeId: 2,
  clusterId: 1,
  options: {},
  secret: 'new secret',
  authority: { cert: 'new cert', key: 'new key' },
}

t.test('secret and key are private, and an older secret is kept', async t => {
  const dir = t.testdir({ 'cluster.secret': 'old secret' })
  await writeMemberFiles(await local(dir), files)
  const modes = ['cluster.secret', 'ca.key', 'ca.pem', 'cluster.yaml'].map(
    name => statSync(join(dir, name)).mode & 0o777,
  )
  t.same(modes, [0o600, 0o600, 0o644, 0o644])
  const kept = readdirSync(dir).find(name => name.startsWith('cluster.secret.before-')) ?? ''
  t.equal(readFileSync(join(dir, kept), 'utf8'), 'old secret')
})

t.test("the package's file no longer speaks of a single node", async t => {
  const shipped = readFileSync(join(projectRoot(), 'deploy/debian/cluster.yaml'), 'utf8')
  const machine = await local(t.testdir({ 'cluster.yaml': shipped }))
  await writeMemberFiles(machine, files)
  const text = readFileSync(machine.configFile, 'utf8')
  t.notMatch(text, /single node|To serve other machines/)
  t.match(text, /^# A member of a cluster.*\nnodes:\n {2}- \{ node_id: 2,/s)
})

t.test('the ca.pem of a configured certificate is left alone', async t => {
  const dir = t.testdir({ 'cluster.yaml': 'http: { tls: { cert: /c } }', 'ca.pem': 'theirs' })
  t.equal(await writeMemberFiles(await local(dir), files), join(dir, 'cluster-ca.pem'))
  t.equal(readFileSync(join(dir, 'ca.pem'), 'utf8'), 'theirs')
  t.notOk(existsSync(join(dir, 'ca.key')))
})

t.test('node.env is read as systemd reads it', async t => {
  t.same(parseVariables('# IPAM_NODE=9\n A = 1 \r\nB="x \\"y\\""\nC=\'z\'\nD=a\\\nb\n;E=1\nF=\n'), [
    ['A', '1'],
    ['B', 'x "y"'],
    ['C', 'z'],
    ['D', 'ab'],
    ['F', ''],
  ])
})
