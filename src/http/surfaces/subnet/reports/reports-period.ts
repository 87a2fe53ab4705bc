// A report's date range, and the allocations and releases on each day.

import { DEFAULT_VRF_ID } from '../../../../ledger/index.js'
import { becauseIt } from '../../../../lib/index.js'
import type { TimeSlicer } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { DAY_MS, parseEpochDay } from '../../../request/dates.js'

const DAYS_DEFAULT = 30
/** Ten years. */
const DAYS_MAX = 3653
/** Rows between checks of whether to yield to other requests. */
const ROWS_PER_CHECK = 256

/** An inclusive range of days since 1970-01-01. */
export type Period = { readonly fromDay: number; readonly toDay: number }
type PeriodQuery = { readonly start_date?: string; readonly end_date?: string }

/** @throws ApiError 400 if the period begins after its end, or is too long */
export function periodOf(call: Call, { start_date, end_date }: PeriodQuery): Period {
  const today = Math.floor(call.app.nowMs() / DAY_MS)
  const toDay = end_date === undefined ? today : parseEpochDay('end_date', end_date)
  const fromDay =
    start_date === undefined ? toDay - DAYS_DEFAULT + 1 : parseEpochDay('start_date', start_date)
  const startText = start_date ?? ''
  if (fromDay > toDay) throw invalidValueError('start_date', startText, becauseIt('after-end'))
  if (toDay - fromDay >= DAYS_MAX)
    throw invalidValueError('start_date', startText, becauseIt('period-max', { max: DAYS_MAX }))
  return { fromDay, toDay }
}

export type ActivityCounts = { allocated: number; released: number }

/** Allocation and release counts, by day and by network. */
export class AllocationActivity {
  readonly days: readonly ActivityCounts[]
  readonly all: ActivityCounts = { allocated: 0, released: 0 }
  readonly #networks = new Map<number, ActivityCounts>()

  constructor(readonly period: Period) {
    const length = period.toDay - period.fromDay + 1
    this.days = Array.from({ length }, () => ({ allocated: 0, released: 0 }))
  }

  of(networkId: number): ActivityCounts {
    return this.#networks.get(networkId) ?? { allocated: 0, released: 0 }
  }

  add(networkId: number, day: number, counts: ActivityCounts): void {
    const networkCounts = this.of(networkId)
    this.#networks.set(networkId, networkCounts)
    for (const sum of [this.all, networkCounts, this.days[day - this.period.fromDay]]) {
      if (sum === undefined) continue
      sum.allocated += counts.allocated
      sum.released += counts.released
    }
  }
}

/** @param networkId null for all networks in the default VRF, plus deleted ones */
export async function loadAllocationActivity(
  call: Call,
  { networkId, period, slicer }: { networkId: number | null; period: Period; slicer: TimeSlicer },
): Promise<AllocationActivity> {
  const { searchIndex, reads } = call.view
  const movements = new AllocationActivity(period)
  const rows = await withSignal(call, signal => searchIndex.days({ networkId, ...period }, signal))
  for (const [index, row] of rows.entries()) {
    const vrfId = reads.network(row.networkId)?.vrfId ?? DEFAULT_VRF_ID
    if (vrfId === DEFAULT_VRF_ID && !reads.plan.isOutside(row.networkId))
      movements.add(row.networkId, row.day, row)
    if (index % ROWS_PER_CHECK === 0) await slicer.pauseIfDue()
  }
  return movements
}
