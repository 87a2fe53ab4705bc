// The columns NETWORK and VRF for rows that name their network only by its id.
import { type Api, type Client, RefusedError } from '../../client/index.js'
import { readNetwork } from '../names.js'
import { type Column, isHumanReadable, type Output } from './output.js'
import { batchesOf, type Rows } from './spool.js'

/** Beyond this many networks, it is faster to list them than to ask for each. */
const SINGLE_READS_MAX = 20
/** The server's limit for `ids`. */
const IDS_PER_REQUEST = 200

type Row = { readonly network_id: string | null }
type Place = Pick<Api.Network, 'cidr' | 'vrf'> & { readonly outside: boolean }
export type NetworkColumns = { readonly network: Column<Row>; readonly vrf: Column<Row> }

export async function readNetworkColumns(
  { client, output }: { readonly client: Client; readonly output: Output },
  rows: Rows<Row>,
): Promise<NetworkColumns> {
  const sortsByPlace = /\b(network|vrf|where)\b/i.test(output.sort ?? '')
  const isNeeded = isHumanReadable(output) || sortsByPlace
  const ids = new Set(isNeeded ? Iterator.from(rows).map(row => row.network_id) : [])
  const networks = await readNetworkPlaces(client, ids)
  const vrfs = new Set(ids.values().map(id => networks.get(id)?.vrf))
  const vrfOf = (row: Row) => networks.get(row.network_id)?.vrf
  const cidrOf = ({ network_id: id }: Row) => {
    const network = networks.get(id)
    return network?.outside ? null : (network?.cidr ?? id)
  }
  return {
    network: { title: 'NETWORK', value: cidrOf, optional: true },
    vrf: { title: 'VRF', value: vrfOf, optional: vrfs.size === 1 },
  }
}

/** Like `readNetworks`, but keeps only what a list needs, as its rows may lie in thousands of networks. */
export async function readNetworkPlaces(
  client: Client,
  ids: ReadonlySet<string | null>,
): Promise<ReadonlyMap<string | null, Place>> {
  const places = new Map<string, Place>()
  const known = [...ids].filter(id => id !== null)
  for (const batch of batchesOf(known, IDS_PER_REQUEST))
    for (const { id, cidr, vrf, outside } of (await readNetworks(client, new Set(batch))).values())
      places.set(id, { cidr, vrf, outside: Boolean(outside) })
  return places
}

/** Leaves out those that were deleted, or are hidden from the caller. */
export async function readNetworks(
  client: Client,
  ids: ReadonlySet<string>,
): Promise<ReadonlyMap<string | null, Api.Network>> {
  const networks = new Map<string, Api.Network>()
  if (ids.size > SINGLE_READS_MAX)
    for (const network of await listNetworks(client, [...ids])) networks.set(network.id, network)
  for (const id of ids) {
    if (networks.has(id)) continue
    try {
      networks.set(id, await readNetwork(client, id))
    } catch (error) {
      if (!(error instanceof RefusedError && [403, 404].includes(error.status))) throw error
    }
  }
  return networks
}

async function listNetworks(client: Client, ids: readonly string[]): Promise<Api.Network[]> {
  const networks: Api.Network[] = []
  for (let start = 0; start < ids.length; start += IDS_PER_REQUEST) {
    const query = { ids: ids.slice(start, start + IDS_PER_REQUEST).join(',') }
    networks.push(...(await client.call({ method: 'GET', path: '/api/v1/networks', query })))
  }
  return networks
}
