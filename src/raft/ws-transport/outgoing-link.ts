// This node's connection to one peer. It redials until connected, and batches outgoing items into frames.
import type { WebSocket } from 'ws'
import type { Message } from '../core/index.js'
import type { PeerAddress } from '../ports.js'
import { dialPeer } from './dial.js'
import { type DialCause, dialCause } from './dial-failure.js'
import { encodeFrame, type FrameItem } from './frame-codec.js'
import { writeAnnouncement } from './handshake.js'
import type { NodeIdentity } from './identity.js'
import { FRAME_ITEMS_MAX } from './limits.js'
import { answersPing, closeGracefully, type LinkContext } from './link-context.js'
import { LinkMonitor } from './link-monitor.js'
import { encodeMessage } from './message-codec.js'
import type { PeerPolicy } from './peer-policy.js'
import type { PeerTraffic } from './peer-traffic.js'

export const MESSAGES_CHANNEL = 'messages'

export type OutgoingLinkEvents = {
  readonly onOpen: (peer: NodeIdentity) => void
  readonly onBroken: () => void
  /** The peer answered a ping. */
  readonly onAlive: () => void
}

/** Upper bound on an item's encoded size, excluding binary data and a snapshot's member lists. */
const ITEM_OVERHEAD_BYTES = 64
/** The largest MessagePack encoding of a number. */
const NUMBER_BYTES = 9
/** The prefix of a ping's payload that carries the time at which it was sent. */
const TIMED_PING = 'sent '

export class OutgoingLink {
  readonly monitor = new LinkMonitor()
  #target: PeerAddress
  /** Selects the peer address that is in use or will be tried next. */
  #addressIndex = 0
  /** When the peer became unreachable; null if it is connected or no dial has failed yet. */
  #unreachableSinceMs: number | null = null
  #hasWarned = false
  readonly #context: LinkContext
  readonly #events: OutgoingLinkEvents
  readonly #traffic: PeerTraffic
  #socket: WebSocket | null = null
  #openedMs = 0
  #cancelDial: (() => void) | null = null
  #cancelRetry: (() => void) | null = null
  #attempts = 0
  #closed = false
  #items: FrameItem[] = []
  #itemBytes = 0
  #pingsMissed = 0

  constructor(
    peer: { readonly address: PeerAddress; readonly traffic: PeerTraffic },
    context: LinkContext,
    events: OutgoingLinkEvents,
  ) {
    this.#target = peer.address
    this.#traffic = peer.traffic
    this.#context = context
    this.#events = events
  }

  /** The address currently connected to or being tried. */
  get address(): { readonly nodeId: number; readonly raftAddress: string } {
    const addresses = this.#addresses
    const raftAddress = addresses[this.#addressIndex % addresses.length] as string
    return { nodeId: this.#target.nodeId, raftAddress }
  }

  get #addresses(): readonly string[] {
    const { raftAddress, otherAddresses = [] } = this.#target
    return [raftAddress, ...otherAddresses]
  }

  /** Updates the peer's addresses. Returns false if the link must be replaced instead. */
  retarget(target: PeerAddress): boolean {
    const { raftAddress } = this.address
    const previous = this.#target
    this.#target = target
    const index = this.#addresses.indexOf(raftAddress)
    if (previous.raftAddress !== target.raftAddress && (index < 0 || !this.isOpen)) return false
    if (index < 0 && this.isOpen) return false
    this.#addressIndex = Math.max(0, index)
    return true
  }

  get isOpen(): boolean {
    return this.#socket !== null
  }

  /** Dials immediately, skipping any backoff, unless already connected or dialing. */
  dial(): void {
    if (this.#closed || this.#socket !== null || this.#cancelDial !== null) return
    this.#cancelRetry?.()
    this.#cancelRetry = null
    const { limits } = this.#context
    const target = {
      ...this.address,
      channel: MESSAGES_CHANNEL,
      frameBytesMax: limits.handshakeBytesMax,
    }
    const onFailed = (reason: string, cause: DialCause): void => {
      // Only failures at the primary address are recorded, so that those of the fallback addresses do not hide them.
      if (target.raftAddress === this.recordedAddress)
        this.monitor.onDialFailed({ ...cause, address: target.raftAddress })
      this.#retry(reason)
    }
    try {
      this.#cancelDial = dialPeer(this.#context, target, {
        onOpen: (socket, peer) => this.#open(socket, peer),
        onFailed,
      })
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      onFailed(reason, dialCause('other', reason))
    }
  }

