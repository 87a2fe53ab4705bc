// Tests the forecast of when a network will be full, with daily allocation counts simple enough to check by hand.
// `points` is the number of allocations that a forecast is based on.

import { forecastOf } from '../../../src/service/networks/forecast.js'
import type { RegionDay } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'

/** In days since 1970. */
const TODAY = 20_000
const zeroCounts = { regionsCreated: 0, regionsRetired: 0, hostsReleased: 0, addressesReleased: 0 }

/** @param allocated the allocations on each day, ending today; a day with 0 gets no row */
function series(...allocated: readonly number[]): RegionDay[] {
  return allocated.flatMap((count, at) =>
    count === 0 ? [] : [dayOf(TODAY - allocated.length + 1 + at, count)],
  )
}

function dayOf(day: number, count: number, released = 0): RegionDay {
  const counts = { hostsAllocated: count, addressesAllocated: count }
  return { day, ...zeroCounts, ...counts, hostsReleased: released, addressesReleased: released }
}

const forecast = (days: readonly RegionDay[], used: number, capacity = 254) =>
  forecastOf({ days, today: TODAY, capacity, used })

t.test(
  'a steady two a day gives that rate, and the days until the free addresses run out',
  async t => {
    const result = forecast(series(2, 2, 2, 2, 2, 2, 2, 2, 2, 2), 20)
    t.match(result, { points: 20, perDay: 2, daysLeft: 117, confidence: 'medium' })
    t.match(
      forecast(series(2, 2, 2, 2, 2, 2, 2, 2, 2, 2), 54),
      { daysLeft: 100 },
      '200 / 2, exactly',
    )
  },
)

t.test('days without allocations count too', async t => {
  // 7 addresses are in use for seven days, then 14 for eight days. The least-squares slope is 196 / 280.
  const result = forecast(series(7, 0, 0, 0, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 0), 14)
  t.equal(result?.perDay, 0.7)
  t.equal(result?.daysLeft, Math.floor(240 / 0.7))
})

t.test('uneven growth is fitted by least squares', async t => {
  // In use: 1 3 4 8 9 9 12 13. The slope is Sxy / Sxx = 72.5 / 42.
  const result = forecast(series(1, 2, 1, 4, 1, 0, 3, 1), 13)
  t.equal(result?.perDay, 1.73)
  t.equal(result?.daysLeft, Math.floor((241 * 42) / 72.5))
})

t.test('releases offset allocations', async t => {
  const days = Array.from({ length: 10 }, (_, at) => dayOf(TODAY - 9 + at, 3, 3))
  const result = forecast(days, 100)
  t.match(result, { points: 30, perDay: 0, daysLeft: null })
  t.match(result?.recommendation, /^Usage is not growing/)
  const falling = forecast(
    days.map(each => ({ ...each, addressesReleased: 4 })),
    100,
  )
  t.match(falling, { perDay: -1, daysLeft: null })
})

t.test('a forecast needs at least ten allocations, spread over at least seven days', async t => {
  t.equal(forecast([], 0), null)
  t.equal(forecast(series(9, 0, 0, 0, 0, 0, 0, 0), 9), null, 'one day')
  t.equal(forecast(series(4, 0, 0, 0, 0, 0, 0, 5), 9), null, 'nine allocations')
  t.equal(forecast(series(4, 0, 0, 0, 0, 0, 6, 0), 10), null, 'six days between')
  t.match(forecast(series(4, 0, 0, 0, 0, 0, 0, 6), 10), { points: 10, confidence: 'low' })
})

t.test('confidence grows with the number of allocations', async t => {
  const confidenceFor = (points: number) =>
    forecast(series(points - 1, 0, 0, 0, 0, 0, 0, 1), 100)?.confidence
  const confidences = [10, 19, 20, 49, 50, 200].map(confidenceFor)
  t.same(confidences, ['low', 'low', 'medium', 'medium', 'high', 'high'])
})

t.test('the recommendation depends on the days left', async t => {
  const daily = series(2, 2, 2, 2, 2, 2, 2, 2, 2, 2)
  const recommendationFor = (freeCount: number) =>
    forecast(daily, 1000 - freeCount, 1000)?.recommendation
  t.match(recommendationFor(59), /^Expand capacity now/)
  t.equal(recommendationFor(60), 'Consider expanding capacity within 2 weeks')
  t.match(recommendationFor(180), /within 3 months$/)
  t.match(recommendationFor(360), /^Capacity is sufficient/)
  t.match(forecast(daily, 254), { daysLeft: 0, recommendation: /^Nothing is left/ })
  const distant = forecast(daily, 0, 1_000_000)
  t.match(distant, { daysLeft: null, recommendation: /more than a hundred years/ })
})
