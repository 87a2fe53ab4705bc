// Finds the address that a host name stands for. A name with several addresses is refused, never guessed.
import { type Api, type Client, RefusedError } from '../client/index.js'
import { foldCase } from '../lib/index.js'
import { formatCell } from './output/output.js'
import { type Family, familyOf } from './parse.js'

const PAGE_ROWS = 1000
const CANDIDATES_SHOWN_MAX = 20

const NOUNS = {
  used: 'active allocation',
  reserved: 'reservation',
  'used,reserved': 'active allocation or reservation',
} as const

export type HostFilter = {
  readonly state: keyof typeof NOUNS
  readonly vrf?: string | undefined
  readonly networkId?: string | undefined
  readonly family?: Family | undefined
}

/** The name is that of one host with an address of each family. Commands that can take both catch this. */
export class TwoAddressesError extends RefusedError {
  /** @param ids of the IPv4 and then the IPv6 allocation */
  constructor(
    message: string,
    readonly ids: readonly [string, string],
  ) {
    super(409, message)
  }
}

/** False also for a mistyped address, such as 10.0.0.x or 10.0.1, so that the server explains what is wrong with it. */
export function isHostName(text: string): boolean {
  return !/[:/]|^\d+[.,]\d|\.\d+$|^\d*$/.test(text.trim())
}

/** @param text an address, which is left as it is, a host name or an allocation's id @throws RefusedError */
export async function resolveAddress(
  client: Client,
  text: string,
  filter: HostFilter,
): Promise<{ readonly ip: string; readonly vrf: string | undefined }> {
  if (!isHostName(text)) return { ip: text, vrf: filter.vrf }
  if (!/^alloc-\d+$/.test(text)) return findHost(client, text, filter)
  const { ip, network_id: id, status } = await readAllocation(client, text)
  // Its address may be another host's by now.
  if (status !== 'allocated') throw new RefusedError(404, `${text} is ${status}; it had ${ip}`)
  const { vrf } = await client.call({
    method: 'GET',
    path: '/api/v1/networks/{id}',
    params: { id },
  })
  return { ip, vrf }
}

/** @param text a short or a full name, in any case @throws RefusedError unless exactly one address has it */
export async function findHost(
  client: Client,
  text: string,
  filter: HostFilter,
): Promise<Api.ListedAddress> {
  const { networkId, family } = filter
  const name = normalized(text)
  const found: Api.ListedAddress[] = []
  for await (const row of mentioning(client, firstLabelOf(name) || text, filter)) {
    if (networkId && row.network_id !== networkId) continue
    if (family && familyOf(row.ip) !== family) continue
    if (await hasName(client, row, name)) found.push(row)
  }
  const [host, ...others] = found
  if (host === undefined) throw new RefusedError(404, unknownMessage(text, filter))
  const [second] = others
  if (second === undefined) return host
  const message = ambiguousMessage(text, found)
  const mayBeOneHost = others.length === 1 && host.id.startsWith('alloc-')
  if (mayBeOneHost && (await readOtherAddress(client, host.id))?.id === second.id)
    throw new TwoAddressesError(message, [host.id, second.id])
  const looksDualStack =
    mayBeOneHost &&
    second.id.startsWith('alloc-') &&
    host.vrf === second.vrf &&
    familyOf(host.ip) !== familyOf(second.ip)
  const difference = looksDualStack
    ? differenceOf(await readAllocation(client, host.id), await readAllocation(client, second.id))
    : null
  const reason = difference ? `\nThey are not one dual-stack host, because ${difference}.` : ''
  throw new RefusedError(409, message + reason)
}

/** What keeps two addresses with one short name from being one host; null if their fields do not show it. */
function differenceOf(one: Api.Allocation, other: Api.Allocation): string | null {
  const fullNameOf = (row: Api.Allocation): string => normalized(row.fqdn ?? row.hostname ?? '')
  for (const [what, first, second] of [
    ['full names', fullNameOf(one), fullNameOf(other)],
    ['owners', one.assigned_to, other.assigned_to],
    ['MAC addresses', one.mac_address, other.mac_address],
  ])
    if (first && second && first !== second)
      return `their ${what} differ: ${formatCell(first)} and ${formatCell(second)}`
  return null
}

/** The same host's address of the other family. @throws RefusedError */
export async function readOtherAddress(client: Client, id: string): Promise<Api.Allocation | null> {
  const path = '/api/v1/allocations/{id}/other-family'
  return (await client.call({ method: 'GET', path, params: { id } }))[0] ?? null
}

/** @throws RefusedError */
export function readAllocation(client: Client, id: string): Promise<Api.Allocation> {
  return client.call({ method: 'GET', path: '/api/v1/allocations/{id}', params: { id } })
}

/** The filter `hostname` would miss a host that was given its full name and is asked for by the short one. */
async function* mentioning(
  client: Client,
  word: string,
  { state, vrf }: HostFilter,
): AsyncGenerator<Api.ListedAddress, void, void> {
  let cursor: string | undefined
  do {
    const { answer, link } = await client.callWithHeaders<Api.AddressPage>({
      method: 'GET',
      path: '/api/v1/addresses',
      query: { q: word, state, vrf, cursor, limit: PAGE_ROWS },
    })
    yield* answer.addresses
    cursor = /[?&]cursor=([\w-]+)/.exec(link)?.[1]
  } while (cursor !== undefined)
}

async function hasName(client: Client, row: Api.ListedAddress, name: string): Promise<boolean> {
  if (!row.hostname) return false
  const given = normalized(row.hostname)
  if (given === name || firstLabelOf(given) === name) return true
  // A zone may have made the full name of the short one.
  if (given !== firstLabelOf(name) || row.state !== 'used') return false
  return (await readAllocation(client, row.id)).fqdn === name
}

function normalized(name: string): string {
  return foldCase(name.trim()).replace(/\.$/, '')
}

function firstLabelOf(name: string): string {
  return name.split('.')[0] ?? name
}

function unknownMessage(text: string, { state, vrf, networkId, family }: HostFilter): string {
  const kind = family ? ` of IPv${family}` : ''
  const place = networkId ? ' in that network' : vrf === undefined ? '' : ` in VRF ${vrf}`
  return `no ${NOUNS[state]}${kind}${place} has the host name ${text}; see ipam search`
}

function ambiguousMessage(text: string, found: readonly Api.ListedAddress[]): string {
  const lines = found
    .slice(0, CANDIDATES_SHOWN_MAX)
    .map(
      ({ ip, vrf, id, hostname }) => `  ${formatCell(`${ip} in VRF ${vrf} (${id}, ${hostname})`)}`,
    )
  if (found.length > lines.length) lines.push(`  and ${found.length - lines.length} more`)
  return [`${text} has ${found.length} addresses; name one of them:`, ...lines].join('\n')
}
