// Downloads the data of a running NetBox as a single import file.

import { describeConnectionError, send } from '../client/index.js'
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
/** NetBox's default maximum page size. */
const PAGE_ROWS = 1000
const PAGE_TIMEOUT_MS = 60_000
/** How often `readList` may step back in one list because rows were deleted while it was reading. */
const STEPS_BACK_MAX = 1000
/** Every NetBox version has this endpoint; older versions lack some of the other ENDPOINTS. */
const REQUIRED_ENDPOINT = 'ipam/prefixes'
const REASON_CHARS_MAX = 200
/** Fields that are of no use to the import or to someone reading the file. */
const IGNORED_FIELDS = /^(?:id|url|display|display_url|created|last_updated|_depth|.*_count)$/

type Page = { readonly count: number; readonly results: readonly { readonly id: number }[] }

/** @throws UsageError, CommandError */
export async function readNetBox(
  netbox: NetBox,
  onProgress: (text: string) => void,
): Promise<{ readonly name: string; readonly bytes: Uint8Array }> {
  const lists: { [endpoint: string]: readonly unknown[] } = {}
  for (const endpoint of ENDPOINTS) lists[endpoint] = await readList(netbox, endpoint, onProgress)
  return { name: baseUrl(netbox.url).host, bytes: Buffer.from(JSON.stringify({ netbox: lists })) }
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
    const { count, results } = await fetchPage(netbox, endpoint, offset)
    const [first] = results
    if (offset > 0 && overlap > 0 && (first === undefined || !rowsById.has(first.id))) {
      offset = Math.max(0, offset - PAGE_ROWS / 2)
      stepsBack += 1
      continue
    }
    for (const row of results) rowsById.set(row.id, stripFields(row, endpoint === 'ipam/vlans'))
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
  offset: number,
): Promise<Page> {
  const path = `api/${endpoint}/?limit=${PAGE_ROWS}&offset=${offset}&ordering=id`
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
    signal: AbortSignal.timeout(PAGE_TIMEOUT_MS),
    ca,
  }
  const { status, text } = await fetchText(address, request)
  if (status === 404 && endpoint === REQUIRED_ENDPOINT)
    throw new CommandError(
      `${url} is not a NetBox: ${address.pathname} was not found (404)`,
      exitCodes.refused,
    )
  if (status === 404 && offset === 0) return { count: 0, results: [] }
  if (status !== 200)
    throw new CommandError(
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

async function fetchText(address: URL, request: Parameters<typeof send>[1]) {
  try {
    const { status, body } = await send(address, request)
    const chunks: Buffer[] = []
    for await (const chunk of body) chunks.push(chunk as Buffer)
    return { status, text: Buffer.concat(chunks).toString() }
  } catch (error) {
    throw new CommandError(
      `${address.origin} cannot be read: ${describeConnectionError(error, '', '--ca')}`,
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

/** Strips empty and redundant fields, because import files have a size limit. A VLAN keeps its id, by which prefixes name it. */
function stripFields(value: unknown, isVlan = false): unknown {
  if (Array.isArray(value)) return value.map(item => stripFields(item))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    nonEmptyEntries(value).flatMap(([name, fieldValue]) => {
      if (IGNORED_FIELDS.test(name) && !(isVlan && name === 'id')) return []
      return [
        [
          name,
          name === 'custom_fields'
            ? Object.fromEntries(nonEmptyEntries(fieldValue))
            : stripFields(fieldValue, name === 'vlan'),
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
