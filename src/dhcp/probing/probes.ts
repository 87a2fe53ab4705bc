// Decides whether a probe can be sent, caches the results, and limits probing during a flood.
import type { Registry } from '@prometheus-io/client'
import { parseIpv4, routerOf } from '../../ledger/index.js'
import { addCounter } from '../../observe/index.js'
import type { Commands } from '../protocol/commands.js'
import type { Exchange } from '../protocol/exchange.js'
import { isFree } from '../protocol/offers.js'
import { isInDoubt, isProbed, isUnsure } from '../protocol/unconfirmed-addresses.js'
import { RecentMap } from '../recent-map.js'
import {
  DOUBT_MS,
  type Finding,
  findingOf,
  IN_USE_MS,
  isMisdirected,
  nameOf,
} from './probe-results.js'
import type { Prober } from './prober.js'
import { Proxies } from './proxy-arp.js'

type Dependencies = {
  readonly prober: Prober
  readonly commands: Commands
  readonly now: () => number
  readonly registry: Registry | undefined
}

/**
 * `in-use` is also returned if the result is ambiguous, or if the address was allocated during the probe. `impossible`
 * means that this node cannot probe, and `busy` that it has no result this time.
 */
export type ProbeResult = 'clear' | 'in-use' | 'impossible' | 'busy'

/** Long enough for this node to apply a lease that another node has granted. */
const TAKEN_MS = 3000
/** This many packets waiting for probes indicate a flood. For `FLOOD_MS` afterwards, only unsure scopes probe. */
const WAITING_MAX = 128
const FLOOD_MS = 2000
/**
 * After `count` answered probes in a row, some device is assumed to answer for every address in the network.
 * `countIfNoneLeft` is enough if there is no address left to offer.
 */
const ALL_ANSWER = { count: 12, countIfNoneLeft: 3 }

export class Probes {
  readonly #findings = new RecentMap<number, Finding>()
  /** For each network, the number of answered probes since an address was last found clear. */
  readonly #streaks = new Map<number, { count: number; isAll: boolean; untilMs: number }>()
  readonly #proxies = new Proxies()
  readonly #unprobed = new Map<number, number>()
  readonly #counter: { inc(): void } | undefined
  #waitingCount = 0
  #floodEndMs = 0

  constructor(private readonly dependencies: Dependencies) {
    const { registry } = dependencies
    const help = 'DHCP offers that should have been probed, and were not'
    this.#counter = registry && addCounter(registry, 'ipam_dhcp_unprobed_offers_total', help)
  }

  get canProbe(): boolean {
    return this.dependencies.prober.canProbe
  }

  /** The networks in which every address answers. */
  allAnswer(): number[] {
    const nowMs = this.dependencies.now()
    return [...this.#streaks].flatMap(([id, { isAll, untilMs }]) =>
      isAll && untilMs > nowMs ? id : [],
    )
  }

  unprobedOffers(networkId: number): number {
    return this.#unprobed.get(networkId) ?? 0
  }

  countUnprobed({ network }: Exchange): void {
    this.#unprobed.set(network.id, this.unprobedOffers(network.id) + 1)
    this.#counter?.inc()
  }

