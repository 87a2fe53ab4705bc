// Resolves networks and allocations given by id, CIDR or address. If a name matches in several VRFs, the command
// changes nothing and lists the matches.
import type { Api } from '../client/index.js'
import { type Client, RefusedError } from '../client/index.js'

/** @param name `net-1` or `10.0.0.0/24` @param vrf undefined = any VRF @throws RefusedError */
export async function resolveNetworkId(
  client: Client,
  name: string,
  vrf?: string,
): Promise<string> {
  const text = name.trim()
  if (/^net-\d+$/.test(text)) return text
  const found = await client.call({
    method: 'GET',
    path: '/api/v1/networks',
    query: { cidr: text, vrf },
  })
  const [network, ...others] = found
  if (network === undefined) {
    const where = vrf === undefined ? '' : ` in VRF ${vrf}`
    throw new RefusedError(404, `there is no network ${text}${where}; see ipam network list`)
  }
  if (others.length === 0) return network.id
  const matches = found.map(({ id, vrf: name }) => `${id} in VRF ${name}`).join(', ')
  throw new RefusedError(
    409,
    `there are several networks ${text}: ${matches}; give the id or --vrf`,
  )
}

/** @returns the options with a network id replaced by that network's CIDR and VRF */
export async function resolveNetworkOption<Options extends Scope>(
  client: Client,
  options: Options,
): Promise<Options> {
  const { network } = options
  if (network === undefined || !/^net-\d+$/.test(network)) return options
  const { cidr, vrf } = await readNetwork(client, network)
  return { ...options, network: cidr, vrf }
}

/** @throws RefusedError */
export function readNetwork(client: Client, id: string): Promise<Api.Network> {
  return client.call({ method: 'GET', path: '/api/v1/networks/{id}', params: { id } })
}

/** A parsed `ip`, `ip-end` or `ip/length`. */
type AddressSpec = {
  readonly ip: string
  readonly end: string | undefined
  readonly length: string | undefined
}

export type Scope = { readonly network?: string | undefined; readonly vrf?: string | undefined }

/**
 * The id of a live allocation.
 * @param name its id, its first address, or its range or block as `ipam list` shows it
 * @throws RefusedError if `name` matches no allocation, one in each of several VRFs, or only part of one
 */
export async function resolveAllocationId(
  client: Client,
  name: string,
  scope: Scope,
): Promise<string> {
  const text = name.trim()
  if (/^alloc-\d+$/.test(text)) return text
  // `ip`, `ip-end` or `ip/length`
  const [, ip = text, end, length] = /^([^-/]+)(?:-([^-/]+)|\/(\d+))?$/.exec(text) ?? []
  const network = scope.network && (await resolveNetworkId(client, scope.network, scope.vrf))
  const found = await client.call({
    method: 'GET',
    path: '/api/v1/allocations',
    query: { ip, vrf: scope.vrf, network_id: network },
  })
  const [allocation, ...others] = found
  if (allocation === undefined)
    throw new RefusedError(404, `no live allocation begins at ${text}; see ipam list`)
  if (others.length > 0) throw new RefusedError(409, await ambiguousMessage(client, text, found))
  if (!matchesSpec(allocation, { ip, end, length }))
    throw new RefusedError(409, partialMatchMessage(text, allocation))
  return allocation.id
}

function matchesSpec({ ip, end_ip, allocated_cidr }: Api.Allocation, spec: AddressSpec): boolean {
  const last = end_ip ?? ip
  if (spec.length !== undefined) {
    if (end_ip === null) return spec.length === (ip.includes(':') ? '128' : '32')
    return allocated_cidr?.endsWith(`/${spec.length}`) === true
  }
  if (!isSameAddress(spec.ip, ip)) return false
  return spec.end === undefined || isSameAddress(spec.end, last)
}

function isSameAddress(left: string, right: string): boolean {
  return normalized(left) === normalized(right)
}

/** Normalizes IPv6 using the URL parser. The server has already rejected invalid addresses. */
function normalized(address: string): string {
  return address.includes(':') && URL.canParse(`http://[${address}]`)
    ? new URL(`http://[${address}]`).hostname
    : address
}

function partialMatchMessage(text: string, { id, ip, end_ip }: Api.Allocation): string {
  return `${text} is a part of ${id}, ${ip}-${end_ip}, which is released as a whole: name ${id} or ${ip}`
}

async function ambiguousMessage(
  client: Client,
  text: string,
  found: readonly Api.Allocation[],
): Promise<string> {
  const matches = await Promise.all(
    found.map(async ({ id, network_id, hostname }) => {
      const { cidr, vrf } = await readNetwork(client, network_id)
      return `${id}${hostname ? ` (${hostname})` : ''} in ${cidr} of VRF ${vrf}`
    }),
  )
  return `${text} is live in several VRFs: ${matches.join(', ')}; give the id or --vrf`
}
