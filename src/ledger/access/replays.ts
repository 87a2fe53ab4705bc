// A stored answer is given again only while the caller still sees its subject.
import type { Result } from '../outcomes.js'
import type { CommandContext } from '../rules/command-context.js'
import { type Place, placeOfNetwork } from './rights.js'
import { sees, spanOf } from './touch.js'
import { placeOf } from './touch-targets.js'

export function seesResult(context: CommandContext, result: Result): boolean {
  return placesOf(context, result).every(place => sees(context, place))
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
    default:
      return []
  }
}
