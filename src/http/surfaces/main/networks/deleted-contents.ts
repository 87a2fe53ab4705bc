// The part of a dry run that describes what is deleted together with a site or network.
import { Type } from '@sinclair/typebox'
import type { DeletionPreview, Vlan } from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import { namesOfTag } from '../../../commands/catalogue-entries.js'
import { PlannedNetwork } from './planned-network.js'

const count = Type.Integer()

const AffectedVlan = view<Vlan, Reads>('AffectedVlan', {
  pool: [Type.String(), ({ pool }) => pool.name],
  value: [Type.Integer(), ({ claim }) => Number(claim.value)],
  name: [stringOrNull, ({ claim }) => claim.name],
})

function visibleVlans(vlans: readonly Vlan[], reads: Reads): object[] {
  return vlans
    .filter(({ pool }) => reads.numberPool(pool.name) !== null)
    .map(vlan => AffectedVlan.toObject(vlan, reads))
}

export const DeletedContents = view<DeletionPreview, Reads>('DeletedContents', {
  digest: [
    Type.String({ description: 'Send it as `if_contents` to delete only what was previewed.' }),
    ({ token }) => token,
  ],
  site: [stringOrNull, ({ site }, reads) => site && namesOfTag(`site=${site}`, { reads }).slug],
  counts: [
    Type.Object(
      {
        networks: count,
        pools: count,
        dhcp_scopes: count,
        allocations: count,
        holds: count,
        reservations: count,
        ranges: count,
        vlans: count,
        vlan_pools: count,
      },
      noExtraFields,
    ),
    ({ counts: { scopes, vlanPools, ...others } }) => ({
      ...others,
      dhcp_scopes: scopes,
      vlan_pools: vlanPools,
    }),
  ],
  vlans: [listOf(AffectedVlan.schema), ({ vlans }, reads) => visibleVlans(vlans, reads)],
  vlan_pools: [listOf(Type.String()), ({ vlanPools }) => vlanPools.map(({ name }) => name)],
  remaining_networks: [
    Type.Array(PlannedNetwork.schema, {
      description: 'Nested networks of other sites, which stay.',
    }),
    ({ remaining }, reads) =>
      remaining.networks
        .filter(({ id }) => reads.network(id) !== null)
        .map(network => PlannedNetwork.toObject(network, reads)),
  ],
  remaining_vlans: [
    Type.Array(AffectedVlan.schema, { description: 'Shared VLANs, which stay.' }),
    ({ remaining }, reads) => visibleVlans(remaining.vlans, reads),
  ],
  spellings: [
    Type.Array(Type.String(), {
      description:
        "Each spelling of the site's label that the deletion covers. Empty for a network.",
    }),
    ({ spellings }) => spellings,
  ],
})
