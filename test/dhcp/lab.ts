// Wires, a router and real nodes, all in network namespaces, so that no packet reaches the machine's own interfaces.
//
//   wire   network        router      nodes
//   a      10.1.0.0/24    10.1.0.1    e0: 10.1.0.11, .12, .13
//   b      10.2.0.0/24    10.2.0.1    e1: 10.2.0.11, .12, .13
//   far    10.3.0.0/24    10.3.0.1    none. The router also has 10.64.0.1/16 here, for many clients
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { needs } from '../dns/dig.js'
import { Daemon, freePorts, ipamProgram } from '../support/processes.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { Host } from './host.js'

export type Wire = 'a' | 'b' | 'far'
/** `url` works from the test's own process; `address` is the node's on wire a. */
export type LabNode = {
  readonly host: Host
  readonly daemon: Daemon
  readonly url: string
  readonly address: string
}
type Environment = { readonly [name: string]: string }

const WIRES: readonly Wire[] = ['a', 'b', 'far']

/** Makes the nodes serve both wires and the router's relays. */
export const SERVING: Environment = {
  IPAM_DHCP_INTERFACES: 'e0,e1',
  IPAM_DHCP_RELAYS: '10.1.0.1/32,10.3.0.1/32,10.64.0.1/32',
}

/** Test options that skip the test unless a lab can be made and the programs are installed. */
export function needsLab(...programs: readonly string[]): { skip: string | false } {
  const probe = '--net ip link add name a type bridge'.split(' ')
  return {
    skip:
      needs('ip', 'nsenter', 'setpriv', ...programs).skip ||
      (spawnSync('unshare', probe).status !== 0 && 'no network namespace can be made'),
  }
}

/** A lab that is closed when the test ends. Its files are kept if the test fails. */
export async function openLab(t: Test): Promise<Lab> {
  const lab = await Lab.open(temporaryDirectory(t))
  t.teardown(() => lab.close())
  return lab
}

export class Lab {
  readonly directory: string
  /** Has a bridge for each wire, named `wire-a` and so on. */
  readonly bridges: Host
  /** Its devices are `e0` on wire a, `e1` on b and `e2` on far. */
  readonly router: Host
  readonly #hosts: Host[]
  readonly #daemons: Daemon[] = []
  /** The nodes that are started cannot tell by which interface a broadcast came, as on a system without IPv6. */
  hidesArrivals = false
  /** Whether the nodes that are started answer DNS. */
  answersDns = true

  private constructor(directory: string, [bridges, router]: readonly [Host, Host]) {
    this.directory = directory
    this.bridges = bridges
    this.router = router
    this.#hosts = [bridges, router]
  }

  static async open(directory: string): Promise<Lab> {
    mkdirSync(directory, { recursive: true })
    const lab = new Lab(directory, [await Host.open(), await Host.open()])
    try {
      for (const [position, wire] of WIRES.entries()) {
        await lab.bridges.ip(`link add name wire-${wire} up type bridge`)
        await lab.plug(lab.router, wire, position, `10.${position + 1}.0.1/24`)
      }
      await lab.router.ip('addr add 10.64.0.1/16 dev e2')
      await lab.router.run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward'])
      return lab
    } catch (error) {
      await lab.close()
      throw error
    }
  }

  /** A machine whose device `e0` is on the wire. @param address such as 10.1.0.5/24 */
  async addHost(wire: Wire, address?: string): Promise<Host> {
    const host = await Host.open()
    this.#hosts.push(host)
    await this.plug(host, wire, 0, address)
    return host
  }

  /** Plugs the host's `e0` into another wire, or with null into none. */
  async move(host: Host, wire: Wire | null): Promise<void> {
    const master = wire === null ? 'nomaster' : `master wire-${wire}`
    await this.bridges.ip(`link set p${host.pid}e0 ${master}`)
  }

  /** Starts a cluster, once for each lab, and resolves when it is ready. Each node answers DNS at `address`. */
  async startNodes(
    environment = SERVING,
    count = 3,
    program = ipamProgram(),
    nodeArgs: readonly string[] = [],
  ): Promise<[LabNode, ...LabNode[]]> {
    const members = (await freePorts(count)).map((port, position) => ({
      id: position + 1,
      port,
      address: `10.1.0.${11 + position}`,
    }))
    const secretFile = join(this.directory, 'secret')
    writeFileSync(secretFile, 'a secret for tests only, long enough')
    const configFile = join(this.directory, 'cluster.yaml')
    const lines = members.map(
      ({ id, port, address }) =>
        `  - { node_id: ${id}, raft_addr: "${address}:5001", api_addr: "127.0.0.1:${port}" }`,
    )
    const head = ['cluster_id: 100', `secret_file: ${secretFile}`, 'nodes:']
    writeFileSync(configFile, [...head, ...lines, ''].join('\n'))

    const nodes: LabNode[] = []
    for (const { id, port, address } of members) {
      const host = await this.addHost('a', `${address}/24`)
      await this.plug(host, 'b', 1, `10.2.0.${10 + id}/24`)
      await host.ip('route add default via 10.1.0.1')
      await host.forward(port)
      if (this.hidesArrivals)
        await host.run(['sh', '-c', 'echo 1 > /proc/sys/net/ipv6/ip_nonlocal_bind'])
      const dataDirectory = join(this.directory, `node-${id}`)
      const daemon = new Daemon({
        url: `http://127.0.0.1:${port}`,
        logFile: `${dataDirectory}.log`,
        args: ['--config', configFile, '--node', String(id), '--data-dir', dataDirectory],
        environment: {
          ...(this.answersDns && { IPAM_DNS_LISTEN: `${address}:53` }),
          ...environment,
        },
        wrapper: host.wrapper,
        program,
        nodeArgs,
      })
      this.#daemons.push(daemon)
      nodes.push({ host, daemon, url: daemon.url, address })
    }
    for (const { daemon } of nodes) daemon.start()
    await Promise.all(nodes.map(({ daemon }) => daemon.ready()))
    return nodes as [LabNode, ...LabNode[]]
  }

  async close(): Promise<void> {
    await Promise.all(this.#daemons.map(daemon => daemon.end('SIGKILL')))
    await Promise.all(this.#hosts.map(host => host.close()))
  }

  async plug(host: Host, wire: Wire, position: number, address?: string): Promise<void> {
    const [device, port] = [`e${position}`, `p${host.pid}e${position}`]
    await this.bridges.ip(
      `link add name ${port} up master wire-${wire} type veth peer name ${device} netns ${host.pid}`,
    )
    const addresses = address === undefined ? [] : [`addr add ${address} dev ${device}`]
    await host.ip(`link set ${device} up`, ...addresses)
  }
}
