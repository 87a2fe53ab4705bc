// Decides what each DHCP message gets, and what it writes to the log. It has no socket and no clock of its own.
import type { Registry } from 'prom-client'
import { formatIpv4, isDhcpOn, type Network } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import type { DhcpDecision } from '../service/index.js'
import { type CommandDependencies, Commands } from './commands.js'
import type { Memory } from './decide-offer.js'
import { factsOf } from './decisions.js'
import { Declines } from './declines.js'
import { answerDiscover, type Parts } from './discover.js'
import { Endings } from './endings.js'
import {
  type Exchange,
  isInNetwork,
  ownOf,
  placeOf,
  servingAt,
  settingsOf,
  type Verdict,
} from './exchange.js'
import type { Arrival, DropReason } from './limits.js'
import { Offers } from './offers.js'
import type { Prober } from './prober.js'
import { Probes } from './probes.js'
import { reasons } from './reasons.js'
import { answerRequest } from './requests.js'
import { Spares } from './spares.js'
import {
  BROADCAST,
  CLIENT_PORT,
  encodeReply,
  type Reply,
  type Request,
  SERVER_PORT,
} from './wire.js'

export type ResponderDependencies = CommandDependencies & {
  /** At most once for each `handle`. */
  readonly drop: (reason: DropReason, arrival: Arrival) => void
  /** Once for each `handle`. */
  readonly decided?: (decision: DhcpDecision, arrival: Arrival) => void
  readonly log: Pick<Log, 'warn'>
  readonly registry?: Registry
  /** Closed with the responder. Without one, nothing can be probed. */
  readonly prober?: Prober
}

export type Answer = {
  readonly type: Reply['type']
  readonly bytes: Buffer
  /** The address that it gives the client; 0 if none. */
  readonly yiaddr: number
  readonly address: number
  readonly port: number
  /** A copy goes to everybody on the wire, as the system may have no route to `address`. */
  readonly isAlsoBroadcast?: boolean
}

const NO_PROBER: Prober = { canProbe: false, probe: async () => null, close: () => {} }

export class Responder {
  readonly #prober: Prober
  readonly #parts: Parts

  constructor(private readonly dependencies: ResponderDependencies) {
    const { log, now, registry, prober = NO_PROBER } = dependencies
    const [commands, declines] = [new Commands(dependencies), new Declines()]
    const probes = new Probes({ prober, commands, now, registry })
    const endings = new Endings({ commands, declines, log })
    this.#prober = prober
    this.#parts = {
      commands,
      declines,
      probes,
      endings,
      offers: new Offers(),
      spares: new Spares(),
    }
  }

  get memory(): Memory {
    return this.#parts
  }

  get canProbe(): boolean {
    return this.#prober.canProbe
  }

  /** The networks in which every address answers a probe. */
  get allAnswer(): number[] {
    return this.#parts.probes.allAnswer()
  }

  /** Since the node started. */
  unprobedOffers(networkId: number): number {
    return this.#parts.probes.unprobedOffers(networkId)
  }

  close(): void {
    this.#prober.close()
  }

  /** Call it right after a linearizable read. @returns null for silence */
  async handle(request: Request, arrival: Arrival): Promise<Answer | null> {
    const exchange = this.#parts.commands.look({ request, arrival })
    const verdict: Verdict = exchange ? await this.#answer(exchange) : { reason: 'no-scope' }
    const { reply, own } = verdict
    const off =
      verdict.reason === 'no-scope' ? this.#switchedOffAt(placeOf(request, arrival)) : null
    const reason = off === null ? verdict.reason : 'scope-off'
    const { sentence, drop } = reasons[reason]
    if (drop !== undefined) this.dependencies.drop(drop, arrival)
    const address = reply?.yiaddr ?? addressIn(request)
    const decision = {
      timeMs: this.dependencies.now(),
      ...factsOf(request, own?.hostname),
      networkId: exchange?.network.id ?? off?.id ?? null,
      answer: reply?.type ?? null,
      ip: address === 0 ? null : formatIpv4(address),
      reason,
      sentence,
    }
    this.dependencies.decided?.(decision, arrival)
    if (exchange === null || reply === undefined) return null
    return {
      type: reply.type,
      bytes: encodeReply(request, { serverId: arrival.local, ...reply }),
      yiaddr: reply.yiaddr ?? 0,
      ...destinationOf(exchange, reply.type),
    }
  }

  #switchedOffAt(address: number): Network | null {
    const network = servingAt(this.dependencies.access.view.reads, address)
    return network === null || isDhcpOn(network) ? null : network
  }

  #answer(exchange: Exchange): Verdict | Promise<Verdict> {
    const { request } = exchange
    this.#parts.probes.noteScope(exchange)
    switch (request.type) {
      case 'discover':
        return answerDiscover(this.#parts, exchange)
      case 'request':
        return answerRequest(this.#parts, exchange)
      case 'decline':
      case 'release':
        return this.#parts.endings.end(exchange, addressIn(request)).then(reason => ({ reason }))
      case 'inform': {
        if (!isInNetwork(exchange, request.ciaddr)) return { reason: 'wrong-network' }
        const own = ownOf(exchange)
        return { reason: 'informed', reply: { type: 'ack', ...settingsOf(exchange, own) }, own }
      }
    }
  }
}

/** The address that a message is about; 0 if none. systemd-networkd has a declined one in `ciaddr`. */
function addressIn({ type, ciaddr, requested, serverId }: Request): number {
  if (type === 'release' || type === 'inform') return ciaddr
  return type === 'request' && serverId === 0 ? ciaddr || requested : requested || ciaddr
}

function destinationOf(
  exchange: Exchange,
  type: Reply['type'],
): Pick<Answer, 'address' | 'port' | 'isAlsoBroadcast'> {
  const { request, arrival } = exchange
  if (request.giaddr !== 0 && request.type !== 'inform')
    return { address: request.giaddr, port: SERVER_PORT }
  // Nobody may have us send to an address elsewhere.
  const isReachable =
    isInNetwork(exchange, request.ciaddr) && !(type === 'nak' && arrival.isBroadcast)
  if (!isReachable) return { address: BROADCAST, port: CLIENT_PORT }
  // In a network that has outgrown the interface's mask, the system sends to a router what is for a neighbour.
  const isBeyondMask = ((arrival.local ^ request.ciaddr) & (arrival.mask ?? 0)) !== 0
  const isAlsoBroadcast = isBeyondMask && isInNetwork(exchange, arrival.local)
  return { address: request.ciaddr, port: CLIENT_PORT, isAlsoBroadcast }
}
