// GET /api/v1/vlans: the VLANs of all pools and the VLAN numbers that networks use, in one answer.

import { Type } from '@sinclair/typebox'
import { formatCidr, type Network, VLAN_ID_MAX, type Warning } from '../../../ledger/index.js'
import { allPages, type Reads, visitInSlices } from '../../../service/index.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import { sendCompressed } from '../../answer/send-compressed.js'
import { formatNumberId } from '../../request/ids.js'
import { defineRoute } from '../../route.js'
import { NumberClaim, presentVlanNetwork, VlanNetworks } from './number-schemas.js'

const Vlans = Type.Object(
  {
    vlans: Type.Array(NumberClaim.schema, { description: 'By pool, oldest first.' }),
    bare_numbers: Type.Array(
      Type.Object({ value: Type.String(), networks: VlanNetworks }, noExtraFields),
      { description: 'Numbers that networks have as vlan_id without naming a VLAN, lowest first.' },
    ),
  },
  { title: 'Vlans', ...noExtraFields },
)

export const listVlans = defineRoute({
  method: 'GET',
  paths: ['/api/v1/vlans'],
  id: 'listVlans',
  tag: 'VLANs',
  summary: 'List the VLANs of all pools, with their networks',
  permission: 'read',
  scoped: true,
  reads: true,
  answers: { 200: { description: 'All of them.', schema: Vlans } },
  handle: async call => {
    const { reads } = call.view
    const vlans: string[] = []
    await visitInSlices(call.access, vlansOf(reads), ({ claim, pool }) => {
      vlans.push(NumberClaim.toJson(claim, { ...pool, reads }))
    })
    const bare: object[] = []
    const numbers = Array.from({ length: VLAN_ID_MAX }, (_, index) => index + 1)
    await visitInSlices(call.access, numbers, number => {
      const networks = reads.plan
        .networksWithVlanNumber(number)
        .filter(network => reads.plan.vlanOf(network) === null)
        .map(network => presentVlanNetwork(network, reads))
      if (networks.length > 0) bare.push({ value: String(number), networks })
    })
    return sendCompressed(
      call,
      `{"vlans":[${vlans.join(',')}],"bare_numbers":${JSON.stringify(bare)}}`,
    )
  },
})

function* vlansOf(reads: Reads) {
  for (const pool of allPages(page => reads.numberPoolPage(['vlan'], page)))
    for (const claim of allPages(page => reads.numberPage(pool.id, page))) yield { claim, pool }
}

/** Offers the VLAN to a network with the bare number, if the caller sees only one that has it. */
export function unlinkedVlanWarnings(network: Network, number: number, reads: Reads): Warning[] {
  if (reads.plan.vlanOf(network) !== null) return []
  const offers: Warning[] = []
  for (const pool of allPages(page => reads.numberPoolPage(['vlan'], page))) {
    const claim = reads.numberAt(pool.id, number)
    if (claim === null) continue
    if (offers.length > 0) return []
    const vlan = `${pool.name}/${number}${claim.name === null ? '' : ` (${claim.name})`}`
    offers.push({
      code: 'vlan-not-linked',
      cidr: formatCidr(network),
      vlan,
      id: formatNumberId(claim.id),
    })
  }
  return offers
}
