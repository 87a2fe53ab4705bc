// Takes packets from the sockets, lets them wait for a linearizable read, and sends what the responder answers.
import type { Socket } from 'node:dgram'
import type { Registry } from 'prom-client'
import { formatIpv4, type MemberDhcp, parseIpv4 } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { addTally } from '../observe/index.js'
import { type DhcpDecision, NOBODY, ReadQueue, type Service, scopeIdAt } from '../service/index.js'
import { AckReports } from './ack-reports.js'
import { Decisions, silenceOf } from './decisions.js'
import { type Arrival, type DropReason, dropReasons, Limits } from './limits.js'
import { type Port, Ports } from './ports.js'
import { PingProber } from './prober.js'
import { RecentMap } from './recent-map.js'
import { type Answer, Responder } from './responder.js'
import { deviceOf, isOnWire } from './sockets.js'
import { STALL_MS, StallWatch } from './stall-watch.js'
import { messageTypes, type Request, readRequest } from './wire.js'

export type DhcpOptions = {
  readonly interfaces: readonly string[]
  readonly relays: readonly string[]
}
export type DhcpDependencies = { readonly log: Log; readonly registry: Registry }

type Packet = {
  readonly request: Request
  readonly source: number
  readonly isBroadcast: boolean
  /** Those by which it may have come. */
  readonly ports: readonly Port[]
  readonly arrivedMs: number
  readonly mayHaveWaited: boolean
}
/** A packet as if it came by one interface, and what became of it there. */
type Turn = {
  readonly packet: Packet
  readonly port: Port
  dropped: DropReason | null
  sent: Answer['type'] | null
}

