// When an address is probed, what the answer means, and for how long that is believed.
import type { Registry } from 'prom-client'
import { unsureUntilMs } from '../ledger/index.js'
import { addCounter } from '../observe/index.js'
import type { Commands } from './commands.js'
import { type Exchange, endedAt } from './exchange.js'
import { isFree } from './offers.js'
import type { Echo, Prober } from './prober.js'
import { RecentMap } from './recent-map.js'

type Dependencies = {
  readonly prober: Prober
  readonly commands: Commands
  readonly now: () => number
  readonly registry: Registry | undefined
}

type Finding = { readonly untilMs: number } & (
  | { readonly type: 'in-use'; readonly mac: string | null }
  /** For the client with that MAC. */
  | { readonly type: 'clear'; readonly mac: string }
  | { readonly type: 'taken'; readonly mac?: never }
)
/** `in-use` also stands for an address that is in doubt, or was taken meanwhile. */
export type ProbeResult = 'clear' | 'in-use' | 'impossible' | 'busy'

const IN_USE_MS = 3_600_000
/** By then the kernel has asked a neighbour that it only remembered: it waits 5 s, and asks 3 times. */
const DOUBT_MS = 10_000
/** Outlasts the way from an offer to its REQUEST. */
const CLEAR_MS = 30_000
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
  readonly #unprobed = new Map<number, number>()
  readonly #counter: { inc(): void } | undefined
  #waitingCount = 0
  #floodEndMs = 0

  constructor(private readonly dependencies: Dependencies) {
    const { registry } = dependencies
    const help = 'DHCP offers that should have been probed, and were not'
    this.#counter = registry && addCounter(registry, 'ipam_dhcp_unprobed_offers_total', help)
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

  /** Whether the scope's new clients are probed for. */
  isWanted(exchange: Exchange): boolean {
    if (exchange.scope.pingCheck || isUnsure(exchange)) return true
    this.#streaks.delete(exchange.network.id)
    return false
  }

  /** Whether a device that is not known to be this client was found at the address. */
  isInUse({ client, nowMs }: Exchange, address: number): boolean {
    const found = this.#findings.get(address)
    return found?.type === 'in-use' && found.untilMs > nowMs && found.mac !== client.mac
  }

  /** Whether that device is known by its MAC. Behind a relay it is not. */
  hasOtherMac(exchange: Exchange, address: number): boolean {
    return this.isInUse(exchange, address) && this.#findings.get(address)?.mac !== null
  }

  /** The client takes another node's offer. What this node had found before stands. */
  noteChosen(exchange: Exchange, address: number): void {
    if (!this.isInUse(exchange, address)) this.noteTaken(exchange, address)
  }

  /** The client has the address, so an answer there is no longer a stranger's. */
  noteTaken({ nowMs }: Exchange, address: number): void {
    if (this.#findings.get(address) === undefined && this.#waitingCount === 0) return
    this.#findings.set(address, { type: 'taken', untilMs: nowMs + TAKEN_MS })
  }

  noteNoneLeft({ network }: Exchange): void {
    const streak = this.#streaks.get(network.id)
    if (streak !== undefined && streak.count >= ALL_ANSWER.countIfNoneLeft) streak.isAll = true
  }

  /** For a free address. Only if it gives a promise has the ledger moved on. */
  check(exchange: Exchange, address: number): ProbeResult | Promise<ProbeResult> {
    const { client, nowMs } = exchange
    const found = this.#findings.get(address)
    if (found?.type === 'clear' && found.untilMs > nowMs && found.mac === client.mac) return 'clear'
    if (!this.dependencies.prober.canProbe) return 'impossible'
    const isFull = this.#waitingCount >= WAITING_MAX
    if (isFull) this.#floodEndMs = nowMs + FLOOD_MS
    const isFlood = nowMs < this.#floodEndMs && this.#floodEndMs <= nowMs + FLOOD_MS
    return isFull || (isFlood && !isUnsure(exchange)) ? 'busy' : this.#probe(exchange, address)
  }

  async #probe(before: Exchange, address: number): Promise<ProbeResult> {
    const { prober, commands } = this.dependencies
    const gateway = before.network.subnet?.gateway ?? null
    const router = gateway === null || before.request.giaddr !== 0 ? null : Number(gateway)
    this.#waitingCount++
    const echo = await prober.probe(address, router).finally(() => this.#waitingCount--)
    if (echo === null) return prober.canProbe ? 'busy' : 'impossible'
    const exchange = commands.look(before)
    if (exchange === null || !isFree(exchange, address)) return 'in-use'
    const finding = findingOf(exchange, address, echo)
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

  #countAnswer({ network, nowMs }: Exchange): void {
    const streak = this.#streaks.get(network.id)
    const count = (streak && streak.untilMs > nowMs ? streak.count : 0) + 1
    const isAll = count >= ALL_ANSWER.count
    this.#streaks.set(network.id, { count, isAll, untilMs: nowMs + IN_USE_MS })
  }
}

export function isUnsure({ network, reads, nowMs }: Exchange): boolean {
  return unsureUntilMs(network, { cluster: reads.cluster(), nowMs }) !== null
}

function findingOf(exchange: Exchange, address: number, echo: Echo): Finding {
  const { client, nowMs } = exchange
  const { isAnswered, mac, routerMac } = echo
  const clear = { type: 'clear', mac: client.mac, untilMs: nowMs + CLEAR_MS } as const
  if (mac !== null && (mac === client.mac || mac === routerMac)) return clear
  if (isAnswered) return { type: 'in-use', mac, untilMs: nowMs + IN_USE_MS }
  if (mac === null) return clear
  // The table remembers a device that has left, and also one that drops pings and was not asked again.
  const hasLeft = !isUnsure(exchange) && endedAt(exchange, address)?.details?.mac === mac
  return hasLeft ? clear : { type: 'in-use', mac, untilMs: nowMs + DOUBT_MS }
}
