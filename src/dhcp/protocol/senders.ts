// Remembers the client attributes that rules can match but that not every packet contains. A renewal bypasses the
// relay, so it lacks option 82, and some clients send their host name only in a REQUEST. Without this cache, such a
// client would match different rules from one packet to the next.

import { RecentMap } from '../recent-map.js'
import type { Arrival } from '../transport/limits.js'
import { codes, type Request } from '../transport/message-codec.js'
import { hostnameOf } from './settings.js'

export type Sender = {
  /**
   * Option 82. It is undefined if the client has none, and null if that is unknown, because the packet bypassed any
   * relay and this node has seen no other packet from the client.
   */
  readonly agent: Buffer | undefined | null
  readonly hostname: string | null
}

/**
 * How long a remembered host name applies to a DISCOVER. This covers the DISCOVER that follows a NAK. A later one
 * without a name may come from the machine's boot firmware.
 */
const NAME_MS = 60_000

export function senderOf(request: Request, { isBroadcast }: Arrival): Sender {
  const isDirect = !isBroadcast && request.giaddr === 0
  const agent = request.options.get(codes.relayAgent) ?? (isDirect ? null : undefined)
  return { agent, hostname: hostnameOf(request) }
}

/** Option 82 is stored as a string, because a Buffer slice would keep the whole packet in memory. */
type Remembered = {
  readonly agent: string | undefined | null
  readonly hostname: string | null
  readonly namedMs: number
}

export class Senders {
  readonly #byClient = new RecentMap<string, Remembered>()

  /**
   * Records the packet's attributes, and fills in the missing ones from the client's earlier packets.
   * @param wireId an id that is the same for all scopes of a segment
   */
  recall(request: Request, fromPacket: Sender, wireId: number, nowMs: number): Sender {
    const key = `${wireId} ${request.mac}`
    const last = this.#byClient.get(key)
    const keepsName = last && (request.type !== 'discover' || nowMs - last.namedMs < NAME_MS)
    const agent =
      fromPacket.agent === null ? (last ? last.agent : null) : fromPacket.agent?.toString('latin1')
    const hostname = fromPacket.hostname ?? (keepsName ? last.hostname : null)
    const namedMs = fromPacket.hostname === null ? (last?.namedMs ?? 0) : nowMs
    this.#byClient.set(key, { agent, hostname, namedMs })
    return {
      agent: fromPacket.agent ?? (typeof agent === 'string' ? Buffer.from(agent, 'latin1') : agent),
      hostname,
    }
  }
}
