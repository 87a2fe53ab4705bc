// Loads parts of the network tree, which the change feed keeps current. A part includes the ancestors of its networks,
// so callers look up or filter what they need in it.
import { keepPreviousData, queryOptions, useQueries, useQuery } from '@tanstack/react-query'
import { callPage } from '../../api/call'
import { queryClient } from '../../api/client'
import { refreshWhen } from '../../api/refresh-rules'
import { useSearchText } from '../../parts/search-text'
import { type Block, formatAddress } from '../cidr'
import { networkAround } from '../network-choices'
import {
  ancestorsOf,
  buildNetworkTree,
  type Network,
  type NetworkTreeData,
  readNetwork,
  type TreeNode,
} from './tree'
import { type TreeQuery, urgencyForTree } from './tree-changes'

export const networkTreeKey = ['networks']
const partsKey = [...networkTreeKey, 'tree']
const IDS_PER_REQUEST = 200

refreshWhen<NetworkTreeData>(partsKey, (change, tree, key) =>
  urgencyForTree(change, tree, key.at(-1) as TreeQuery),
)

export type TreePart = NetworkTreeData & {
  readonly query: TreeQuery
  /** The number of matches of a search, including those beyond its limit. */
  readonly total: number
}

export const isNetworkId = (id: string | null | undefined): id is string =>
  /^net-[1-9]\d{0,14}$/.test(id ?? '')

export async function readTree(
  query: TreeQuery,
  options: Parameters<typeof callPage>[1] = {},
): Promise<TreePart> {
  const { rows, total } = await callPage({ path: '/api/v1/networks/tree', query }, options)
  return { ...buildNetworkTree(rows.map(readNetwork)), query, total }
}

/** @param isSessionRequest if true, a 401 fails the query instead of opening the sign-in dialog */
export const treeOptions = (query: TreeQuery, isSessionRequest = false) =>
  queryOptions({
    queryKey: [...partsKey, query],
    queryFn: ({ signal }) => readTree(query, { signal, isSessionRequest }),
    structuralSharing: false, // the data has bigints, so it is not plain JSON
  })

/** Prefetches while the session is still loading. If sign-in is required, the part is fetched again afterwards. */
export const prefetchTree = (query: TreeQuery): Promise<void> =>
  queryClient.prefetchQuery(treeOptions(query, true))

export const useTreePart = (query: TreeQuery, isEnabled = true): TreePart | undefined =>
  useQuery({ ...treeOptions(query), enabled: isEnabled }).data

/** Searches once typing pauses, and keeps the previous answer meanwhile. */
export function useTreeSearch(
  text: string,
  query: TreeQuery,
  isEnabled = true,
): TreePart | undefined {
  const q = useSearchText(text)
  return useQuery({
    ...treeOptions({ ...query, q }),
    enabled: isEnabled,
    placeholderData: keepPreviousData,
  }).data
}

export const childrenQuery = (id: string): TreeQuery => ({ children_of: id, outline: true })

/** A network with its ancestors and children; undefined while loading, and null if there is no such network. */
export function useBranch(id: string): TreeNode | null | undefined {
  const part = useTreePart(childrenQuery(id), isNetworkId(id))
  return isNetworkId(id) ? part && (part.byId.get(id) ?? null) : null
}

export const aroundQuery = (vrf: string | undefined, block: Block | undefined): TreeQuery => ({
  vrf,
  contains: block && `${formatAddress(block.version, block.start)}/${block.length}`,
})

/** The innermost network that equals or contains the block. */
export function useNetworkAround(
  vrf: string | undefined,
  block: Block | undefined,
): Network | undefined {
  return networkAround(useTreePart(aroundQuery(vrf, block), Boolean(vrf && block)), vrf, block)
}

let batch: { readonly ids: string[]; readonly answer: Promise<TreePart> } | undefined

/** The networks that are asked for in one turn of the event loop share a request. */
async function readInBatch(id: string): Promise<NetworkTreeData> {
  if (!batch || batch.ids.length === IDS_PER_REQUEST) {
    const ids: string[] = []
    const answer = new Promise(resolve => setTimeout(resolve)).then(() => {
      if (batch?.ids === ids) batch = undefined
      return readTree({ ids: ids.join() })
    })
    batch = { ids, answer }
  }
  batch.ids.push(id)
  const branch = (await batch.answer).byId.get(id)
  return buildNetworkTree(branch ? [...ancestorsOf(branch), branch].map(node => node.network) : [])
}

/** Those of the networks that exist and have been loaded, by id. */
export function useNetworks(
  ids: readonly (string | null | undefined)[],
): ReadonlyMap<string, Network> {
  const wanted = [...new Set(ids.filter(isNetworkId))]
  const answers = useQueries({
    queries: wanted.map(id => ({
      queryKey: [...partsKey, 'one', { ids: id }],
      queryFn: () => readInBatch(id),
      structuralSharing: false,
    })),
  })
  const networks = wanted.flatMap((id, index) => answers[index]?.data?.byId.get(id)?.network ?? [])
  return new Map(networks.map(network => [network.id, network]))
}

export const useNetwork = (id: string | null | undefined): Network | undefined =>
  useNetworks([id]).get(id ?? '')
