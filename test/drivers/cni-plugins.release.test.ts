// Tests the CNI plugin under the real `bridge` and `macvlan`. The host, with its node, and each container are network
// namespaces of this test.
import { type ChildProcess, execFile, execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { addressesOf, cniProgram, runCni } from './run-cni.js'

const PLUGINS = '/usr/lib/cni'
const SERVER = 'http://127.0.0.1:8080'
const env = { PATH: process.env.PATH, IPAM_SERVER: SERVER }
const skip =
  (!existsSync(join(PLUGINS, 'macvlan')) && 'the CNI plugins are not installed') ||
  (spawnSync('unshare', ['--net', 'ip', 'link']).status !== 0 && 'no network namespace can be made')

function killOnTeardown(t: Test, child: ChildProcess): void {
  const ended = once(child, 'close')
  t.teardown(() => {
    child.kill('SIGKILL')
    return ended
  })
}

/** With a process that answers on port 80. */
async function makeNamespace(t: Test) {
  const script =
    "net.createServer(peer => peer.end(peer.remoteAddress)).listen(80, () => console.log('up'))"
  const child = spawn('unshare', ['--net', process.execPath, '-e', script], { env })
  killOnTeardown(t, child)
  await once(child.stdout, 'data')
  const path = `/proc/${child.pid}/ns/net`
  const run = async (...command: string[]) =>
    (await promisify(execFile)('nsenter', [`--net=${path}`, ...command], { env })).stdout
  return { path, run }
}

for (const main of [
  { type: 'bridge', bridge: 'cni0' },
  { type: 'macvlan', master: 'wire' },
])
  t.test(`two containers of ${main.type} reach each other`, { skip, timeout: 120_000 }, async t => {
    const directory = temporaryDirectory(t)
    execFileSync(process.execPath, [cniProgram, 'install', directory], { env })
    const host = await makeNamespace(t)
    await host.run(
      'sh',
      '-ec',
      'ip link add wire type veth peer name far; for link in lo wire far; do ip link set $link up; done',
    )
    // Without an address of its own, a bridge takes that of a port, and fails its own CHECK when another port joins.
    await host.run('ip', 'link', 'add', 'cni0', 'address', '02:00:00:00:00:01', 'type', 'bridge')
    const enter = `--net=${host.path}`
    const serve = [process.execPath, ipamProgram(), 'serve', '--data-dir', join(directory, 'data')]
    killOnTeardown(t, spawn('nsenter', [enter, ...serve], { env, stdio: 'ignore' }))
    const ipam = (...args: string[]) => host.run(process.execPath, ipamProgram(), ...args)
    await until('the node serves', () =>
      ipam('network', 'add', '10.66.0.0/24', '--gateway', '10.66.0.1'),
    )
    await ipam('network', 'add', 'fd00:66::/64')

    const networks = [{ cidr: '10.66.0.0/24' }, { cidr: 'fd00:66::/64' }]
    const options = {
      type: 'ipam-cni',
      servers: [SERVER],
      networks,
      routes: [{ dst: '0.0.0.0/0' }],
    }
    const configuration = { cniVersion: '1.0.0', name: 'lan', ...main, ipam: options }
    const containers = { a: await makeNamespace(t), b: await makeNamespace(t) }
    const run = (command: string, id: 'a' | 'b', more = {}) =>
      runCni(
        {
          ...env,
          CNI_COMMAND: command,
          CNI_CONTAINERID: id,
          CNI_NETNS: containers[id].path,
          CNI_PATH: directory,
        },
        { ...configuration, ...more },
        ['nsenter', enter, join(PLUGINS, main.type)],
      )

    const first = await run('ADD', 'a')
    t.same(addressesOf(first), ['10.66.0.2/24', 'fd00:66::1/64'])
    const taken = { runtimeConfig: { ips: ['10.66.0.2/24'] } }
    t.match(await run('ADD', 'b', taken), { exit: 1, output: { code: 11, msg: '10.66.0.2' } })
    t.match(await run('DEL', 'b'), { exit: 0 })
    t.same(addressesOf(await run('ADD', 'b')), ['10.66.0.3/24', 'fd00:66::2/64'])
    t.match(await containers.a.run('ip', 'route'), 'default via 10.66.0.1')
    const connect = "net.connect(80, '10.66.0.3').pipe(process.stdout)"
    t.match(await containers.a.run(process.execPath, '-e', connect), /10\.66\.0\.2$/)

    t.same(await run('CHECK', 'a', { prevResult: first.output }), { exit: 0, output: null })
    await ipam('release', '10.66.0.2')
    t.match(await run('CHECK', 'a', { prevResult: first.output }), { output: { code: 100 } })
    t.match(await ipam('list'), /10\.66\.0\.3/)
    for (const id of ['a', 'b'] as const) t.same(await run('DEL', id), { exit: 0, output: null })
    t.notMatch(await ipam('list'), /10\.66\.0\.[23]|fd00:66::[12]/)
  })
