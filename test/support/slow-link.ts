// One direction of a TCP connection with latency, limited bandwidth and packet loss. A lost packet is retransmitted,
// and all data behind it waits. Congestion control is not modelled, so loss does not reduce the bandwidth.
import type { Message } from '../../src/raft/core/index.js'
import { entryBytes } from '../../src/raft/core/raft-log.js'

export type LinkConditions = {
  readonly roundTripMs: number
  readonly bytesPerMs: number
  /** The fraction of packets that is lost. */
  readonly lossRate: number
}

export const PACKET_BYTES = 1_400
/** The IP, TCP and WebSocket headers. */
const HEADER_BYTES = 60
const MESSAGE_BYTES = 30
/** Linux retransmits at the earliest this long after an acknowledgement was due. */
const RETRANSMISSION_MS_MIN = 200
/** Packets that waited for a retransmission arrive this far apart, so that rounding errors cannot reorder them. */
const ORDER_MS = 1e-6

export class SlowLink {
  #idleFromMs = 0
  #deliveredMs = 0

  constructor(
    readonly conditions: LinkConditions,
    readonly random: () => number,
  ) {}

  /** Queues a frame. @returns when each of its packets becomes readable at the other end, in ascending order */
  send(nowMs: number, frameBytes: number): number[] {
    const { roundTripMs, bytesPerMs, lossRate } = this.conditions
    const arrivalsMs: number[] = []
    for (let bytesLeft = frameBytes; bytesLeft > 0; bytesLeft -= PACKET_BYTES) {
      const packetBytes = Math.min(bytesLeft, PACKET_BYTES) + HEADER_BYTES
      this.#idleFromMs = Math.max(this.#idleFromMs, nowMs) + packetBytes / bytesPerMs
      let arrivalMs = this.#idleFromMs + roundTripMs / 2
      while (this.random() < lossRate) arrivalMs += roundTripMs + RETRANSMISSION_MS_MIN
      this.#deliveredMs = Math.max(this.#deliveredMs + ORDER_MS, arrivalMs)
      arrivalsMs.push(this.#deliveredMs)
    }
    return arrivalsMs
  }
}

/** The approximate size of the frame that carries these messages. */
export function frameBytesOf(messages: readonly Message[]): number {
  const entries = messages.flatMap(message => (message.type === 'append' ? message.entries : []))
  return entries.reduce(
    (bytes, entry) => bytes + entryBytes(entry),
    messages.length * MESSAGE_BYTES,
  )
}
