// What the commands for records touch.

import type { Guarded, Touches } from '../access/touch.js'
import { using } from '../access/touch-targets.js'
import { seenZone } from '../rules/zones.js'

export function ofZone(context: Guarded, { zone }: { readonly zone: string }): Touches {
  return using(seenZone(context, zone), ({ id, name }) => [
    { places: [{ zoneId: id }], what: () => `the zone ${name}` },
  ])
}
