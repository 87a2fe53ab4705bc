// Downloads the data of a running NetBox as a single import file.

import { setTimeout as wait } from 'node:timers/promises'
import { describeConnectionError, describeTimeout, IdleTimeout, send } from '../client/index.js'
import { CommandError, exitCodes, UsageError } from './errors.js'

export type NetBox = {
  readonly url: string
  readonly token: string | null
  /** Trusted CA certificates in PEM; null uses the system's. */
  readonly ca: string | null
}

const ENDPOINTS = [
  'ipam/vrfs',
  'ipam/aggregates',
  'ipam/prefixes',
  'ipam/ip-ranges',
  'ipam/ip-addresses',
  'ipam/vlans',
  'ipam/asns',
] as const
/** A token may lack the permission for these, as the objects above also name what they refer to. */
const OPTIONAL_ENDPOINTS = [
  'extras/tags',
  'tenancy/tenants',
  'dcim/sites',
  'ipam/roles',
  'ipam/rirs',
  'ipam/vlan-groups',
  'ipam/asn-ranges',
  'ipam/route-targets',
] as const
/** These are only counted. */
const NOT_KEPT_ENDPOINTS = [
  ...['ipam/services', 'ipam/service-templates', 'ipam/fhrp-groups', 'ipam/fhrp-group-assignments'],
  ...['ipam/vlan-translation-policies', 'ipam/vlan-translation-rules', 'vpn/l2vpns'],
  ...[
    'dcim/devices',
    'dcim/interfaces',
    'dcim/racks',
    'dcim/locations',
    'dcim/regions',
    'dcim/site-groups',
  ],
  ...['virtualization/virtual-machines', 'virtualization/interfaces'],
  ...['tenancy/tenant-groups', 'tenancy/contacts', 'extras/custom-fields'],
]
/** So are the objects that have one of these fields. */
const NOT_KEPT_FIELDS = { 'ipam/vlans': 'qinq_role', 'ipam/asns': 'sites', 'dcim/sites': 'asns' }
/** The endpoints and the nested objects that keep their `id`, by which objects refer to each other. */
const KEEPS_ID =
  /^(?:ipam\/(?:vrfs|vlans|vlan-groups|asn-ranges|ip-addresses)|vrf|vlan|group|nat_inside)$/
/** How often one page is asked for again after a 429, and the longest pause that NetBox may ask for. */
const RETRIES_MAX = 10
const PAUSE_SECONDS_MAX = 3600
/** NetBox's default maximum page size. */
const PAGE_ROWS = 1000
const PAGE_TIMEOUT_MS = 60_000
/** How often `readList` may step back in one list because rows were deleted while it was reading. */
const STEPS_BACK_MAX = 1000
/** Every NetBox version has this endpoint; older versions lack some of the other ENDPOINTS. */
const REQUIRED_ENDPOINT = 'ipam/prefixes'
const REASON_CHARS_MAX = 200
/** Fields that are of no use to the import or to someone reading the file. */
const IGNORED_FIELDS =
  /^(?:id|url|display|display_url|created|last_updated|_depth|nat_outside|.*_count)$/

type Request = Omit<Parameters<typeof send>[1], 'signal'>
type Page = { readonly count: number; readonly results: readonly { readonly id: number }[] }

class Forbidden extends CommandError {}

/** @throws UsageError, CommandError */
export async function readNetBox(
  netbox: NetBox,
  onProgress: (text: string) => void,
): Promise<{ readonly name: string; readonly bytes: Uint8Array<ArrayBuffer> }> {
  const lists: { [endpoint: string]: readonly unknown[] } = {}
  const notKept: { [endpoint: string]: number } = {}
  const forbidden: string[] = []
  const unlessForbidden = (endpoint: string) => (error: unknown) => {
    if (!(error instanceof Forbidden)) throw error
    forbidden.push(endpoint)
    return null
  }
  for (const endpoint of ENDPOINTS) lists[endpoint] = await readList(netbox, endpoint, onProgress)
  for (const endpoint of OPTIONAL_ENDPOINTS)
    lists[endpoint] =
      (await readList(netbox, endpoint, onProgress).catch(unlessForbidden(endpoint))) ?? []
  for (const endpoint of NOT_KEPT_ENDPOINTS) {
    const page = await fetchPage(netbox, endpoint, { offset: 0, limit: 1 }, onProgress).catch(
      unlessForbidden(endpoint),
    )
    if (page !== null && page.count > 0) notKept[endpoint] = page.count
  }
  for (const [endpoint, field] of Object.entries(NOT_KEPT_FIELDS)) {
    const count = lists[endpoint]?.filter(one => field in (one as object)).length
    if (count) notKept[`${field} of ${endpoint}`] = count
  }
  const text = JSON.stringify({ netbox: lists, not_kept: notKept, forbidden })
  return { name: baseUrl(netbox.url).host, bytes: Buffer.from(text) }
}

/**
 * Pages overlap by one row. If a page starts with a row we have not seen, deletions have shifted the offsets and rows
 * may have been missed, so we step back half a page.
 */
