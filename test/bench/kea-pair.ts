// Two Kea servers in hot standby, with lease files and several threads, to measure DHCP against.
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Running } from '../dhcp/host.js'
import type { Lab } from '../dhcp/lab.js'
import { until } from '../system/until.js'

type Scope = { readonly cidr: string; readonly first: string; readonly last: string }

const PRIMARY = '10.1.0.21'
const PEERS = [
  { role: 'primary', address: PRIMARY },
  { role: 'standby', address: '10.1.0.22' },
]

/** They end with the lab. @returns the primary's address */
export async function startKeaPair(
  lab: Lab,
  scope: Scope,
): Promise<{ address: string; pids: number[] }> {
  const servers: Running[] = []
  for (const { role, address } of PEERS) {
    const host = await lab.addHost('a', `${address}/24`)
    await host.ip('route add default via 10.1.0.1')
    const file = join(lab.directory, `${role}.json`)
    writeFileSync(file, JSON.stringify({ Dhcp4: configure(role, scope, lab.directory) }))
    const places = [`KEA_PIDFILE_DIR=${lab.directory}`, 'KEA_LOCKFILE_DIR=none']
    servers.push(host.start(['env', ...places, 'kea-dhcp4', '-c', file]))
  }
  await until('Kea is in hot standby', async () => {
    for (const { child, output } of servers) if (child.exitCode !== null) throw new Error(output())
    return servers.every(server => server.output().includes('to HOT-STANDBY'))
  })
  return { address: PRIMARY, pids: servers.map(server => server.child.pid as number) }
}

function configure(name: string, { cidr, first, last }: Scope, directory: string): object {
  const folders = readdirSync('/usr/lib').map(folder => `/usr/lib/${folder}/kea/hooks`)
  const hooks = folders.find(folder => existsSync(folder)) ?? '/usr/lib/kea/hooks'
  const threads = { 'enable-multi-threading': true }
  const pair = {
    'this-server-name': name,
    mode: 'hot-standby',
    'heartbeat-delay': 1000,
    'multi-threading': { ...threads, 'http-dedicated-listener': true },
    peers: PEERS.map(({ role, address }) => ({ name: role, role, url: `http://${address}:8000/` })),
  }
  const logger = (name: string, severity: string) => ({
    name,
    severity,
    output_options: [{ output: 'stdout' }],
  })
  return {
    'interfaces-config': { interfaces: ['e0'], 'dhcp-socket-type': 'udp' },
    'lease-database': { type: 'memfile', name: join(directory, `${name}.csv`) },
    // With the default queue of 64 packets, it drops bursts that it could serve.
    'multi-threading': { ...threads, 'packet-queue-size': 4096 },
    'hooks-libraries': [
      { library: `${hooks}/libdhcp_lease_cmds.so` },
      { library: `${hooks}/libdhcp_ha.so`, parameters: { 'high-availability': [pair] } },
    ],
    'parked-packet-limit': 4096,
    subnet4: [{ id: 1, subnet: cidr, pools: [{ pool: `${first}-${last}` }] }],
    // It would log each lease.
    loggers: [logger('kea-dhcp4', 'ERROR'), logger('kea-dhcp4.ha-hooks', 'INFO')],
  }
}
