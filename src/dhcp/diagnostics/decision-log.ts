// Keeps this node's most recent decisions, so that an operator can find out why a client got no address.

import { formatIpv4 } from '../../ledger/index.js'
import {
  type DecisionQuestion,
  type DhcpDecision,
  matcherOf,
  plainHostname,
} from '../../service/index.js'
import type { Exchange } from '../protocol/exchange.js'
import { hostnameOf } from '../protocol/settings.js'
import type { PacketSummary } from '../transport/message-codec.js'

const DECISIONS_MAX = 10_000
const UNSERVED_MAX = 5000

export class Decisions {
  readonly #ring: DhcpDecision[] = []
  #count = 0
  /** By reason, oldest first. */
  readonly #unserved = new Map<string, DhcpDecision[]>()
  #unservedCount = 0

  add(decision: DhcpDecision): void {
    this.#ring[this.#count++ % DECISIONS_MAX] = decision
  }

  /**
   * Records a packet that no scope served. When the buffer is full, the oldest entry with the most common reason is
   * evicted, so a flood displaces only similar packets.
   */
  addUnserved(decision: DhcpDecision): void {
    const alike = this.#unserved.get(decision.reason) ?? []
    this.#unserved.set(decision.reason, alike)
    alike.push(decision)
    if (this.#unservedCount < UNSERVED_MAX) this.#unservedCount++
    else [...this.#unserved.values()].reduce((a, b) => (a.length < b.length ? b : a)).shift()
  }

  /** Replaces the decision for a reply that could not be sent. */
  replace(decided: DhcpDecision, instead: DhcpDecision): void {
    for (let age = 1; age <= this.#ring.length; age++) {
      const index = (this.#count - age) % DECISIONS_MAX
      if (this.#ring[index] !== decided) continue
      this.#ring[index] = instead
      return
    }
    this.add(instead)
  }

  /** Newest first. */
  select(question: DecisionQuestion): DhcpDecision[] {
    const matches = matcherOf(question)
    const oldest = this.#count % DECISIONS_MAX
    const served = this.#ring.slice(oldest).concat(this.#ring.slice(0, oldest))
    return [served, ...this.#unserved.values()]
      .flatMap(decisions => decisions.filter(matches).reverse().slice(0, question.limit))
      .sort((a, b) => b.timeMs - a.timeMs)
      .slice(0, question.limit)
  }
}

/**
 * The fields of a decision that describe its packet.
 * @param recordedName the host name to use if the client sends none
 */
export function factsOf(
  heard: PacketSummary,
  recordedName: string | null = null,
): Pick<DhcpDecision, 'mac' | 'relay' | 'message' | 'hostname' | 'packetId'> {
  const name = hostnameOf(heard) ?? recordedName
  return {
    mac: heard.mac,
    relay: heard.giaddr === 0 ? null : formatIpv4(heard.giaddr),
    message: heard.type,
    hostname: (name && plainHostname(name)) || null,
    packetId: heard.packetId,
  }
}

/** Labels a decision with its interface, for a broadcast that was handled on several because its own was unknown. */
export function ifOnWire(wire: string, decision: DhcpDecision): DhcpDecision {
  return { ...decision, wire, sentence: `If the client is on ${wire}: ${decision.sentence}` }
}

/** The names of the matching rules, or null if no rule matched. */
export function ruleNamesOf(
  exchange: Exchange | null,
): Pick<DhcpDecision, 'rules' | 'rule'> | null {
  const { matched = [], decider } = exchange?.ruling ?? {}
  if (matched.length === 0) return null
  return { rules: matched.map(({ name }) => name), ...(decider && { rule: decider.name }) }
}
