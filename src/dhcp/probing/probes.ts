// When an address is probed, and what is remembered of it.
import type { Registry } from 'prom-client'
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

/** `in-use` also stands for an address that is in doubt, or was taken meanwhile. */
export type ProbeResult = 'clear' | 'in-use' | 'impossible' | 'busy'

/** By then this node has applied a lease that another has given. */
const TAKEN_MS = 3000
/** More packets that wait for a probe are a flood, and only unsure scopes probe for a while. */
const WAITING_MAX = 128
const FLOOD_MS = 2000
/** After so many answers in a row, something answers for all addresses. Fewer do if none is left. */
const ALL_ANSWER = { count: 12, countIfNoneLeft: 3 }

export class Probes {
  readonly #findings = new RecentMap<number, Finding>()
  /** The answers since the last silent address, in each network. */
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

  /** Where nothing is probed any more, it no longer counts that every address answered. */
  noteScope(exchange: Exchange): void {
    if (this.#streaks.size > 0 && !isProbed(exchange)) this.#streaks.delete(exchange.network.id)
  }

  /** Whether a device that is not known to be this client was found at the address. */
  isInUse(exchange: Exchange, address: number): boolean {
    return this.#stranger(exchange, address) !== null
  }

  /** Whether that device is known by its MAC. Behind a relay it is not. */
  hasOtherMac(exchange: Exchange, address: number): boolean {
    return Boolean(this.#stranger(exchange, address)?.mac)
  }

  /** Whether it was found so recently that another probe would tell nothing new. */
  isJustFound(exchange: Exchange, address: number): boolean {
    return (this.#stranger(exchange, address)?.sinceMs ?? 0) > exchange.nowMs - DOUBT_MS
  }

  /** Whether the client itself answered the last probe. */
  foundClient(exchange: Exchange, address: number): boolean {
    const found = this.#findings.get(address)
    return found?.type === 'clear' && found.isClients && found.client === nameOf(exchange)
  }

  /** The address stays in use for others, but is probed again for a client that had it. */
  probeAgain(exchange: Exchange, address: number): void {
    const found = this.#stranger(exchange, address)
    if (found !== null) this.#findings.set(address, { ...found, sinceMs: 0 })
  }

  #stranger(exchange: Exchange, address: number): Extract<Finding, { type: 'in-use' }> | null {
    const found = this.#findings.get(address)
    if (found?.type !== 'in-use' || found.untilMs <= exchange.nowMs) return null
    const isProxy = !found.isPinged && this.#proxies.has(exchange, found.mac)
    return isProxy || found.mac === exchange.client.mac ? null : found
  }

  /** The client takes another node's offer. What this node had found before stands. */
  noteChosen(exchange: Exchange, address: number): void {
    if (!this.isInUse(exchange, address)) this.#noteTaken(exchange, address)
  }

  noteAcknowledged(exchange: Exchange, address: number): void {
    this.dependencies.prober.noteClient?.(address)
    this.#noteTaken(exchange, address)
  }

  /** The client has the address, so an answer there is no longer a stranger's. */
  #noteTaken({ nowMs }: Exchange, address: number): void {
    if (this.#findings.get(address) === undefined && this.#waitingCount === 0) return
    this.#findings.set(address, { type: 'taken', untilMs: nowMs + TAKEN_MS })
  }

  noteNoneLeft({ network }: Exchange): void {
    const streak = this.#streaks.get(network.id)
    if (streak !== undefined && streak.count >= ALL_ANSWER.countIfNoneLeft) streak.isAll = true
  }

  /** For an address that is free or in doubt. Only if it gives a promise has the ledger moved on. */
  check(exchange: Exchange, address: number): ProbeResult | Promise<ProbeResult> {
    const { nowMs } = exchange
    const found = this.#findings.get(address)
    if (found?.type === 'clear' && found.untilMs > nowMs && found.client === nameOf(exchange))
      return 'clear'
    // A deaf node goes on trying, as any answer proves that it hears.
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
    const told = routerOf(before.network, before.scope)
    const router = gateway !== null ? Number(gateway) : told === null ? null : parseIpv4(told)
    this.#waitingCount++
    const echo = await prober.probe(address, router).finally(() => this.#waitingCount--)
    if (echo === null) return prober.canProbe ? 'busy' : 'impossible'
    const exchange = commands.look(before)
    if (exchange === null || !(isFree(exchange, address) || isInDoubt(exchange, address)))
      return 'in-use'
    if (isMisdirected(exchange, echo) && this.#awaitsKernel(exchange, address)) return 'busy'
    this.#proxies.note(exchange, address, echo)
    const finding = findingOf(exchange, address, echo, this.#proxies.has(exchange, echo.mac))
    // This node may not have applied the lease yet that another has given meanwhile.
    const latest = this.#findings.get(address)
    if (finding.type === 'in-use' && latest?.type === 'taken' && latest.untilMs > before.nowMs)
      return 'in-use'
    this.#findings.set(address, finding)
    const isNews = latest?.type !== 'in-use' || latest.untilMs <= exchange.nowMs
    if (finding.type === 'clear') this.#streaks.delete(exchange.network.id)
    else if (echo.isAnswered && isNews) this.#countAnswer(exchange)
    return finding.type === 'clear' ? 'clear' : 'in-use'
  }

  /** The client asks again meanwhile. An entry that is still old afterwards was set by hand. */
  #awaitsKernel({ nowMs }: Exchange, address: number): boolean {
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
