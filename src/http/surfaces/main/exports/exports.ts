// GET /api/v1/export: exports the data as CSV, Excel or JSON, or as files for NetBox, DHCP and DNS servers.

import {
  CellTooLong,
  type Entry,
  type EntryKind,
  type ExportContext,
  entryKinds,
  type FormatName,
  formats,
  isDnsName,
  makeWorkbook,
  reverseZoneOf,
  Stamps,
  Warnings,
  WORKBOOK_ROWS_MAX,
  WORKBOOK_TYPE,
} from '../../../../export/index.js'
import { type Cidr, isClasslessName, ownerNameOf } from '../../../../ledger/index.js'
import { type ExportSelection, scanExportEntries, zonesSeenBy } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { cappedFile } from '../../../lists/capped-file.js'
import { streamResponse } from '../../../lists/lists.js'
import { defineRoute, type Route } from '../../../route.js'
import { ExportWarnings, JsonExport } from './export-answers.js'
import { asksForList, ListQuery, sendList } from './export-list.js'
import {
  ExportQuery,
  type Query,
  requireCidr,
  requireLabelsInOneVrf,
  selectionOf,
} from './export-selection.js'

const XLSX = 'xlsx'
/** Each needs its own process and memory. */
const WORKBOOKS_AT_ONCE_MAX = 2

const exportRoute = defineRoute({
  method: 'GET',
  paths: ['/api/v1/export'],
  id: 'export',
  tag: 'Exports',
  summary: 'Export VRFs, networks, addresses, ranges, reservations, numbers, zones and records',
  description: `Reads live data, not a snapshot; only the format list is of one revision, and takes a permanent token as the password of Basic authentication. A workbook has at most ${WORKBOOK_ROWS_MAX} rows.`,
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  takesBasic: asksForList,
  tagged: true,
  query: ListQuery,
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
    if (name === 'list') return sendList(call, query, cidr)
    const format = formats[name as FormatName]
    const chunks = await exportChunks(call, query, cidr, new Warnings())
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
    if (query.format === 'list') return { status: 200, body: '{"total":0,"warnings":[]}' }
    const warnings = new Warnings()
    // A workbook holds what CSV holds.
    const format = query.format === XLSX ? 'csv' : (query.format ?? 'csv')
    const chunks = await exportChunks(call, { ...query, format }, cidr, warnings)
    async function* body(signal: AbortSignal): AsyncGenerator<string, void, void> {
      for await (const _ of chunks(signal)) signal.throwIfAborted()
      yield JSON.stringify({ total: warnings.total, warnings: warnings.kept })
    }
    await streamResponse(call, body, [])
    return null
  },
})

/** @throws ApiError 400, 404 */
async function exportChunks(
  call: Call,
  query: Query,
  cidr: Cidr | null,
  warnings: Warnings,
): Promise<(signal: AbortSignal) => AsyncGenerator<string, void, void>> {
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
  // A zone belongs to one VRF, so its file cannot miss another's hosts.
  if (servedZone === null) await requireLabelsInOneVrf(call, query, selection)
  const [kinds, { revision }] = [[...selection.kinds], call.access]
  const context: ExportContext = { kinds, domain, revision, reverseZone, servedZone, warnings }
  return async function* (signal) {
    const writer = format.open(context)
    yield writer.head
    const batches = scanExportEntries(call.access, selection, signal)
    for await (const entries of name === 'csv' || name === 'json'
      ? stamped(call, batches)
      : batches)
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
    const file = makeWorkbook([...selection.kinds], stamped(call, batches), signal)
    return cappedFile(call.app, 'workbook', WORKBOOKS_AT_ONCE_MAX, file)
  }
  try {
    await streamResponse(call, chunks, attachmentHeader(call, XLSX, XLSX), WORKBOOK_TYPE)
  } catch (error) {
    throw error instanceof CellTooLong ? new ApiError(413, 'file-too-large', error.message) : error
  }
  return null
}

/** Our own formats can be edited and imported again, so each of their rows gets a stamp. */
async function* stamped(
  { view }: Call,
  batches: AsyncIterable<readonly Entry[]>,
): AsyncGenerator<readonly Entry[], void, void> {
  const stamps = new Stamps(view.reads.cluster()?.clusterUuid ?? '')
  for await (const entries of batches) yield entries.map(entry => stamps.addTo(entry))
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
