// What rules ask of a client, and not each of its packets has. A renewal does not pass the relay, so it lacks option 82,
// and some clients send their name only with a REQUEST. Such a client must not change its rules from packet to packet.

import { RecentMap } from '../recent-map.js'
import type { Arrival } from '../transport/limits.js'
import { codes, type Request } from '../transport/message-codec.js'
import { hostnameOf } from './settings.js'

export type Sender = {
  /** Option 82. null if the packet cannot have it, and this node has heard no other. */
  readonly agent: Buffer | undefined | null
  readonly hostname: string | null
}

/** After a NAK, the client's DISCOVER follows within this. Later on, one without a name may be its firmware's. */
const NAME_MS = 60_000

export function senderOf(request: Request, { isBroadcast }: Arrival): Sender {
  const isDirect = !isBroadcast && request.giaddr === 0
  const agent = request.options.get(codes.relayAgent) ?? (isDirect ? null : undefined)
  return { agent, hostname: hostnameOf(request) }
}

/** Option 82 is a text here, as a buffer would keep its whole packet in memory. */
type Heard = {
  readonly agent: string | undefined | null
  readonly hostname: string | null
  readonly namedMs: number
}

export class Senders {
  readonly #heard = new RecentMap<string, Heard>()

  /** Notes what the packet says, and adds what it lacks. @param wireId the same for all scopes of a wire */
  recall(request: Request, said: Sender, wireId: number, nowMs: number): Sender {
    const key = `${wireId} ${request.mac}`
    const last = this.#heard.get(key)
    const keepsName = last && (request.type !== 'discover' || nowMs - last.namedMs < NAME_MS)
    const agent = said.agent === null ? (last ? last.agent : null) : said.agent?.toString('latin1')
    const hostname = said.hostname ?? (keepsName ? last.hostname : null)
    const namedMs = said.hostname === null ? (last?.namedMs ?? 0) : nowMs
    this.#heard.set(key, { agent, hostname, namedMs })
    return {
      agent: said.agent ?? (typeof agent === 'string' ? Buffer.from(agent, 'latin1') : agent),
      hostname,
    }
  }
}
