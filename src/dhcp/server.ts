// Takes packets from the sockets, lets them wait for a linearizable read, and sends what the responder answers.
import type { Socket } from 'node:dgram'
import type { Registry } from 'prom-client'
import { formatIpv4, parseIpv4 } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { addTally } from '../observe/index.js'
import { NOBODY, ReadQueue, type Service } from '../service/index.js'
import { AckReports } from './ack-reports.js'
import { type Arrival, type DropReason, dropReasons, Limits } from './limits.js'
import { Responder } from './responder.js'
import { bind, findWires, isBound, isOnWire, type Wire } from './sockets.js'
import { BROADCAST, messageTypes, type Request, readRequest } from './wire.js'

export type DhcpOptions = {
  readonly interfaces: readonly string[]
  readonly relays: readonly string[]
}
export type DhcpDependencies = { readonly log: Log; readonly registry: Registry }

type Port = Wire & { readonly socket: Socket }
type Packet = {
  readonly request: Request
  readonly arrival: Arrival
  readonly socket: Socket
  readonly arrivedMs: number
}

/** No client notices the pause. It makes batches of the reads, and so of the commands. */
const QUEUE = { timeoutMs: 2000, waitingMax: 4096, pauseMs: 20 }
/** By then the client has asked again, and an answer would only keep newer packets waiting. */
const WAIT_MS_MAX = 4000
/** Outlasts an election. Clients ask again after about as long. */
const COMMAND_TIMEOUT_MS = 4000
/** Answers that wait for a congested interface. */
const UNSENT_MAX = 1000

export class DhcpServer {
  readonly #options: DhcpOptions
  readonly #log: Log
  readonly #limits: Limits
  readonly #count: (type: string) => void
  readonly #drop: (reason: DropReason) => void
  readonly #sockets: Socket[] = []
  readonly #ports: Port[] = []
  #queue: ReadQueue<Packet> | null = null
  #acks: AckReports | null = null
  #hasLoggedBug = false
  #hasLoggedRelay = false

  constructor(options: DhcpOptions, { log, registry }: DhcpDependencies) {
    this.#options = options
    this.#log = log
    this.#limits = new Limits(options.relays)
    const messages = { name: 'ipam_dhcp_messages_total', help: 'DHCP messages let in and sent' }
    this.#count = addTally(registry, { ...messages, label: 'type' }, messageTypes)
    const dropped = { name: 'ipam_dhcp_dropped_total', help: 'DHCP packets that were not served' }
    this.#drop = addTally(registry, { ...dropped, label: 'reason' }, dropReasons)
  }

  /** Until `serve`, nothing is answered. @throws an error with a sentence for the operator */
  async listen(): Promise<void> {
    const { interfaces } = this.#options
    for (const wire of findWires(interfaces)) {
      const port = { ...wire, socket: await bind(wire.name, wire.address) }
      this.#ports.push(port)
      this.#hear(port.socket, port)
    }
    this.#hear(await bind(interfaces.join(', '), BROADCAST), null)
    if (isBound(0))
      this.#log.warn(
        { interfaces },
        'another DHCP server or relay runs on this machine: keep it off these interfaces',
      )
    const addresses = this.#ports.map(({ address }) => formatIpv4(address))
    this.#log.info({ interfaces, addresses }, 'listening for DHCP clients')
  }

  serve(service: Service): void {
    const node = { access: service.as(NOBODY, COMMAND_TIMEOUT_MS), now: () => service.nowMs() }
    const responder = new Responder({ ...node, drop: this.#drop, log: this.#log })
    this.#acks = new AckReports({ ...node, onBug: error => this.#onBug(error) })
    this.#queue = new ReadQueue(service, QUEUE, (packet, { view, cutOffMs }) => {
      if (view === null || cutOffMs !== null) this.#drop('no-majority')
      else if (performance.now() - packet.arrivedMs > WAIT_MS_MAX) this.#drop('overloaded')
      else void this.#answer(responder, packet)
    })
  }

  /** Commands under way get no answer: their clients ask another node. */
  close(): void {
    this.#queue?.close()
    this.#acks?.close()
    for (const socket of this.#sockets.splice(0)) socket.close()
  }

  /** @param port null for the socket of broadcasts */
  #hear(socket: Socket, port: Port | null): void {
    this.#sockets.push(socket)
    socket.on('error', this.#onSent)
    socket.on('message', (bytes, { address }) => {
      try {
        this.#receive(bytes, parseIpv4(address), port)
      } catch (error) {
        this.#onBug(error)
      }
    })
  }

  #receive(bytes: Buffer, source: number, port: Port | null): void {
    const request = readRequest(bytes)
    const [isBroadcast, arrivedMs] = [port === null, performance.now()]
    const reason = request && this.#limits.refuse(request, { source, isBroadcast }, arrivedMs)
    if (request && reason === 'unknown-relay') this.#warnOfRelay(request, source)
    if (request === null || reason !== null) {
      this.#drop(reason ?? 'damaged')
      return
    }
    this.#count(request.type)
    for (const { address, socket } of port ? [port] : this.#portsOfBroadcast(request, source)) {
      const packet = {
        request,
        socket,
        arrivedMs,
        arrival: { local: address, source, isBroadcast },
      }
      if (!this.#queue?.add(packet)) this.#drop(this.#queue ? 'overloaded' : 'no-majority')
    }
  }

  /** A client hears only the answer on its own wire. A relay would hear them all. */
  #portsOfBroadcast({ giaddr }: Request, source: number): readonly Port[] {
    if (giaddr === 0) return this.#ports
    const near = this.#ports.find(port => isOnWire(port, source))
    return near ? [near] : this.#ports.slice(0, 1)
  }

  async #answer(responder: Responder, { request, arrival, socket }: Packet): Promise<void> {
    try {
      const answer = await responder.handle(request, arrival)
      if (answer === null || this.#sockets.length === 0) return
      if (socket.getSendQueueCount() >= UNSENT_MAX) return this.#drop('send-failed')
      socket.send(answer.bytes, answer.port, formatIpv4(answer.address), this.#onSent)
      this.#count(answer.type)
      if (answer.type === 'ack' && answer.yiaddr !== 0) this.#acks?.note(answer.yiaddr, request.mac)
    } catch (error) {
      this.#onBug(error)
    }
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
    this.#drop('failed')
  }
}
