// Faults in snapshot transfers: frames that are lost, duplicated, swapped, corrupted or left over from an earlier
// stream, offers that announce the wrong index, and streams that break. A real connection would prevent most of these,
// but the receiver must not rely on that.
import { Packr } from 'msgpackr'
import { decodeOffer, encodeOffer } from '../../../src/raft/snapshots/frames.js'
import type { FrameTamperer } from '../../support/memory-streams.js'

/** The ways to tamper ("meddle") with a frame. */
export const streamFaultKinds = [
  'broken',
  'lost',
  'doubled',
  'swapped',
  'damaged',
  'stale',
  'misannounced',
] as const

export type StreamFaultKind = (typeof streamFaultKinds)[number]

/** Frame types, the first element of each frame. An offer announces a snapshot (see src/raft/snapshots/frames.ts). */
const OFFER = 1
const CHUNK = 2
const packr = new Packr({ useRecords: false })

/** Tampers with the frames that one node receives, across its restarts. */
export class StreamFaults {
  /** The fraction of frames that is tampered with. */
  rate = 0
  /** The rate for offers, which are too rare to be hit at `rate`. */
  offerRate = 0
  readonly #random: () => number
  readonly #onMeddle: (fault: StreamFaultKind) => void
  readonly #breakStreams: () => void
  /** A frame that is delivered after the next one, which swaps the two. */
  #heldBack: Uint8Array | null = null
  #isRestLeftIntact = false
  /** An earlier chunk, replayed by the `stale` fault. */
  #earlierChunk: Uint8Array | null = null

  constructor(
    random: () => number,
    hooks: {
      readonly onMeddle: (fault: StreamFaultKind) => void
      readonly breakStreams: () => void
    },
  ) {
    this.#random = random
    this.#onMeddle = hooks.onMeddle
    this.#breakStreams = hooks.breakStreams
  }

  readonly meddle: FrameTamperer = frame => {
    const held = this.#heldBack
    this.#heldBack = null
    if (typeOf(frame) === OFFER) this.#isRestLeftIntact = false
    const rate = typeOf(frame) === OFFER ? this.offerRate : this.rate
    const isHit = !this.#isRestLeftIntact && this.#random() < rate
    const frames = isHit ? this.#applyRandomFault(frame) : [frame]
    if (typeOf(frame) === CHUNK && this.#random() < 0.3) this.#earlierChunk = frame
    return held === null ? frames : [...frames, held]
  }

  #applyRandomFault(frame: Uint8Array): readonly Uint8Array[] {
    const drawn = streamFaultKinds[Math.floor(this.#random() * streamFaultKinds.length)] ?? 'lost'
    // Offers are rare, so they always get the one fault that applies to them.
    const fault = typeOf(frame) === OFFER ? 'misannounced' : drawn
    // The rest of a misannounced snapshot is left intact, so that only the wrong index can stop the install.
    this.#isRestLeftIntact = fault === 'misannounced'
    const changed = this.#applyFault(fault, frame)
    if (changed === null) return [frame]
    this.#onMeddle(fault)
    return changed
  }

  /** null if the fault does not apply. Replies are left intact: they are rare, and losing one costs a 30 s timeout. */
  #applyFault(fault: StreamFaultKind, frame: Uint8Array): readonly Uint8Array[] | null {
    if (typeOf(frame) === OFFER) return [misannounced(frame)]
    if (typeOf(frame) !== CHUNK) return null
    switch (fault) {
      case 'broken':
        this.#breakStreams()
        return [frame]
      case 'lost':
        return []
      case 'doubled':
        return [frame, frame]
      case 'swapped':
        this.#heldBack = frame
        return []
      case 'damaged':
        return [this.#damaged(frame)]
      case 'stale':
        return this.#earlierChunk === null ? null : [this.#earlierChunk, frame]
      case 'misannounced':
        return null
      default:
        return fault satisfies never
    }
  }

  #damaged(frame: Uint8Array): Uint8Array {
    const copy = Uint8Array.from(frame)
    const at = Math.floor(this.#random() * copy.length)
    copy[at] = (copy[at] ?? 0) ^ (1 << Math.floor(this.#random() * 8))
    return copy
  }
}

function typeOf(frame: Uint8Array): unknown {
  const values: unknown = packr.unpack(frame)
  return Array.isArray(values) ? values[0] : null
}

/** Rewrites an offer to announce an index one too high. */
function misannounced(frame: Uint8Array): Uint8Array {
  // Sender and receiver are not in the frame, so any ids will do.
  const { message, bytes, sha256 } = decodeOffer(frame, { from: 1, to: 2 })
  const mark = { ...message.snapshot, index: message.snapshot.index + 1 }
  return encodeOffer(message, { mark, bytes, sha256 })
}
