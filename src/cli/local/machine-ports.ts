// Refuses, for `ipam cluster init` and `join`, a port on which the node could not listen.
import { createSocket } from 'node:dgram'
import { createServer, isIPv6 } from 'node:net'
import { formatHostPort, type HostPort } from '../../config/index.js'
import { CommandError, exitCodes } from '../index.js'
import type { Machine } from './machine.js'

/** `setting` is the flag or option that chooses the port. */
type Listener = { readonly address: HostPort; readonly setting: string }

const DHCP: Listener = { address: { host: '0.0.0.0', port: 67 }, setting: 'dhcp.interfaces' }

/** This command runs as root, so trying the port would say nothing about the service. @throws CommandError */
export function requirePermittedPorts(machine: Machine): void {
  const portMin = machine.service?.portMin ?? 0
  const hasDhcp = ((machine.given['dhcp.interfaces'] ?? []) as readonly string[]).length > 0
  const listeners = [
    ...clusterListeners(machine),
    ...dnsListeners(machine),
    ...(hasDhcp ? [DHCP] : []),
  ]
  const low = listeners.find(({ address: { port } }) => port !== 0 && port < portMin)
  if (low === undefined) return
  throw new CommandError(
    [
      `the service ipam may not listen on port ${low.address.port}, which is below ${portMin}. Change ${low.setting}, or allow the port as follows; then run this again:`,
      '  cd /usr/share/ipam/deploy    # or deploy/ of the tarball or npm',
      '  install -Dm 644 systemd/low-ports.conf /etc/systemd/system/ipam.service.d/low-ports.conf',
      '  systemctl daemon-reload',
    ].join('\n'),
    exitCodes.refused,
  )
}

/** Call it while the node is stopped. @throws CommandError if the node could not listen */
export async function requireFreePorts(machine: Machine): Promise<void> {
  for (const listener of clusterListeners(machine)) {
    const error = await tryTcp(listener.address)
    if (error !== null) throw refusal(listener, error)
  }
  for (const listener of dnsListeners(machine)) {
    const error = (await tryTcp(listener.address)) ?? (await tryUdp(listener.address))
    // The node may be started with a right to port 53 that this command lacks.
    if (error?.code === 'EADDRINUSE') throw refusal(listener, error)
  }
}

function clusterListeners({ listen, peerListen }: Machine): Listener[] {
  return [
    ...listen.map(address => ({ address, setting: '--port' })),
    ...peerListen.map(address => ({ address, setting: '--raft-port' })),
  ]
}

function dnsListeners({ given }: Machine): Listener[] {
  const addresses = (given['dns.listen'] ?? []) as readonly HostPort[]
  return addresses.map(address => ({ address, setting: 'dns.listen' }))
}

function tryTcp(address: HostPort): Promise<NodeJS.ErrnoException | null> {
  return new Promise(resolve => {
    const server = createServer(socket => socket.destroy()).once('error', resolve)
    server.listen(address, () => server.close(() => resolve(null)))
  })
}

function tryUdp({ host, port }: HostPort): Promise<NodeJS.ErrnoException | null> {
  return new Promise(resolve => {
    const socket = createSocket(isIPv6(host) ? 'udp6' : 'udp4')
    socket.once('error', error => socket.close(() => resolve(error)))
    socket.bind(port, host, () => socket.close(() => resolve(null)))
  })
}

function refusal({ address, setting }: Listener, { code }: NodeJS.ErrnoException): CommandError {
  const place = formatHostPort(address)
  return new CommandError(
    code === 'EADDRINUSE'
      ? `${place} is in use by another program. Stop that, or choose another port with ${setting}`
      : `this user cannot listen on ${place} (${code}). Choose another --address or ${setting}`,
    exitCodes.refused,
  )
}
