// How a dry run shows a network, which may not exist yet.
import { Type } from '@sinclair/typebox'
import { formatCidr, type Network } from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { stringOrNull } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import { formatId } from '../../../request/ids.js'
import { networkCidr, networkVrf, vrfNameOf } from '../views.js'

export const PlannedNetwork = view<Network & { readonly isUndoable?: boolean | undefined }, Reads>(
  'PlannedNetwork',
  {
    id: [
      Type.String({ nullable: true, description: 'null if it would be created.' }),
      ({ id }) => (id === 0 ? null : formatId.network(id)),
    ],
    cidr: [networkCidr, formatCidr],
    vrf: [networkVrf, vrfNameOf],
    description: [stringOrNull, ({ description }) => description],
    undoable: [
      Type.Optional(Type.Boolean({ description: 'Present only if its deletion can be undone.' })),
      ({ isUndoable }) => isUndoable || undefined,
    ],
  },
)
