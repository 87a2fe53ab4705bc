// A network in memory: seeded delays and losses, cuts in one direction or both, and processes that come and go.
import type { Message, NodeId } from '../../src/raft/core/index.js'
import { isReport } from '../../src/raft/disk-rollback/report.js'
import type { PeerAddress, Transport, TransportHandlers } from '../../src/raft/ports.js'
import { LINK_LIMITS } from '../../src/raft/ws-transport/limits.js'
import type { SimProcess } from './sim-clock.js'
import { frameBytesOf, type LinkConditions, PACKET_BYTES, SlowLink } from './slow-link.js'

export type NetworkOptions = {
  readonly random: () => number
  readonly delayMinMs: number
  readonly delayMaxMs: number
  /** The fraction of all frames that is lost. */
  readonly dropRate: number
  /** The fraction of Raft message frames that is delivered twice. */
  readonly duplicateRate: number
  /** The fraction of gateway frames that is delivered twice. A real transport never duplicates them. */
  readonly applicationDuplicateRate: number
  /** If false, frames on a link may overtake one another, as they can after a reconnect. */
  readonly ordered: boolean
}

type Frame = { readonly bytes: number; readonly duplicateRate: number }
type Deliver = (handlers: TransportHandlers) => void

export class MemoryNetwork {
  /** What was sent, before any loss; for tests that look at the wire. */
  onSend: (from: NodeId, to: NodeId, messages: readonly Message[]) => void = () => {}
  /** Like `onSend`, for the gateway's frames. */
  onSendApplication: (from: NodeId, to: NodeId, frame: Uint8Array) => void = () => {}
  /** Like `onSend`, for the reports with which nodes compare their histories. */
  onSendReport: (from: NodeId, to: NodeId, frame: Uint8Array) => void = () => {}
  /** How long a Raft message is held back before it is sent. Later messages overtake it. */
  holdMs: (message: Message) => number = () => 0
  options: NetworkOptions
  /** How many frames were randomly lost or duplicated so far. */
  readonly counts = { lost: 0, doubled: 0 }
  readonly #transports = new Map<NodeId, MemoryTransport>()
  readonly #cuts = new Set<string>()
  /** When the last frame of each link or stream arrives. In ordered mode, no later frame may arrive before that. */
  readonly #busyUntilMs = new Map<string, number>()
  readonly #links = new Set<string>()
  readonly #slowLinks = new Map<string, SlowLink>()

  constructor(options: Partial<NetworkOptions> & { readonly random: () => number }) {
    this.options = {
      delayMinMs: 0.2,
      delayMaxMs: 2,
      dropRate: 0,
      duplicateRate: 0,
      applicationDuplicateRate: 0,
      ordered: true,
      ...options,
    }
  }

  transport(nodeId: NodeId, process: SimProcess): MemoryTransport {
    const transport = new MemoryTransport(this, nodeId, process)
    this.#transports.set(nodeId, transport)
    return transport
  }

  /** Silently drops all traffic in one direction, as when a cable is pulled. */
  cut(from: NodeId, to: NodeId): void {
    this.#cuts.add(link(from, to))
  }

  /** From now on, frames between the two nodes travel under these conditions instead of the options. Streams do not. */
  slowDown(one: NodeId, other: NodeId, conditions: LinkConditions): void {
    for (const way of [link(one, other), link(other, one)])
      this.#slowLinks.set(way, new SlowLink(conditions, this.options.random))
  }

