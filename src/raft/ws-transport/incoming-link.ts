// A peer's connection to this node: reads its frames, and closes at the first invalid one.
import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'
import type { NodeId } from '../core/index.js'
import type { TransportHandlers } from '../ports.js'
import { decodeFrame, type FramePart } from './frame-codec.js'
import { readAnnouncement } from './handshake.js'
import type { NodeIdentity } from './identity.js'
import { answersPing, closeGracefully, type LinkContext } from './link-context.js'
import { MalformedFrame } from './message-codec.js'
import { checkSameCluster } from './peer-policy.js'
import type { PeerTraffic } from './peer-traffic.js'

/** `onMessages` receives Raft messages, and `onApplication` all others, such as forwarded commands. */
export type IncomingLinkEvents = {
  readonly onBroken: () => void
  readonly onHeard: () => void
} & Pick<TransportHandlers, 'onMessages' | 'onApplication' | 'onReceiving'>

export class IncomingLink {
  #peer: NodeIdentity
  readonly #self: NodeId
  readonly #socket: WebSocket
  readonly #context: LinkContext
  readonly #events: IncomingLinkEvents
  readonly #traffic: PeerTraffic
  #silentIntervals = 0
  /** Whether a ping has arrived in this interval. None is expected in the first one. */
  #wasPinged = true
  /** Bytes received since a frame or a ping was last completed. */
  #partialBytes = 0
  #receivingReportedMs = Number.NEGATIVE_INFINITY
  #closed = false
  /** False after an invalid frame, since a closing socket may still deliver buffered frames. */
  #reading = true

  constructor(
    accepted: {
      readonly socket: WebSocket
      readonly connection: Socket
      readonly peer: NodeIdentity
      readonly self: NodeId
      readonly traffic: PeerTraffic
    },
    context: LinkContext,
    events: IncomingLinkEvents,
  ) {
    this.#peer = accepted.peer
    this.#self = accepted.self
    this.#socket = accepted.socket
    this.#traffic = accepted.traffic
    this.#context = context
    this.#events = events
    this.#socket.on('message', (data: Buffer, isBinary) => this.#receive(data, isBinary))
    this.#socket.on('ping', () => {
      this.#wasPinged = true
      this.#partialBytes = 0
      this.#onHeard()
    })
    // The first listener runs before the WebSocket has parsed the chunk, and the second one afterwards.
    accepted.connection.prependListener('data', (chunk: Buffer) => {
      this.#partialBytes += chunk.byteLength
    })
    accepted.connection.on('data', () => this.#reportPartialFrame())
    this.#socket.on('close', () => {
      if (!this.#closed) this.#events.onBroken()
      this.#closed = true
    })
  }

  /** Called every `pingMs`. The peer pings at the same rate, so several silent intervals mean the link is dead. */
  onPingInterval(): void {
    // The peer's pings wait behind its data, and 16 MB take a minute at 2 Mbit/s. An unsolicited pong (RFC 6455,
    // section 5.5.3) keeps the peer from closing a link that is merely busy.
    const arePingsDelayed = !this.#wasPinged && this.#silentIntervals === 0
    if (arePingsDelayed) this.#socket.pong()
    this.#wasPinged = false
    this.#silentIntervals += 1
    if (this.#silentIntervals > this.#context.limits.pingsMissedMax) this.#socket.terminate()
  }

  answersPing(): Promise<boolean> {
    return answersPing(this.#socket)
  }

  /** Rechecks the peer against the policy and closes the link if it is refused. Returns whether the link stays open. */
  recheckPeer(): boolean {
    const { policy, refusals } = this.#context
    const peer = this.#peer
    const refusal = checkSameCluster(policy.self(), peer) ?? policy.checkPeer(peer)
    if (refusal === null) return true
    refusals.report({ refusal, by: 'us', direction: 'accepted', peer: `node ${peer.nodeId}` })
    policy.onRefused(peer, refusal, 'us')
    this.#terminate()
    return false
  }

  /** Ignores what is still in the socket, and does not call `onBroken`. */
  async close(): Promise<void> {
    this.#closed = true
    await closeGracefully(this.#socket, this.#context)
  }

  #onHeard(): void {
    this.#silentIntervals = 0
    this.#events.onHeard()
  }

  #reportPartialFrame(): void {
    const { clock, limits } = this.#context
    if (this.#partialBytes < limits.receivingBytesMin || this.#closed || !this.#reading) return
    const nowMs = clock.monotonicMs()
    if (nowMs - this.#receivingReportedMs < limits.receivingMs) return
    this.#receivingReportedMs = nowMs
    this.#traffic.heardMs = nowMs
    this.#onHeard()
    this.#events.onReceiving?.(this.#peer.nodeId)
  }

  #receive(data: Buffer, isBinary: boolean): void {
    if (this.#closed || !this.#reading) return
    const { counters, clock } = this.#context
    this.#partialBytes = 0
    this.#onHeard()
    this.#traffic.heardMs = clock.monotonicMs()
    counters.framesReceived += 1
    counters.frameBytesReceived += data.byteLength
    if (!isBinary) {
      this.#onAnnouncement(data.toString())
      return
    }
    this.#traffic.framesReceived += 1
    this.#traffic.bytesReceived += data.byteLength
    this.#deliver(this.#decode(data))
  }

  #deliver(parts: readonly FramePart[]): void {
    const { counters } = this.#context
    for (const part of parts) {
      if (this.#closed || !this.#reading) return
      if (part.type === 'messages') {
        counters.itemsReceived += part.messages.length
        this.#events.onMessages(this.#peer.nodeId, part.messages)
      } else {
        counters.itemsReceived += 1
        this.#events.onApplication(this.#peer.nodeId, part.frame)
      }
    }
  }

  #decode(data: Buffer): readonly FramePart[] {
    try {
      return decodeFrame(data, { from: this.#peer.nodeId, to: this.#self })
    } catch (error) {
      if (!(error instanceof MalformedFrame)) throw error
      this.#onMalformed(error.message)
      return []
    }
  }

  /** An announcement is a text frame in which the peer updates its identity. */
  #onAnnouncement(text: string): void {
    const { policy, limits } = this.#context
    const isWithinLimit = text.length <= limits.handshakeBytesMax
    const peer = isWithinLimit ? readAnnouncement(text, this.#peer) : null
    if (peer === null) {
      this.#onMalformed('an announcement was not understood')
      return
    }
    this.#peer = peer
    if (this.recheckPeer()) policy.onAccepted(peer)
  }

  #onMalformed(reason: string): void {
    const { counters, log } = this.#context
    counters.framesMalformed += 1
    log.warn({ peer: this.#peer.nodeId, reason }, 'malformed frame, connection closed')
    this.#terminate()
  }

  #terminate(): void {
    this.#reading = false
    this.#socket.terminate()
  }
}
