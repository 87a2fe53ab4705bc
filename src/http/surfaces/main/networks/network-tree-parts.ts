// The parameters of GET /api/v1/networks/tree that select a part of the tree by position.

import { type Static, Type } from '@sinclair/typebox'
import { type Network, parseCidr, type Vrf } from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { type Reads, siteRootsOf } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { requireId } from '../../../request/ids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'

const IDS_MAX = 200
const SIBLINGS_EACH_SIDE = 25
export const TREE_ROWS_MAX = 100_000

export const networkIdsParameter = (description: string, max = IDS_MAX) =>
  Type.Optional(
    Type.String({
      pattern: `^net-[1-9][0-9]{0,14}(,net-[1-9][0-9]{0,14}){0,${max - 1}}$`,
      description,
      examples: ['net-1'],
      [ERROR_CLAUSE]:
        max === 1
          ? 'it must be a network id'
          : `it must be up to ${max} comma-separated network ids`,
    }),
  )

export const TreeParts = Type.Object({
  top: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: TREE_ROWS_MAX,
      description: 'The top level, and as many further whole levels as fit in this number of rows.',
    }),
  ),
  within: networkIdsParameter('This network, which is then the root for `top` and searches.', 1),
  ids: networkIdsParameter('These networks, comma-separated.'),
  children_of: networkIdsParameter('This network and its direct children.', 1),
  beside: networkIdsParameter(
    `This network, ${SIBLINGS_EACH_SIDE} siblings on each side, and the previous and next leaf (for a leaf) or parent network (for a parent).`,
    1,
  ),
  site_roots_of: networkIdsParameter("The outermost networks of this network's site.", 1),
  contains: Type.Optional(
    Type.String({
      maxLength: 64,
      description: 'The networks that equal or contain this CIDR.',
      examples: ['10.0.0.0/24'],
    }),
  ),
})

/** Leaves out networks that do not exist or that the caller may not see. */
export function networksWithIds(reads: Reads, ids: string | undefined): Network[] {
  return [...new Set(ids?.split(','))]
    .flatMap(id => reads.network(requireId('Network', id)) ?? [])
    .filter(network => !network.isOutside)
}

export const childrenOf = (reads: Reads, network: Network, max = Infinity): readonly Network[] =>
  reads.surroundings(network.vrfId, network, max).inside

export const isLeaf = (reads: Reads, network: Network): boolean =>
  childrenOf(reads, network, 1).length === 0

/** The outermost first. */
export const ancestorsOf = (reads: Reads, network: Network): readonly Network[] =>
  reads.surroundings(network.vrfId, network, 0).containing

function rootsOf(reads: Reads, vrfs: readonly Vrf[]): Network[] {
  return vrfs.flatMap(({ id }) =>
    ([4, 6] as const).flatMap(family => {
      const { exact, inside } = reads.surroundings(
        id,
        { family, first: 0n, prefixLength: 0 },
        Infinity,
      )
      return exact ?? inside
    }),
  )
}

/** The networks and their descendants in tree order, or in the reverse of it. */
export function* subtreesOf(
  reads: Reads,
  networks: readonly Network[],
  isReversed = false,
): Generator<Network> {
  for (const network of isReversed ? networks.toReversed() : networks) {
    if (!isReversed) yield network
    yield* subtreesOf(reads, childrenOf(reads, network), isReversed)
    if (isReversed) yield network
  }
}

/** May yield a network more than once. @throws ApiError 400 */
export function* partsOfTree(
  reads: Reads,
  vrfs: readonly Vrf[],
  query: Static<typeof TreeParts>,
): Generator<Network> {
  const within = networksWithIds(reads, query.within)
  yield* within
  if (query.top !== undefined)
    yield* topLevels(reads, query.within ? within : rootsOf(reads, vrfs), query.top)
  yield* networksWithIds(reads, query.ids)
  for (const parent of networksWithIds(reads, query.children_of))
    yield* [parent, ...childrenOf(reads, parent)]
  for (const network of networksWithIds(reads, query.beside))
    yield* neighboursOf(reads, vrfs, network)
  for (const network of networksWithIds(reads, query.site_roots_of))
    yield* siteRootsOf(reads, network)
  if (query.contains === undefined) return
  const cidr = parseCidr(query.contains)
  if (isFailure(cidr)) throw invalidValueError('contains', query.contains, cidr.reason)
  for (const vrf of vrfs) {
    const { exact, containing } = reads.surroundings(vrf.id, cidr, 0)
    yield* exact ? [exact] : containing.slice(-1)
  }
}

function* topLevels(reads: Reads, roots: readonly Network[], rowsMax: number): Generator<Network> {
  let room = rowsMax - roots.length
  for (let level = roots; level.length > 0;) {
    yield* level
    level = level.flatMap(network => {
      const children = room < 0 ? [] : childrenOf(reads, network, room + 1)
      room -= children.length
      return children
    })
    if (room < 0) return
  }
}

function* neighboursOf(reads: Reads, vrfs: readonly Vrf[], network: Network): Generator<Network> {
  const wantsLeaf = isLeaf(reads, network)
  const firstOfKind = (networks: Iterable<Network>): Network | undefined => {
    for (const other of networks) if (isLeaf(reads, other) === wantsLeaf) return other
    return undefined
  }
  const path = [...ancestorsOf(reads, network)]
  let previous: Network | undefined
  let next = firstOfKind(subtreesOf(reads, childrenOf(reads, network)))
  for (let current: Network | undefined = network; current && !(previous && next);) {
    const parent = path.pop()
    const siblings = parent ? childrenOf(reads, parent) : rootsOf(reads, vrfs)
    const index = siblings.map(({ id }) => id).indexOf(current.id)
    if (current === network) {
      const first = Math.max(0, index - SIBLINGS_EACH_SIDE)
      yield* siblings.slice(first, first + 2 * SIBLINGS_EACH_SIDE + 1)
    }
    previous ??= firstOfKind(subtreesOf(reads, siblings.slice(0, index), true))
    if (!wantsLeaf) previous ??= parent
    next ??= firstOfKind(subtreesOf(reads, siblings.slice(index + 1)))
    current = parent
  }
  yield* [previous, next].filter(other => other !== undefined)
}
