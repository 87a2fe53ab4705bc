// Handles one parsed DHCP message: selects its scope, dispatches on the message type, and encodes and addresses the
// reply. Sockets are left to server.ts, and the clock is injected.

import type { Registry } from '@prometheus-io/client'
import { formatIpv4, isDhcpOn, type Network } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import type { DhcpDecision } from '../service/index.js'
import { factsOf, ruleNamesOf } from './diagnostics/decision-log.js'
import { reasons } from './diagnostics/reasons.js'
import type { Prober } from './probing/prober.js'
import { Probes } from './probing/probes.js'
import { type CommandDependencies, Commands } from './protocol/commands.js'
import type { Memory } from './protocol/decide-offer.js'
import { Declines } from './protocol/declines.js'
import { answerDiscover, type Parts } from './protocol/discover.js'
import {
  type Decided,
  type Exchange,
  isDenied,
  isElsewhereOnWire,
  isInNetwork,
  ownAllocationOf,
  serverIdOf,
  servingAt,
  settingsOf,
  type Verdict,
} from './protocol/exchange.js'
import { Offers } from './protocol/offers.js'
import { Endings } from './protocol/release-and-decline.js'
import { answerRequest } from './protocol/requests.js'
import { exchangeForAddress, placeOf } from './protocol/scope-selection.js'
import { Spares } from './protocol/spare-leases.js'
import type { Arrival, DropReason } from './transport/limits.js'
import {
  BROADCAST,
  CLIENT_PORT,
  codes,
  encodeReply,
  type Reply,
  type Request,
  SERVER_PORT,
} from './transport/message-codec.js'
import { subOptionIn, subOptions } from './transport/relay-options.js'

export type ResponderDependencies = CommandDependencies & {
  /** Reports why a packet was not served. It is called at most once per call of `handle`. */
  readonly drop: (reason: DropReason, arrival: Arrival) => void
  /** Reports the decision. It is called once per call of `handle`. */
  readonly decided?: (decision: DhcpDecision, arrival: Arrival) => void
  readonly log: Pick<Log, 'warn'>
  readonly registry?: Registry
  /** Closed with the responder. Without one, nothing can be probed. */
  readonly prober?: Prober
}

export type Answer = {
  readonly type: Reply['type']
  readonly bytes: Buffer
  /** The address that is offered or assigned to the client, or 0 if there is none. */
  readonly yiaddr: number
  readonly address: number
  readonly port: number
  /** Whether to broadcast a copy on the segment too, because the kernel may have no direct route to `address`. */
  readonly isAlsoBroadcast?: boolean
}

const NO_SCOPE: { exchange: null; verdict: Verdict } = {
  exchange: null,
  verdict: { reason: 'no-scope' },
}
const NO_PROBER: Prober = { canProbe: false, probe: async () => null, close: () => {} }
const WARN_EVERY_MS = 60_000

export class Responder {
  readonly #prober: Prober
  readonly #parts: Parts
  /** The latest link selection by a relay outside the selected network, keyed by network id. */
  readonly #selections = new Map<number, { readonly link: number; readonly giaddr: number }>()
  /** Cached until a selection changes, because a scrape reads the list once for every scope. */
  #selectionTexts: readonly string[] | null = null
  #warnedMs = -Infinity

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

