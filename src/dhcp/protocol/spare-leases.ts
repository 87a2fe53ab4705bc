// A node that cannot probe has only the backup's leases to give. If a device turns out to use the one of another client,
// that client may have the device's instead, so that it is not left without.
import { type Allocation, holdersOf, leaseHolder } from '../../ledger/index.js'
import { RecentMap } from '../recent-map.js'
import type { Exchange } from './exchange.js'

export class Spares {
  /** By network and holder; 0 is none. */
  readonly #addresses = new RecentMap<string, number>()
  readonly #clients = new RecentMap<number, string>()

  /** 0 if the client has none. */
  of(exchange: Exchange): number {
    return this.#addresses.get(nameOf(exchange)) ?? 0
  }

  /** The client has leased the address. @param hints its own, and the one that was there */
  pass(
    exchange: Exchange,
    address: number,
    hints: Record<'own' | 'there', Allocation | null>,
  ): void {
    const left = hints.own === null ? this.of(exchange) : Number(hints.own.first)
    const waiting = this.#clients.get(address) ?? ''
    const heir = hints.there
      ? `${exchange.network.id} ${holdersOf(hints.there)[0]}`
      : this.#addresses.get(waiting) === address
        ? waiting
        : null
    this.#addresses.set(nameOf(exchange), 0)
    if (heir === null || left === address) return
    this.#addresses.set(heir, left)
    this.#clients.set(left, heir)
  }
}

const nameOf = ({ network, client }: Exchange): string => `${network.id} ${leaseHolder(client.key)}`
