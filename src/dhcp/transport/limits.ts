// Which packets are let in. This is decided on arrival, so that a flood takes no place in the queue.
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
  /** The interface, and the mask of our address there. */
  readonly name?: string
  readonly mask?: number
  /** The node stood still, so the packet may be old. */
  readonly mayHaveWaited?: boolean
  readonly source: number
  readonly sourcePort?: number
  readonly isBroadcast: boolean
}

const PACKETS = { countMax: 20, periodMs: 10_000 }

/** A period begins with the first packet after the last one has ended. */
type Period = { count: number; endMs: number }

export class Limits {
  readonly #isRelay: (address: string) => boolean
  readonly #clients = new RecentMap<string, Period>()

  /** @param relays addresses and CIDRs */
  constructor(relays: readonly string[]) {
    this.#isRelay = allowList(relays)
  }

  /** Counts the packet. @param nowMs monotonic @returns null if it may come in */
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
    // With the MAC, as cloned machines have one client identifier.
    const name = request.mac + (request.clientId ?? '')
    const known = this.#clients.get(name)
    const period =
      known && nowMs < known.endMs ? known : { count: 0, endMs: nowMs + PACKETS.periodMs }
    this.#clients.set(name, period)
    return ++period.count > PACKETS.countMax ? 'too-often' : null
  }
}
