// GET /api/v1/networks/tree: all networks with their utilization, for the console.

import { Type } from '@sinclair/typebox'
import { formatCidr, type Network } from '../../../ledger/index.js'
import {
  type NetworkCounts,
  networksOf,
  type Reads,
  visitInSlices,
} from '../../../service/index.js'
import { largeCount } from '../../answer/large-counts.js'
import { listOf, stringOrNull } from '../../answer/schema-parts.js'
import { sendCompressed } from '../../answer/send-compressed.js'
import { view } from '../../answer/view.js'
import { formatId } from '../../request/ids.js'
import { defineRoute } from '../../route.js'
import { vrfsNamed } from './lookups.js'
import { presentRangeSpan, RangeSpan, usageStripOf } from './network-strip.js'
import * as schemas from './schemas.js'
import {
  fullness,
  fullnessOf,
  gatewayOf,
  inheritedField,
  networkCidr,
  networkId,
  networkVrf,
  planFields,
} from './views.js'

const noUsage: NetworkCounts = { total: 0n, allocated: 0n, reserved: 0n, available: 0n }

const FREE_BLOCKS_MAX = 1024

type TreeContext = { readonly reads: Reads; readonly vrf: string; readonly figures: NetworkCounts }

/** Each field is a pair: its schema, and a function that computes its value. */
const NetworkInTree = view<Network, TreeContext>('NetworkInTree', {
  id: [networkId, ({ id }) => formatId.network(id)],
  cidr: [networkCidr, formatCidr],
  vrf: [networkVrf, (_, { vrf }) => vrf],
  description: [stringOrNull, ({ description }) => description],
  tags: [Type.Array(Type.String()), ({ tags }) => tags],
  gateway: [Type.Optional(stringOrNull), gatewayOf],
  vlan_id: [Type.Optional(Type.Integer({ nullable: true })), ({ subnet }) => subnet?.vlanId],
  location: [Type.Optional(stringOrNull), ({ subnet }) => subnet?.location],
  hold_hours: [
    Type.Optional(Type.Integer({ description: 'Omitted if 0.' })),
    ({ holdHours }) => holdHours || undefined,
  ],
  used: [
    largeCount('Allocated addresses, excluding child networks.'),
    (_, { figures }) => figures.allocated,
  ],
  reserved: [
    largeCount('Reserved, or on hold after a release.'),
    (_, { figures }) => figures.reserved,
  ],
  free: [largeCount(), (_, { figures }) => figures.available],
  strip: [
    Type.String({
      description:
        'How full each 32nd of the network is, first to last, as hex digits: 0 is free, f is full. Empty when nothing is taken.',
    }),
    (network, { reads, figures }) =>
      figures.allocated + figures.reserved === 0n ? '' : usageStripOf(reads, network),
  ],
  ranges: [
    Type.Optional(Type.Array(RangeSpan, { description: 'Omitted if it has none.' })),
    ({ id }, { reads }) => {
      const ranges = reads.plan.rangesOf(id)
      return ranges.length === 0 ? undefined : ranges.map(presentRangeSpan)
    },
  ],
  free_blocks: [
    Type.Optional(
      Type.Array(networkCidr, {
        description: `The first ${FREE_BLOCKS_MAX}, of a network that has both inner networks and addresses or ranges of its own. Without the latter, all between the inner networks is free.`,
      }),
    ),
    ({ id }, { reads, figures }) => {
      const isUsed = figures.allocated + figures.reserved > 0n || reads.plan.rangesOf(id).length > 0
      if (!isUsed || !reads.nesting(id)?.below) return undefined
      return reads.plan.freeBlocks(id, FREE_BLOCKS_MAX, 0n).map(formatCidr)
    },
  ],
  ...planFields,
  fullness: [Type.Optional(fullness), (network, { reads }) => fullnessOf(network, reads)],
  inherited: inheritedField,
})

export const networkTree = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/tree'],
  id: 'networkTree',
  tag: 'Networks',
  summary: 'List all networks with their usage',
  description:
    'Covers all VRFs unless one is given. Sorted by address, parents before children, so one response is enough to draw the tree.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({ vrf: Type.Optional(schemas.vrfName) }),
  answers: { 200: { description: 'Networks.', schema: listOf(NetworkInTree.schema) } },
  handle: async (call, { query }) => {
    const { reads } = call.view
    const vrfs = vrfsNamed(call, query.vrf)
    const rendered: string[] = []
    await visitInSlices(call.access, networksOf(reads, vrfs), ([vrf, network]) => {
      const figures = reads.figures(network.id) ?? noUsage
      rendered.push(NetworkInTree.toJson(network, { reads, vrf: vrf.name, figures }))
    })
    return sendCompressed(call, `[${rendered.join(',')}]`)
  },
})
