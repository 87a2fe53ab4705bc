// Docker's pools: a network of the cluster, or a range of it. The id says which, so it is the same on every host.
import type { Api } from '../../client/index.js'
import { type Calls, findNetwork, findRange } from '../cluster.js'

/** `range` is Docker's --ip-range, or empty. */
export type Pool = { readonly cidr: string; readonly range: string; readonly vrf: string }

export type PoolRequest = {
  readonly Pool?: string
  readonly SubPool?: string
  readonly Options?: Readonly<Record<string, string>> | null
  readonly V6?: boolean
}

const OPTIONS = ['vrf', 'parent', 'prefix_length', 'name']

export function poolIdOf({ cidr, range, vrf }: Pool): string {
  return [cidr, range, vrf].join('|')
}

export function parsePoolId(id: string | undefined): Pool {
  const [, cidr, range = '', vrf = ''] = /^([^|]+)\|([^|]*)\|(.+)$/.exec(id ?? '') ?? []
  if (cidr === undefined) throw new Error(`the pool ${id} is not one of this driver`)
  return { cidr, range, vrf }
}

export async function findPool(calls: Calls, request: PoolRequest): Promise<Pool> {
  const { Pool: cidr, SubPool: range = '', Options: options } = request
  const unknown = Object.keys(options ?? {}).find(name => !OPTIONS.includes(name))
  if (unknown !== undefined)
    throw new Error(`there is no --ipam-opt ${unknown}, only ${OPTIONS.join(', ')}`)
  const network = cidr
    ? await findNetwork(calls, { cidr, vrf: options?.vrf })
    : await takeNetwork(calls, request)
  if (range !== '') await findRange(calls, network, range)
  return { cidr: network.cidr, range, vrf: network.vrf }
}

/** The next free network. Its holder names no host, so all that ask by one name share it. */
async function takeNetwork(calls: Calls, { Options, V6 = false }: PoolRequest) {
  const { vrf, parent, prefix_length: length = '', name } = Options ?? {}
  if (!parent || parent.includes(':') !== V6 || !name || !/^\d+$/.test(length))
    throw new Error(
      `give an IPv${V6 ? 6 : 4} --subnet, or --ipam-opt with parent=CIDR, prefix_length=NUMBER and name=NAME`,
    )
  const { id } = await findNetwork(calls, { cidr: parent, vrf })
  const body = { parent: id, prefix_length: Number(length), holder: `docker-network/${name}` }
  const network = (await calls.call({
    method: 'POST',
    path: '/api/v1/networks',
    body,
  })) as Api.Network
  if (network.gateway) return network
  // Docker makes no network without a gateway.
  const change = { params: { id: network.id }, body: { gateway: secondAddress(network.cidr) } }
  await calls.call({ method: 'PATCH', path: '/api/v1/networks/{id}', ...change })
  return network
}

function secondAddress(cidr: string): string {
  const radix = cidr.includes(':') ? 16 : 10
  const next = (last: string) => (Number.parseInt(last || '0', radix) + 1).toString(radix)
  return cidr.replace(/(\w*)\/\d+$/, (_, last: string) => next(last))
}

/** @param wanted Docker's --gateway, or empty */
export function gatewayOf({ cidr, gateway }: Api.Network, wanted: string): string {
  if (!gateway) throw new Error(`Docker needs a gateway, and ${cidr} has none in the IPAM`)
  if (wanted === '' || wanted === gateway) return gateway
  throw new Error(`the gateway of ${cidr} is ${gateway}, not ${wanted}`)
}
