// The parameters of GET /api/v1/networks/tree that search: for the console's filter, pickers and overview.

import { type Static, Type } from '@sinclair/typebox'
import {
  addressBits,
  formatCidr,
  labelKeys,
  lastAddress,
  NEARLY_FULL_PERCENT,
  type Network,
  parseAddress,
  placeOfNetwork,
  type Vrf,
} from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import {
  networksIn,
  networksOverlapping,
  networksWithWords,
  type Reads,
  visitInSlices,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { namesOfTag } from '../../../commands/catalogue-entries.js'
import { cursorParameter } from '../../../lists/key-cursors.js'
import { searchWords } from '../../../lists/text-search.js'
import { labelOf } from './network-labels.js'
import {
  isLeaf,
  networkIdsParameter,
  networksWithIds,
  subtreesOf,
  TREE_ROWS_MAX,
} from './network-tree-parts.js'

/** Networks with at most this many host bits are links, which are meant to be full. */
const LINK_BITS_MAX = 2
/** This word finds the networks that have the default status, which no tag stores. */
const WITHOUT_STATUS = 'status=active'

const flag = (description: string) => Type.Optional(Type.Boolean({ description }))

export const TreeSearch = Type.Object({
  q: Type.Optional(
    Type.String({
      maxLength: 200,
      description:
        'Search: every word occurs in the CIDR, description, VRF, location, VLAN, tags or labels (`site=berlin`). An address finds the networks that contain it.',
    }),
  ),
  family: Type.Optional(
    Type.Integer({ enum: [4, 6], description: 'Search: only this IP version.' }),
  ),
  for_hosts: flag(
    'Search: true leaves out containers, and networks in which you may not allocate.',
  ),
  has_dhcp: flag('Search: true finds networks with a DHCP scope.'),
  nearly_full: flag(
    `Search: true finds leaves, other than links, that are at least ${NEARLY_FULL_PERCENT} % full, and networks that have \`fullness.percent_outside_ranges\`.`,
  ),
  near: networkIdsParameter(
    "Search: `limit` prefers this network's site, then its VRF, then its VLAN number.",
    1,
  ),
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: TREE_ROWS_MAX,
      description:
        'Search: the most matches to return. The header X-Total-Count counts all of them.',
    }),
  ),
  cursor: cursorParameter,
})
type Search = Static<typeof TreeSearch> & { readonly within?: string }

/** All matches, the preferred ones first. */
export async function searchTree(
  call: Call,
  vrfs: readonly Vrf[],
  query: Search,
): Promise<Network[]> {
  const { reads } = call.view
  const matchesText = textMatcher(reads, query.q?.trim() ?? '')
  const distanceOf = distanceFrom(reads, networksWithIds(reads, query.near)[0])
  const byDistance: Network[][] = []
  await visitInSlices(call.access, await candidatesOf(call, vrfs, query), network => {
    if (query.family !== undefined && network.family !== query.family) return
    if (query.has_dhcp && network.dhcp === undefined) return
    if (query.nearly_full && !isNearlyFull(reads, network)) return
    if (!matchesText(network)) return
    if (query.for_hosts && !isForHosts(call, network)) return
    const distance = distanceOf(network)
    byDistance[distance] ??= []
    byDistance[distance].push(network)
  })
  return byDistance.flat()
}

async function candidatesOf(
  { access, view: { reads } }: Call,
  vrfs: readonly Vrf[],
  { q = '', within }: Search,
): Promise<Iterable<Network>> {
  if (within !== undefined) {
    const roots = networksWithIds(reads, within)
    return subtreesOf(
      reads,
      roots.filter(({ vrfId }) => vrfs.some(({ id }) => id === vrfId)),
    )
  }
  const address = parseAddress(q.trim())
  const withWords =
    address === null
      ? await networksWithWords(
          access,
          searchWords(q).filter(word => word !== WITHOUT_STATUS),
        )
      : null
  function* inVrfs(): Generator<Network> {
    for (const { id } of vrfs)
      yield* address === null
        ? networksIn(reads, id, withWords)
        : networksOverlapping(reads, id, {
            family: address.family,
            first: address.value,
            prefixLength: addressBits(address.family),
          })
  }
  return inVrfs()
}

