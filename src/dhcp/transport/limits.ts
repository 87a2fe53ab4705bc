// Admission control: source address checks and a rate limit for each client. They are applied as soon as a packet
// arrives, so that rejected packets take no space in the queue.
import { allowList, formatIpv4 } from '../../ledger/index.js'
import { RecentMap } from '../recent-map.js'
import type { Request } from './message-codec.js'

export const dropReasons = [
  'damaged',
  'unknown-relay',
  'wrong-source',
  'too-often',
  'overloaded',
  'no-majority',
  'no-scope',
  'busy',
  'no-address',
  'failed',
  'send-failed',
  'denied',
] as const
export type DropReason = (typeof dropReasons)[number]

export type Arrival = {
  /** Our address on the interface, which is the server identifier. */
  readonly local: number
  /** The name of the interface. `mask` is the netmask of our address on it. */
  readonly name?: string
  readonly mask?: number
  /** The process stalled or the packet was queued for long, so the client may have moved on since it sent it. */
  readonly mayHaveWaited?: boolean
  readonly source: number
  readonly sourcePort?: number
  readonly isBroadcast: boolean
}

const RATE_LIMIT = { countMax: 20, periodMs: 10_000 }

/** A rate-limit window. A new one starts with the first packet after the previous one has ended. */
type Period = { count: number; endMs: number }

export class Limits {
  readonly #isRelay: (address: string) => boolean
  readonly #clients = new RecentMap<string, Period>()

  /** @param relays addresses and CIDRs */
  constructor(relays: readonly string[]) {
    this.#isRelay = allowList(relays)
  }

  /**
   * Checks the packet's source and, if that is valid, counts the packet against its client's rate limit.
   * @param nowMs monotonic time
   * @returns the reason to drop the packet, or null if it is admitted
   */
  refuse(
    request: Request,
    { source, isBroadcast }: Pick<Arrival, 'source' | 'isBroadcast'>,
    nowMs: number,
  ): 'unknown-relay' | 'wrong-source' | 'too-often' | null {
    const { giaddr, ciaddr } = request
    if (giaddr !== 0) {
      if (![source, giaddr].every(address => this.#isRelay(formatIpv4(address))))
        return 'unknown-relay'
    } else if (!isBroadcast && (source !== ciaddr || ciaddr === 0)) return 'wrong-source'
    // The key includes the MAC address, because cloned machines may share one client identifier.
    const clientKey = request.mac + (request.clientId ?? '')
    const known = this.#clients.get(clientKey)
    const period =
      known && nowMs < known.endMs ? known : { count: 0, endMs: nowMs + RATE_LIMIT.periodMs }
    this.#clients.set(clientKey, period)
    return ++period.count > RATE_LIMIT.countMax ? 'too-often' : null
  }
}
