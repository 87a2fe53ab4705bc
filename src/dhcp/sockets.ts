// Port 67 on the chosen interfaces. Node cannot tell by which interface a broadcast came, so one socket hears them
// all, and each interface has a socket for its unicasts, whose own broadcasts leave by that interface.
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { endianness, networkInterfaces } from 'node:os'
import { formatIpv4, parseIpv4 } from '../ledger/index.js'
import { BROADCAST, SERVER_PORT, words } from './wire.js'

/** Room for a burst while the node does something else. The system may grant less. */
const RECEIVE_BUFFER_BYTES = 1 << 21

export type Wire = { readonly name: string; readonly address: number; readonly mask: number }

/** @throws an error with a sentence for the operator */
export function findWires(names: readonly string[]): Wire[] {
  if (process.platform !== 'linux') throw cannotServe(names.join(', '), 'that needs Linux')
  const wires: Wire[] = []
  for (const name of names) {
    const found = networkInterfaces()[name]?.find(({ family }) => family === 'IPv4')
    if (found === undefined) throw cannotServe(name, explainNoAddress(name))
    const wire = { name, address: parseIpv4(found.address), mask: parseIpv4(found.netmask) }
    const twin = wires.find(other => isOnWire(other, wire.address))
    if (twin) throw cannotServe(name, `it is in the same network as ${twin.name}. Name only one`)
    wires.push(wire)
  }
  return wires
}

export function isOnWire(wire: Wire, address: number): boolean {
  return ((wire.address ^ address) & wire.mask) === 0
}

/** @throws an error with a sentence for the operator */
export async function bind(name: string, address: number): Promise<Socket> {
  const inUse = `another DHCP server, relay or node uses port ${SERVER_PORT}. Stop that first`
  // The system would let both bind, and give the unicasts to one.
  if (address !== BROADCAST && isBound(address)) throw cannotServe(name, inUse)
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
    throw cannotServe(name, reasons[cause.code ?? ''] ?? cause.message, cause)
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
  return names.includes(name) || names.length === 0
    ? 'it is down or has no IPv4 address. Bring it up with a fixed one'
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

function cannotServe(name: string, reason: string, cause?: Error): Error {
  return new Error(`cannot serve DHCP on ${name} (dhcp.interfaces): ${reason}`, { cause })
}