  /** Whether traffic passes in both directions. */
  connects(one: NodeId, other: NodeId): boolean {
    const ways = [link(one, other), link(other, one)]
    return ways.every(way => this.#links.has(way) && !this.#cuts.has(way))
  }

  /** Cuts all links to and from the node. */
  isolate(nodeId: NodeId): void {
    for (const other of this.#transports.keys()) {
      if (other === nodeId) continue
      this.cut(nodeId, other)
      this.cut(other, nodeId)
    }
  }

  heal(): void {
    this.#cuts.clear()
  }

  /** The process died, so the kernel closes its sockets. */
  closeSocketsOf(nodeId: NodeId): void {
    this.#transports.delete(nodeId)
    this.refresh()
  }

  /** Reinstates a transport that another one with the same node id had replaced. The next `refresh` reconnects it. */
  reinstate(transport: MemoryTransport): void {
    this.closeSocketsOf(transport.nodeId)
    this.#transports.set(transport.nodeId, transport)
    for (const to of transport.peers)
      this.#arrive(transport, 0, handlers => handlers.onPeer(to, 'disconnected'))
  }

  /** Connects and disconnects links after a transport started, stopped or changed its peers. */
  refresh(): void {
    for (const from of this.#transports.values())
      for (const to of new Set([...from.peers, ...this.#transports.keys()])) {
        if (to === from.nodeId) continue
        const key = link(from.nodeId, to)
        const up = from.running && from.peers.has(to) && this.#isRunning(to)
        if (up === this.#links.has(key)) continue
        if (up) this.#links.add(key)
        else this.#links.delete(key)
        const state = up ? 'connected' : 'disconnected'
        this.#arrive(from, this.#delayMs(), handlers => handlers.onPeer(to, state))
      }
    for (const key of this.#links) {
      const [from] = key.split('>')
      if (!this.#isRunning(Number(from))) this.#links.delete(key)
    }
  }

  /** Sends a frame, which may be lost or duplicated. */
  carry(from: NodeId, to: NodeId, { bytes, duplicateRate }: Frame, deliver: Deliver): void {
    if (!this.#links.has(link(from, to))) return
    const slowLink = this.#slowLinks.get(link(from, to))
    if (slowLink !== undefined) {
      this.#carrySlowly(from, to, nowMs => slowLink.send(nowMs, bytes), deliver)
      return
    }
    if (this.#isLost()) return
    this.#carryOnce(from, to, deliver)
    if (this.options.random() >= duplicateRate) return
    this.counts.doubled += 1
    this.#carryOnce(from, to, deliver)
  }

  /**
   * Carries a stream's frame, in order even if the network otherwise reorders frames.
   * @param lane identifies the stream and its direction
   * @param lost called instead of `deliver` if the frame is randomly dropped
   */
  carryInOrder(from: NodeId, to: NodeId, lane: string, deliver: Deliver, lost: () => void): void {
    if (!this.#links.has(link(from, to))) return
    if (this.#isLost()) lost()
    else this.#carryOnce(from, to, deliver, lane)
  }

  /** Like the real transport, tells the receiver at intervals that a large frame is still arriving. */
  #carrySlowly(
    from: NodeId,
    to: NodeId,
    send: (nowMs: number) => number[],
    deliver: Deliver,
  ): void {
    const target = this.#transports.get(to)
    if (target === undefined || this.#cuts.has(link(from, to))) return
    const { nowMs } = target.process.clock
    const arrivalsMs = send(nowMs)
    const completeMs = arrivalsMs.pop() ?? nowMs
    let reportedMs = Number.NEGATIVE_INFINITY
    for (const arrivalMs of arrivalsMs.slice(
      Math.floor(LINK_LIMITS.receivingBytesMin / PACKET_BYTES),
    )) {
      if (arrivalMs - reportedMs < LINK_LIMITS.receivingMs) continue
      reportedMs = arrivalMs
      this.#arrive(target, arrivalMs - nowMs, handlers => handlers.onReceiving?.(from))
    }
    this.#arrive(target, completeMs - nowMs, deliver)
  }

  #isLost(): boolean {
    const { random, dropRate } = this.options
    if (random() >= dropRate) return false
    this.counts.lost += 1
    return true
  }

  #carryOnce(from: NodeId, to: NodeId, deliver: Deliver, lane?: string): void {
    const target = this.#transports.get(to)
    const key = link(from, to)
    if (target === undefined || this.#cuts.has(key)) return
    const nowMs = target.process.clock.nowMs
    const queue = lane ?? key
    let atMs = nowMs + this.#delayMs()
    if (this.options.ordered || lane !== undefined)
      atMs = Math.max(atMs, this.#busyUntilMs.get(queue) ?? 0)
    this.#busyUntilMs.set(queue, atMs)
    this.#arrive(target, atMs - nowMs, handlers => {
      if (!this.#cuts.has(key)) deliver(handlers)
    })
  }

  #arrive(target: MemoryTransport, delayMs: number, deliver: Deliver): void {
    target.process.scheduleIo(delayMs, () => {
      if (target.running) deliver(target.handlers)
    })
  }

  #isRunning(nodeId: NodeId): boolean {
    return this.#transports.get(nodeId)?.running ?? false
  }

  #delayMs(): number {
    const { random, delayMinMs, delayMaxMs } = this.options
    return delayMinMs + random() * (delayMaxMs - delayMinMs)
  }
}

export class MemoryTransport implements Transport {
  handlers: TransportHandlers = {
    onMessages: () => {},
    onApplication: () => {},
    onPeer: () => {},
  }
  peers: ReadonlySet<NodeId> = new Set()
  running = false

  constructor(
    readonly network: MemoryNetwork,
    readonly nodeId: NodeId,
    readonly process: SimProcess,
  ) {}

  setPeers(peers: readonly PeerAddress[]): void {
    this.peers = new Set(peers.map(peer => peer.nodeId))
    this.network.refresh()
  }

  send(to: NodeId, messages: readonly Message[]): void {
    this.network.onSend(this.nodeId, to, messages)
    const prompt: Message[] = []
    for (const message of messages) {
      const holdMs = this.network.holdMs(message)
      if (holdMs === 0) prompt.push(message)
      else this.process.clock.at(holdMs, () => this.#carry(to, [message]))
    }
    if (prompt.length > 0) this.#carry(to, prompt)
  }

  #carry(to: NodeId, messages: readonly Message[]): void {
    const { duplicateRate } = this.network.options
    this.network.carry(
      this.nodeId,
      to,
      { bytes: frameBytesOf(messages), duplicateRate },
      handlers => handlers.onMessages(this.nodeId, messages),
    )
  }

  sendApplication(to: NodeId, frame: Uint8Array): void {
    const { onSendReport, onSendApplication } = this.network
    if (isReport(frame)) onSendReport(this.nodeId, to, frame)
    else onSendApplication(this.nodeId, to, frame)
    const duplicateRate = this.network.options.applicationDuplicateRate
    this.network.carry(this.nodeId, to, { bytes: frame.length, duplicateRate }, handlers =>
      handlers.onApplication(this.nodeId, frame),
    )
  }

  async start(): Promise<void> {
    this.running = true
    this.network.refresh()
  }

  async close(): Promise<void> {
    this.running = false
    this.network.refresh()
  }
}

function link(from: NodeId, to: NodeId): string {
  return `${from}>${to}`
}
