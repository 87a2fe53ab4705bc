// Resolves what is given by id, name, CIDR or address. If a name matches in several VRFs, the command
// changes nothing and lists the matches.
import { isIP } from 'node:net'
import type { Api } from '../client/index.js'
import { type Client, RefusedError } from '../client/index.js'
import { findHost, type HostFilter, isHostName } from './host-names.js'
import { formatCell } from './output/output.js'
import { addressSpan } from './parse.js'
import { nullIfValueRefused } from './refusal-kinds.js'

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

/** In the order given. An empty name is left for the server to refuse. @throws RefusedError */
export async function resolveNetworkIds(
  client: Client,
  names: readonly string[],
  vrf?: string,
): Promise<string[]> {
  const ids: string[] = []
  for (const name of names) ids.push(name && (await resolveNetworkId(client, name, vrf)))
  return ids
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

/** The family chooses among the addresses of a host name. */
type HostScope = Scope & Pick<HostFilter, 'family'>

/** @throws RefusedError */
export async function hostFilterOf(
  client: Client,
  { network, vrf, family }: HostScope,
  state: HostFilter['state'],
): Promise<HostFilter> {
  return {
    state,
    vrf,
    family,
    networkId: network && (await resolveNetworkId(client, network, vrf)),
  }
}

/**
 * The id of a live allocation.
 * @param name its id, its host name, its first address, or its range or block as `ipam list` shows it
 * @param verb what is to be done with it, for the refusal
 * @throws RefusedError if `name` matches no allocation, one in each of several VRFs, or only part of one
 */
export async function resolveAllocationId(
  client: Client,
  name: string,
  scope: HostScope,
  verb = 'released',
): Promise<string> {
  const text = name.trim()
  if (/^alloc-\d+$/.test(text)) return text
  const filter = await hostFilterOf(client, scope, 'used')
  if (isHostName(text)) return (await findHost(client, text, filter)).id
  // `ip`, `ip-end` or `ip/length`
  const [, ip = text, end, length] = /^([^-/]+)(?:-([^-/]+)|\/(\d+))?$/.exec(text) ?? []
  const found = await client.call({
    method: 'GET',
    path: '/api/v1/allocations',
    query: { ip, vrf: scope.vrf, network_id: filter.networkId },
  })
  const [allocation, ...others] = found
  if (allocation === undefined)
    throw new RefusedError(404, `no active allocation begins at ${text}; see ipam list`)
  if (others.length > 0) throw new RefusedError(409, await ambiguousMessage(client, text, found))
  if (!matchesSpec(allocation, { ip, end, length }))
    throw new RefusedError(409, partialMatchMessage(text, allocation, verb))
  // Whoever types one address does not expect others to be freed with it.
  const namesOneAddress = end === undefined && length === undefined
  if (
    verb === 'released' &&
    namesOneAddress &&
    (allocation.end_ip ?? allocation.ip) !== allocation.ip
  )
    throw new RefusedError(409, partialMatchMessage(text, allocation, verb))
  return allocation.id
}

/** The id of a live allocation or an active reservation. @throws RefusedError unless exactly one matches */
export async function resolveHolderId(client: Client, name: string, scope: Scope): Promise<string> {
  if (/^(alloc|reservation)-\d+$/.test(name)) return name
  if (isHostName(name))
    return (await findHost(client, name, await hostFilterOf(client, scope, 'used,reserved'))).id
  const reservations = await findReservations(client, name, scope)
  if (reservations.length === 0) return resolveAllocationId(client, name, scope, 'changed')
  const allocationId = await resolveAllocationId(client, name, scope, 'changed').catch(error => {
    if (error instanceof RefusedError && error.status === 404) return []
    throw error
  })
  return onlyId(name, reservations.concat(allocationId))
}

/** @throws RefusedError unless exactly one active reservation matches */
export async function resolveReservationId(
  client: Client,
  name: string,
  scope: Scope,
): Promise<string> {
  if (/^(reservation-)?\d+$/.test(name)) return name
  if (isHostName(name))
    return (await findHost(client, name, await hostFilterOf(client, scope, 'reserved'))).id
  return onlyId(name, await findReservations(client, name, scope))
}

function onlyId(name: string, ids: readonly string[]): string {
  const [id, ...others] = ids
  if (id === undefined)
    throw new RefusedError(404, `${name} is not reserved; see ipam reservation list`)
  if (others.length === 0) return id
  throw new RefusedError(409, `${name} is ${ids.join(' and ')}; give the id or --vrf`)
}

/** The ids of the active reservations of exactly this address or CIDR. */
async function findReservations(
  client: Client,
  name: string,
  { network, vrf }: Scope,
): Promise<string[]> {
  const [ip = '', length] = name.trim().split('/')
  const networkId = network && (await resolveNetworkId(client, network, vrf))
  const ids: string[] = []
  for (const row of await client.fetchAllPages('/api/v1/reservations')) {
    if (!isSameAddress(row.ip, ip) || row.cidr?.split('/')[1] !== length) continue
    if (networkId && row.network_id !== networkId) continue
    if (vrf === undefined || (await isReservedIn(client, row, vrf))) ids.push(row.id)
  }
  return ids
}

/** A reservation names no VRF, and may have no network; but its creation is in the history of its VRF. */
async function isReservedIn(client: Client, row: Api.Reservation, vrf: string): Promise<boolean> {
  if (row.network_id !== null) return (await readNetwork(client, row.network_id)).vrf === vrf
  const path = '/api/v1/addresses/{ip}/history'
  const answer = await client.call({ method: 'GET', path, params: { ip: row.ip }, query: { vrf } })
  return !('state' in answer) && answer.some(({ resource }) => resource === row.id)
}

export async function rangeFilterOf(client: Client, { network, vrf }: Scope) {
  return network === undefined
    ? { vrf }
    : { network_id: await resolveNetworkId(client, network, vrf) }
}

export async function findRanges(client: Client, scope: Scope): Promise<readonly Api.Range[]> {
  return client.fetchAllPages('/api/v1/ranges', await rangeFilterOf(client, scope))
}

/** @param name its id, its name, its first address or `first-last` @throws RefusedError unless exactly one matches */
export async function findRange(client: Client, name: string, scope: Scope): Promise<Api.Range> {
  return onlyRange(name, await rangesMatching(client, name, scope))
}

/** @param name as for `findRange` @throws RefusedError */
export async function rangesMatching(
  client: Client,
  name: string,
  scope: Scope,
): Promise<Api.Range[]> {
  if (/^range-\d+$/.test(name))
    return [await client.call({ method: 'GET', path: '/api/v1/ranges/{id}', params: { id: name } })]
  const { first, last } = addressSpan(name)
  const candidates = await (scope.network === undefined
    ? rangesCalled(client, name, scope)
    : findRanges(client, scope))
  return candidates.filter(
    range =>
      range.name === name ||
      (isSameAddress(range.first, first) && isSameAddress(range.last, last ?? range.last)),
  )
}

/** @param advice the options that choose among several @throws RefusedError unless there is exactly one */
export function onlyRange(
  name: string,
  found: readonly Api.Range[],
  advice = '--network or --vrf',
): Api.Range {
  const [range, ...others] = found
  if (range === undefined)
    throw new RefusedError(404, `there is no range ${name}; see ipam range list`)
  if (others.length === 0) return range
  const matches = found
    .map(one => `${one.id} (${one.first}-${one.last} in VRF ${one.vrf})`)
    .join(', ')
  throw new RefusedError(
    409,
    `there are several ranges ${name}: ${matches}; give the id, ${advice}`,
  )
}

/** The ranges that have the text as their name, or contain its first address. */
async function rangesCalled(client: Client, name: string, { vrf }: Scope): Promise<Api.Range[]> {
  const { first: ip } = addressSpan(name)
  const read = async (filter: { readonly name: string } | { readonly ip: string }) =>
    (await client.fetchAllPages('/api/v1/ranges', { vrf, ...filter }).catch(nullIfValueRefused)) ??
    []
  const named = await read({ name })
  const around = isIP(ip) ? await read({ ip }) : []
  return [...named, ...around.filter(range => range.name !== name)]
}

export function rangeText({ first, last, name }: Api.Range): string {
  return `${first}-${last}${name ? ` (${formatCell(name)})` : ''}`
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

function partialMatchMessage(
  text: string,
  { id, ip, end_ip, allocated_cidr }: Api.Allocation,
  verb: string,
): string {
  return `${text} is a part of ${id}, ${ip}-${end_ip}, which is ${verb} as a whole: name ${id} or ${allocated_cidr ?? `${ip}-${end_ip}`}`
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
  return `${text} is allocated in several VRFs: ${matches.join(', ')}; give the id or --vrf`
}
