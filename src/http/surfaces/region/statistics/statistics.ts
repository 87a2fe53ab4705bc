// /ipam/statistics: the dashboard, forecasts and trends. A region is a network 10.X.Y.0/24, and each country owns a
// range of X.

import { HOSTS_PER_REGION } from '../../../../ledger/index.js'
import type { RegionDay } from '../../../../service/index.js'
import {
  countDataPoints,
  FORECAST_DAYS,
  type Forecast,
  forecastOf,
  POINTS_MIN,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { percentTenths } from '../../../answer/percent.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { DAY_MS } from '../../../request/dates.js'
import { defineRoute, type Route } from '../../../route.js'
import { AnswerCache } from '../answer-cache.js'
import { findCountry, findHost, findRegion } from '../lookup.js'
import { ipamPaths } from '../paths.js'
import { capacityOf } from '../regions/region-view.js'
import { dashboardJson, sum } from './dashboard.js'
import * as schemas from './statistics-schemas.js'
import { regionTotals } from './totals.js'
import { periodOf, trendsJson } from './trends.js'

const tag = 'Statistics'
const DASHBOARD_CACHE_MS = 5 * 60_000
const FORECAST_CACHE_MS = DAY_MS
const REGIONS_PER_X = 256
const X_MAX = 255

const dashboardCache = new AnswerCache(DASHBOARD_CACHE_MS)
const forecastCache = new AnswerCache(FORECAST_CACHE_MS)
const writeForecast = jsonWriter(schemas.Forecast)

const readDashboard = defineRoute({
  method: 'GET',
  paths: ipamPaths('/statistics/dashboard'),
  id: 'ipamReadDashboard',
  tag,
  summary: 'Utilization overall and by country',
  description: 'Cached for five minutes or until the next write.',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'Overall statistics.', schema: schemas.Dashboard } },
  handle: async call => {
    const body = await dashboardCache.answer(call, 'dashboard', () => dashboardJson(call))
    return { status: 200, body }
  },
})

const readForecast = defineRoute({
  method: 'GET',
  paths: ipamPaths('/statistics/forecast/:resource_type/:resource_id'),
  id: 'ipamReadForecast',
  tag,
  summary: 'Forecast when a country or region will be full',
  description:
    'A least-squares fit of daily address usage over the last 90 days. Give a country by code or name. There is no forecast for a host.',
  permission: 'read',
  reads: true,
  answers: {
    200: {
      description: 'The forecast, or a note that there is too little data.',
      schema: schemas.Forecast,
    },
  },
  handle: async call => {
    const resource = [call.param('resource_type'), call.param('resource_id')] as const
    const body = await forecastCache.answer(call, resource, () => forecastText(call, ...resource))
    return { status: 200, body }
  },
})

/** A resource's capacity and usage. `scope` selects the regions whose history is used; it is null for a host. */
type Usage = {
  readonly scope: {
    readonly regionId: number | null
    readonly xFirst: number
    readonly xLast: number
  } | null
  readonly capacity: number
  readonly used: number
}

/** @throws ApiError 400 and 404 */
function usageOf(call: Call, type: string, id: string): Usage {
  switch (type) {
    case 'country': {
      const { xFirst, xLast } = findCountry(call, id)
      const capacity = (xLast - xFirst + 1) * REGIONS_PER_X * HOSTS_PER_REGION
      const used = sum(regionTotals(call).allocated.slice(xFirst, xLast + 1))
      return { scope: { regionId: null, xFirst, xLast }, capacity, used }
    }
    case 'region': {
      const region = findRegion(call, id)
      const used = call.view.reads.regions.regionFigures(region.id)?.allocated ?? 0
      return {
        scope: { regionId: region.id, xFirst: 0, xLast: X_MAX },
        capacity: capacityOf(region),
        used,
      }
    }
    case 'host':
      findHost(call, id)
      return { scope: null, capacity: 1, used: 1 }
    default:
      throw invalidValueError('resource_type', type, 'it must be country, region or host')
  }
}

async function forecastText(call: Call, type: string, id: string): Promise<string> {
  const nowMs = call.app.nowMs()
  const today = Math.floor(nowMs / DAY_MS)
  const { scope, capacity, used } = usageOf(call, type, id)
  const days = scope === null ? [] : await dailyCounts(call, scope, today)
  const resourceFields = { resource_type: type, resource_id: id }
  const forecast = forecastOf({ days, today, capacity, used })
  if (forecast === null) return writeForecast({ ...resourceFields, ...insufficientData(days) })
  return writeForecast({
    ...resourceFields,
    current_utilization: percentTenths(BigInt(used), BigInt(capacity)),
    ...presentForecast(forecast, today),
    forecast_generated_at: timestamp(nowMs),
  })
}

function dailyCounts(call: Call, scope: NonNullable<Usage['scope']>, today: number) {
  const query = { ...scope, fromDay: today - FORECAST_DAYS + 1, toDay: today }
  return withSignal(call, signal => call.view.searchIndex.regionDays(query, signal))
}

function insufficientData(days: readonly RegionDay[]) {
  return {
    status: 'insufficient_data',
    message: 'Need at least 10 allocations over 7 days for accurate forecast',
    // One data point is one allocation.
    current_data_points: countDataPoints(days),
    required_data_points: POINTS_MIN,
  }
}

function presentForecast(forecast: Forecast, today: number) {
  const { points, perDay, daysLeft, confidence, recommendation } = forecast
  const exhaustion =
    daysLeft === null
      ? {}
      : {
          estimated_exhaustion_date: timestamp((today + daysLeft) * DAY_MS),
          days_until_exhaustion: daysLeft,
        }
  return {
    daily_allocation_rate: perDay,
    ...exhaustion,
    confidence_level: confidence,
    recommendation,
    historical_data_points: points,
  }
}

const readTrends = defineRoute({
  method: 'GET',
  paths: ipamPaths('/statistics/trends'),
  id: 'ipamReadTrends',
  tag,
  summary: 'What was created and released, by day, week or month',
  description:
    'Default: the last 30 days; at most 3,660. Both days are included. Several addresses allocated as one count once; expired ones count as released.',
  permission: 'read',
  reads: 'in-handler',
  query: schemas.TrendParams,
  answers: {
    200: { description: 'Includes empty days, weeks and months.', schema: schemas.Trends },
  },
  handle: async (call, { query }) => {
    const period = periodOf(query, Math.floor(call.app.nowMs() / DAY_MS))
    await call.awaitRead()
    return { status: 200, body: await trendsJson(call, query, period) }
  },
})

export const statisticsRoutes: readonly Route[] = [readDashboard, readForecast, readTrends]
