// What happens when a route distinguisher or target that VRFs use is requested or released.
import { because, canonicalRouteValue, targetsIn } from '../../../lib/index.js'
import { rightsOfPrincipal } from '../../core/access/token-limits.js'
import { seesVrf } from '../../core/access/touch.js'
import type { CommandContext } from '../../core/command-context.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import type { NumberPool, Vrf } from '../../core/entities.js'
import { VRF_NUMBERS_VERSION } from '../../declarations/command-versions.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import { updateVrf } from '../networks/vrfs.js'

/** `vrf` is the oldest of the VRFs that the caller may see, and `count` their number. */
type NamedUse = { readonly value: string; readonly vrf: string; readonly count: number }

export type VrfUseWarning =
  | ({ readonly code: 'number-used-by-vrf' } & NamedUse)
  | ({ readonly code: 'vrf-keeps-number' } & NamedUse)
  /** Only VRFs that the caller may not see use the value. */
  | { readonly code: 'number-used-by-hidden-vrf'; readonly value: string }
  | { readonly code: 'rd-shared'; readonly value: string; readonly vrf: string }

export function warnOfVrfUse(
  context: CommandContext,
  code: 'number-used-by-vrf' | 'vrf-keeps-number',
  pool: NumberPool,
  number: number,
): void {
  const { kind } = pool
  if (context.version < VRF_NUMBERS_VERSION || (kind !== 'rt' && kind !== 'rd')) return
  const value = formatNumber(pool, number)
  const users = context.vrfs.using(kind, value)
  const visible = users.filter(({ id }) => seesVrf(context, id))
  if (visible[0] !== undefined)
    context.warn({ code, value, vrf: visible[0].name, count: visible.length })
  else if (users.length > 0) context.warn({ code: 'number-used-by-hidden-vrf', value })
}

export function checkUnusedByVrfs(
  { vrfs }: CommandContext,
  pool: NumberPool,
  number: number,
): Refused | null {
  const { kind } = pool
  const value = formatNumber(pool, number)
  const isUsed = (kind === 'rt' || kind === 'rd') && vrfs.using(kind, value).length > 0
  return isUsed ? invalid('value', value, because('used-by-vrf')) : null
}

/** Changes every VRF that imports or exports the route target, or none. A caller who may not edit VRFs changes none. */
export function removeFromVrfs(context: CommandContext, target: string): Refused | null {
  if (!mayEditVrfs(context)) return null
  const users = context.vrfs.using('rt', target)
  const rows = context.changesMade + users.length + 1
  if (rows > TRANSACTION_ROWS_MAX)
    return refuse({ code: 'too-many-rows', rows, rowsMax: TRANSACTION_ROWS_MAX })
  let refused: Refused | null = null
  context.atomically(() =>
    users.every(vrf => {
      const set = { customFields: targetsWithout(vrf, target) }
      const decision = updateVrf(context, { type: 'vrf.update', id: vrf.id, ifRevision: null, set })
      if (!decision.ok) refused = decision
      return decision.ok
    }),
  )
  return refused
}

function mayEditVrfs({ identities, principal }: CommandContext): boolean {
  if (principal === null || principal.permission === 'open') return true
  return rightsOfPrincipal(identities, principal)?.permits('update') ?? false
}

function targetsWithout({ details }: Vrf, target: string): { [field: string]: string | null } {
  const fields = (['import', 'export'] as const).map(direction => {
    const written = targetsIn(details?.customFields, direction)
    const others = written.filter(one => canonicalRouteValue(one) !== target)
    return [`${direction}_targets`, others.join(' ') || null]
  })
  return Object.fromEntries(fields)
}
