// Finds the configured interfaces and binds UDP port 67. One socket receives the broadcasts of all interfaces. Each
// interface also has a socket bound to its own address, which receives its unicasts and sends the replies; a broadcast
// sent from that socket leaves through that interface.
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { endianness, networkInterfaces } from 'node:os'
import { formatIpv4, parseIpv4 } from '../../ledger/index.js'
import { BROADCAST, SERVER_PORT, words } from './message-codec.js'

/** Buffers a burst of packets while the event loop is busy. The kernel may grant a smaller buffer. */
export const RECEIVE_BUFFER_BYTES = 1 << 21

export type Wire = { readonly name: string; readonly address: number; readonly mask: number }

/** DHCP cannot be served on an interface. The message is written for the operator. */
export class CannotServe extends Error {
  /** @param mayPass the problem may be temporary: the interface is missing, is down or has no address */
  constructor(
    readonly interfaceName: string,
    readonly reason: string,
    readonly mayPass = false,
    cause?: unknown,
  ) {
    super(`cannot serve DHCP on ${interfaceName} (dhcp.interfaces): ${reason}`, { cause })
  }
}

export type FoundWires = {
  readonly wires: Wire[]
  /** All IPv4 addresses of the configured interfaces that are up, including those on which DHCP is not served. */
  readonly addresses: string[]
  readonly problems: CannotServe[]
}

export function findWires(names: readonly string[]): FoundWires {
  const found: FoundWires = { wires: [], addresses: [], problems: [] }
  let listed: ReturnType<typeof networkInterfaces>
  try {
    listed = networkInterfaces()
  } catch (cause) {
    const reason = `the interfaces cannot be listed (${(cause as Error).message})`
    return { ...found, problems: names.map(name => new CannotServe(name, reason, true, cause)) }
  }
  const ipv4Of = (label: string) => listed[label]?.filter(({ family }) => family === 'IPv4') ?? []
  for (const name of names) {
    // Node.js lists an address with a label, such as eth0:1, under that label and not under its device.
    const labels = Object.keys(listed).filter(label => deviceOf(label) === deviceOf(name))
    found.addresses.push(...labels.flatMap(ipv4Of).map(({ address }) => address))
    const [first] = ipv4Of(name)
    if (first === undefined) {
      found.problems.push(new CannotServe(name, explainNoAddress(name), true))
      continue
    }
    const wire = { name, address: parseIpv4(first.address), mask: parseIpv4(first.netmask) }
    const sameSubnet = found.wires.find(other => isOnWire(other, wire.address))
    if (sameSubnet === undefined) found.wires.push(wire)
    else
      found.problems.push(
        new CannotServe(name, `it is in the same network as ${sameSubnet.name}. Name only one`),
      )
  }
  return found
}

/** The device name without an address label: `eth0` for `eth0:1`. */
export function deviceOf(label: string): string {
  return label.split(':', 1)[0] ?? label
}

export function isOnWire(wire: Wire, address: number): boolean {
  return ((wire.address ^ address) & wire.mask) === 0
}

/** @throws CannotServe */
export async function bind(name: string, address: number): Promise<Socket> {
  const inUse = `another DHCP server, relay or node uses port ${SERVER_PORT}. Stop that first`
  // With SO_REUSEADDR, the kernel would let both servers bind, but deliver unicasts to only one of them.
  if (address !== BROADCAST && isBound(address)) throw new CannotServe(name, inUse)
  const socket = createSocket({
    type: 'udp4',
    // A DHCP server for other interfaces, such as libvirt's, may already have bound 0.0.0.0:67.
    reuseAddr: true,
    recvBufferSize: RECEIVE_BUFFER_BYTES,
    // Every destination is an IP address, so no name lookup is needed.
    lookup: (host, _options, found) => found(null, host, 4),
  })
  const listening = once(socket, 'listening')
  socket.bind(SERVER_PORT, formatIpv4(address))
  await listening.catch((cause: NodeJS.ErrnoException) => {
    socket.close()
    const reasons: { readonly [code: string]: string } = {
      EADDRINUSE: inUse,
      EACCES: `port ${SERVER_PORT} needs the capability CAP_NET_BIND_SERVICE. Under systemd, install the drop-in low-ports.conf`,
    }
    const reason = reasons[cause.code ?? ''] ?? cause.message
    throw new CannotServe(name, reason, cause.code === 'EADDRNOTAVAIL', cause)
  })
  socket.setBroadcast(true)
  return socket
}

/** Whether a socket has the server's port on exactly this address. */
export function isBound(address: number): boolean {
  const bytes = endianness() === 'LE' ? words([address]).reverse() : words([address])
  return readProcNet('udp').includes(`: ${bytes.toString('hex').toUpperCase()}:0043 `)
}

function explainNoAddress(name: string): string {
  const names: string[] = readProcNet('dev').match(/\S+(?=:)/g) ?? []
  return names.includes(deviceOf(name)) || names.length === 0
    ? 'it is down, has no carrier, or has no IPv4 address'
    : `there is no such interface. This machine has ${names.join(', ')}`
}

/** Reads a table in /proc/self/net. The result is empty if /proc is not accessible. */
function readProcNet(name: string): string {
  try {
    return readFileSync(`/proc/self/net/${name}`, 'utf8')
  } catch {
    return ''
  }
}
