// What each client has declined in the last hour. Every node that hears a DECLINE notes it, whichever node it names.
import type { Allocation } from '../../ledger/index.js'
import { RecentMap } from '../recent-map.js'
import type { Exchange } from './exchange.js'

const HOUR_MS = 3_600_000
/** A declined lease is held, so a client that declines all would use the range up. */
const HOLDS_PER_HOUR_MAX = 3
const ADDRESSES_MAX = 16
const NONE: readonly number[] = []

type Declined = {
  /** The latest first. */
  addresses: readonly number[]
  /** The lease that it declined last, as that was then. */
  lease: Pick<Allocation, 'id' | 'expiresMs'> | null
  endMs: number
  holdCount: number
  holdsEndMs: number
}

export class Declines {
  readonly #byClient = new RecentMap<string, Declined>()

  /** @param lease the client's lease of the address, if it has one */
  note(exchange: Exchange, address: number, lease: Allocation | null): void {
    const known = this.#of(exchange)
    const others = (known?.addresses ?? NONE).filter(other => other !== address)
    this.#byClient.set(nameOf(exchange), {
      holdCount: 0,
      holdsEndMs: 0,
      ...known,
      addresses: [address, ...others].slice(0, ADDRESSES_MAX),
      lease: lease ? { id: lease.id, expiresMs: lease.expiresMs } : (known?.lease ?? null),
      endMs: exchange.nowMs + HOUR_MS,
    })
  }

  /** The latest first. */
  addressesOf(exchange: Exchange): readonly number[] {
    return this.#of(exchange)?.addresses ?? NONE
  }

  /** Whether the client has declined the lease, and not renewed it since. */
  hasDeclined(exchange: Exchange, { id, expiresMs }: Allocation): boolean {
    const lease = this.#of(exchange)?.lease
    return lease?.id === id && lease.expiresMs === expiresMs
  }

  mayHold(exchange: Exchange): boolean {
    const known = this.#of(exchange)
    return !known || known.holdsEndMs <= exchange.nowMs || known.holdCount < HOLDS_PER_HOUR_MAX
  }

  /** Only a DECLINE that ended a lease counts, so its copies do not. */
  countHold(exchange: Exchange): void {
    const known = this.#of(exchange)
    if (known === null) return
    if (known.holdsEndMs <= exchange.nowMs) {
      known.holdCount = 0
      known.holdsEndMs = exchange.nowMs + HOUR_MS
    }
    known.holdCount++
  }

  #of(exchange: Exchange): Declined | null {
    const known = this.#byClient.get(nameOf(exchange))
    return known !== undefined && known.endMs > exchange.nowMs ? known : null
  }
}

/** With the MAC, as cloned machines have one client identifier. */
function nameOf({ network, client }: Exchange): string {
  return `${network.id} ${client.mac} ${client.key}`
}
