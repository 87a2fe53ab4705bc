// Tells by which interface a broadcast came, which Node does not. Each interface gets a socket that hears only its own
// broadcasts. These sockets only give hints: one that is missing or deaf costs work, but no client its answer.
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { SERVER_PORT } from './message-codec.js'
import { deviceOf, RECEIVE_BUFFER_BYTES } from './sockets.js'

/** Link-local, and nobody's. */
const NOWHERE = 'fe80::6970:616d:6468:6370'
/** Hints are left over when the socket of all broadcasts drops packets. */
const HINTS_MAX = 8192

/** From the `xid` to the end of the MAC. */
const keyOf = (bytes: Buffer): string => bytes.toString('latin1', 4, 34)

export class Arrivals {
  readonly #hints = new Map<string, string[]>()

  /** @returns the socket, which the caller closes; null if this system cannot tie one to an interface */
  async watch(name: string): Promise<Socket | null> {
    const socket = await bindToDevice(deviceOf(name))
    socket?.on('error', () => {})
    socket?.on('message', bytes => {
      if (this.#hints.size >= HINTS_MAX) this.#hints.clear()
      const key = keyOf(bytes)
      // A client may repeat a packet, and be on several wires.
      this.#hints.set(key, [...(this.#hints.get(key) ?? []).slice(-7), name])
    })
    return socket
  }

  /** Ask once for each broadcast, after all sockets have been read. @returns null if it is not known */
  take(bytes: Buffer): string | null {
    const key = keyOf(bytes)
    const names = this.#hints.get(key)
    if (names?.length === 1) this.#hints.delete(key)
    return names?.shift() ?? null
  }
}

/**
 * Node has no SO_BINDTODEVICE. But Linux ties a socket to the interface of a link-local address before it finds that
 * the address is not there, and an IPv6 socket can hear IPv4.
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
    (await errorOfBind(0, `${NOWHERE}%${device}`)) === 'EADDRNOTAVAIL' &&
    // The proof: without an interface, this is EINVAL.
    (await errorOfBind(0, NOWHERE)) === 'EADDRNOTAVAIL' &&
    (await errorOfBind(SERVER_PORT, '::ffff:255.255.255.255')) === null
  if (isTied) return socket
  socket.close()
  return null
}
