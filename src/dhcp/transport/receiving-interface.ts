// Determines on which interface a broadcast arrived, which Node.js does not report. Each interface gets an extra socket
// that receives only that interface's broadcasts, and its packets are matched with those of the main broadcast socket.
// The extra sockets are only an optimization. If one cannot be opened or misses a packet, the server falls back on
// `Ports.ofBroadcast`, which at worst handles the packet once for every interface, so the client still gets its reply.
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { SERVER_PORT } from './message-codec.js'
import { deviceOf, RECEIVE_BUFFER_BYTES } from './sockets.js'

/** A link-local address that no interface is expected to have, so that binding to it fails. */
const UNASSIGNED_ADDRESS = 'fe80::6970:616d:6468:6370'
/** An entry is never consumed if the main broadcast socket dropped its packet, so the map is cleared at this size. */
const PACKETS_MAX = 8192

/** Identifies a packet by its header bytes from `xid` to the end of the client's MAC address. */
const keyOf = (bytes: Buffer): string => bytes.toString('latin1', 4, 34)

export class ReceivingInterfaces {
  readonly #interfacesByPacket = new Map<string, string[]>()

  /**
   * Starts to record the broadcasts that arrive on an interface.
   * @returns the socket, which the caller must close, or null if this system cannot bind a socket to an interface
   */
  async watch(name: string): Promise<Socket | null> {
    const socket = await bindToDevice(deviceOf(name))
    socket?.on('error', () => {})
    socket?.on('message', bytes => {
      if (this.#interfacesByPacket.size >= PACKETS_MAX) this.#interfacesByPacket.clear()
      const key = keyOf(bytes)
      // The same key can arrive several times, because a client may retransmit or be attached to several segments.
      this.#interfacesByPacket.set(key, [
        ...(this.#interfacesByPacket.get(key) ?? []).slice(-7),
        name,
      ])
    })
    return socket
  }

  /**
   * Consumes the record of one broadcast. Call it once per packet, after all sockets have been read.
   * @returns the name of the receiving interface, or null if it is unknown
   */
  take(bytes: Buffer): string | null {
    const key = keyOf(bytes)
    const names = this.#interfacesByPacket.get(key)
    if (names?.length === 1) this.#interfacesByPacket.delete(key)
    return names?.shift() ?? null
  }
}

/**
 * Emulates SO_BINDTODEVICE, which Node.js lacks. When a socket is bound to a scoped link-local address, Linux ties it
 * to that interface before it checks that the address exists, and the tie survives the failed bind. The IPv6 socket can
 * then be bound to the IPv4-mapped broadcast address to receive IPv4 broadcasts.
 */
async function bindToDevice(device: string): Promise<Socket | null> {
  const socket = createSocket({
    type: 'udp6',
    reuseAddr: true,
    recvBufferSize: RECEIVE_BUFFER_BYTES,
    lookup: (host, _options, found) => found(null, host, 6),
  })
  const errorOfBind = (port: number, address: string): Promise<string | null> => {
    const listening = once(socket, 'listening')
    socket.bind(port, address)
    return listening.then(
      () => null,
      ({ code }: NodeJS.ErrnoException) => code ?? '',
    )
  }
  const isTied =
    (await errorOfBind(0, `${UNASSIGNED_ADDRESS}%${device}`)) === 'EADDRNOTAVAIL' &&
    // This verifies the tie: on a socket without an interface, an unscoped link-local address fails with EINVAL.
    (await errorOfBind(0, UNASSIGNED_ADDRESS)) === 'EADDRNOTAVAIL' &&
    (await errorOfBind(SERVER_PORT, '::ffff:255.255.255.255')) === null
  if (isTied) return socket
  socket.close()
  return null
}
