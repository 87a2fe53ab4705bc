// After a restore, a node that cannot probe can safely offer only the leases in the backup. Suppose that the backup
// gives .10 to client A and .11 to client B, but A turns out to use .11. A then keeps .11, and .10 becomes B's "spare",
// so that B is not left without an address.
import { type Allocation, holdersOf, leaseHolder } from '../../ledger/index.js'
import { RecentMap } from '../recent-map.js'
import type { Exchange } from './exchange.js'

export class Spares {
  /** Each client's spare address, keyed by network id and holder. 0 means none. */
  readonly #addresses = new RecentMap<string, number>()
  readonly #clients = new RecentMap<number, string>()

  /** The client's spare address, or 0 if it has none. */
  of(exchange: Exchange): number {
    return this.#addresses.get(nameOf(exchange)) ?? 0
  }

  /**
   * Records that the client has leased `address`, and passes its previous address on to the client that it displaced.
   * @param hints `own` is the client's previous lease, and `there` is the allocation that was at `address`
   */
  pass(
    exchange: Exchange,
    address: number,
    hints: Record<'own' | 'there', Allocation | null>,
  ): void {
    const vacated = hints.own === null ? this.of(exchange) : Number(hints.own.first)
    const waiting = this.#clients.get(address) ?? ''
    const displaced = hints.there
      ? `${exchange.network.id} ${holdersOf(hints.there)[0]}`
      : this.#addresses.get(waiting) === address
        ? waiting
        : null
    this.#addresses.set(nameOf(exchange), 0)
    if (displaced === null || vacated === address) return
    this.#addresses.set(displaced, vacated)
    this.#clients.set(vacated, displaced)
  }
}

const nameOf = ({ network, client }: Exchange): string => `${network.id} ${leaseHolder(client.key)}`
