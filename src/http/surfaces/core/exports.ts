// GET /api/v1/export: exports the data as CSV, Excel or JSON, or as files for NetBox, DHCP and DNS servers.

import { Type } from '@sinclair/typebox'
import {
  CellTooLong,
  type Entry,
  type EntryKind,
  type ExportContext,
  entryKinds,
  type Format,
  type FormatName,
  formats,
  isDnsName,
  makeWorkbook,
  reverseZoneOf,
  Warnings,
  WORKBOOK_ROWS_MAX,
  WORKBOOK_TYPE,
} from '../../../export/index.js'
import {
  type Cidr,
  DEFAULT_VRF_NAME,
  isClasslessName,
  ownerNameOf,
  parseCidr,
} from '../../../ledger/index.js'
import { exportFormats, isFailure } from '../../../lib/index.js'
import {
  type ExportSelection,
  scanExportEntries,
  zoneNetworksSeenBy,
  zonesSeenBy,
} from '../../../service/index.js'
import { ApiError, invalidValueError } from '../../answer/api-error.js'
import { poolName } from '../../answer/schema-parts.js'
import { timestamp } from '../../answer/timestamps.js'
import type { Call } from '../../call.js'
import { cappedFile } from '../../lists/capped-file.js'
import { streamResponse } from '../../lists/lists.js'
import { notFound } from '../../request/ids.js'
import { defineRoute, type Route } from '../../route.js'
import { ExportWarnings, JsonExport } from './export-answers.js'
import { exportFilter, exportFilterParameters } from './export-filter.js'
import { vrfName } from './schemas.js'

const XLSX = 'xlsx'
/** Each needs its own process and memory. */
const WORKBOOKS_AT_ONCE_MAX = 2
const DOMAIN_PATTERN = '^[A-Za-z0-9_]([A-Za-z0-9_./-]{0,251}[A-Za-z0-9_])?$'

const ExportQuery = Type.Object({
  format: Type.Optional(
    Type.String({
      enum: [...exportFormats],
      default: 'csv',
      description:
        '`csv`, `xlsx` and `json` have everything, and can be imported again. The others are files that NetBox, DHCP and name servers read.',
    }),
  ),
  entries: Type.Optional(
    Type.String({
      pattern: `^(${entryKinds.join('|')})(,(${entryKinds.join('|')}))*$`,
      description: `What to export, comma-separated: ${entryKinds.join(', ')}. Default: everything the format supports.`,
      examples: ['network,address'],
    }),
  ),
  network: Type.Optional(
    Type.String({
      maxLength: 64,
      description: 'Only entries within this CIDR. The network need not exist.',
      examples: ['10.0.0.0/8'],
    }),
  ),
  vrf: Type.Optional({
    ...vrfName,
    description: 'Default: all VRFs, or `default` for formats without VRFs.',
  }),
  pool: Type.Optional({ ...poolName, description: 'Only this pool and its allocations.' }),
  ...exportFilterParameters,
  domain: Type.Optional(
    Type.String({
      pattern: DOMAIN_PATTERN,
      description:
        'Domain for unqualified host names. A zone file covers only names in this domain.',
      examples: ['example.com'],
    }),
  ),
})
type Query = (typeof ExportQuery)['static']

const exportRoute = defineRoute({
  method: 'GET',
  paths: ['/api/v1/export'],
  id: 'export',
  tag: 'Exports',
  summary: 'Export VRFs, networks, addresses, ranges, reservations, numbers, zones and records',
  description: `Reads live data, not a snapshot. A workbook has at most ${WORKBOOK_ROWS_MAX} rows.`,
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: ExportQuery,
  answers: {
    200: {
      description: 'The file.',
      schema: JsonExport,
      type: 'text/csv',
      files: [WORKBOOK_TYPE, 'text/plain', 'text/dns'],
    },
  },
  handle: async (call, { query }) => {
    const { format: name = 'csv' } = query
    const cidr = query.network === undefined ? null : requireCidr(query.network)
    await call.awaitRead()
    if (name === XLSX) return sendWorkbook(call, query, cidr)
    const format = formats[name as FormatName]
    const chunks = exportChunks(call, query, cidr, new Warnings())
    const header = attachmentHeader(call, name, format.extension)
    await streamResponse(call, chunks, header, format.mediaType)
    return null
  },
})

/** A route of its own, since a streamed file's headers are sent before its warnings are known. */
const warningsRoute = defineRoute({
  method: 'GET',
  paths: ['/api/v1/export/warnings'],
  id: 'exportWarnings',
  tag: 'Exports',
  summary: 'List what an export leaves out',
  description: 'Takes the parameters of the export, and as long as it does.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: ExportQuery,
  answers: { 200: { description: 'The warnings.', schema: ExportWarnings } },
  handle: async (call, { query }) => {
    const cidr = query.network === undefined ? null : requireCidr(query.network)
    await call.awaitRead()
    const warnings = new Warnings()
    // A workbook holds what CSV holds.
    const format = query.format === XLSX ? 'csv' : (query.format ?? 'csv')
    const chunks = exportChunks(call, { ...query, format }, cidr, warnings)
    async function* body(signal: AbortSignal): AsyncGenerator<string, void, void> {
      for await (const _ of chunks(signal)) signal.throwIfAborted()
      yield JSON.stringify({ total: warnings.total, warnings: warnings.kept })
    }
    await streamResponse(call, body, [])
    return null
  },
})

