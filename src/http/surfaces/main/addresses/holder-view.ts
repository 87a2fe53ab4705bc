// A row of /api/v1/holders: a name, and the allocation, network or number that it has.
import { Type } from '@sinclair/typebox'
import {
  claimText,
  formatCidr,
  formatNumber,
  type HolderEntry,
  holderKinds,
  holderOriginOf,
} from '../../../../ledger/index.js'
import { assert } from '../../../../lib/index.js'
import type { Reads } from '../../../../service/index.js'
import { enumSchemaOf, idSchema, stringOrNull } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import { holderOriginSchema } from '../../../commands/holder-fields.js'
import { formatId, formatNumberId } from '../../../request/ids.js'
import { vrfNameOf } from '../views.js'

type Held = {
  readonly id: string
  readonly value: string
  readonly vrf?: string
  readonly pool?: string
  readonly hostname?: string | null
  readonly mac?: string | null
  readonly origin?: string | undefined
}

const orNull = (description: string) => Type.String({ nullable: true, description })

export const Holder = view<HolderEntry, Held>('Holder', {
  name: [Type.String(), ({ name }) => name],
  kind: [enumSchemaOf(holderKinds), ({ kind }) => kind],
  id: [idSchema('alloc-789'), (_, { id }) => id],
  value: [Type.String({ description: 'Address, run, CIDR or number.' }), (_, { value }) => value],
  vrf: [orNull('null for a number.'), (_, { vrf }) => vrf ?? null],
  network_id: [
    orNull("An allocation's network, or the network itself."),
    ({ networkId }) => (networkId === null ? null : formatId.network(networkId)),
  ],
  pool: [orNull('The pool of a number or block.'), (_, { pool }) => pool ?? null],
  hostname: [stringOrNull, (_, { hostname }) => hostname ?? null],
  mac_address: [stringOrNull, (_, { mac }) => mac ?? null],
  revision: [
    Type.Integer({ description: 'When the holder last requested it.' }),
    ({ revision }) => revision,
  ],
  holder_origin: [holderOriginSchema, (_, { origin }) => origin],
})

export function heldBy({ kind, id, placeId }: HolderEntry, reads: Reads): Held {
  if (kind === 'number') {
    const [claim, pool] = [reads.number(id), reads.rows.numberPools.byKey(placeId)]
    assert(claim !== null && pool !== null, `the number ${id} of a holder is there`)
    return { id: formatNumberId(id), value: formatNumber(pool, claim.value), pool: pool.name }
  }
  const network = reads.network(placeId)
  if (kind === 'network') {
    assert(network !== null, `the network ${id} of a holder is there`)
    return { id: formatId.network(id), value: formatCidr(network), vrf: vrfNameOf(network, reads) }
  }
  const allocation = reads.allocation(id)
  assert(allocation !== null, `the allocation ${id} of a holder is there`)
  return {
    id: formatId.allocation(id),
    value: claimText(allocation),
    vrf: vrfNameOf(network ?? allocation, reads),
    ...(allocation.blockId !== null && network?.pool ? { pool: network.pool.name } : {}),
    hostname: allocation.hostname,
    mac: allocation.details?.mac ?? null,
    origin: holderOriginOf(allocation),
  }
}
