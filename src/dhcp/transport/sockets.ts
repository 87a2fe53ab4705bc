// Port 67 on the chosen interfaces. One socket hears all broadcasts,
// and each interface has a socket for its unicasts, whose own broadcasts leave by that interface.
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { endianness, networkInterfaces } from 'node:os'
import { formatIpv4, parseIpv4 } from '../../ledger/index.js'
import { BROADCAST, SERVER_PORT, words } from './message-codec.js'

/** Room for a burst while the node does something else. The system may grant less. */
export const RECEIVE_BUFFER_BYTES = 1 << 21

export type Wire = { readonly name: string; readonly address: number; readonly mask: number }

/** Its message is a sentence for the operator. */
export class CannotServe extends Error {
  /** @param mayPass the interface is missing, down or without an address */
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
  /** All IPv4 addresses of the interfaces that are up, not only those that answer. */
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
    // An address with a label, such as eth0:1, is listed under that.
    const labels = Object.keys(listed).filter(label => deviceOf(label) === deviceOf(name))
    found.addresses.push(...labels.flatMap(ipv4Of).map(({ address }) => address))
    const [first] = ipv4Of(name)
    if (first === undefined) {
      found.problems.push(new CannotServe(name, explainNoAddress(name), true))
      continue
    }
    const wire = { name, address: parseIpv4(first.address), mask: parseIpv4(first.netmask) }
    const twin = found.wires.find(other => isOnWire(other, wire.address))
    if (twin === undefined) found.wires.push(wire)
    else
      found.problems.push(
        new CannotServe(name, `it is in the same network as ${twin.name}. Name only one`),
      )
  }
  return found
}

/** The system's name of the interface. */
export function deviceOf(label: string): string {
  return label.split(':', 1)[0] ?? label
}

export function isOnWire(wire: Wire, address: number): boolean {
  return ((wire.address ^ address) & wire.mask) === 0
}

/** @throws CannotServe */
export async function bind(name: string, address: number): Promise<Socket> {
  const inUse = `another DHCP server, relay or node uses port ${SERVER_PORT}. Stop that first`
  // The system would let both bind, and give the unicasts to one.
  if (address !== BROADCAST && isBound(address)) throw new CannotServe(name, inUse)
  const socket = createSocket({
    type: 'udp4',
    // A server for other interfaces, such as libvirt's, has 0.0.0.0.
    reuseAddr: true,
    recvBufferSize: RECEIVE_BUFFER_BYTES,
    // Every destination is an address already.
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
  return systemTable('udp').includes(`: ${bytes.toString('hex').toUpperCase()}:0043 `)
}

function explainNoAddress(name: string): string {
  const names: string[] = systemTable('dev').match(/\S+(?=:)/g) ?? []
  return names.includes(deviceOf(name)) || names.length === 0
    ? 'it is down, has no carrier, or has no IPv4 address'
    : `there is no such interface. This machine has ${names.join(', ')}`
}

/** Empty where /proc is hidden. */
function systemTable(name: string): string {
  try {
    return readFileSync(`/proc/self/net/${name}`, 'utf8')
  } catch {
    return ''
  }
}
