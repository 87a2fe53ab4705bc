// Streams a report in the requested format. The `…Asked` types hold a request's parameters.

import { formatCidr } from '../../../../ledger/index.js'
import { TimeSlicer } from '../../../../service/index.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { streamResponse } from '../../../lists/lists.js'
import { csvOf } from './reports-csv.js'
import { FullestSubnets, subnetsOf } from './reports-figures.js'
import {
  type InventoryFilters,
  type InventoryRow,
  inventoryCells,
  inventoryColumns,
  inventoryJson,
  inventoryRows,
} from './reports-inventory.js'
import { reportLabelsIn } from './reports-labels.js'
import { collectPdfRows, pdfOf } from './reports-pdf.js'
import {
  type InventoryCounts,
  inventoryDocument,
  inventoryPageCells,
  utilizationCells,
  utilizationDocument,
} from './reports-pdf-layout.js'
import type { Format } from './reports-schemas.js'
import {
  detailCells,
  Utilization,
  type UtilizationParams,
  utilizationColumns,
  utilizationJson,
} from './reports-utilization.js'

const FULLEST_SUBNETS_MAX = 10

const contentTypes: { readonly [F in Format]: string } = {
  json: 'application/json; charset=utf-8',
  csv: 'text/csv; charset=utf-8; header=present',
  pdf: 'application/pdf',
}

export type ReportOutput = { readonly format: Format; readonly isAttachment: boolean }
type Chunks = AsyncIterable<string | Uint8Array>

export function sendUtilization(
  call: Call,
  params: UtilizationParams,
  output: ReportOutput,
): Promise<null> {
  return sendReport(call, 'utilization', output, async function* (signal) {
    const slicer = new TimeSlicer(call.app.clock, signal)
    const report = await new Utilization(call, params, slicer).begin()
    yield* utilizationChunks(call, report, output.format)
  })
}

function utilizationChunks(call: Call, report: Utilization, format: Format): Chunks {
  switch (format) {
    case 'json':
      return utilizationJson(report)
    case 'csv': {
      const options = { cells: detailCells, language: call.language, onlyAscii: true } as const
      return csvOf(() => report.rows(), utilizationColumns, options)
    }
    case 'pdf':
      return pdfOf(call, () => utilizationPdfContent(call, report), report.slicer.signal)
  }
}

/**
 * Collects the rows first, as the summary's totals accumulate while they are read. `truncatedAtRow` is the row count at which
 * the PDF's table was truncated, or null.
 */
async function utilizationPdfContent(call: Call, report: Utilization) {
  const batches = report.rows()
  const { rows, truncatedAtRow } = await collectPdfRows(call, batches, { cells: utilizationCells })
  return {
    document: utilizationDocument(report, documentContextOf(call, report.params, truncatedAtRow)),
    rows,
  }
}

/** @throws ApiError 404 */
export function sendInventory(
  call: Call,
  params: InventoryFilters,
  output: ReportOutput,
): Promise<null> {
  // Throw for an unknown subnet before the response starts.
  subnetsOf(call, params.subnetId)
  return sendReport(call, 'inventory', output, signal => {
    const slicer = new TimeSlicer(call.app.clock, signal)
    const rows = () => inventoryRows(call, params, slicer)
    switch (output.format) {
      case 'json':
        return inventoryJson(rows())
      case 'csv':
        return csvOf(rows, inventoryColumns, { cells: inventoryCells, language: call.language })
      case 'pdf':
        return pdfOf(call, () => inventoryPdfContent(call, params, rows()), signal)
    }
  })
}

async function inventoryPdfContent(
  call: Call,
  params: InventoryFilters,
  batches: AsyncIterable<readonly InventoryRow[]>,
) {
  const labels = reportLabelsIn(call.language)
  const counts: InventoryCounts = { allocated: 0, reserved: 0, conflict: 0 }
  const fullest = new FullestSubnets(FULLEST_SUBNETS_MAX)
  const { reads } = call.view
  let previousNetworkId = 0
  const { rows, truncatedAtRow } = await collectPdfRows(call, batches, {
    cells: row => inventoryPageCells(row, labels),
    onItem: ({ entry, network }) => {
      counts[entry.status] += 1
      // Rows arrive grouped by network, so each network is added only once.
      const usage = network.id === previousNetworkId ? null : reads.figures(network.id)
      if (usage !== null) fullest.add(network, usage)
      previousNetworkId = network.id
    },
  })
  const status = params.status === null ? null : labels.statuses[params.status]
  const context = { ...documentContextOf(call, params, truncatedAtRow), status }
  return { document: inventoryDocument(counts, fullest, context), rows }
}

function documentContextOf(
  call: Call,
  { subnetId }: { subnetId: number | null },
  truncatedAtRow: number | null,
) {
  const network = subnetId === null ? null : call.view.reads.network(subnetId)
  return {
    words: reportLabelsIn(call.language),
    madeMs: call.app.nowMs(),
    subnet: network === null ? null : formatCidr(network),
    truncatedAtRow,
  }
}

async function sendReport(
  call: Call,
  name: string,
  { format, isAttachment }: ReportOutput,
  chunks: (signal: AbortSignal) => Chunks,
): Promise<null> {
  const day = timestamp(call.app.nowMs()).slice(0, 'YYYY-MM-DD'.length)
  const disposition = isAttachment ? 'attachment' : 'inline'
  // The file name has only token characters, so it needs no encoding (RFC 6266, 4.3).
  const headers = [
    'Content-Disposition',
    `${disposition}; filename="ipam-${name}-${day}.${format}"`,
  ]
  await streamResponse(
    call,
    chunks,
    isAttachment || format !== 'json' ? headers : [],
    contentTypes[format],
  )
  return null
}