/** No client notices the pause. It makes batches of the reads, and so of the commands. */
const QUEUE = { timeoutMs: 2000, waitingMax: 4096, pauseMs: 20 }
/** By then the client has asked again, and an answer would only keep newer packets waiting. */
const WAIT_MS_MAX = 4000
/** Outlasts an election. Clients ask again after about as long. */
const COMMAND_TIMEOUT_MS = 4000
/** Answers that wait for a congested interface. */
const UNSENT_MAX = 1000
/** A client that the limits refuse is noted only so often, or it would push out everybody else's decisions. */
const NOTE_REFUSAL_EVERY_MS = 10_000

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
  readonly #refusalNotedMs = new RecentMap<string, number>()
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
      decided: (decision, arrival) => this.#note(decision, this.#turns.get(arrival)),
    })
    this.#service = service
    this.#responder = responder
    this.#acks = new AckReports({ ...node, onBug: error => this.#onBug(error) })
    this.#queue = new ReadQueue(service, QUEUE, (packet, { view, cutOffMs }) => {
      if (view === null || cutOffMs !== null) this.#refuse(packet, 'no-majority')
      else if (performance.now() - packet.arrivedMs > WAIT_MS_MAX)
        this.#refuse(packet, 'overloaded')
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
    }
  }

  /** Then `wires` may lack some of this node's addresses. */
  get hasUnseenInterface(): boolean {
    return this.#ports.hasUnseenInterface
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
    socket.on('error', this.#onSent)
    socket.on('message', (bytes, { address }) => {
      try {
        this.#receive(bytes, parseIpv4(address), port)
      } catch (error) {
        this.#onBug(error)
        this.#drop('failed')
      }
    })
  }

  #receive(bytes: Buffer, source: number, port: Port | null): void {
    const request = readRequest(bytes)
    if (request === null) {
      this.#drop('damaged')
      return
    }
    const arrivedMs = performance.now()
    const packet = {
      request,
      source,
      isBroadcast: port === null,
      ports: port ? [port] : this.#portsOfBroadcast(request, source),
      arrivedMs,
      mayHaveWaited: this.#stalls?.mayHaveWaited(arrivedMs) ?? false,
    }
    // With no interface to serve, a broadcast came by one that is not ours.
    if (packet.ports.length === 0) return
    const reason = this.#limits.refuse(request, packet, arrivedMs)
    if (reason === 'unknown-relay') this.#warnOfRelay(request, source)
    if (reason !== null) this.#refuse(packet, reason)
    else {
      this.#count(request.type)
      if (!this.#queue?.add(packet))
        this.#refuse(packet, this.#queue ? 'overloaded' : 'no-majority')
    }
  }

  /** A client hears only the answer on its own wire, and the server that it names is there. A relay would hear them all. */
  #portsOfBroadcast({ giaddr, serverId }: Request, source: number): readonly Port[] {
    const { open } = this.#ports
    const hint = giaddr === 0 ? serverId : source
    const near = hint === 0 ? undefined : open.find(port => isOnWire(port, hint))
    if (near !== undefined) return [near]
    return giaddr === 0 ? open : open.slice(0, 1)
  }

  /** Counts the packet once, for however many interfaces it is handled. */
  async #answer(responder: Responder, packet: Packet): Promise<void> {
    const turns = packet.ports.map((port): Turn => ({ packet, port, dropped: null, sent: null }))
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
    const { request, source, isBroadcast, arrivedMs } = turn.packet
    const { name, address: local, mask, socket } = turn.port
    const mayHaveWaited = turn.packet.mayHaveWaited || performance.now() - arrivedMs > STALL_MS
    const arrival = { local, name: deviceOf(name), mask, source, isBroadcast, mayHaveWaited }
    this.#turns.set(arrival, turn)
    try {
      const answer = await responder.handle(request, arrival)
      if (answer === null) return
      if (!this.#ports.has(socket) || socket.getSendQueueCount() >= UNSENT_MAX)
        return this.#fail(turn, 'send-failed')
      socket.send(answer.bytes, answer.port, formatIpv4(answer.address), this.#onSent)
      turn.sent = answer.type
      if (answer.type === 'ack' && answer.yiaddr !== 0) this.#acks?.note(answer.yiaddr, request.mac)
    } catch (error) {
      this.#onBug(error)
      this.#fail(turn, 'failed')
    }
  }

  #fail(turn: Turn, reason: DropReason): void {
    turn.dropped = reason
    this.#noteSilence(turn.packet, turn.port, reason)
  }

  /** For a packet that does not reach the responder. */
  #refuse(packet: Packet, reason: DropReason): void {
    this.#drop(reason)
    const name = `${packet.request.mac} ${reason}`
    const notedMs = this.#refusalNotedMs.get(name) ?? -Infinity
    if (packet.arrivedMs - notedMs < NOTE_REFUSAL_EVERY_MS) return
    this.#refusalNotedMs.set(name, packet.arrivedMs)
    for (const port of packet.ports) this.#noteSilence(packet, port, reason)
  }

  /** Never throws, as it also notes what a bug has caused. */
  #noteSilence(packet: Packet, port: Port, reason: DropReason): void {
    const { request, source, isBroadcast } = packet
    const { giaddr, link, ciaddr } = request
    const address = giaddr !== 0 ? link || giaddr : isBroadcast ? port.address : ciaddr || source
    try {
      const networkId = this.#service && scopeIdAt(this.#service, address)
      const timeMs = this.#service?.nowMs() ?? Date.now()
      this.#note(silenceOf(request, reason, { timeMs, networkId }), { packet, port })
    } catch (error) {
      this.#onBug(error)
    }
  }

  #note(decided: DhcpDecision, turn?: Pick<Turn, 'packet' | 'port'>): void {
    const doubt =
      turn !== undefined && turn.packet.ports.length > 1
        ? `If the client is on ${turn.port.name}: `
        : ''
    const decision = doubt === '' ? decided : { ...decided, sentence: doubt + decided.sentence }
    this.decisions.add(decision)
    this.#log.debug(decision, 'a DHCP packet was decided')
  }

  readonly #onSent = (error: Error | null): void => {
    if (error !== null) this.#drop('send-failed')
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