function distanceFrom({ plan }: Reads, near: Network | undefined): (network: Network) => number {
  if (near === undefined) return () => 0
  const site = plan.labelOf(near.id, 'site')
  const wanted = site === null ? [] : plan.networksLabelled(plan.wantedLabel('site', site))
  const ofSite = new Set(wanted.map(({ id }) => id))
  const vlan = near.subnet?.vlanId
  return ({ id, vrfId, subnet }) =>
    (ofSite.has(id) ? 0 : 4) +
    (vrfId === near.vrfId ? 0 : 2) +
    (vlan && subnet?.vlanId === vlan ? 0 : 1)
}

function isNearlyFull(reads: Reads, network: Network): boolean {
  if ((network.family === 4 ? 32 : 128) - network.prefixLength <= LINK_BITS_MAX) return false
  if (reads.plan.shortageOutsideRanges(network.id) !== null) return true
  const { used = 0, size = 0 } = reads.plan.fullness(network.id) ?? {}
  return (100 * Number(used)) / Number(size) >= NEARLY_FULL_PERCENT && isLeaf(reads, network)
}

export function isForHosts({ view: { reads }, access }: Call, network: Network): boolean {
  if (labelOf(network.tags, 'status', reads) === 'container') return false
  if (access.rights?.allows('allocate', placeOfNetwork(network)) === false) return false
  if (isLeaf(reads, network) || reads.plan.rangesOf(network.id).length > 0) return true
  const figures = reads.figures(network.id)
  return figures !== null && figures.allocated + figures.reserved > 0n
}

/** A network that changes is replaced, so its own text can be cached by identity. */
const ownTexts = new WeakMap<Network, string>()

function ownTextOf(network: Network): string {
  const cached = ownTexts.get(network)
  if (cached !== undefined) return cached
  const { description, subnet, tags } = network
  const vlan = subnet?.vlanId ? `vlan ${subnet.vlanId}` : ''
  const text = foldCase(
    [formatCidr(network), description, subnet?.location, vlan, ...tags].join(' '),
  )
  ownTexts.set(network, text)
  return text
}

/** Must agree with `matcherOf` in the console, which tells the matches in an answer from their ancestors. */
function textMatcher(reads: Reads, text: string): (network: Network) => boolean {
  const address = parseAddress(text)
  if (address !== null)
    return network =>
      network.family === address.family &&
      network.first <= address.value &&
      address.value <= lastAddress(network)
  const textsByTag = new Map<string, string>()
  const labelText = ({ id }: Network, key: (typeof labelKeys)[number]): string => {
    const value = reads.plan.labelOf(id, key)
    if (value === null) return ''
    const tag = `${key}=${value}`
    if (!textsByTag.has(tag)) {
      const { slug, name } = namesOfTag(tag, { reads })
      textsByTag.set(tag, foldCase(`${key}=${slug} ${name}`))
    }
    return textsByTag.get(tag) ?? ''
  }
  const vrfNames = new Map(reads.vrfs().map(({ id, name }) => [id, foldCase(name)]))
  const hasWord = (network: Network, word: string): boolean => {
    if (word === WITHOUT_STATUS) return labelOf(network.tags, 'status', reads) === undefined
    return (
      ownTextOf(network).includes(word) ||
      vrfNames.get(network.vrfId)?.includes(word) ||
      labelKeys.some(key => labelText(network, key).includes(word)) ||
      foldCase(reads.plan.vlanOf(network)?.claim.name ?? '').includes(word)
    )
  }
  const words = searchWords(text)
  return network => words.every(word => hasWord(network, word))
}
