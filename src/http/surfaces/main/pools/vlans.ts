// GET /api/v1/vlans: the VLANs of all pools and the VLAN numbers that networks use.

import { Type } from '@sinclair/typebox'
import { formatCidr, type Network, type Warning } from '../../../../ledger/index.js'
import { type Reads, visitInSlices } from '../../../../service/index.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { sendCompressed } from '../../../answer/send-compressed.js'
import type { Call } from '../../../call.js'
import {
  nextPageHeaders,
  pageParameters,
  pageRequestOf,
  writeCursor,
} from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatNumberId } from '../../../request/ids.js'
import { defineRoute } from '../../../route.js'
import { NumberClaim, presentVlanNetwork, VlanNetworks } from './number-schemas.js'
import { findVlanRows, positionOf, VlanFilter } from './vlan-search.js'

const Vlans = Type.Object(
  {
    vlans: Type.Array(NumberClaim.schema, {
      description: 'By pool, oldest first. Pages are sorted by number, then by pool.',
    }),
    bare_numbers: Type.Array(
      Type.Object({ value: Type.String(), networks: VlanNetworks }, noExtraFields),
      { description: 'Numbers that networks have as vlan_id without naming a VLAN, lowest first.' },
    ),
    next_cursor: Type.Optional(
      Type.String({ nullable: true, description: 'Only in a page; null in the last one.' }),
    ),
    totals: Type.Optional(
      Type.Object({ vlans: Type.Integer(), bare_numbers: Type.Integer() }, noExtraFields),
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
  query: Type.Object({
    ...VlanFilter.properties,
    totals: Type.Optional(
      Type.Boolean({
        description: 'true: also count all VLANs and bare numbers, ignoring the filters.',
      }),
    ),
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: {
    200: { description: 'Those that match. A limit counts the rows of both lists.', schema: Vlans },
  },
  handle: async (call, { query }) => {
    const { reads } = call.view
    const page = (query.limit ?? query.cursor) === undefined ? null : pageRequestOf(call, query)
    const found = await findVlanRows(call, query, page)
    const hasMore = found.length === page?.limit
    const rows = hasMore ? found.slice(0, -1) : found
    const last = rows.at(-1)
    const cursor = hasMore && last !== undefined ? writeCursor(positionOf(last)) : null
    const vlans: string[] = []
    const bare: object[] = []
    await visitInSlices(call.access, rows, row => {
      if ('claim' in row) vlans.push(NumberClaim.toJson(row.claim, { ...row.pool, reads }))
      else {
        const networks = row.networks.map(network => presentVlanNetwork(network, reads))
        bare.push({ value: String(row.value), networks })
      }
    })
    const fields = [`"vlans":[${vlans.join(',')}]`, `"bare_numbers":${JSON.stringify(bare)}`]
    if (page !== null) fields.push(`"next_cursor":${JSON.stringify(cursor)}`)
    if (query.totals) fields.push(`"totals":${JSON.stringify(await totalsOf(call))}`)
    const headers = cursor === null ? [] : nextPageHeaders(call, cursor, rows.length)
    return sendCompressed(call, `{${fields.join(',')}}`, headers)
  },
})

async function totalsOf(call: Call): Promise<{ vlans: number; bare_numbers: number }> {
  const { reads } = call.view
  let vlans = 0
  for (const { id } of reads.plan.numberPools(['vlan']))
    vlans += reads.numberFigures(id)?.allocated ?? 0
  return { vlans, bare_numbers: (await findVlanRows(call, { bare: true }, null)).length }
}

/** Offers the VLAN to a network with the bare number, if the caller sees only one that has it. */
export function unlinkedVlanWarnings(network: Network, number: number, reads: Reads): Warning[] {
  if (reads.plan.vlanOf(network) !== null) return []
  const offers: Warning[] = []
  for (const pool of reads.plan.poolsWithVlanNumber(number)) {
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
