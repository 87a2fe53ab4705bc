// The utilization report: each subnet's usage, and its allocations and releases in a period. Built in one pass.

import type { Network } from '../../../../ledger/index.js'
import type { NetworkCounts, TimeSlicer } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { EXACT_SUFFIX } from '../../../answer/large-counts.js'
import { percentHundredths } from '../../../answer/percent.js'
import type { Call } from '../../../call.js'
import { formatEpochDay } from '../../../request/dates.js'
import { FullestSubnets, SubnetTotals, subnetsOf } from './reports-figures.js'
import {
  type ActivityCounts,
  type AllocationActivity,
  loadAllocationActivity,
  type Period,
} from './reports-period.js'
import { SubnetDetail, Summary, Trend, UtilizationSummary } from './reports-schemas.js'

const FULLEST_SUBNETS_MAX = 15
/** Maximum rows per batch. */
const ROWS_MAX = 200

const writeSummary = jsonWriter(UtilizationSummary)
const writeTrend = jsonWriter(Trend)

/** The report's parameters. A null `subnetId` means all subnets. */
export type UtilizationParams = { readonly subnetId: number | null; readonly period: Period }
export type DetailRow = {
  readonly network: Network
  readonly figures: NetworkCounts
  readonly periodCounts: ActivityCounts
}

/** `sums` is complete only after all rows have been read. */
export class Utilization {
  readonly sums = new SubnetTotals()
  readonly fullest = new FullestSubnets(FULLEST_SUBNETS_MAX)
  #movements: AllocationActivity | null = null

  constructor(
    readonly call: Call,
    readonly params: UtilizationParams,
    /** Pauses the work every few milliseconds, so that it does not block the event loop. */
    readonly slicer: TimeSlicer,
  ) {}

  /**
   * Loads the period's allocation and release counts ("movements").
   * @throws ApiError 404, or an error from the search index
   */
  async begin(): Promise<this> {
    const { call, params, slicer } = this
    const { subnetId: networkId, period } = params
    // Called only to throw for an unknown subnet.
    subnetsOf(call, networkId)
    this.#movements = await loadAllocationActivity(call, { networkId, period, slicer })
    return this
  }

  get activity(): AllocationActivity {
    if (this.#movements === null) throw new Error('A report was read before it was started.')
    return this.#movements
  }

  /** Yields rows in batches. */
  async *rows(): AsyncGenerator<readonly DetailRow[], void, void> {
    const { reads } = this.call.view
    let rows: DetailRow[] = []
    for (const network of subnetsOf(this.call, this.params.subnetId)) {
      const figures = reads.figures(network.id)
      if (figures !== null) rows.push(this.#addToTotals(network, figures))
      const pause = this.slicer.pauseIfDue()
      if (pause === null && rows.length < ROWS_MAX) continue
      yield rows
      rows = []
      if (pause !== null) await pause
    }
    yield rows
  }

  #addToTotals(network: Network, figures: NetworkCounts): DetailRow {
    this.sums.add(network, figures)
    this.fullest.add(network, figures)
    return { network, figures, periodCounts: this.activity.of(network.id) }
  }
}

/** The utilization in percent, to two decimals. */
export function utilizationPercent({ allocated, total }: NetworkCounts): number {
  return percentHundredths(allocated, total)
}

/** Writes the details before the summary, as the totals accumulate along the way. */
export async function* utilizationJson(report: Utilization): AsyncGenerator<string, void, void> {
  let separator = '{"subnet_details":['
  for await (const rows of report.rows()) {
    if (rows.length === 0) continue
    yield separator + rows.map(row => SubnetDetail.toJson(row)).join(',')
    separator = ','
  }
  // Without any rows, the opening text has not been sent yet.
  const opening = separator === ',' ? '' : separator
  const trends = trendsOf(report.activity).map(trend => writeTrend(trend))
  const summary = writeSummary(summaryOf(report))
  yield `${opening}],"summary":${summary},"allocation_trends":[${trends.join(',')}]}`
}

export const utilizationColumns = Object.keys(SubnetDetail.schema.properties).filter(
  name => !name.endsWith(EXACT_SUFFIX),
)

/** In the order of `utilizationColumns`. */
export function detailCells(row: DetailRow): (string | number | bigint)[] {
  const detail = SubnetDetail.toObject(row)
  return utilizationColumns.map(name => detail[name] as string | number | bigint)
}

function summaryOf({ sums, activity, params }: Utilization) {
  return {
    ...Summary.toObject(sums),
    start_date: formatEpochDay(params.period.fromDay),
    end_date: formatEpochDay(params.period.toDay),
    allocated_in_period: activity.all.allocated,
    released_in_period: activity.all.released,
  }
}

export function trendsOf({ days, period }: AllocationActivity) {
  return days.map((counts, index) => ({ date: formatEpochDay(period.fromDay + index), ...counts }))
}
