// The refusal for a number that a pool of the same space has handed out.
import { assert } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { NumberPool } from '../../core/entities.js'
import { VLAN_DOMAIN_VERSION } from '../../declarations/command-versions.js'

type Taken = { readonly number: number; readonly text: string; readonly holderPoolId: number }

/** Says who has it, as in `VLAN 20 'servers' of pool hamburg (switch-1)`. */
export function numberTaken(
  context: CommandContext,
  pool: NumberPool,
  { number, text, holderPoolId }: Taken,
  obstacle: 'same-domain' | 'new-domain' | null,
): Refused {
  const claim = context.rows.numberClaim(holderPoolId, number)
  assert(claim !== null, `number ${number} is taken in pool ${holderPoolId} and no claim has it`)
  const whose = `of ${poolText(context, holderPoolId)}${claim.owner === null ? '' : ` (${claim.owner})`}`
  const taken = { code: 'number-taken', pool: pool.name, value: text } as const
  if (context.version < VLAN_DOMAIN_VERSION)
    return refuse({ ...taken, holder: `number ${claim.id} ${whose}` })
  const name = claim.name === null ? '' : ` '${claim.name}'`
  const holder = `${pool.kind === 'vlan' ? 'VLAN ' : ''}${text}${name} ${whose}`
  return refuse({ ...taken, holder, holderPoolId, ...(obstacle && { obstacle }) })
}

function poolText(context: CommandContext, poolId: number): string {
  const pool = context.numbers.pool(poolId)
  if (pool !== null) return `pool ${pool.name}`
  const deletion = context.state.deletions.ofNumberPool(poolId)
  return `the deleted pool ${deletion?.kind === 'number-pool' ? deletion.pool.name : poolId}`
}
