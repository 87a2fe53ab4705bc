// The I/O side of the DHCP server. It receives packets, queues them until a linearizable read confirms that this node's
// state is current, passes them to the responder, and sends the replies.
import type { RemoteInfo, Socket } from 'node:dgram'
import type { Registry } from '@prometheus-io/client'
import { formatIpv4, type MemberDhcp, parseIpv4 } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { addTally } from '../observe/index.js'
import {
  answeringIdAt,
  type DhcpDecision,
  NOBODY,
  ReadQueue,
  type Service,
} from '../service/index.js'
import { AckReports } from './ack-reports.js'
import { Decisions, ifOnWire } from './diagnostics/decision-log.js'
import { type Cause, SilenceBudget, silenceOf } from './diagnostics/dropped-packets.js'
import { reasons } from './diagnostics/reasons.js'
import { PingProber } from './probing/prober.js'
import type { Memory } from './protocol/decide-offer.js'
import { type Answer, Responder } from './responder.js'
import { type Arrival, type DropReason, dropReasons, Limits } from './transport/limits.js'
import {
  BROADCAST,
  messageTypes,
  type PacketSummary,
  type Request,
  readPacketSummary,
  readRequest,
} from './transport/message-codec.js'
import { type Port, Ports } from './transport/ports.js'
import { deviceOf } from './transport/sockets.js'
import { STALL_MS, StallWatch } from './transport/stall-watch.js'

export type DhcpOptions = {
  readonly interfaces: readonly string[]
  readonly relays: readonly string[]
}
export type DhcpDependencies = { readonly log: Log; readonly registry: Registry }

type Packet<Content = Request> = {
  readonly request: Content
  readonly source: number
  readonly sourcePort: number
  readonly isBroadcast: boolean
  /** The interfaces on which to handle it. There may be several for a broadcast whose interface is unknown. */
  readonly ports: readonly Port[]
  readonly arrivedMs: number
  readonly mayHaveWaited: boolean
}
/** `port` is null for a broadcast. `receivedOn` then names the receiving interface, if that is known. */
type Origin = {
  readonly from: RemoteInfo
  readonly port: Port | null
  readonly receivedOn?: string | null
}

/** The handling of one packet on one of its candidate interfaces, and the result. */
type Attempt = {
  readonly packet: Packet
  readonly port: Port
  dropped: DropReason | null
  sent: Answer['type'] | null
  recorded: DhcpDecision | null
}

/** The pause is too short for clients to notice. It lets packets share one read, which also batches their commands. */
const QUEUE = { timeoutMs: 2000, waitingMax: 4096, pauseMs: 20 }
/** An older packet is dropped: its client has retransmitted, and a reply would only delay newer packets. */
const WAIT_MS_MAX = 4000
/** Longer than a leader election, and about as long as a client waits before it retransmits. */
const COMMAND_TIMEOUT_MS = 4000
/** The most replies that may be queued on the socket of a congested interface. */
const UNSENT_MAX = 1000

const NO_QUORUM: Cause = {
  reason: 'no-majority',
  sentence: 'This node cannot reach a majority of the cluster, so it answers nobody.',
}
const OVERLOADED: Cause = {
  reason: 'overloaded',
  sentence: 'Too many packets were waiting in this node.',
}
const sendFailure = (why: string): Cause => ({
  reason: 'send-failed',
  sentence: `The answer could not be sent: ${why}.`,
})

export class DhcpServer {
  readonly decisions = new Decisions()
  readonly #options: DhcpOptions
  readonly #log: Log
  readonly #registry: Registry
  readonly #limits: Limits
  readonly #countMessage: (type: string) => void
  readonly #countDrop: (reason: DropReason) => void
  readonly #ports: Ports
  readonly #attempts = new WeakMap<Arrival, Attempt>()
  readonly #budget = new SilenceBudget()
  #stalls: StallWatch | null = null
  #service: Service | null = null
  #responder: Responder | null = null
  #queue: ReadQueue<Packet> | null = null
  #acks: AckReports | null = null
  #hasLoggedBug = false
  #hasLoggedRelay = false

