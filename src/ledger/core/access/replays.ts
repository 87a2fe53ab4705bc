// Replays the outcome that is stored for an Idempotency-Key, but only if the caller may still view what it contains.

import type { CommandContext } from '../command-context.js'
import type { IdempotencyKey } from '../commands.js'
import { replayIdempotentOutcome } from '../idempotency.js'
import type { Outcome, Result } from '../outcomes.js'
import { type Place, placeOfNetwork } from './places.js'
import { sees, spanOf } from './touch.js'
import { placeOf } from './touch-targets.js'

/** Returns the stored outcome, a refusal if it may not be replayed, or null if the key is new. */
export function replayFor(context: CommandContext, key: IdempotencyKey): Outcome | null {
  const { rows, revision, rights } = context
  const outcome = replayIdempotentOutcome(rows, key, revision)
  if (rights === null || !outcome?.ok) return outcome
  if (placesOf(context, outcome.result).every(place => sees(context, place))) return outcome
  const refusal = { code: 'not-granted', level: 'view', what: 'what this key made before' } as const
  return { revision, originalRevision: revision, ok: false, refusal }
}

function placesOf(context: CommandContext, result: Result): readonly Place[] {
  switch (result.type) {
    case 'transaction':
      return result.results.flatMap(step => placesOf(context, step))
    case 'bulk':
      return result.allocations.map(allocation => placeOf(context, allocation))
    case 'allocation':
      return [placeOf(context, result.allocation)]
    case 'network':
    case 'pool':
    case 'block':
      return [placeOfNetwork(result.network)]
    case 'range':
      return [placeOf(context, result.range)]
    case 'reservation':
    case 'conversion':
      return [placeOf(context, { ...result.reservation, ...spanOf(result.reservation) })]
    case 'number':
    case 'number-pool':
      return [{ poolId: result.pool.id }]
    case 'vrf':
      return [{ vrfId: result.vrf.id }]
    case 'zone':
      return [{ zoneId: result.zone.id }]
    case 'record':
      return [{ zoneId: result.record.zoneId }]
    case 'zone-key':
      return [{ zoneId: result.key.zoneId }]
    default:
      return []
  }
}