  sendMessages(messages: readonly Message[]): void {
    for (const message of messages) {
      const wire = this.#socket === null ? null : encodeMessage(message)
      this.#add(wire, wire === null ? 0 : wireBytes(wire))
    }
    // Flush now, since the caller's next step may take a while.
    this.#flush()
  }

  /** Sends bytes from the layer above Raft. They travel as one item of a frame. */
  sendApplication(frame: Uint8Array): void {
    this.#add(this.#socket === null ? null : frame, frame.byteLength + ITEM_OVERHEAD_BYTES)
  }

  /** Tells the peer this node's current identity. */
  announce(identity: NodeIdentity): void {
    this.#flush()
    this.#socket?.send(writeAnnouncement(identity))
  }

  /** Pings the peer; `onAlive` fires if it responds. */
  probe(): void {
    // A pong echoes the payload (RFC 6455, 5.5.3), so peers of every release can be timed.
    this.#socket?.ping(`${TIMED_PING}${this.#context.clock.monotonicMs()}`)
  }

  async answersPing(): Promise<boolean> {
    return this.#socket !== null && answersPing(this.#socket)
  }

  /** Gives up the connection, and dials again. */
  reconnect(): void {
    const socket = this.#socket
    socket?.terminate()
    if (socket !== null) this.#onClose(socket)
  }

  /** The address at which the peer is expected. The others are only tried if nobody answers there. */
  get recordedAddress(): string {
    return this.#target.raftAddress
  }

