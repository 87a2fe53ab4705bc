// GET /api/v1/networks/tree: all networks or a part of the tree, with their utilization, for the console.

import { type Static, Type } from '@sinclair/typebox'
import { formatCidr, labelKeys, type Network, type Vrf } from '../../../../ledger/index.js'
import {
  type NetworkCounts,
  networksOf,
  type Reads,
  visitInSlices,
} from '../../../../service/index.js'
import { largeCount } from '../../../answer/large-counts.js'
import { listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { sendCompressed } from '../../../answer/send-compressed.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { namesOfTag } from '../../../commands/catalogue-entries.js'
import { counted } from '../../../memory/budgeted-reads.js'
import { formatId } from '../../../request/ids.js'
import { type Answer, defineRoute } from '../../../route.js'
import { vrfsNamed } from '../addresses/lookups.js'
import * as schemas from '../schemas.js'
import { sourceFields } from '../sources/source-fields.js'
import {
  fullness,
  fullnessOf,
  gatewayOf,
  inheritedField,
  networkCidr,
  networkId,
  networkVrf,
  planFields,
} from '../views.js'
import { presentRangeSpan, RangeSpan, usageStripOf } from './network-strip.js'
import { treePageOf } from './network-tree-pages.js'
import { ancestorsOf, childrenOf, isLeaf, partsOfTree, TreeParts } from './network-tree-parts.js'
import { searchTree, TreeSearch } from './network-tree-search.js'

const noUsage: NetworkCounts = { total: 0n, allocated: 0n, reserved: 0n, available: 0n }

const FREE_BLOCKS_MAX = 1024

type TreeContext = {
  readonly reads: Reads
  readonly vrf: string
  readonly figures: NetworkCounts
  /** Only for a part of the tree. */
  readonly children?: readonly Network[]
  readonly hasOutline?: boolean
}

const labelName = Type.Optional(Type.String())
const LabelNames = Type.Object(
  { tenant: labelName, site: labelName, role: labelName },
  {
    title: 'LabelNames',
    description:
      'Only in a part of the tree: the names of its own and inherited labels, where they differ from the slugs.',
    ...noExtraFields,
  },
)

function labelNamesOf({ id }: Network, reads: Reads): Static<typeof LabelNames> | undefined {
  const names = labelKeys.flatMap(key => {
    const value = reads.plan.labelOf(id, key)
    if (value === null) return []
    const { name, slug } = namesOfTag(`${key}=${value}`, { reads })
    return name === slug ? [] : [[key, name]]
  })
  return names.length === 0 ? undefined : Object.fromEntries(names)
}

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
    (network, { reads, figures }) => {
      const { id } = network
      const isUsed = figures.allocated + figures.reserved > 0n || reads.plan.rangesOf(id).length > 0
      if (!isUsed || isLeaf(reads, network)) return undefined
      return reads.plan.freeBlocks(id, FREE_BLOCKS_MAX, 0n).map(formatCidr)
    },
  ],
  ...planFields,
  fullness: [Type.Optional(fullness), (network, { reads }) => fullnessOf(network, reads)],
  inherited: inheritedField,
  vrf_id: [
    Type.Optional(Type.String({ description: 'Only in a part of the tree.' })),
    ({ vrfId }, { children }) => children && formatId.vrf(vrfId),
  ],
  dhcp: [
    Type.Optional(
      Type.Boolean({ description: 'Only in a part of the tree: true if it has a DHCP scope.' }),
    ),
    ({ dhcp }, { children }) => (children && dhcp !== undefined) || undefined,
  ],
  child_count: [
    Type.Optional(Type.Integer({ description: 'Only in a part of the tree. Omitted if 0.' })),
    (_, { children }) => children?.length || undefined,
  ],
  child_cidrs: [
    Type.Optional(Type.Array(networkCidr, { description: 'See the parameter `outline`.' })),
    (_, { children, hasOutline }) => (hasOutline ? children?.map(formatCidr) : undefined),
  ],
  label_names: [
    Type.Optional(LabelNames),
    (network, { reads, children }) => children && labelNamesOf(network, reads),
  ],
  ...sourceFields<TreeContext>(({ reads }) => reads),
})

