// Helpers for regions (10.X.Y.0/24 networks): validating names, and checking that allocation is allowed.

import { because } from '../../../lib/index.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { regionOf } from '../../space/networks/region-table.js'
import { checkLine } from '../checks.js'
import { invalid, type Refused, refuse } from '../decision.js'

/** In code points. */
const NAME_CHARACTERS_MAX = 100
const HTML_SPECIAL_CHARACTERS = /[<>&"']/

/** Country and region names may not contain characters that need HTML escaping. @param field named in the refusal */
export function checkPlainName(field: string, name: string, charactersMin: number): Refused | null {
  const refused = checkLine(field, name, NAME_CHARACTERS_MAX)
  if (refused !== null) return refused
  if (Array.from(name).length < charactersMin) {
    return invalid(field, name, because('characters-min', { min: charactersMin }))
  }
  return HTML_SPECIAL_CHARACTERS.test(name)
    ? invalid(field, name, `must not hold < > & " or '`)
    : null
}

/** Nothing can be allocated in a region whose status is Reserved, or in the networks inside it. */
export function checkMayAllocate(node: NetworkNode): Refused | null {
  const network = regionOf(node)?.network
  if (network?.region?.status !== 'Reserved') return null
  return refuse({ code: 'region-reserved', id: network.id, name: network.region.name })
}
