// Takes packets from the sockets, lets them wait for a linearizable read, and sends what the responder answers.
import type { RemoteInfo, Socket } from 'node:dgram'
import type { Registry } from 'prom-client'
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
  type Heard,
  messageTypes,
  type Request,
  readHeard,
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
  /** Those by which it may have come. */
  readonly ports: readonly Port[]
  readonly arrivedMs: number
  readonly mayHaveWaited: boolean
}
/** `port` is null for a broadcast, and `by` is then its interface, if that is known. */
type Way = { readonly from: RemoteInfo; readonly port: Port | null; readonly by?: string | null }

/** A packet as if it came by one interface, and what became of it there. */
type Turn = {
  readonly packet: Packet
  readonly port: Port
  dropped: DropReason | null
  sent: Answer['type'] | null
  noted: DhcpDecision | null
}

/** No client notices the pause. It makes batches of the reads, and so of the commands. */
const QUEUE = { timeoutMs: 2000, waitingMax: 4096, pauseMs: 20 }
/** By then the client has asked again, and an answer would only keep newer packets waiting. */
const WAIT_MS_MAX = 4000
/** Outlasts an election. Clients ask again after about as long. */
const COMMAND_TIMEOUT_MS = 4000
/** Answers that wait for a congested interface. */
const UNSENT_MAX = 1000

const CUT_OFF: Cause = {
  reason: 'no-majority',
  sentence: 'This node cannot reach a majority of the cluster, so it answers nobody.',
}
const CROWDED: Cause = {
  reason: 'overloaded',
  sentence: 'Too many packets were waiting in this node.',
}
const unsent = (why: string): Cause => ({
  reason: 'send-failed',
  sentence: `The answer could not be sent: ${why}.`,
})

