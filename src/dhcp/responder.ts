// Decides what each DHCP message gets, and what it writes to the log. It has no socket and no clock of its own.
import type { Registry } from 'prom-client'
import {
  type Allocation,
  type Command,
  DEFAULT_VRF_ID,
  type DhcpScope,
  dhcpOf,
  formatIpv4,
  fqdnOf,
  isDhcpLease,
  lastAddress,
  leaseSecondsWithin,
  type Outcome,
  ownAddress,
} from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { type Access, type DhcpDecision, GatewayError, type Reads } from '../service/index.js'
import type { Arrival, DropReason } from './limits.js'
import { isFree, isInRange, Offers, type Supply, seenWith } from './offers.js'
import { hostnameOf, settingsFor } from './settings.js'
import {
  BROADCAST,
  CLIENT_PORT,
  encodeReply,
  type Reply,
  type Request,
  SERVER_PORT,
} from './wire.js'

export type ResponderDependencies = {
  readonly access: Pick<Access, 'submitUnchecked'> & { readonly view: { readonly reads: Reads } }
  /** Cluster time. */
  readonly now: () => number
  /** At most once for each `handle`. */
  readonly drop: (reason: DropReason) => void
  readonly registry?: Registry
  /** Once for each `handle`. */
  readonly decided?: (decision: DhcpDecision, arrival: Arrival) => void
  readonly log: Pick<Log, 'warn'>
}

export type Answer = {
  readonly type: Reply['type']
  readonly bytes: Buffer
  /** The address that it gives the client; 0 if none. */
  readonly yiaddr: number
  readonly address: number
  readonly port: number
}

/** A message in its network. `reads` is good until the next await. */
type Exchange = Supply & {
  readonly request: Request
  readonly arrival: Arrival
  readonly scope: DhcpScope
  readonly client: { readonly key: string; readonly mac: string }
  readonly nowMs: number
}
type Verdict = Omit<Reply, 'serverId'> | null

const COMMANDS_MAX = 1000
export const ACTOR = 'dhcp'
const NAK = { type: 'nak' } as const
const WARN_EVERY_MS = 60_000

export class Responder {
  readonly #offers = new Offers()
  /** The clients that have a command under way, in each network. */
  readonly #busy = new Set<string>()
  #warnedMs = -Infinity

  readonly canProbe: boolean = false
  /** The networks in which every address answers a probe. */
  readonly allAnswer: number[] = []

  constructor(private readonly dependencies: ResponderDependencies) {}

  /** Call it right after a linearizable read. @returns null for silence */
  async handle(request: Request, arrival: Arrival): Promise<Answer | null> {
    const exchange = this.#exchangeOf(request, arrival)
    if (exchange === null) return this.#drop('no-scope')
    const verdict = await this.#answer(exchange)
    if (verdict === null) return null
    const bytes = encodeReply(request, { ...verdict, serverId: arrival.local })
    return {
      type: verdict.type,
      bytes,
      yiaddr: verdict.yiaddr ?? 0,
      ...destinationOf(exchange, verdict.type),
    }
  }

  unprobedOffers(_networkId: number): number {
    return 0
  }

  close(): void {}