  constructor(options: DhcpOptions, { log, registry }: DhcpDependencies) {
    this.#options = options
    this.#log = log
    this.#registry = registry
    this.#limits = new Limits(options.relays)
    this.#ports = new Ports(options.interfaces, log, (socket, port) =>
      this.#attachSocket(socket, port),
    )
    const messages = { name: 'ipam_dhcp_messages_total', help: 'DHCP messages let in and sent' }
    this.#countMessage = addTally(registry, { ...messages, label: 'type' }, messageTypes)
    const dropped = { name: 'ipam_dhcp_dropped_total', help: 'DHCP packets that were not served' }
    this.#countDrop = addTally(registry, { ...dropped, label: 'reason' }, dropReasons)
  }

  /**
   * Opens the sockets. No packet is answered until `serve` is called.
   * @throws an error whose message is written for the operator
   */
  listen(): Promise<void> {
    this.#stalls = new StallWatch()
    return this.#ports.listen()
  }

  serve(service: Service): void {
    const node = { access: service.as(NOBODY, COMMAND_TIMEOUT_MS), now: () => service.nowMs() }
    const responder = new Responder({
      ...node,
      log: this.#log,
      registry: this.#registry,
      prober: new PingProber(this.#log),
      drop: (reason, arrival) => {
        const attempt = this.#attempts.get(arrival)
        if (attempt) attempt.dropped = reason
      },
      decided: (decision, arrival) => {
        const attempt = this.#attempts.get(arrival)
        if (attempt) this.#recordDecision(attempt, decision)
      },
    })
    this.#service = service
    this.#responder = responder
    this.#acks = new AckReports({ ...node, onBug: error => this.#onBug(error) })
    this.#queue = new ReadQueue(service, QUEUE, (packet, { view, cutOffMs }) => {
      if (view === null) this.#dropPacket(packet, { reason: 'not-in-service' })
      else if (cutOffMs !== null) this.#dropPacket(packet, NO_QUORUM)
      else if (performance.now() - packet.arrivedMs > WAIT_MS_MAX)
        this.#dropPacket(packet, OVERLOADED)
      else void this.#answer(responder, packet)
    })
  }

  /** This node's current DHCP addresses, segments and probing status, which the node reports to the ledger. */
  wires(): MemberDhcp {
    return {
      addresses: this.#ports.addresses,
      wires: this.#ports.open.map(
        ({ address, mask }) => `${formatIpv4(address)}/${Math.clz32(~mask)}`,
      ),
      relays: this.#options.relays,
      canProbe: this.#responder?.canProbe ?? false,
      allAnswer: this.#responder?.allAnswer ?? [],
      selections: this.#responder?.selections ?? [],
    }
  }

  /** Whether a configured interface is missing, down or has no address, so that `wires()` may be incomplete. */
  get hasUnseenInterface(): boolean {
    return this.#ports.hasUnseenInterface
  }

  /** What the responder remembers of earlier packets, or null before `serve` is called. */
  get memory(): Memory | null {
    return this.#responder?.memory ?? null
  }

  unprobedOffers(networkId: number): number {
    return this.#responder?.unprobedOffers(networkId) ?? 0
  }

  /** Requests whose commands are still in progress get no reply. Their clients will retry with another node. */
  close(): void {
    this.#queue?.close()
    this.#acks?.close()
    this.#responder?.close()
    this.#stalls?.close()
    this.#ports.close()
  }

  /** @param port null for the broadcast socket */
  #attachSocket(socket: Socket, port: Port | null): void {
    socket.on('error', () => this.#countDrop('send-failed'))
    socket.on('message', (bytes, from) => {
      if (port !== null || this.#options.interfaces.length === 1)
        this.#receive(bytes, { from, port })
      // Wait until the interface's watcher socket has read the same broadcast, which identifies the interface.
      else
        setImmediate(() =>
          this.#receive(bytes, { from, port, receivedOn: this.#ports.arrivals.take(bytes) }),
        )
    })
  }

  #receive(bytes: Buffer, origin: Origin): void {
    try {
      const request = readRequest(bytes, parseIpv4(origin.from.address))
      const packet = this.#packetOf(request, origin)
      const cause = 'flaw' in request ? request.flaw : this.#admit(packet as Packet)
      if (cause !== null) this.#dropPacket(packet, cause)
    } catch (error) {
      this.#onBug(error)
      this.#dropPacket(this.#packetOf(readPacketSummary(bytes), origin), { reason: 'failed' })
    }
  }

  #packetOf<Content extends PacketSummary>(
    request: Content,
    { from, port, receivedOn }: Origin,
  ): Packet<Content> {
    const [source, arrivedMs] = [parseIpv4(from.address), performance.now()]
    return {
      request,
      source,
      sourcePort: from.port,
      isBroadcast: port === null,
      ports: port ? [port] : this.#ports.ofBroadcast(request, source, receivedOn),
      arrivedMs,
      mayHaveWaited: this.#stalls?.mayHaveWaited(arrivedMs) ?? false,
    }
  }

  /** @returns the reason to drop the packet, or null if it was queued */
  #admit(packet: Packet): Cause | null {
    const { request, source, arrivedMs } = packet
    // No configured interface is being served, so this broadcast arrived on some other interface.
    if (packet.ports.length === 0) return { reason: 'no-interface' }
    const reason = this.#limits.refuse(request, packet, arrivedMs)
    if (reason === 'unknown-relay') this.#warnOfRelay(request, source)
    if (reason !== null) return { reason }
    this.#countMessage(request.type)
    if (this.#queue === null) return { reason: 'starting' }
    return this.#queue.add(packet) ? null : OVERLOADED
  }

  /** Handles the packet on each of its candidate interfaces, but counts only one result in the metrics. */
  async #answer(responder: Responder, packet: Packet): Promise<void> {
    const attempts = packet.ports.map(
      (port): Attempt => ({ packet, port, dropped: null, sent: null, recorded: null }),
    )
    await Promise.all(attempts.map(attempt => this.#answerOnPort(responder, attempt)))
    const sent = attempts.flatMap(({ sent }) => sent ?? [])
    // An address that is valid on one segment gets a NAK on the others, so any other reply takes precedence.
    const answer = sent.find(type => type !== 'nak') ?? sent[0]
    if (answer !== undefined) return this.#countMessage(answer)
    const served = attempts.filter(({ dropped }) => dropped !== 'no-scope')
    const reason =
      served.length === 0 ? 'no-scope' : served.find(attempt => attempt.dropped)?.dropped
    if (reason) this.#countDrop(reason)
  }

  async #answerOnPort(responder: Responder, attempt: Attempt): Promise<void> {
    const { request, source, sourcePort, isBroadcast, arrivedMs } = attempt.packet
    const { name, address: local, mask, socket } = attempt.port
    const mayHaveWaited = attempt.packet.mayHaveWaited || performance.now() - arrivedMs > STALL_MS
    const arrival = {
      local,
      name: deviceOf(name),
      mask,
      source,
      sourcePort,
      isBroadcast,
      mayHaveWaited,
    }
    this.#attempts.set(arrival, attempt)
    try {
      const answer = await responder.handle(request, arrival)
      if (answer === null) return
      if (!this.#ports.has(socket)) return this.#fail(attempt, sendFailure(`${name} is gone`))
      if (socket.getSendQueueCount() >= UNSENT_MAX)
        return this.#fail(attempt, sendFailure(`${name} is congested`))
      if (answer.isAlsoBroadcast) socket.send(answer.bytes, answer.port, formatIpv4(BROADCAST))
      const to = formatIpv4(answer.address)
      socket.send(answer.bytes, answer.port, to, (error: NodeJS.ErrnoException | null) => {
        if (error === null) return
        this.#countDrop('send-failed')
        this.#recordFailure(
          attempt,
          sendFailure(`the system said ${error.code} for ${to}. Check its routes and firewall`),
        )
      })
      attempt.sent = answer.type
      if (answer.type === 'ack' && answer.yiaddr !== 0) this.#acks?.note(answer.yiaddr, request.mac)
    } catch (error) {
      this.#onBug(error)
      this.#fail(attempt, { reason: 'failed' })
    }
  }

  #fail(attempt: Attempt, cause: Cause): void {
    attempt.dropped = reasons[cause.reason].drop ?? null
    this.#recordFailure(attempt, cause)
  }

  #recordFailure(attempt: Attempt, cause: Cause): void {
    this.#recordDecision(attempt, this.#noReplyDecision(attempt.packet, attempt.port, cause))
  }

  /** An attempt keeps only its latest decision, so that an ACK that could not be sent is not listed as a reply. */
  #recordDecision(attempt: Attempt, decided: DhcpDecision): void {
    const decision = this.#logDecision(decided, attempt.packet, attempt.port)
    if (attempt.recorded !== null) this.decisions.replace(attempt.recorded, decision)
    else if (['no-scope', 'scope-off', 'damaged', 'denied'].includes(decision.reason))
      this.decisions.addUnserved(decision)
    else this.decisions.add(decision)
    attempt.recorded = decision
  }

  /** Counts a packet that is dropped before it reaches the responder, and records why, subject to a rate limit. */
  #dropPacket(packet: Packet<PacketSummary>, cause: Cause): void {
    const { drop } = reasons[cause.reason]
    if (drop !== undefined) this.#countDrop(drop)
    if (!this.#budget.take(packet.request, cause, packet.arrivedMs)) return
    for (const port of packet.ports.length > 0 ? packet.ports : [null])
      this.decisions.addUnserved(
        this.#logDecision(this.#noReplyDecision(packet, port, cause), packet, port),
      )
  }

  /** Builds the decision for an unanswered packet. It must not throw, because error handlers call it too. */
  #noReplyDecision(packet: Packet<PacketSummary>, port: Port | null, cause: Cause): DhcpDecision {
    const { request, source, isBroadcast } = packet
    const { giaddr, link, ciaddr } = request
    const address = giaddr !== 0 ? link || giaddr : isBroadcast ? port?.address : ciaddr || source
    const service = this.#service
    try {
      const networkId = service && address !== undefined ? answeringIdAt(service, address) : null
      return silenceOf(request, cause, { timeMs: service?.nowMs() ?? Date.now(), networkId })
    } catch (error) {
      this.#onBug(error)
      return silenceOf(request, cause, { timeMs: Date.now(), networkId: null })
    }
  }

  /** Logs and returns the decision. If the packet has several candidate interfaces, the decision names this one. */
  #logDecision(
    decided: DhcpDecision,
    { ports }: Packet<PacketSummary>,
    port: Port | null,
  ): DhcpDecision {
    const decision = port !== null && ports.length > 1 ? ifOnWire(port.name, decided) : decided
    this.#log.debug(decision, 'a DHCP packet was decided')
    return decision
  }

  /** Warns only once, because any host can pose as a relay and could otherwise flood the log. */
  #warnOfRelay({ giaddr }: Request, source: number): void {
    if (this.#hasLoggedRelay) return
    this.#hasLoggedRelay = true
    const relay = { source: formatIpv4(source), giaddr: formatIpv4(giaddr) }
    this.#log.warn(relay, 'a DHCP relay is ignored: dhcp.relays must have both these addresses')
  }

  /** Any host can send packets, so one that triggers a bug must neither crash the node nor flood its log. */
  #onBug(error: unknown): void {
    this.#log[this.#hasLoggedBug ? 'debug' : 'error'](
      { err: error },
      'a DHCP packet could not be answered',
    )
    this.#hasLoggedBug = true
  }
}
