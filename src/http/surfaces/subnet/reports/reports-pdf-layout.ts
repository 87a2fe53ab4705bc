// Layout of the PDF reports: labels, summaries, charts and columns.
import { formatCidr } from '../../../../ledger/index.js'
import {
  type Bar,
  type Chart,
  type Column,
  FONT_PACKAGES,
  type ReportDocument,
  type Row,
} from '../../../../reports/index.js'
import { percentHundredths } from '../../../answer/percent.js'
import { timestamp } from '../../../answer/timestamps.js'
import { formatEpochDay } from '../../../request/dates.js'
import type { FullestSubnets } from './reports-figures.js'
import type { InventoryRow } from './reports-inventory.js'
import { type ReportLabels, withThousandsSeparators } from './reports-labels.js'
import {
  type DetailRow,
  trendsOf,
  type Utilization,
  utilizationPercent,
} from './reports-utilization.js'

export type DocumentContext = {
  /** The localized labels. */
  readonly words: ReportLabels
  /** When the report was generated. */
  readonly madeMs: number
  /** null: all subnets. */
  readonly subnet: string | null
  /** The row count at which the table was truncated; null if it is complete. */
  readonly truncatedAtRow: number | null
}

/** The text that every report has. `lostText` is shown if characters had to be replaced for lack of a font. */
type CommonText = Pick<ReportDocument, 'lines' | 'emptyText' | 'notes' | 'lostText' | 'madeMs'>

function commonTextOf(
  { words, madeMs, subnet, truncatedAtRow }: DocumentContext,
  extraLines: readonly string[],
): CommonText {
  const scopeLine = subnet === null ? words.allSubnets : words.subnet(subnet)
  return {
    lines: [words.generatedAt(timestamp(madeMs)), scopeLine, ...extraLines],
    emptyText: words.empty,
    notes:
      truncatedAtRow === null ? [] : [words.truncated(withThousandsSeparators(truncatedAtRow))],
    lostText: words.missingGlyphs(FONT_PACKAGES),
    madeMs,
  }
}

export function utilizationDocument(report: Utilization, context: DocumentContext): ReportDocument {
  const { words } = context
  const { fromDay, toDay } = report.params.period
  const { sums } = report
  const rate = percentHundredths(sums.allocated, sums.total)
  return {
    ...commonTextOf(context, [words.period(formatEpochDay(fromDay), formatEpochDay(toDay))]),
    title: words.utilizationTitle,
    summary: [
      { label: words.subnets, value: withThousandsSeparators(sums.subnets) },
      { label: words.total, value: withThousandsSeparators(sums.total) },
      { label: words.utilization, value: `${rate.toFixed(2)} %` },
      { label: words.allocated, value: withThousandsSeparators(sums.allocated) },
      { label: words.reserved, value: withThousandsSeparators(sums.reserved) },
      { label: words.available, value: withThousandsSeparators(sums.available) },
    ],
    charts: [...fullestChart(report.fullest, words), trendsChart(report, words)],
    tableTitle: words.subnetTable,
    columns: utilizationColumns(words),
    landscape: false,
  }
}

function fullestChart(fullest: FullestSubnets, words: ReportLabels): Chart[] {
  const bars: Bar[] = fullest.subnets.map(({ network, figures, percent }) => ({
    label: formatCidr(network),
    percent,
    figures: words.percentOf(percent.toFixed(2), withThousandsSeparators(figures.total)),
  }))
  return bars.length === 0 ? [] : [{ kind: 'bars', title: words.fullest, bars }]
}

/** Charts the allocations and releases (`activity`) of each day. */
function trendsChart({ activity }: Utilization, words: ReportLabels): Chart {
  const days = trendsOf(activity).map(({ date, allocated, released }) => ({
    label: date.slice('YYYY-'.length),
    counts: [allocated, released] as const,
  }))
  return {
    kind: 'days',
    title: words.trends,
    legend: [words.allocatedInPeriod, words.releasedInPeriod],
    days,
  }
}

/** `weight` is a column's relative width. */
function utilizationColumns({ columns }: ReportLabels): Column[] {
  const rightAligned = (heading: string, weight: number): Column => ({
    heading,
    weight,
    align: 'right',
  })
  return [
    { heading: columns.network, weight: 26, align: 'left' },
    rightAligned(columns.total, 15),
    rightAligned(columns.allocated, 13),
    rightAligned(columns.reserved, 12),
    rightAligned(columns.available, 15),
    rightAligned(columns.utilization, 13),
    rightAligned(columns.allocatedInPeriod, 13),
    rightAligned(columns.releasedInPeriod, 13),
  ]
}

export function utilizationCells({ network, figures, periodCounts }: DetailRow): Row {
  return [
    formatCidr(network),
    withThousandsSeparators(figures.total),
    withThousandsSeparators(figures.allocated),
    withThousandsSeparators(figures.reserved),
    withThousandsSeparators(figures.available),
    `${utilizationPercent(figures).toFixed(2)} %`,
    withThousandsSeparators(periodCounts.allocated),
    withThousandsSeparators(periodCounts.released),
  ]
}

/** Entries by status, including rows cut from the PDF's table. `conflict`: allocated, with more than one MAC seen. */
export type InventoryCounts = { allocated: number; reserved: number; conflict: number }

export function inventoryDocument(
  counts: InventoryCounts,
  fullest: FullestSubnets,
  context: DocumentContext & { readonly status: string | null },
): ReportDocument {
  const { words, status } = context
  const { allocated, reserved, conflict } = counts
  return {
    ...commonTextOf(context, status === null ? [] : [words.status(status)]),
    title: words.inventoryTitle,
    summary: [
      { label: words.entries, value: withThousandsSeparators(allocated + reserved + conflict) },
      { label: words.allocated, value: withThousandsSeparators(allocated + conflict) },
      { label: words.reserved, value: withThousandsSeparators(reserved) },
    ],
    charts: fullestChart(fullest, words),
    tableTitle: words.addressTable,
    columns: inventoryPageColumns(words),
    landscape: true,
  }
}

function inventoryPageColumns({ columns }: ReportLabels): Column[] {
  const leftAligned = (heading: string, weight: number): Column => ({
    heading,
    weight,
    align: 'left',
  })
  return [
    leftAligned(columns.address, 15),
    leftAligned(columns.network, 12),
    leftAligned(columns.status, 8),
    leftAligned(columns.mac, 12),
    leftAligned(columns.hostname, 14),
    leftAligned(columns.device, 9),
    leftAligned(columns.location, 10),
    leftAligned(columns.assigned, 11),
    leftAligned(columns.description, 18),
    leftAligned(columns.allocatedAt, 12),
  ]
}

export function inventoryPageCells(
  { entry, range }: InventoryRow,
  { statuses }: ReportLabels,
): Row {
  return [
    range,
    entry.subnet_network,
    statuses[entry.status],
    entry.mac_address ?? '',
    entry.hostname ?? '',
    entry.device_type ?? '',
    entry.location ?? '',
    entry.assigned_to ?? '',
    entry.description ?? '',
    formatToMinute(entry.allocated_at),
  ]
}

function formatToMinute(time: string | null): string {
  return time === null ? '' : time.slice(0, 'YYYY-MM-DDTHH:MM'.length).replace('T', ' ')
}
