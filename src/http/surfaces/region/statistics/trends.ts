// Allocations and releases by day, week or month. A region is a network 10.X.Y.0/24, and each country owns a range of
// X.

import type { Static } from '@sinclair/typebox'
import type { Country } from '../../../../ledger/index.js'
import type { RegionDay } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { DAY_MS, parsePeriodStartMs } from '../../../request/dates.js'
import { findCountry } from '../lookup.js'
import { sum } from './dashboard.js'
import * as schemas from './statistics-schemas.js'

const DAYS_DEFAULT = 30
const DAYS_MAX = 3660
const X_MAX = 255
/** The day number of the first Monday: day 0, 1970-01-01, was a Thursday. */
const FIRST_MONDAY = 4
const DAYS_PER_WEEK = 7

/** The request's query parameters. */
export type TrendQuery = Static<typeof schemas.TrendParams>
/** An inclusive range of days since 1970-01-01. */
export type Period = { readonly from: number; readonly to: number }
/** An inclusive range of the X in 10.X.Y.0/24. */
type XRange = { readonly xFirst: number; readonly xLast: number }

const writeTrends = jsonWriter(schemas.Trends)

/** The requested days; by default the last 30. @param today in days since 1970-01-01 @throws ApiError 400 */
export function periodOf({ start_date: start, end_date: end }: TrendQuery, today: number): Period {
  const dayOf = (field: string, text: string) =>
    Math.floor(parsePeriodStartMs(field, text) / DAY_MS)
  const to = end === undefined ? null : dayOf('end_date', end)
  const from = start === undefined ? (to ?? today) - DAYS_DEFAULT + 1 : dayOf('start_date', start)
  const last = to ?? Math.max(today, from)
  if (last < from) throw invalidValueError('end_date', end, 'it must not be before start_date')
  if (last - from >= DAYS_MAX)
    throw invalidValueError('start_date', start ?? null, `a period has at most ${DAYS_MAX} days`)
  return { from, to: last }
}

/** The response body as JSON. Await `call.awaitRead()` first, for a consistent read. @throws ApiError 404 */
export async function trendsJson(call: Call, params: TrendQuery, period: Period): Promise<string> {
  const series = seriesOf(period, params.group_by ?? 'day')
  const countsOf = counterFor(params.resource_type)
  for (const range of xRangesOf(call, params)) {
    const query = { regionId: null, ...range, fromDay: period.from, toDay: period.to }
    const days = await withSignal(call, signal => call.view.searchIndex.regionDays(query, signal))
    for (const day of days) series.add(day.day, countsOf(day))
  }
  const buckets = series.buckets()
  const allocations = sum(buckets.map(bucket => bucket.allocations))
  const releases = sum(buckets.map(bucket => bucket.releases))
  return writeTrends({
    time_series: buckets.map(({ day, ...counts }) => ({
      timestamp: timestamp(day * DAY_MS),
      ...withNetGrowth(counts),
    })),
    summary: {
      total_allocations: allocations,
      total_releases: releases,
      net_growth: allocations - releases,
      average_daily_rate: Math.round((allocations * 10) / (period.to - period.from + 1)) / 10,
      period_start: timestamp(period.from * DAY_MS),
      period_end: timestamp(period.to * DAY_MS),
    },
  })
}

type Counts = { readonly allocations: number; readonly releases: number }

function withNetGrowth({ allocations, releases }: Counts) {
  return { allocations, releases, net_growth: allocations - releases }
}

/** Returns a function that counts a day's regions, its hosts, or both. */
function counterFor(type: TrendQuery['resource_type']): (day: RegionDay) => Counts {
  const [regionWeight, hostWeight] = [type === 'host' ? 0 : 1, type === 'region' ? 0 : 1]
  return day => ({
    allocations: regionWeight * day.regionsCreated + hostWeight * day.hostsAllocated,
    releases: regionWeight * day.regionsRetired + hostWeight * day.hostsReleased,
  })
}

/** Where to count: in one country, in all countries, or also in ranges that no country owns. */
function xRangesOf(call: Call, { country_code: code, resource_type: type }: TrendQuery): XRange[] {
  if (code !== undefined)
    return [findCountry(call, code)].map(({ xFirst, xLast }) => ({ xFirst, xLast }))
  return type === 'country'
    ? mergedRanges(call.view.reads.regions.countries())
    : [{ xFirst: 0, xLast: X_MAX }]
}

/** Merges adjacent ranges. */
function mergedRanges(countries: readonly Country[]): XRange[] {
  const ranges: XRange[] = []
  for (const { xFirst, xLast } of [...countries].sort((a, b) => a.xFirst - b.xFirst)) {
    const last = ranges.at(-1)
    if (last?.xLast === xFirst - 1) ranges[ranges.length - 1] = { xFirst: last.xFirst, xLast }
    else ranges.push({ xFirst, xLast })
  }
  return ranges
}

/** Buckets keyed by their first day, including empty ones. */
function seriesOf({ from, to }: Period, unit: string) {
  const bucketOf = (day: number) => bucketStart(day, unit)
  const byDay = new Map<number, { allocations: number; releases: number }>()
  for (let day = from; day <= to; day++) byDay.set(bucketOf(day), { allocations: 0, releases: 0 })
  return {
    add(day: number, { allocations, releases }: Counts): void {
      const bucket = byDay.get(bucketOf(day))
      if (bucket === undefined) return
      bucket.allocations += allocations
      bucket.releases += releases
    },
    buckets: () => [...byDay].map(([day, counts]) => ({ day, ...counts })),
  }
}

function bucketStart(day: number, unit: string): number {
  if (unit === 'week')
    return day - ((((day - FIRST_MONDAY) % DAYS_PER_WEEK) + DAYS_PER_WEEK) % DAYS_PER_WEEK)
  if (unit === 'day') return day
  const date = new Date(day * DAY_MS)
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), 1) / DAY_MS
}