  #exchangeOf(request: Request, arrival: Arrival): Exchange | null {
    const { reads } = this.dependencies.access.view
    const { giaddr, link, ciaddr, mac, clientId } = request
    // Only a relay is trusted to name another network.
    const place = giaddr !== 0 ? link || giaddr : arrival.isBroadcast ? arrival.local : ciaddr
    const network = reads.networkAt(DEFAULT_VRF_ID, { family: 4, value: BigInt(place) })
    const scope = network && dhcpOf(network)
    if (network === null || scope === null) return null
    const ranges = scope.rangeIds.flatMap(id => reads.plan.range(id) ?? [])
    const key =
      clientId === null || scope.ignoreClientId ? `01${mac.replaceAll(':', '')}` : clientId
    const nowMs = this.dependencies.now()
    return { reads, network, ranges, request, arrival, scope, client: { key, mac }, nowMs }
  }

  #answer(exchange: Exchange): Verdict | Promise<Verdict> {
    const { request, arrival, client, nowMs } = exchange
    const { ciaddr, requested, serverId } = request
    switch (request.type) {
      case 'discover':
        return this.#offer(exchange)
      case 'request':
        if (serverId === 0 || requested === 0)
          return ciaddr || requested
            ? this.#decide(exchange, ciaddr || requested)
            : this.#drop('damaged')
        // Also if it chose another node, whose command we may not have seen when the next client asks.
        if (isInRange(exchange, requested)) this.#offers.put(exchange, client.key, requested, nowMs)
        return serverId === arrival.local ? this.#decide(exchange, requested) : null
      case 'decline':
        return serverId === arrival.local ? this.#end(exchange, requested, true) : null
      case 'release':
        return serverId === arrival.local ? this.#end(exchange, ciaddr, false) : null
      case 'inform':
        if (!isInNetwork(exchange, ciaddr)) return null
        return { type: 'ack', ...settingsFor(request, exchange, { seconds: null, fqdn: null }) }
    }
  }

  #offer(exchange: Exchange): Verdict {
    const { request, client, nowMs } = exchange
    const own = ownOf(exchange)
    if (own !== null) return this.#grant(exchange, 'offer', Number(own.first), own)
    const seen = seenWith(exchange, client.mac)
    const address =
      seen.find(one => one === request.requested) ??
      seen[0] ??
      this.#offers.choose(exchange, client.key, request.requested, nowMs)
    if (address === null) return this.#drop('no-address')
    this.#offers.put(exchange, client.key, address, nowMs)
    return this.#grant(exchange, 'offer', address, null)
  }

  async #decide(exchange: Exchange, address: number): Promise<Verdict> {
    if (!isInNetwork(exchange, address)) return NAK
    const own = ownOf(exchange)
    if (own !== null && Number(own.first) !== address) return NAK
    if (own !== null && !isDhcpLease(own)) return this.#grant(exchange, 'ack', address, own)
    // It may be another server's to give.
    if (!isInRange(exchange, address)) return leaseAt(exchange, address) === null ? null : NAK
    const { request, arrival, network, client, scope } = exchange
    const isTaken = own === null && !isFree(exchange, address)
    if (isTaken && !seenWith(exchange, client.mac).includes(address)) return NAK
    const lease = {
      networkId: network.id,
      ip: formatIpv4(address),
      ...client,
      hostname: hostnameOf(request),
    }
    const outcome = await this.#submit(exchange, { type: 'dhcp.lease', ...lease })
    if (outcome === null) return null
    if (!outcome.ok) return outcome.refusal.code === 'internal-error' ? this.#drop('failed') : NAK
    // The lease time may have been changed meanwhile, before the command or after it.
    const after = this.#exchangeOf(request, arrival)
    if (after === null || outcome.result.type !== 'allocation') return null
    const seconds = Math.min(scope.leaseSeconds, after.scope.leaseSeconds)
    return this.#grant(after, 'ack', address, outcome.result.allocation, seconds)
  }

  async #end(exchange: Exchange, address: number, declined: boolean): Promise<null> {
    const lease = leaseAt(exchange, address)
    if (lease?.expiresMs) {
      const { id, expiresMs } = lease
      await this.#submit(exchange, { type: 'dhcp.end', id, expiresMs, declined })
    } else if (
      declined &&
      exchange.nowMs - this.#warnedMs >= WARN_EVERY_MS &&
      ownOf(exchange)?.first === BigInt(address)
    ) {
      this.#warnedMs = exchange.nowMs
      const facts = { ip: formatIpv4(address), mac: exchange.client.mac }
      this.dependencies.log.warn(
        facts,
        'a DHCP client declined its static address, as another device uses it',
      )
    }
    return null
  }

  /** @param own what the address is in the ledger; null if it is only offered */
  #grant(
    exchange: Exchange,
    type: 'offer' | 'ack',
    yiaddr: number,
    own: Allocation | null,
    seconds = exchange.scope.leaseSeconds,
  ): Verdict {
    const { request, reads, nowMs } = exchange
    const leftMs = own?.expiresMs && !isDhcpLease(own) ? own.expiresMs - nowMs : Infinity
    const promised = Math.min(seconds, leaseSecondsWithin(leftMs))
    if (promised < 1) return this.#drop('no-address')
    const zones = reads.zones()
    const hasZone =
      zones.namesAround({ vrfId: DEFAULT_VRF_ID, family: 4, first: BigInt(yiaddr) }).length > 0
    const fqdn = hasZone ? ((own && fqdnOf(own, zones)) ?? '') : null
    return { type, yiaddr, ...settingsFor(request, exchange, { seconds: promised, fqdn }) }
  }

  /** @returns null if it was not sent, or its outcome is unknown */
  async #submit({ network, client }: Exchange, command: Command): Promise<Outcome | null> {
    const name = `${network.id} ${client.key}`
    if (this.#busy.has(name)) return this.#drop('busy')
    if (this.#busy.size >= COMMANDS_MAX) return this.#drop('overloaded')
    this.#busy.add(name)
    try {
      return await this.dependencies.access.submitUnchecked(command, ACTOR)
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error
      return this.#drop(error.code === 'overloaded' ? 'overloaded' : 'no-majority')
    } finally {
      this.#busy.delete(name)
    }
  }

  #drop(reason: DropReason): null {
    this.dependencies.drop(reason)
    return null
  }
}

function ownOf({ reads, network, client, nowMs }: Exchange): Allocation | null {
  return ownAddress(reads, network, client, nowMs)
}

function leaseAt({ reads, network, client }: Exchange, address: number): Allocation | null {
  const { lease } = reads.plan.claimsOfClient(network, client)
  return lease?.first === BigInt(address) ? lease : null
}

function isInNetwork({ network }: Exchange, address: number): boolean {
  return address !== 0 && network.first <= address && address <= lastAddress(network)
}

function destinationOf(exchange: Exchange, type: Reply['type']): Pick<Answer, 'address' | 'port'> {
  const { request, arrival } = exchange
  if (request.giaddr !== 0 && request.type !== 'inform')
    return { address: request.giaddr, port: SERVER_PORT }
  // Nobody may have us send to an address elsewhere.
  const isReachable =
    isInNetwork(exchange, request.ciaddr) && !(type === 'nak' && arrival.isBroadcast)
  return { address: isReachable ? request.ciaddr : BROADCAST, port: CLIENT_PORT }
}