  /** Called every `pingMs`. Counts missed pings rather than time, so that a local stall is not blamed on the peer. */
  onPingInterval(): void {
    this.monitor.onPingInterval()
    if (this.#socket === null) return
    this.#pingsMissed += 1
    if (this.#pingsMissed > this.#context.limits.pingsMissedMax) this.#socket.terminate()
    else this.probe()
  }

  /** Flushes and closes permanently. No further events are emitted. */
  async close(): Promise<void> {
    this.#flush()
    this.#closed = true
    this.#cancelRetry?.()
    this.#cancelDial?.()
    this.#cancelDial = null
    const socket = this.#socket
    this.#socket = null
    if (socket !== null) await closeGracefully(socket, this.#context)
  }

  #open(socket: WebSocket, peer: NodeIdentity): void {
    const { clock, counters } = this.#context
    this.#cancelDial = null
    this.#socket = socket
    this.#openedMs = clock.monotonicMs()
    this.#unreachableSinceMs = null
    this.#hasWarned = false
    this.#pingsMissed = 0
    counters.linksOpened += 1
    socket.on('close', () => this.#onClose(socket))
    this.monitor.onHeard('outgoing')
    socket.on('pong', (payload: Buffer) => {
      this.#recordPong(payload.toString())
      this.#pingsMissed = 0
      this.#traffic.heardMs = clock.monotonicMs()
      if (this.#socket === socket) this.#events.onAlive()
    })
    // Frames travel only from dialer to acceptor.
    socket.on('message', () => {
      counters.framesMalformed += 1
      socket.terminate()
    })
    // Our identity may have changed during the handshake.
    this.announce(this.#context.policy.self())
    this.probe()
    this.#events.onOpen(peer)
  }

  #recordPong(payload: string): void {
    this.monitor.onHeard('outgoing')
    if (!payload.startsWith(TIMED_PING)) return
    const elapsedMs = this.#context.clock.monotonicMs() - Number(payload.slice(TIMED_PING.length))
    if (elapsedMs >= 0) this.monitor.onRoundTrip(elapsedMs)
  }

  #onClose(socket: WebSocket): void {
    if (this.#socket !== socket) return
    const { clock, counters, limits } = this.#context
    this.#socket = null
    counters.itemsDropped += this.#items.length
    counters.linksBroken += 1
    this.#items = []
    this.#itemBytes = 0
    if (clock.monotonicMs() - this.#openedMs >= limits.backoffResetMs) this.#attempts = 0
    this.#events.onBroken()
    this.#retry('the link broke')
  }

  #retry(reason: string): void {
    this.#cancelDial = null
    if (this.#closed || this.#cancelRetry !== null) return
    const { limits, clock, random, log } = this.#context
    const ceilingMs = Math.min(limits.backoffMaxMs, limits.backoffMinMs * 2 ** this.#attempts)
    // Add jitter, so that two disconnected nodes do not redial in lockstep.
    const retryMs = Math.max(limits.backoffMinMs, (ceilingMs / 2) * (1 + random()))
    this.#attempts += 1
    log.debug({ peer: this.address, reason, retryMs }, 'peer unreachable')
    if (this.#target.isAwaited !== true) this.#warnIfUnreachable(reason)
    this.#addressIndex += 1
    this.#cancelRetry = clock.after(retryMs, () => {
      this.#cancelRetry = null
      this.dial()
    })
  }

  #warnIfUnreachable(reason: string): void {
    const { limits, clock, log } = this.#context
    const nowMs = clock.monotonicMs()
    this.#unreachableSinceMs ??= nowMs
    if (this.#hasWarned || nowMs - this.#unreachableSinceMs < limits.unreachableMs) return
    this.#hasWarned = true
    const peer = this.#target.nodeId
    log.warn({ peer, addresses: this.#addresses, reason }, 'peer cannot be reached')
  }

  #add(item: FrameItem | null, bytes: number): void {
    const { limits, counters, log } = this.#context
    if (item === null || bytes > limits.frameBytesMax - ITEM_OVERHEAD_BYTES) {
      counters.itemsDropped += 1
      if (item !== null)
        log.error({ peer: this.address.nodeId, bytes }, 'dropped a message too large for a frame')
      return
    }
    if (this.#itemBytes + bytes > limits.frameBytesMax - ITEM_OVERHEAD_BYTES) this.#flush()
    // Application frames can wait for a microtask, and share a frame with any Raft messages sent by then.
    if (this.#items.length === 0) queueMicrotask(() => this.#flush())
    this.#items.push(item)
    this.#itemBytes += bytes
    if (this.#itemBytes >= limits.frameBytesTarget || this.#items.length >= FRAME_ITEMS_MAX)
      this.#flush()
  }

  #flush(): void {
    const items = this.#items
    if (items.length === 0 || this.#socket === null) return
    const { counters, limits } = this.#context
    this.#items = []
    const bytes = this.#itemBytes
    this.#itemBytes = 0
    if (this.#socket.bufferedAmount + bytes > limits.queueBytesMax) {
      counters.itemsDropped += items.length
      return
    }
    const frame = encodeFrame(items)
    this.#socket.send(frame)
    counters.framesSent += 1
    counters.frameBytesSent += frame.byteLength
    counters.itemsSent += items.length
    this.#traffic.framesSent += 1
    this.#traffic.bytesSent += frame.byteLength
  }
}

/** Extends a policy, so that a link's status tells when its peer was refused as outdated, whichever side dialed. */
export function notingOutdated(
  policy: PeerPolicy,
  linkTo: (nodeId: number) => OutgoingLink | undefined,
): PeerPolicy {
  const onRefused: PeerPolicy['onRefused'] = (peer, refusal, by, calledAs) => {
    const { code, message: reason } = refusal
    const link = linkTo(peer.nodeId)
    if (by === 'us' && code === 'program-too-old')
      link?.monitor.onRefusedAsOutdated({ code, reason, address: link.recordedAddress })
    policy.onRefused(peer, refusal, by, calledAs)
  }
  return { ...policy, onRefused }
}

/** An upper bound on the encoded size, computed without encoding the message. */
function wireBytes(wire: readonly unknown[]): number {
  let bytes = ITEM_OVERHEAD_BYTES
  for (const field of wire) {
    if (field instanceof Uint8Array) bytes += field.byteLength
    else if (Array.isArray(field)) bytes += field.length * NUMBER_BYTES
  }
  return bytes
}
