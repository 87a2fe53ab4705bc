// What the commands for records touch.

import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import { using } from '../../core/access/touch-targets.js'
import { seenZone } from './zones.js'

export function ofZone(context: GrantCheckContext, { zone }: { readonly zone: string }): Touches {
  return using(seenZone(context, zone), ({ id, name }) => [
    { places: [{ zoneId: id }], what: () => `the zone ${name}` },
  ])
}
