// Machines with the manual's host names and ports, as network namespaces on a bridge that has its own name server.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Host, type Running } from '../dhcp/host.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { DEFINE_IPAM } from '../system/pasted-line.js'
import { until } from '../system/until.js'

/** From a name in example.com, such as `node1`, to its address. */
export type Names = { readonly [name: string]: string }

/** Runs bash scripts in its directory. What a script leaves running ends with it. */
export type Machine = {
  readonly directory: string
  start(script: string): Running
  /** @returns its output @throws if a command fails */
  run(script: string): Promise<string>
}

export type NamedMachines = {
  /** @param address in 192.0.2.0/24 @param hosts its /etc/hosts */
  add(address: string, hosts: Names): Promise<Machine>
  /** From then on, DNS knows these names and no others. */
  publish(names: Names): Promise<void>
  /** How often DNS has been asked for this name. */
  queryCount(name: string): number
}

const NAME_SERVER = '192.0.2.1'
export const APART = '--mount --pid --fork --kill-child'.split(' ')

const hostsFile = (names: Names): string =>
  Object.entries(names)
    .map(([name, address]) => `${address} ${name}.example.com\n`)
    .join('')

export async function openNamedMachines(t: Test): Promise<NamedMachines> {
  const root = temporaryDirectory(t)
  const hub = await Host.open()
  t.teardown(() => hub.close())
  // Without a MAC of its own, a bridge changes it as machines are added, and the others lose the name server.
  await hub.ip(
    'link add name lan address 02:00:00:00:00:01 up type bridge',
    `addr add ${NAME_SERVER}/24 dev lan`,
  )
  const [zone, log] = [join(root, 'zone'), join(root, 'dns.log')]
  writeFileSync(zone, '')
  writeFileSync(join(root, 'resolv.conf'), `nameserver ${NAME_SERVER}\n`)
  const dns = hub.start([
    ...'dnsmasq -d -C /dev/null --no-resolv --no-hosts --local=/#/ --log-queries'.split(' '),
    ...[`--addn-hosts=${zone}`, `--log-facility=${log}`],
  ])
  const logged = (text: string) => readFileSync(log, 'utf8').split(text).length - 1
  await until('the name server runs', () => logged(`read ${zone}`) > 0)

  return {
    async add(address, hosts) {
      const host = await Host.open()
      t.teardown(() => host.close())
      await hub.ip(`link add name v${host.pid} up master lan type veth peer e0 netns ${host.pid}`)
      await host.ip(`addr add ${address}/24 dev e0`, 'link set e0 up')
      const directory = join(root, address)
      mkdirSync(directory)
      writeFileSync(join(directory, 'hosts'), hostsFile(hosts))
      const enter = `cd ${directory}; export HOME=$PWD; ${DEFINE_IPAM}
        mount --bind hosts /etc/hosts
        mount --bind ../resolv.conf /etc/resolv.conf`
      // `exit` keeps the shell as first process: one that changes its user would not end with `unshare`.
      const bash = (script: string) => [
        'unshare',
        ...APART,
        'bash',
        '--norc',
        '-ec',
        `${enter}\n${script}\nexit`,
      ]
      return {
        directory,
        start: script => host.start(bash(script)),
        run: script => host.run(bash(script)),
      }
    },
    async publish(names) {
      const before = logged(`read ${zone}`)
      writeFileSync(zone, hostsFile(names))
      dns.child.kill('SIGHUP')
      await until('the name server has the names', () => logged(`read ${zone}`) > before)
    },
    queryCount: name => logged(`] ${name}.example.com from`),
  }
}