export class DhcpServer {
  readonly decisions = new Decisions()
  readonly #options: DhcpOptions
  readonly #log: Log
  readonly #registry: Registry
  readonly #limits: Limits
  readonly #count: (type: string) => void
  readonly #drop: (reason: DropReason) => void
  readonly #ports: Ports
  readonly #turns = new WeakMap<Arrival, Turn>()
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
    this.#ports = new Ports(options.interfaces, log, (socket, port) => this.#hear(socket, port))
    const messages = { name: 'ipam_dhcp_messages_total', help: 'DHCP messages let in and sent' }
    this.#count = addTally(registry, { ...messages, label: 'type' }, messageTypes)
    const dropped = { name: 'ipam_dhcp_dropped_total', help: 'DHCP packets that were not served' }
    this.#drop = addTally(registry, { ...dropped, label: 'reason' }, dropReasons)
  }

  /** Until `serve`, nothing is answered. @throws an error with a sentence for the operator */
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
        const turn = this.#turns.get(arrival)
        if (turn) turn.dropped = reason
      },
      decided: (decision, arrival) => {
        const turn = this.#turns.get(arrival)
        if (turn) this.#noteTurn(turn, decision)
      },
    })
    this.#service = service
    this.#responder = responder
    this.#acks = new AckReports({ ...node, onBug: error => this.#onBug(error) })
    this.#queue = new ReadQueue(service, QUEUE, (packet, { view, cutOffMs }) => {
      if (view === null) this.#refuse(packet, { reason: 'not-in-service' })
      else if (cutOffMs !== null) this.#refuse(packet, CUT_OFF)
      else if (performance.now() - packet.arrivedMs > WAIT_MS_MAX) this.#refuse(packet, CROWDED)
      else void this.#answer(responder, packet)
    })
  }

  /** Where and how this node serves now. */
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

  /** Then `wires` may lack some of this node's addresses. */
  get hasUnseenInterface(): boolean {
    return this.#ports.hasUnseenInterface
  }

  /** null until it serves. */
  get memory(): Memory | null {
    return this.#responder?.memory ?? null
  }

  unprobedOffers(networkId: number): number {
    return this.#responder?.unprobedOffers(networkId) ?? 0
  }

  /** Commands under way get no answer: their clients ask another node. */
  close(): void {
    this.#queue?.close()
    this.#acks?.close()
    this.#responder?.close()
    this.#stalls?.close()
    this.#ports.close()
  }

  /** @param port null for the socket of broadcasts */
  #hear(socket: Socket, port: Port | null): void {
    socket.on('error', () => this.#drop('send-failed'))
    socket.on('message', (bytes, from) => {
      if (port !== null || this.#options.interfaces.length === 1)
        this.#receive(bytes, { from, port })
      // By then the interface's own socket has heard it too.
      else
        setImmediate(() =>
          this.#receive(bytes, { from, port, by: this.#ports.arrivals.take(bytes) }),
        )
    })
  }

  #receive(bytes: Buffer, way: Way): void {
    try {
      const request = readRequest(bytes, parseIpv4(way.from.address))
      const packet = this.#packetOf(request, way)
      const cause = 'flaw' in request ? request.flaw : this.#admit(packet as Packet)
      if (cause !== null) this.#refuse(packet, cause)
    } catch (error) {
      this.#onBug(error)
      this.#refuse(this.#packetOf(readHeard(bytes), way), { reason: 'failed' })
    }
  }

  #packetOf<Content extends Heard>(request: Content, { from, port, by }: Way): Packet<Content> {
    const [source, arrivedMs] = [parseIpv4(from.address), performance.now()]
    return {
      request,
      source,
      sourcePort: from.port,
      isBroadcast: port === null,
      ports: port ? [port] : this.#ports.ofBroadcast(request, source, by),
      arrivedMs,
      mayHaveWaited: this.#stalls?.mayHaveWaited(arrivedMs) ?? false,
    }
  }

  /** @returns null if it is in the queue */
  #admit(packet: Packet): Cause | null {
    const { request, source, arrivedMs } = packet
    // With no interface to serve, a broadcast came by one that is not ours.
    if (packet.ports.length === 0) return { reason: 'no-interface' }
    const reason = this.#limits.refuse(request, packet, arrivedMs)
    if (reason === 'unknown-relay') this.#warnOfRelay(request, source)
    if (reason !== null) return { reason }
    this.#count(request.type)
    if (this.#queue === null) return { reason: 'starting' }
    return this.#queue.add(packet) ? null : CROWDED
  }

  /** Counts the packet once, for however many interfaces it is handled. */
  async #answer(responder: Responder, packet: Packet): Promise<void> {
    const turns = packet.ports.map(
      (port): Turn => ({ packet, port, dropped: null, sent: null, noted: null }),
    )
    await Promise.all(turns.map(turn => this.#take(responder, turn)))
    const sent = turns.flatMap(({ sent }) => sent ?? [])
    // The other wires refuse an address that is right on one.
    const answer = sent.find(type => type !== 'nak') ?? sent[0]
    if (answer !== undefined) return this.#count(answer)
    const served = turns.filter(({ dropped }) => dropped !== 'no-scope')
    const reason = served.length === 0 ? 'no-scope' : served.find(turn => turn.dropped)?.dropped
    if (reason) this.#drop(reason)
  }

  async #take(responder: Responder, turn: Turn): Promise<void> {
    const { request, source, sourcePort, isBroadcast, arrivedMs } = turn.packet
    const { name, address: local, mask, socket } = turn.port
    const mayHaveWaited = turn.packet.mayHaveWaited || performance.now() - arrivedMs > STALL_MS
    const arrival = {
      local,
      name: deviceOf(name),
      mask,
      source,
      sourcePort,
      isBroadcast,
      mayHaveWaited,
    }
    this.#turns.set(arrival, turn)
    try {
      const answer = await responder.handle(request, arrival)
      if (answer === null) return
      if (!this.#ports.has(socket)) return this.#fail(turn, unsent(`${name} is gone`))
      if (socket.getSendQueueCount() >= UNSENT_MAX)
        return this.#fail(turn, unsent(`${name} is congested`))
      if (answer.isAlsoBroadcast) socket.send(answer.bytes, answer.port, formatIpv4(BROADCAST))
      const to = formatIpv4(answer.address)
      socket.send(answer.bytes, answer.port, to, (error: NodeJS.ErrnoException | null) => {
        if (error === null) return
        this.#drop('send-failed')
        this.#noteLoss(
          turn,
          unsent(`the system said ${error.code} for ${to}. Check its routes and firewall`),
        )
      })
      turn.sent = answer.type
      if (answer.type === 'ack' && answer.yiaddr !== 0) this.#acks?.note(answer.yiaddr, request.mac)
    } catch (error) {
      this.#onBug(error)
      this.#fail(turn, { reason: 'failed' })
    }
  }

  #fail(turn: Turn, cause: Cause): void {
    turn.dropped = reasons[cause.reason].drop ?? null
    this.#noteLoss(turn, cause)
  }

  #noteLoss(turn: Turn, cause: Cause): void {
    this.#noteTurn(turn, this.#silenceOf(turn.packet, turn.port, cause))
  }

  /** A turn has one decision, the last: an ACK that was not sent must not look like an answer. */
  #noteTurn(turn: Turn, decided: DhcpDecision): void {
    const decision = this.#announce(decided, turn.packet, turn.port)
    if (turn.noted !== null) this.decisions.replace(turn.noted, decision)
    else if (['no-scope', 'scope-off', 'damaged', 'denied'].includes(decision.reason))
      this.decisions.addUnserved(decision)
    else this.decisions.add(decision)
    turn.noted = decision
  }

  /** For a packet that does not reach the responder. */
  #refuse(packet: Packet<Heard>, cause: Cause): void {
    const { drop } = reasons[cause.reason]
    if (drop !== undefined) this.#drop(drop)
    if (!this.#budget.take(packet.request, cause, packet.arrivedMs)) return
    for (const port of packet.ports.length > 0 ? packet.ports : [null])
      this.decisions.addUnserved(this.#announce(this.#silenceOf(packet, port, cause), packet, port))
  }

  /** Never throws, as it also notes what a bug has caused. */
  #silenceOf(packet: Packet<Heard>, port: Port | null, cause: Cause): DhcpDecision {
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

  /** Logs the decision. @returns it with its wire, if that is in doubt */
  #announce(decided: DhcpDecision, { ports }: Packet<Heard>, port: Port | null): DhcpDecision {
    const decision = port !== null && ports.length > 1 ? ifOnWire(port.name, decided) : decided
    this.#log.debug(decision, 'a DHCP packet was decided')
    return decision
  }

  /** Once only, as anybody can claim to be a relay. */
  #warnOfRelay({ giaddr }: Request, source: number): void {
    if (this.#hasLoggedRelay) return
    this.#hasLoggedRelay = true
    const relay = { source: formatIpv4(source), giaddr: formatIpv4(giaddr) }
    this.#log.warn(relay, 'a DHCP relay is ignored: dhcp.relays must have both these addresses')
  }

  /** Anybody may send, so a packet that meets a bug must neither end the node nor fill its log. */
  #onBug(error: unknown): void {
    this.#log[this.#hasLoggedBug ? 'debug' : 'error'](
      { err: error },
      'a DHCP packet could not be answered',
    )
    this.#hasLoggedBug = true
  }
}