async function readList(
  netbox: NetBox,
  endpoint: string,
  onProgress: (text: string) => void,
): Promise<readonly unknown[]> {
  const rowsById = new Map<number, unknown>()
  let [offset, overlap, stepsBack] = [0, 0, 0]
  while (stepsBack <= STEPS_BACK_MAX) {
    const { count, results } = await fetchPage(
      netbox,
      endpoint,
      { offset, limit: PAGE_ROWS },
      onProgress,
    )
    const [first] = results
    if (offset > 0 && overlap > 0 && (first === undefined || !rowsById.has(first.id))) {
      offset = Math.max(0, offset - PAGE_ROWS / 2)
      stepsBack += 1
      continue
    }
    for (const row of results) rowsById.set(row.id, stripFields(row, endpoint))
    onProgress(`${endpoint}: ${offset + results.length} of ${count}`)
    if (first === undefined || offset + results.length >= count) return [...rowsById.values()]
    overlap = results.length > 1 ? 1 : 0
    offset += results.length - overlap
  }
  throw new CommandError(
    `${endpoint} changes too fast to be read; try again later`,
    exitCodes.refused,
  )
}

async function fetchPage(
  { url, token, ca }: NetBox,
  endpoint: string,
  { offset, limit }: { readonly offset: number; readonly limit: number },
  onProgress: (text: string) => void,
): Promise<Page> {
  const path = `api/${endpoint}/?limit=${limit}&offset=${offset}&ordering=id`
  const address = new URL(path, baseUrl(url))
  // The `nbt_` tokens of NetBox 4.5 use the Bearer scheme.
  const scheme = token?.startsWith('nbt_') ? 'Bearer' : 'Token'
  const headers = {
    accept: 'application/json',
    ...(token === null ? {} : { authorization: `${scheme} ${token}` }),
  }
  const request = {
    method: 'GET',
    headers,
    body: null,
    ca,
  }
  const { status, text } = await fetchPatiently(address, request, onProgress)
  if (status === 404 && endpoint === REQUIRED_ENDPOINT)
    throw new CommandError(
      `${url} is not a NetBox: ${address.pathname} was not found (404)`,
      exitCodes.refused,
    )
  if (status === 404 && offset === 0) return { count: 0, results: [] }
  if (status !== 200)
    throw new (status === 403 ? Forbidden : CommandError)(
      `${address.origin} refused ${endpoint}: ${errorDetail(text)} (${status})`,
      exitCodes.refused,
    )
  try {
    const page = JSON.parse(text) as Page
    if (Array.isArray(page.results)) return page
  } catch {
    // Not JSON: probably another application's HTML page.
  }
  throw new CommandError(`${url} is not a NetBox: /${path} is not a list`, exitCodes.refused)
}

function errorDetail(text: string): string {
  try {
    const { detail } = JSON.parse(text) as { readonly detail?: string }
    if (detail !== undefined) return detail
  } catch {
    // Not JSON: probably a proxy's error page.
  }
  return text.slice(0, REASON_CHARS_MAX)
}

/** Waits out a 429 for as long as `Retry-After` says, in seconds or as a date, or else twice as long each time. */
async function fetchPatiently(address: URL, request: Request, onProgress: (text: string) => void) {
  for (let retries = 0; ; retries++) {
    const answer = await fetchText(address, request)
    if (answer.status !== 429 || retries === RETRIES_MAX) return answer
    const after = answer.headers['retry-after'] ?? ''
    const asked = /^[\d.]+$/.test(after) ? Number(after) : (Date.parse(after) - Date.now()) / 1000
    const seconds = Number.isNaN(asked) ? 2 ** retries : Math.max(0, Math.ceil(asked))
    if (seconds > PAUSE_SECONDS_MAX) return answer
    onProgress(`${address.origin} has too many requests; waiting ${seconds} s`)
    await wait(seconds * 1000)
  }
}

async function fetchText(address: URL, request: Request) {
  const idle = new IdleTimeout(PAGE_TIMEOUT_MS)
  const { signal } = idle
  try {
    const { status, headers, body } = await send(address, { ...request, signal })
    const chunks: Uint8Array[] = []
    for await (const chunk of idle.watch(body)) chunks.push(chunk)
    return { status, headers, text: Buffer.concat(chunks).toString() }
  } catch (error) {
    throw new CommandError(
      `${address.origin} cannot be read: ${describeTimeout(signal) ?? describeConnectionError(error, '', '--ca')}`,
      exitCodes.unreachable,
    )
  }
}

function baseUrl(url: string): URL {
  const withScheme = /^https?:\/\//.test(url) ? url : `https://${url}`
  if (!URL.canParse(withScheme)) throw new UsageError(`${url} is not a valid URL`)
  // Accept the URL with or without a trailing /api.
  return new URL(`${withScheme.replace(/\/+$/, '').replace(/\/api$/, '')}/`)
}

/** Strips empty and redundant fields, because import files have a size limit. @param place its endpoint or field */
function stripFields(value: unknown, place = ''): unknown {
  if (Array.isArray(value)) return value.map(item => stripFields(item))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    nonEmptyEntries(value).flatMap(([name, fieldValue]) => {
      if (IGNORED_FIELDS.test(name) && !(name === 'id' && KEEPS_ID.test(place))) return []
      return [
        [
          name,
          name === 'custom_fields'
            ? Object.fromEntries(nonEmptyEntries(fieldValue))
            : stripFields(fieldValue, name),
        ],
      ]
    }),
  )
}

function nonEmptyEntries(record: object): [name: string, value: object][] {
  return Object.entries(record).filter(
    ([, fieldValue]) =>
      fieldValue !== null &&
      fieldValue !== '' &&
      !(Array.isArray(fieldValue) && fieldValue.length === 0),
  )
}
