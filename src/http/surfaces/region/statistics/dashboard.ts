// Computes the statistics of the /ipam dashboard. A region is a network 10.X.Y.0/24, and each country owns a range of
// X. `RegionTotals` holds counts indexed by X: `regions`, `hosts`, `allocated` (addresses in use) and `full` (regions
// that are at least 80% full).
import type { RegionTotals } from '../../../../ledger/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { percentTenths } from '../../../answer/percent.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { DAY_MS } from '../../../request/dates.js'
import * as schemas from './statistics-schemas.js'
import { regionTotals } from './totals.js'

const TOP_COUNTRIES = 5
const RECENT_DAYS = 7
const X_MAX = 255

const writeDashboard = jsonWriter(schemas.Dashboard)

/** Returns the dashboard as JSON. The caller must first wait for `call.awaitRead()`, so that the state is fresh. */
export async function dashboardJson(call: Call): Promise<string> {
  const { app, view } = call
  const nowMs = app.nowMs()
  const recent = await recentlyCreatedCount(call, Math.floor(nowMs / DAY_MS))
  const totals = regionTotals(call)
  const [regions, hosts] = [sum(totals.regions), sum(totals.hosts)]
  const countries = view.reads.regions.countries()
  return writeDashboard({
    total_countries: countries.length,
    total_regions: regions,
    total_hosts: hosts,
    overall_utilization: utilization(sum(totals.allocated), sum(totals.capacity)),
    top_countries: topCountries(call, totals),
    recent_activity_count: recent,
    capacity_warnings: sum(totals.full),
    generated_at: timestamp(nowMs),
  })
}

async function recentlyCreatedCount(call: Call, today: number): Promise<number> {
  const { searchIndex } = call.view
  const allRegions = { regionId: null, xFirst: 0, xLast: X_MAX }
  const query = { ...allRegions, fromDay: today - RECENT_DAYS + 1, toDay: today }
  const days = await withSignal(call, signal => searchIndex.regionDays(query, signal))
  return sum(days.map(({ regionsCreated, hostsAllocated }) => regionsCreated + hostsAllocated))
}

function topCountries(call: Call, totals: RegionTotals) {
  const sumBetween = (list: readonly number[], from: number, to: number) =>
    sum(list.slice(from, to + 1))
  return call.view.reads.regions
    .countries()
    .map(({ code, name, xFirst, xLast }) => {
      const regions = sumBetween(totals.regions, xFirst, xLast)
      return {
        country_code: code,
        country_name: name,
        region_count: regions,
        host_count: sumBetween(totals.hosts, xFirst, xLast),
        utilization: utilization(
          sumBetween(totals.allocated, xFirst, xLast),
          sumBetween(totals.capacity, xFirst, xLast),
        ),
      }
    })
    .filter(({ region_count: regions }) => regions > 0)
    .sort((a, b) => b.utilization - a.utilization || (a.country_code < b.country_code ? -1 : 1))
    .slice(0, TOP_COUNTRIES)
}

export function utilization(allocated: number, capacity: number): number {
  return percentTenths(BigInt(allocated), BigInt(capacity))
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, value) => total + value, 0)
}