  /** Clears the "every address answers" state of a scope that no longer probes. */
  noteScope(exchange: Exchange): void {
    if (this.#streaks.size > 0 && !isProbed(exchange)) this.#streaks.delete(exchange.network.id)
  }

  /** Whether a device that is not known to be this client was found at the address. */
  isInUse(exchange: Exchange, address: number): boolean {
    return this.#conflictAt(exchange, address) !== null
  }

  /** Whether such a device was found and its MAC address is known. Behind a relay, it is never known. */
  hasOtherMac(exchange: Exchange, address: number): boolean {
    return Boolean(this.#conflictAt(exchange, address)?.mac)
  }

  /** Whether such a device was found so recently that another probe would add nothing. */
  isJustFound(exchange: Exchange, address: number): boolean {
    return (this.#conflictAt(exchange, address)?.sinceMs ?? 0) > exchange.nowMs - DOUBT_MS
  }

  /** Whether the client itself answered the last probe. */
  foundClient(exchange: Exchange, address: number): boolean {
    const found = this.#findings.get(address)
    return found?.type === 'clear' && found.isClients && found.client === nameOf(exchange)
  }

  /**
   * Ages the cached result, so that the address is probed again for a client that had it. For other clients, it still
   * counts as in use.
   */
  probeAgain(exchange: Exchange, address: number): void {
    const found = this.#conflictAt(exchange, address)
    if (found !== null) this.#findings.set(address, { ...found, sinceMs: 0 })
  }

  #conflictAt(exchange: Exchange, address: number): Extract<Finding, { type: 'in-use' }> | null {
    const found = this.#findings.get(address)
    if (found?.type !== 'in-use' || found.untilMs <= exchange.nowMs) return null
    const isProxy = !found.isPinged && this.#proxies.has(exchange, found.mac)
    return isProxy || found.mac === exchange.client.mac ? null : found
  }

  /** Records that the client accepted another server's offer. A conflict that this node found earlier is kept. */
  noteChosen(exchange: Exchange, address: number): void {
    if (!this.isInUse(exchange, address)) this.#noteTaken(exchange, address)
  }

  noteAcknowledged(exchange: Exchange, address: number): void {
    this.dependencies.prober.noteClient?.(address)
    this.#noteTaken(exchange, address)
  }

  /** The client now has the address, so a reply to a probe that is still running must not count as a conflict. */
  #noteTaken({ nowMs }: Exchange, address: number): void {
    if (this.#findings.get(address) === undefined && this.#waitingCount === 0) return
    this.#findings.set(address, { type: 'taken', untilMs: nowMs + TAKEN_MS })
  }

  noteNoneLeft({ network }: Exchange): void {
    const streak = this.#streaks.get(network.id)
    if (streak !== undefined && streak.count >= ALL_ANSWER.countIfNoneLeft) streak.isAll = true
  }

  /**
   * Probes an address that is free or in doubt, unless a cached result or the flood limit applies. A synchronous result
   * means that the ledger is unchanged. After awaiting a result, the caller must refresh its exchange.
   */
  check(exchange: Exchange, address: number): ProbeResult | Promise<ProbeResult> {
    const { nowMs } = exchange
    const found = this.#findings.get(address)
    if (found?.type === 'clear' && found.untilMs > nowMs && found.client === nameOf(exchange))
      return 'clear'
    // A node whose pings get no replies keeps trying, because any reply shows that they work again.
    if (!this.canProbe && !this.dependencies.prober.isDeaf) return 'impossible'
    const isFull = this.#waitingCount >= WAITING_MAX
    if (isFull) this.#floodEndMs = nowMs + FLOOD_MS
    const isFlood = nowMs < this.#floodEndMs && this.#floodEndMs <= nowMs + FLOOD_MS
    if (!isFull && (!isFlood || isUnsure(exchange))) return this.#probe(exchange, address)
    return this.canProbe ? 'busy' : 'impossible'
  }

  async #probe(before: Exchange, address: number): Promise<ProbeResult> {
    const { prober, commands } = this.dependencies
    const gateway = before.network.subnet?.gateway ?? null
    const advertisedRouter = routerOf(before.network, before.scope)
    const router =
      gateway !== null
        ? Number(gateway)
        : advertisedRouter === null
          ? null
          : parseIpv4(advertisedRouter)
    this.#waitingCount++
    const echo = await prober.probe(address, router).finally(() => this.#waitingCount--)
    if (echo === null) return prober.canProbe ? 'busy' : 'impossible'
    const exchange = commands.refreshExchange(before)
    if (exchange === null || !(isFree(exchange, address) || isInDoubt(exchange, address)))
      return 'in-use'
    if (isMisdirected(exchange, echo) && this.#awaitsRevalidation(exchange, address)) return 'busy'
    this.#proxies.note(exchange, address, echo)
    const finding = findingOf(exchange, address, echo, this.#proxies.has(exchange, echo.mac))
    // The reply may be from a client that has just been given the address, by a lease that this node has not applied
    // yet. Such a reply is not cached as a conflict.
    const latest = this.#findings.get(address)
    if (finding.type === 'in-use' && latest?.type === 'taken' && latest.untilMs > before.nowMs)
      return 'in-use'
    this.#findings.set(address, finding)
    const isNewConflict = latest?.type !== 'in-use' || latest.untilMs <= exchange.nowMs
    if (finding.type === 'clear') this.#streaks.delete(exchange.network.id)
    else if (echo.isAnswered && isNewConflict) this.#countAnswer(exchange)
    return finding.type === 'clear' ? 'clear' : 'in-use'
  }

  /**
   * Whether to keep waiting for the kernel to revalidate a stale neighbour entry. The client retransmits meanwhile. An
   * entry that is still stale after `DOUBT_MS` was configured manually, so the wait ends.
   */
  #awaitsRevalidation({ nowMs }: Exchange, address: number): boolean {
    const found = this.#findings.get(address)
    if (found?.type === 'asking') return found.untilMs > nowMs
    this.#findings.set(address, { type: 'asking', untilMs: nowMs + DOUBT_MS })
    return true
  }

  #countAnswer({ network, nowMs }: Exchange): void {
    const streak = this.#streaks.get(network.id)
    const count = (streak && streak.untilMs > nowMs ? streak.count : 0) + 1
    const isAll = count >= ALL_ANSWER.count
    this.#streaks.set(network.id, { count, isAll, untilMs: nowMs + IN_USE_MS })
  }
}
