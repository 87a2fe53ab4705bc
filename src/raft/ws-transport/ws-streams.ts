// Snapshot streams over dedicated WebSockets. Frames arrive whole and in order, or the stream fails.
import type { WebSocket } from 'ws'
import { type Deferred, deferred } from '../../lib/index.js'
import type { NodeId } from '../core/index.js'
import type { Clock, PeerStream, SnapshotStreams } from '../ports.js'
import type { Channel } from './handshake.js'
import type { OnStream } from './ws-transport.js'

const SNAPSHOT_CHANNEL = 'snapshot'
/** Maximum unread frames. A peer that sends more is disconnected. */
const WAITING_FRAMES_MAX = 16

/** How long a closing stream may take to flush. */
const CLOSE_MS = 500

/** The part of WsTransport that streams need. */
export type StreamOpener = {
  onStream: OnStream | null
  openStream(to: NodeId, channel: Channel): Promise<WebSocket>
}

export class WsSnapshotStreams implements SnapshotStreams {
  onStream: SnapshotStreams['onStream'] = (_, stream) => stream.close()
  readonly #opener: StreamOpener
  readonly #clock: Clock

  constructor(opener: StreamOpener, clock: Clock) {
    this.#opener = opener
    this.#clock = clock
    opener.onStream = (peer, channel, socket) => {
      if (channel === SNAPSHOT_CHANNEL) this.onStream(peer.nodeId, new WsStream(socket, clock))
      else socket.terminate()
    }
  }

  async open(to: NodeId): Promise<PeerStream> {
    return new WsStream(await this.#opener.openStream(to, SNAPSHOT_CHANNEL), this.#clock)
  }
}

class WsStream implements PeerStream {
  readonly #socket: WebSocket
  readonly #clock: Clock
  readonly #frames: Uint8Array[] = []
  #reader: Deferred<void> | null = null
  #failure: Error | null = null

  constructor(socket: WebSocket, clock: Clock) {
    this.#socket = socket
    this.#clock = clock
    socket.on('message', (data: Buffer, isBinary: boolean) => this.#onMessage(data, isBinary))
    socket.on('error', error => this.#fail(error))
    socket.on('close', () => this.#fail(new Error('the connection was closed')))
  }

  /** A no-op on a broken stream; `receive` reports the error. */
  send(frame: Uint8Array): void {
    if (this.#failure === null) this.#socket.send(frame)
  }

  async receive(timeoutMs: number): Promise<Uint8Array> {
    if (this.#frames.length === 0 && this.#failure === null) await this.#wait(timeoutMs)
    const frame = this.#frames.shift()
    if (frame !== undefined) return frame
    throw this.#failure ?? new Error('a stream has one reader')
  }

  close(): void {
    this.#fail(new Error('the stream was closed'))
    if (this.#socket.readyState === this.#socket.CLOSED) return
    // Allow time for the last frame to be flushed.
    const cancel = this.#clock.after(CLOSE_MS, () => this.#socket.terminate())
    this.#socket.once('close', cancel)
    this.#socket.close()
  }

  async #wait(timeoutMs: number): Promise<void> {
    const reader = deferred<void>()
    this.#reader = reader
    const cancel = this.#clock.after(timeoutMs, () => {
      this.#fail(new Error(`nothing was received for ${timeoutMs} ms`))
      this.#socket.terminate()
    })
    await reader.promise
    cancel()
  }

  #onMessage(data: Buffer, isBinary: boolean): void {
    if (this.#failure !== null) return
    if (!isBinary || this.#frames.length >= WAITING_FRAMES_MAX) {
      this.#fail(new Error('the peer sent a text frame or too many frames'))
      this.#socket.terminate()
      return
    }
    this.#frames.push(data)
    this.#wake()
  }

  #fail(error: Error): void {
    this.#failure ??= error
    this.#wake()
  }

  #wake(): void {
    this.#reader?.resolve()
    this.#reader = null
  }
}
