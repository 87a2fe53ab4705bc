// Snapshot streams over the in-memory network. Frames arrive in order, and losing one breaks the stream.
import { type Deferred, deferred } from '../../src/lib/index.js'
import type { NodeId, PeerStream, SnapshotStreams } from '../../src/raft/index.js'
import type { MemoryNetwork } from './memory-transport.js'
import type { SimProcess } from './sim-clock.js'

/** For each network, the current listener of each node. */
const listeners = new WeakMap<MemoryNetwork, Map<NodeId, MemoryStreams>>()

/** Maps a received frame to the frames delivered instead, so a test can drop, duplicate or corrupt it. */
export type FrameTamperer = (frame: Uint8Array) => readonly Uint8Array[]

/** How long it takes both ends of a stream to notice that the connection is lost. */
const BREAK_MS = 20

export class MemoryStreams implements SnapshotStreams {
  onStream: SnapshotStreams['onStream'] = (_, stream) => stream.close()
  /** Applied to every frame that arrives at this node. */
  tamperWithFrame: FrameTamperer = frame => [frame]
  readonly #ends = new Set<StreamEnd>()
  #openedCount = 0

  constructor(
    readonly network: MemoryNetwork,
    readonly nodeId: NodeId,
    readonly process: SimProcess,
  ) {
    const known = listeners.get(network) ?? new Map<NodeId, MemoryStreams>()
    listeners.set(network, known.set(nodeId, this))
  }

  async open(to: NodeId): Promise<PeerStream> {
    const target = listeners.get(this.network)?.get(to)
    if (target === undefined || target.process.dead) throw new Error(`node ${to} is not there`)
    const name = `stream ${++this.#openedCount} of ${this.nodeId} at ${this.process.clock.nowMs}`
    const here = new StreamEnd(name, this)
    const there = new StreamEnd(name, target)
    here.other = there
    there.other = here
    here.carry(() => {
      if (!target.process.dead) target.onStream(this.nodeId, there)
    })
    return here
  }

  /** Breaks all streams, as when a cable is pulled and the sockets time out. */
  breakAll(): void {
    for (const end of [...this.#ends]) end.lost()
  }

  /** Tracks this node's end of a stream until `ended`, so that `breakAll` can find it. */
  opened(end: StreamEnd): void {
    this.#ends.add(end)
  }

  ended(end: StreamEnd): void {
    this.#ends.delete(end)
  }
}

class StreamEnd implements PeerStream {
  other!: StreamEnd
  readonly #name: string
  readonly #streams: MemoryStreams
  readonly #frames: Uint8Array[] = []
  #reader: Deferred<void> | null = null
  #broken: Error | null = null
  #sentCount = 0
  #arrivedCount = 0

  constructor(name: string, streams: MemoryStreams) {
    this.#name = name
    this.#streams = streams
    streams.opened(this)
  }

  get process(): SimProcess {
    return this.#streams.process
  }

  /** Delivers to the other end, after everything sent earlier on this stream. */
  carry(deliver: () => void): void {
    const { network, nodeId } = this.#streams
    const to = this.other.#streams.nodeId
    network.carryInOrder(nodeId, to, `${nodeId}: ${this.#name}`, deliver, () => this.lost())
  }

  send(frame: Uint8Array): void {
    if (this.#broken !== null) return
    const number = this.#sentCount++
    const copy = Uint8Array.from(frame)
    this.carry(() => this.other.arrive(number, copy))
  }

  arrive(number: number, frame: Uint8Array): void {
    if (this.process.dead) return
    // A gap in the numbers means that an earlier frame was sent while the link was cut.
    if (number !== this.#arrivedCount) this.break(new Error('a frame was lost'))
    else {
      this.#arrivedCount += 1
      this.#frames.push(...this.#streams.tamperWithFrame(frame))
      if (this.#frames.length > 0) this.#wake()
    }
  }

  /** The connection is lost. Both ends notice a moment later. */
  lost(): void {
    for (const end of [this, this.other])
      end.process.after(BREAK_MS, () => end.break(new Error('the connection was lost')))
  }

  async receive(timeoutMs: number): Promise<Uint8Array> {
    if (this.#frames.length === 0 && this.#broken === null) {
      this.#reader = deferred<void>()
      const onTimeout = () => this.break(new Error('nothing came'))
      const cancel = this.process.after(timeoutMs, onTimeout)
      await this.#reader.promise
      cancel()
    }
    const frame = this.#frames.shift()
    if (frame === undefined) throw this.#broken ?? new Error('a stream has one reader')
    return frame
  }

  close(): void {
    this.break(new Error('the stream was closed'))
    const gone = new Error('the other side closed it')
    this.carry(() => this.other.break(gone))
  }

  break(error: Error): void {
    this.#streams.ended(this)
    if (this.process.dead) return
    this.#broken ??= error
    this.#wake()
  }

  #wake(): void {
    this.#reader?.resolve()
    this.#reader = null
  }
}