/** @throws ApiError 400, 404 */
function exportChunks(
  call: Call,
  query: Query,
  cidr: Cidr | null,
  warnings: Warnings,
): (signal: AbortSignal) => AsyncGenerator<string, void, void> {
  const { format: name = 'csv', domain = null } = query
  const format = formats[name as FormatName]
  const reverseZone =
    cidr === null ? null : reverseZoneOf({ ...cidr, value: cidr.first }, cidr.prefixLength)
  if (name === 'reverse-zone' && reverseZone === null)
    throw invalidValueError('network', '', 'a reverse zone needs a network; give its CIDR')
  if (name === 'zone' && domain === null)
    throw invalidValueError('domain', '', 'a zone file needs a domain; give its name')
  if (domain !== null && !isDnsName(domain) && !isClasslessName(ownerNameOf(domain) ?? ''))
    throw invalidValueError('domain', domain, 'each of its labels must have 1 to 63 characters')
  const origin = name === 'zone' ? domain : name === 'reverse-zone' ? reverseZone : null
  const selection =
    zoneFileSelection(call, query, cidr, origin) ?? selectionOf(call, query, cidr, format)
  const { servedZone } = selection
  const [kinds, { revision }] = [[...selection.kinds], call.access]
  const context: ExportContext = { kinds, domain, revision, reverseZone, servedZone, warnings }
  return async function* (signal) {
    const writer = format.open(context)
    yield writer.head
    for await (const entries of scanExportEntries(call.access, selection, signal))
      if (entries.length > 0) yield writer.write(entries)
    yield writer.end
  }
}

/** If the file's zone exists here, it gets what the server answers, unless another VRF is asked for. */
function zoneFileSelection(
  call: Call,
  query: Query,
  cidr: Cidr | null,
  origin: string | null,
): ExportSelection | null {
  const zone = zonesSeenBy(call.access).find(({ name }) => name === origin?.toLowerCase())
  if (zone === undefined) return null
  const selection = selectionOf(call, query, cidr, { kinds: formats.zone.kinds })
  if (selection.vrf !== null && selection.vrf.id !== zone.vrfId) return null
  const kinds = new Set<EntryKind>([...selection.kinds, 'record'])
  const vrf = call.view.reads.vrf(zone.vrfId)
  return { ...selection, kinds, vrf, zones: [zone], servedZone: zone }
}

async function sendWorkbook(call: Call, query: Query, cidr: Cidr | null): Promise<null> {
  const selection = selectionOf(call, query, cidr, { kinds: entryKinds })
  const chunks = (signal: AbortSignal) => {
    const batches = withinRowLimit(scanExportEntries(call.access, selection, signal))
    const file = makeWorkbook([...selection.kinds], batches, signal)
    return cappedFile(call.app, 'workbook', WORKBOOKS_AT_ONCE_MAX, file)
  }
  try {
    await streamResponse(call, chunks, attachmentHeader(call, XLSX, XLSX), WORKBOOK_TYPE)
  } catch (error) {
    throw error instanceof CellTooLong ? new ApiError(413, 'file-too-large', error.message) : error
  }
  return null
}

/** @throws ApiError 413 */
async function* withinRowLimit(
  batches: AsyncIterable<readonly Entry[]>,
): AsyncGenerator<readonly Entry[], void, void> {
  let count = 0
  for await (const entries of batches) {
    count += entries.length
    if (count > WORKBOOK_ROWS_MAX)
      throw new ApiError(
        413,
        'too-many-rows',
        `A workbook has at most ${WORKBOOK_ROWS_MAX} rows; ask for CSV, or for a part with network or entries.`,
      )
    yield entries
  }
}

type FormatSupport = Pick<Format, 'kinds' | 'isSingleVrf' | 'handsOutAddresses'>

/** @throws ApiError 400, 404 */
function selectionOf(
  call: Call,
  query: Query,
  cidr: Cidr | null,
  format: FormatSupport,
): ExportSelection {
  const { reads } = call.view
  const name = query.vrf ?? (format.isSingleVrf ? DEFAULT_VRF_NAME : undefined)
  const vrf = name === undefined ? null : (reads.vrfNamed(name) ?? notFound('VRF', name))
  const requestedKinds = query.entries?.split(',') as EntryKind[] | undefined
  const unsupported = requestedKinds?.find(kind => !format.kinds.includes(kind))
  if (unsupported !== undefined)
    throw invalidValueError(
      'entries',
      unsupported,
      `this format has only ${format.kinds.join(', ')}`,
    )
  const { pool = null } = query
  return {
    kinds: new Set(requestedKinds ?? format.kinds),
    vrf,
    cidr,
    pool,
    filter: exportFilter(query, reads),
    zones: zonesSeenBy(call.access).map(zone => ({
      ...zone,
      networks: zoneNetworksSeenBy(call.access, zone),
    })),
    servedZone: null,
    handsOutAddresses: format.handsOutAddresses === true,
  }
}

/** @throws ApiError 400 */
export function requireCidr(text: string): Cidr {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('network', text, cidr.reason)
  return cidr
}

export function attachmentHeader(
  call: Call,
  formatName: string,
  extension: string,
): readonly string[] {
  const day = timestamp(call.app.nowMs()).slice(0, 'YYYY-MM-DD'.length)
  const suffix = formatName === extension ? '' : `-${formatName}`
  return ['Content-Disposition', `attachment; filename="ipam${suffix}-${day}.${extension}"`]
}

export const exportRoutes: readonly Route[] = [exportRoute, warningsRoute]