const TreeQuery = Type.Object({
  vrf: Type.Optional(schemas.vrfName),
  ...TreeParts.properties,
  ...TreeSearch.properties,
  outline: Type.Optional(
    Type.Boolean({
      description:
        'true adds child_cidrs to the selected networks, and in a search also to their ancestors.',
    }),
  ),
})
type TreeQuery = Static<typeof TreeQuery>

const hasAnyOf = (query: TreeQuery, parameters: object): boolean =>
  Object.keys(parameters).some(name => name in query)

export const networkTree = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/tree'],
  id: 'networkTree',
  tag: 'Networks',
  summary: 'List all networks with their usage',
  description:
    'Covers all VRFs unless one is given. Sorted by address, parents before children, so one response is enough to draw the tree. The other parameters select parts of the tree; the answer is then the union of those parts and their ancestors. The search parameters together select one part. Unknown ids select nothing. A search continues with `cursor`, unless it has `near` or is combined with other parts; a page leaves out the ancestors that earlier pages had.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: TreeQuery,
  sends: ['X-Total-Count'],
  answers: { 200: { description: 'Networks.', schema: listOf(NetworkInTree.schema) } },
  handle: async (call, { query }) => {
    const { reads } = call.view
    const vrfs = vrfsNamed(call, query.vrf)
    if (hasAnyOf(query, { ...TreeParts.properties, ...TreeSearch.properties }))
      return answerPart(call, vrfs, query)
    // Each network is encoded within its time slice, because encoding 14 MB at once would block the event loop.
    const parts = [Buffer.from('[')]
    await visitInSlices(call.access, networksOf(reads, vrfs), ([vrf, network]) => {
      const figures = reads.figures(network.id) ?? noUsage
      const json = NetworkInTree.toJson(network, { reads, vrf: vrf.name, figures })
      parts.push(Buffer.from(counted(call, parts.length > 1 ? `,${json}` : json)))
    })
    return sendCompressed(call, Buffer.concat([...parts, Buffer.from(']')]))
  },
})

async function answerPart(
  call: Call,
  vrfs: readonly Vrf[],
  query: TreeQuery,
): Promise<Answer | null> {
  const isSearch = hasAnyOf(query, TreeSearch.properties)
  const matches = isSearch ? await searchTree(call, vrfs, query) : []
  const { reads } = call.view
  const page = treePageOf(call, query, matches)
  const selected = new Set<number>()
  const listed = new Map<number, Network>()
  for (const part of [page.matches, partsOfTree(reads, vrfs, query)])
    await visitInSlices(call.access, part, network => {
      selected.add(network.id)
      for (const each of [...ancestorsOf(reads, network), network])
        if (page.isNew(each)) listed.set(each.id, each)
    })
  const vrfRanks = new Map(vrfs.map(({ id }, rank) => [id, rank]))
  const rankOf = ({ vrfId }: Network): number => vrfRanks.get(vrfId) ?? -1
  const inTreeOrder = [...listed.values()].sort(
    (a, b) =>
      rankOf(a) - rankOf(b) ||
      a.family - b.family ||
      Number(a.first - b.first) ||
      a.prefixLength - b.prefixLength,
  )
  const rendered: string[] = []
  await visitInSlices(call.access, inTreeOrder, network => {
    const vrf = vrfs[rankOf(network)]?.name
    if (vrf === undefined) return
    const figures = reads.figures(network.id) ?? noUsage
    const children = childrenOf(reads, network)
    const hasOutline = query.outline === true && (isSearch || selected.has(network.id))
    const json = NetworkInTree.toJson(network, { reads, vrf, figures, children, hasOutline })
    rendered.push(counted(call, json))
  })
  const headers = isSearch ? ['X-Total-Count', String(matches.length), ...page.headers] : []
  return sendCompressed(call, `[${rendered.join(',')}]`, headers)
}
