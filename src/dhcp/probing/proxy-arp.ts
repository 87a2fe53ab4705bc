// Finds routers that do proxy ARP: one MAC answers ARP for every free address, and none of these answers a ping.
import type { Exchange } from '../protocol/exchange.js'
import type { Echo } from './prober.js'

/** A host that merely drops pings is assumed to have fewer addresses than this. */
const ADDRESSES_MIN = 8
const PROXY_TTL_MS = 3_600_000
const MACS_MAX = 64

export class Proxies {
  /** For each network and MAC, the addresses that answered ARP but no ping since a probe last found no MAC at all. */
  readonly #suspects = new Map<number, Map<string, Set<number>>>()
  readonly #found = new Map<number, Map<string, number>>()

  has({ network, nowMs }: Exchange, mac: string | null): boolean {
    return (this.#found.get(network.id)?.get(mac ?? '') ?? 0) > nowMs
  }

  note(exchange: Exchange, address: number, { mac, isPinged, isAnswered }: Echo): void {
    const { network, nowMs } = exchange
    if (mac === null) this.#suspects.delete(network.id)
    if (mac === null || isPinged || !isAnswered) return
    const suspects = tableOf(this.#suspects, network.id)
    const addresses = suspects.get(mac) ?? new Set()
    if (addresses.size < ADDRESSES_MIN) suspects.set(mac, addresses.add(address))
    if (addresses.size === ADDRESSES_MIN || this.has(exchange, mac))
      tableOf(this.#found, network.id).set(mac, nowMs + PROXY_TTL_MS)
  }
}

/** Returns the network's table. Any host can forge MAC addresses, so a full table is cleared. */
function tableOf<Value>(
  tables: Map<number, Map<string, Value>>,
  networkId: number,
): Map<string, Value> {
  const table = tables.get(networkId) ?? new Map<string, Value>()
  if (table.size > MACS_MAX) table.clear()
  tables.set(networkId, table)
  return table
}
