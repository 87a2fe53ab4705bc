// The response field that lists the VRFs which use a route distinguisher or target.
import { Type } from '@sinclair/typebox'
import { formatNumber, type NumberClaim, type NumberPool } from '../../ledger/index.js'
import type { Reads } from '../../service/index.js'
import { formatId } from '../request/ids.js'
import { idSchema, noExtraFields } from './schema-parts.js'

export const numberVrfsField = [
  Type.Optional(
    Type.Array(Type.Object({ id: idSchema('vrf-2'), name: Type.String() }, noExtraFields), {
      description:
        'The VRFs that have this route distinguisher, or import or export this route target. Omitted if none.',
    }),
  ),
  ({ value }: NumberClaim, pool: NumberPool & { readonly reads: Reads }) => {
    if (pool.kind !== 'rd' && pool.kind !== 'rt') return undefined
    const vrfs = pool.reads.plan.vrfsUsing(pool.kind, formatNumber(pool, value))
    return vrfs.length === 0
      ? undefined
      : vrfs.map(({ id, name }) => ({ id: formatId.vrf(id), name }))
  },
] as const
