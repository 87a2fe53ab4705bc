// Forecasts exhaustion by extrapolating past usage. See docs/design/search.md#forecast.
import { linearRegression } from 'simple-statistics'
import type { Access } from '../access.js'

const DAY_MS = 86_400_000
/** Days of history that a forecast uses, including today. */
export const FORECAST_DAYS = 90
/** A forecast needs at least this many data points (allocations), spread over at least `SPAN_DAYS_MIN` days. */
export const POINTS_MIN = 10
const SPAN_DAYS_MIN = 7
const HIGH_CONFIDENCE_POINTS = 50
const MEDIUM_CONFIDENCE_POINTS = 20
/** A hundred years. */
const DAYS_MAX = 36_525
/** Floating-point tolerance, so that 2.0000000000000004 a day counts as 2. */
const EPSILON = 1e-9

/** One day's allocations and releases. */
export type Day = {
  /** Days since 1970-01-01. */
  readonly day: number
  /** Number of allocations, regardless of size. */
  readonly hostsAllocated: number
  readonly addressesAllocated: number
  readonly addressesReleased: number
}

export type Series = {
  /** Days with activity, in order, none after `today`. */
  readonly days: readonly Day[]
  /** Days since 1970-01-01. */
  readonly today: number
  readonly capacity: number
  /** Addresses in use now. */
  readonly used: number
}

export type Confidence = 'high' | 'medium' | 'low'
export type Forecast = {
  /** Number of allocations the forecast is based on. */
  readonly points: number
  /** Growth in addresses per day. */
  readonly perDay: number
  /** null: usage does not grow, or it will not be full in a hundred years. */
  readonly daysLeft: number | null
  readonly confidence: Confidence
  readonly recommendation: string
}

/** @returns null when there is too little data @throws as `Access.withSignal` */
export async function forecastOfNetwork(
  access: Access,
  networkId: number,
  addresses: { readonly total: bigint; readonly available: bigint },
): Promise<Forecast | null> {
  const today = Math.floor(access.service.nowMs() / DAY_MS)
  const query = { networkId, fromDay: today - FORECAST_DAYS + 1, toDay: today }
  const counts = await access.withSignal(signal => access.view.searchIndex.days(query, signal))
  const days = counts.map(count => ({ ...count, hostsAllocated: count.allocated }))
  const [capacity, available] = [Number(addresses.total), Number(addresses.available)]
  return forecastOf({ days, today, capacity, used: capacity - available })
}

/** @returns null when there is too little data */
export function forecastOf({ days, today, capacity, used }: Series): Forecast | null {
  const points = countDataPoints(days)
  const daysWithAllocations = days.filter(({ hostsAllocated }) => hostsAllocated > 0)
  const [first, last] = [daysWithAllocations[0]?.day ?? 0, daysWithAllocations.at(-1)?.day ?? 0]
  if (points < POINTS_MIN || last - first < SPAN_DAYS_MIN) return null
  const slope = growthPerDay(days, today)
  const daysToFull = slope > EPSILON ? Math.floor((capacity - used) / slope + EPSILON) : null
  const daysLeft = daysToFull === null || daysToFull > DAYS_MAX ? null : Math.max(0, daysToFull)
  return {
    points,
    // `+ 0` turns -0 into 0.
    perDay: Math.round(slope * 100) / 100 + 0,
    daysLeft,
    confidence: confidenceFor(points),
    recommendation: used >= capacity ? FULL_RECOMMENDATION : recommendationFor(daysLeft, slope),
  }
}

export function countDataPoints(days: readonly Day[]): number {
  return days.reduce((sum, { hostsAllocated }) => sum + hostsAllocated, 0)
}

/** Slope of the least-squares line, from the first day with data to today. */
function growthPerDay(days: readonly Day[], today: number): number {
  const byDay = new Map(days.map(entry => [entry.day, entry]))
  const first = days[0]?.day ?? today
  const samples: [number, number][] = []
  let used = 0
  for (let day = first; day <= today; day++) {
    const { addressesAllocated = 0, addressesReleased = 0 } = byDay.get(day) ?? {}
    used += addressesAllocated - addressesReleased
    samples.push([day - first, used])
  }
  return linearRegression(samples).m
}

function confidenceFor(points: number): Confidence {
  if (points >= HIGH_CONFIDENCE_POINTS) return 'high'
  return points >= MEDIUM_CONFIDENCE_POINTS ? 'medium' : 'low'
}

const FULL_RECOMMENDATION = 'Nothing is left: expand capacity now'

function recommendationFor(daysLeft: number | null, slope: number): string {
  if (slope <= EPSILON) return 'Usage is not growing; no expansion is needed'
  if (daysLeft === null) return 'Capacity lasts for more than a hundred years at this rate'
  if (daysLeft < 30) return 'Expand capacity now: it will be exhausted within a month'
  if (daysLeft < 90) return 'Consider expanding capacity within 2 weeks'
  if (daysLeft < 180) return 'Plan to expand capacity within 3 months'
  return 'Capacity is sufficient; review the forecast monthly'
}
