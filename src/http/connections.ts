// The open connections of the HTTP server, and what a shutdown needs to know about them.
import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { Gauge } from '@prometheus-io/client'
import type { ServiceClock } from '../service/index.js'

/**
 * During shutdown: how long a new connection has to start its first request. Generous, because clients retry when a
 * reused connection is closed, but not when a new one is.
 */
const FIRST_REQUEST_GRACE_MS = 5000

export class Connections {
  /** When a connection last opened or closed. */
  lastChangeMs = 0
  /** The TCP sockets, and when each was accepted. */
  readonly #accepted = new Map<Socket, number>()
  /** The TLS sockets on top of them, and when each handshake ended. */
  readonly #secured = new Map<Socket, number>()

  constructor(
    readonly clock: Pick<ServiceClock, 'monotonicMs'>,
    readonly gauge: Gauge,
  ) {}

  add(socket: Socket): void {
    this.lastChangeMs = this.clock.monotonicMs()
    this.#accepted.set(socket, this.lastChangeMs)
    this.gauge.set(this.#accepted.size)
    socket.once('close', () => {
      this.lastChangeMs = this.clock.monotonicMs()
      this.#accepted.delete(socket)
      this.gauge.set(this.#accepted.size)
    })
  }

  addSecured(socket: TLSSocket): void {
    this.#secured.set(socket, this.clock.monotonicMs())
    socket.once('close', () => this.#secured.delete(socket))
  }

  /** Whether any connection has output that the kernel has not taken yet. */
  isSending(): boolean {
    for (const sockets of [this.#accepted, this.#secured])
      for (const socket of sockets.keys()) if (socket.writableLength > 0) return true
    return false
  }

  /** Whether any connection has sent nothing yet. */
  hasUnused(): boolean {
    for (const sockets of [this.#accepted, this.#secured])
      for (const socket of sockets.keys()) if (socket.bytesRead === 0) return true
    return false
  }

  /** Ends the connections that have sent nothing in time. */
  destroyUnused(): void {
    const openedByMs = this.clock.monotonicMs() - FIRST_REQUEST_GRACE_MS
    for (const sockets of [this.#accepted, this.#secured])
      for (const [socket, openedMs] of sockets)
        if (socket.bytesRead === 0 && openedMs <= openedByMs) socket.destroy()
  }

  /** Includes upgraded sockets, which Node's server no longer tracks. */
  destroyAll(): void {
    for (const socket of this.#accepted.keys()) socket.destroy()
  }
}
