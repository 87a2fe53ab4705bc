// The last decisions of this node, for an operator who asks why a client got nothing.
import { formatIpv4 } from '../ledger/index.js'
import { type DecisionQuestion, type DhcpDecision, matcherOf } from '../service/index.js'
import type { DropReason } from './limits.js'
import type { Request } from './wire.js'

const DECISIONS_MAX = 10_000

export class Decisions {
  readonly #ring: DhcpDecision[] = []
  #count = 0

  add(decision: DhcpDecision): void {
    this.#ring[this.#count++ % DECISIONS_MAX] = decision
  }

  /** Newest first. */
  select(question: DecisionQuestion): DhcpDecision[] {
    const [matches, { limit }] = [matcherOf(question), question]
    const found: DhcpDecision[] = []
    for (let age = 1; age <= this.#ring.length && found.length < limit; age++) {
      const decision = this.#ring[(this.#count - age) % DECISIONS_MAX] as DhcpDecision
      if (matches(decision)) found.push(decision)
    }
    return found
  }
}

const sentences: { readonly [Reason in DropReason]?: string } = {
  'unknown-relay':
    "The relay is not trusted: dhcp.relays must have its address in the client's network, and the one that it sends from.",
  'wrong-source': 'It was sent straight to this node, but not from the address that it names.',
  'too-often': 'The client sends too often, and is ignored for some seconds.',
  overloaded: 'Too many packets were waiting in this node.',
  'no-majority': 'This node cannot reach a majority of the cluster, so it answers nobody.',
  'send-failed': 'The answer could not be sent.',
}

/** For a packet that the responder did not decide, or whose answer was lost. */
export function silenceOf(
  { mac, giaddr, type, ciaddr, requested }: Request,
  reason: DropReason,
  place: Pick<DhcpDecision, 'timeMs' | 'networkId'>,
): DhcpDecision {
  return {
    ...place,
    mac,
    relay: giaddr === 0 ? null : formatIpv4(giaddr),
    message: type,
    answer: null,
    ip: ciaddr || requested ? formatIpv4(ciaddr || requested) : null,
    reason,
    sentence: sentences[reason] ?? "It could not be handled. The node's log says more.",
  }
}
