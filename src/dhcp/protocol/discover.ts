// Handles a DISCOVER. `decideOffer` has no side effects, so this file performs each step that it asks for, such as a
// probe or ending a lease, and calls it again until it returns a verdict.

import type { Probes } from '../probing/probes.js'
import type { Commands } from './commands.js'
import {
  type Answered,
  decideOffer,
  mustBeProbed,
  NOT_PROBED,
  offerNew,
  shouldTryNextScope,
} from './decide-offer.js'
import type { Declines } from './declines.js'
import type { Decided, Exchange, Verdict } from './exchange.js'
import type { Offers } from './offers.js'
import type { Endings } from './release-and-decline.js'
import { inOrderOfOffer } from './scope-selection.js'
import type { Spares } from './spare-leases.js'
import { isUnsure } from './unconfirmed-addresses.js'

/** The responder's stateful components, which the message handlers share. */
export type Parts = {
  readonly commands: Commands
  readonly offers: Offers
  readonly probes: Probes
  readonly declines: Declines
  readonly endings: Endings
  readonly spares: Spares
}

/**
 * Tries the scopes of the client's segment in order.
 * @returns the first offer, or else the reason why there is none
 */
export async function answerDiscover(
  parts: Parts,
  exchanges: readonly Exchange[],
): Promise<Decided> {
  const [first, ...others] = inOrderOfOffer(exchanges) as [Exchange, ...Exchange[]]
  const decided = { exchange: first, verdict: await offerIn(parts, first) }
  for (const other of shouldTryNextScope(decided.verdict) ? others : []) {
    const exchange = other.ranges.length === 0 ? null : parts.commands.refreshExchange(other)
    const verdict = exchange && (await offerIn(parts, exchange))
    if (exchange && verdict && !shouldTryNextScope(verdict)) return { exchange, verdict }
  }
  return decided
}

async function offerIn(parts: Parts, first: Exchange): Promise<Verdict> {
  const { commands, declines, endings, offers, probes } = parts
  let exchange: Exchange | null = first
  let probed = NOT_PROBED
  for (let round = 0; exchange !== null; round++) {
    const step = decideOffer(parts, exchange, probed)
    // The address is recorded as offered even before its probe, so that concurrent clients are given other ones.
    if ('address' in step) offers.put(exchange, exchange.client.key, step.address, exchange.nowMs)
    if (step.type === 'end-lease') {
      if (round > 0 || exchange.arrival.mayHaveWaited)
        return { reason: round > 0 ? 'busy' : 'late' }
      await endings.endLease(exchange, step.lease, declines.hasDeclined(exchange, step.lease))
    } else if (step.type === 'probe') {
      const { address } = step
      const checked = probes.check(exchange, address)
      const [isUnsureNow, isProbeRequired] = [
        isUnsure(exchange),
        mustBeProbed(parts, exchange, address),
      ]
      const result = typeof checked === 'string' ? checked : await checked
      if (isProbeRequired && result === 'impossible') return { reason: 'unsure' }
      if (isUnsureNow && result === 'busy') return { reason: 'probes-busy' }
      const isUnprobed = result === 'busy' || result === 'impossible'
      const reason = isUnprobed ? 'unprobed' : 'probed'
      // A synchronous result means that the ledger is unchanged. Skipping the second read matters during a flood.
      if (checked === result && result !== 'in-use')
        return countVerdict(parts, exchange, offerNew(exchange, address, reason))
      probed = {
        tried: [...probed.tried, address],
        passed: result === 'in-use' ? null : { address, reason },
      }
    } else return countVerdict(parts, exchange, step)
    exchange = commands.refreshExchange(first)
  }
  return { reason: 'no-scope' }
}

function countVerdict({ probes }: Parts, exchange: Exchange, { type, verdict }: Answered): Verdict {
  if (type === 'none-left') probes.noteNoneLeft(exchange)
  if (verdict.reason === 'unprobed') probes.countUnprobed(exchange)
  return verdict
}
