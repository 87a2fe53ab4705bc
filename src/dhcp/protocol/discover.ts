// DISCOVER: does what `decideOffer` asks for, until that has the answer.

import type { Probes } from '../probing/probes.js'
import type { Commands } from './commands.js'
import {
  type Answered,
  decideOffer,
  mustBeProbed,
  NOT_PROBED,
  offerNew,
  passesOn,
} from './decide-offer.js'
import type { Declines } from './declines.js'
import type { Decided, Exchange, Verdict } from './exchange.js'
import type { Offers } from './offers.js'
import type { Endings } from './release-and-decline.js'
import { inOrderOfOffer } from './scope-selection.js'
import type { Spares } from './spare-leases.js'
import { isUnsure } from './unconfirmed-addresses.js'

/** What a responder remembers and can do. */
export type Parts = {
  readonly commands: Commands
  readonly offers: Offers
  readonly probes: Probes
  readonly declines: Declines
  readonly endings: Endings
  readonly spares: Spares
}

/** @returns the first offer on the wire, or else why the first scope has none */
export async function answerDiscover(
  parts: Parts,
  exchanges: readonly Exchange[],
): Promise<Decided> {
  const [first, ...others] = inOrderOfOffer(exchanges) as [Exchange, ...Exchange[]]
  const decided = { exchange: first, verdict: await offerIn(parts, first) }
  for (const other of passesOn(decided.verdict) ? others : []) {
    const exchange = other.ranges.length === 0 ? null : parts.commands.look(other)
    const verdict = exchange && (await offerIn(parts, exchange))
    if (exchange && verdict && !passesOn(verdict)) return { exchange, verdict }
  }
  return decided
}

async function offerIn(parts: Parts, first: Exchange): Promise<Verdict> {
  const { commands, declines, endings, offers, probes } = parts
  let exchange: Exchange | null = first
  let probed = NOT_PROBED
  for (let round = 0; exchange !== null; round++) {
    const step = decideOffer(parts, exchange, probed)
    // Also before a probe, so that those who ask meanwhile choose another.
    if ('address' in step) offers.put(exchange, exchange.client.key, step.address, exchange.nowMs)
    if (step.type === 'end-lease') {
      if (round > 0 || exchange.arrival.mayHaveWaited)
        return { reason: round > 0 ? 'busy' : 'late' }
      await endings.endLease(exchange, step.lease, declines.hasDeclined(exchange, step.lease))
    } else if (step.type === 'probe') {
      const { address } = step
      const checked = probes.check(exchange, address)
      const [isUnsureNow, isNeeded] = [isUnsure(exchange), mustBeProbed(parts, exchange, address)]
      const result = typeof checked === 'string' ? checked : await checked
      if (isNeeded && result === 'impossible') return { reason: 'unsure' }
      if (isUnsureNow && result === 'busy') return { reason: 'probes-busy' }
      const isUnprobed = result === 'busy' || result === 'impossible'
      const usualReason = isUnprobed ? 'unprobed' : 'probed'
      const reason = step.isLastResort ? 'referenced' : usualReason
      // The warning takes the place of the reason by which `noted` counts unprobed offers.
      if (isUnprobed && step.isLastResort) probes.countUnprobed(exchange)
      // Nothing has changed without a wait, and a flood must not read the ledger twice.
      if (checked === result && result !== 'in-use')
        return noted(parts, exchange, offerNew(exchange, address, reason))
      probed = {
        tried: [...probed.tried, address],
        passed: result === 'in-use' ? null : { address, reason },
      }
    } else return noted(parts, exchange, step)
    exchange = commands.look(first)
  }
  return { reason: 'no-scope' }
}

function noted({ probes }: Parts, exchange: Exchange, { type, verdict }: Answered): Verdict {
  if (type === 'none-left') probes.noteNoneLeft(exchange)
  if (verdict.reason === 'unprobed') probes.countUnprobed(exchange)
  return verdict
}
