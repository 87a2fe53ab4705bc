// GET /api/v1/networks/forecast: predicts when networks will be full at their recent growth rate.

import { Type } from '@sinclair/typebox'
import type { DayCount } from '../../../service/index.js'
import { jsonWriter } from '../../answer/json-writer.js'
import { listOf, noExtraFields } from '../../answer/schema-parts.js'
import type { Call } from '../../call.js'
import { withSignal } from '../../call-signal.js'
import { FORECAST_DAYS, forecastOf } from '../../commands/forecast.js'
import { DAY_MS } from '../../request/dates.js'
import { formatId, notFound, requireId } from '../../request/ids.js'
import { defineRoute } from '../../route.js'
import { networkId } from './views.js'

const IDS_MAX = 100
const ID_CHARS_MAX = 20

const NetworkForecast = Type.Object(
  {
    network_id: networkId,
    per_day: Type.Number({
      nullable: true,
      description: 'Growth in addresses per day; null: too little data.',
    }),
    days_left: Type.Integer({
      nullable: true,
      description:
        'Days until it is full; null if there is too little data or it is not filling up.',
    }),
  },
  { title: 'NetworkForecast', ...noExtraFields },
)
const write = jsonWriter(NetworkForecast)

export const networkForecast = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/forecast'],
  id: 'networkForecast',
  tag: 'Networks',
  summary: 'Forecast when networks will be full',
  description: "Based on each network's allocations and releases in the last 90 days.",
  permission: 'read',
  reads: true,
  query: Type.Object({
    ids: Type.String({
      minLength: 1,
      maxLength: IDS_MAX * ID_CHARS_MAX,
      pattern: `^[^,]+(?:,[^,]+){0,${IDS_MAX - 1}}$`,
      description: `Up to ${IDS_MAX} network ids, comma-separated.`,
    }),
  }),
  answers: { 200: { description: 'In request order.', schema: listOf(NetworkForecast) } },
  handle: async (call, { query }) => {
    await call.awaitRead()
    const rendered: string[] = []
    for (const id of query.ids.split(',')) rendered.push(write(await forecastFor(call, id)))
    return { status: 200, body: `[${rendered.join(',')}]` }
  },
})

async function forecastFor(call: Call, text: string) {
  const { reads, finder } = call.view
  const networkId = requireId('Network', text)
  const statistics = reads.statistics(networkId) ?? notFound('Network', text)
  const today = Math.floor(call.app.nowMs() / DAY_MS)
  const dayQuery = { networkId, fromDay: today - FORECAST_DAYS + 1, toDay: today }
  const days = (await withSignal(call, signal => finder.days(dayQuery, signal))).map(toForecastDay)
  const [capacity, available] = [Number(statistics.total), Number(statistics.available)]
  const forecast = forecastOf({ days, today, capacity, used: capacity - available })
  return {
    network_id: formatId.network(networkId),
    per_day: forecast?.perDay ?? null,
    days_left: forecast?.daysLeft ?? null,
  }
}

function toForecastDay({ day, allocated, addressesAllocated, addressesReleased }: DayCount) {
  return { day, hostsAllocated: allocated, addressesAllocated, addressesReleased }
}