  /** The link selections that were seen since the node started, in the format of `MemberDhcp`. */
  get selections(): readonly string[] {
    this.#selectionTexts ??= Array.from(
      this.#selections.values(),
      ({ link, giaddr }) => `${formatIpv4(link)} ${formatIpv4(giaddr)}`,
    )
    return this.#selectionTexts
  }

  /** How many offers in this network skipped a required probe since the node started. */
  unprobedOffers(networkId: number): number {
    return this.#parts.probes.unprobedOffers(networkId)
  }

  close(): void {
    this.#prober.close()
  }

  /**
   * Call this immediately after a linearizable read, so that it decides on current state.
   * @returns null if no reply is to be sent
   */
  async handle(request: Request, arrival: Arrival): Promise<Answer | null> {
    const exchanges = this.#parts.commands.exchangesFor(request, arrival)
    const { exchange, verdict } = exchanges.length > 0 ? await this.#decide(exchanges) : NO_SCOPE
    const { reply, own } = verdict
    const disabled =
      verdict.reason === 'no-scope' ? this.#disabledNetworkAt(placeOf(request, arrival)) : null
    const reason = disabled === null ? verdict.reason : 'scope-off'
    const { sentence, drop } = reasons[reason]
    if (drop !== undefined) this.dependencies.drop(drop, arrival)
    const address = reply?.yiaddr ?? addressIn(request)
    const decision = {
      timeMs: this.dependencies.now(),
      ...factsOf(request, own?.hostname),
      networkId: exchange?.network.id ?? disabled?.id ?? null,
      answer: reply?.type ?? null,
      ip: address === 0 ? null : formatIpv4(address),
      reason,
      sentence,
      ...ruleNamesOf(exchange),
    }
    this.dependencies.decided?.(decision, arrival)
    if (reason === 'all-referenced') this.#warnOfReferenced(decision)
    if (exchange === null || reply === undefined) return null
    return {
      type: reply.type,
      bytes: encodeReply(request, { serverId: serverIdOf(exchange), ...reply }),
      yiaddr: reply.yiaddr ?? 0,
      ...destinationOf(exchange, reply.type),
    }
  }

  /** Any client can cause this warning, so it is rate-limited. The decisions list every such client. */
  #warnOfReferenced({ timeMs, mac }: DhcpDecision): void {
    if (timeMs - this.#warnedMs < WARN_EVERY_MS) return
    this.#warnedMs = timeMs
    this.dependencies.log.warn(
      { mac },
      'a DHCP client got no offer, because DNS records, DHCP settings or scans show that the remaining free addresses are in use',
    )
  }

  #disabledNetworkAt(address: number): Network | null {
    const network = servingAt(this.dependencies.access.view.reads, address)
    return network === null || isDhcpOn(network) ? null : network
  }

  async #decide(exchanges: readonly Exchange[]): Promise<Decided> {
    const first = exchanges[0] as Exchange
    for (const exchange of exchanges) this.#parts.probes.noteScope(exchange)
    this.#noteSelection(first)
    if (first.request.type === 'discover') return answerDiscover(this.#parts, exchanges)
    const exchange = exchangeForAddress(exchanges, addressIn(first.request))
    return { exchange, verdict: await this.#answer(exchange) }
  }

  #answer(exchange: Exchange): Verdict | Promise<Verdict> {
    const { request } = exchange
    if (request.type === 'request') return answerRequest(this.#parts, exchange)
    if (request.type !== 'inform')
      return this.#parts.endings.end(exchange, addressIn(request)).then(reason => ({ reason }))
    if (request.ciaddr !== 0 && !isInNetwork(exchange, request.ciaddr))
      return { reason: 'wrong-network' }
    if (isDenied(exchange)) return { reason: 'denied' }
    const own = ownAllocationOf(exchange)
    return { reason: 'informed', reply: { type: 'ack', ...settingsOf(exchange, own) }, own }
  }

  #noteSelection(exchange: Exchange): void {
    const { request, network } = exchange
    const { giaddr, link } = request
    if (giaddr === 0 || link === 0 || isInNetwork(exchange, giaddr)) return
    const known = this.#selections.get(network.id)
    if (known?.link === link && known.giaddr === giaddr) return
    this.#selections.set(network.id, { link, giaddr })
    this.#selectionTexts = null
  }
}

/**
 * The address that the message refers to, or 0 if there is none. A DECLINE falls back on `ciaddr`, because
 * systemd-networkd puts the declined address there.
 */
function addressIn({ type, ciaddr, requested, serverId }: Request): number {
  if (type === 'release' || type === 'inform') return ciaddr
  return type === 'request' && serverId === 0 ? ciaddr || requested : requested || ciaddr
}

function destinationOf(
  exchange: Exchange,
  type: Reply['type'],
): Pick<Answer, 'address' | 'port' | 'isAlsoBroadcast'> {
  const { request, arrival } = exchange
  const isDirect = request.type === 'inform' && request.ciaddr !== 0
  if (request.giaddr !== 0 && !isDirect) {
    const hasOwnPort = subOptionIn(request.options.get(codes.relayAgent), subOptions.sourcePort)
    return { address: request.giaddr, port: (hasOwnPort && arrival.sourcePort) || SERVER_PORT }
  }
  // Unicast only to a `ciaddr` inside the scope's network, so that a forged packet cannot direct replies elsewhere.
  const isReachable =
    isInNetwork(exchange, request.ciaddr) && !(type === 'nak' && arrival.isBroadcast)
  if (!isReachable) return { address: BROADCAST, port: CLIENT_PORT }
  // A client on our own segment can be outside the interface's netmask, if its network shares the segment or has been
  // enlarged. The kernel would send the unicast to a router, so the reply is broadcast as well.
  const isBeyondMask = ((arrival.local ^ request.ciaddr) & (arrival.mask ?? 0)) !== 0
  const isAlsoBroadcast =
    isBeyondMask &&
    (isInNetwork(exchange, arrival.local) || isElsewhereOnWire(exchange, arrival.local))
  return { address: request.ciaddr, port: CLIENT_PORT, isAlsoBroadcast }
}
