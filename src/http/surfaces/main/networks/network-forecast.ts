// GET /api/v1/networks/forecast: predicts when networks will be full at their recent growth rate.

import { Type } from '@sinclair/typebox'
import { forecastOfNetwork } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { listOf, noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import { defineRoute } from '../../../route.js'
import { networkId } from '../views.js'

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
  scoped: true,
  reads: true,
  query: Type.Object({
    ids: Type.String({
      minLength: 1,
      maxLength: IDS_MAX * ID_CHARS_MAX,
      pattern: `^[^,]+(?:,[^,]+){0,${IDS_MAX - 1}}$`,
      description: `Up to ${IDS_MAX} networks, comma-separated.`,
      examples: ['net-1'],
    }),
  }),
  answers: { 200: { description: 'In request order.', schema: listOf(NetworkForecast) } },
  handle: async (call, { query }) => {
    const rendered: string[] = []
    for (const id of query.ids.split(',')) rendered.push(write(await forecastFor(call, id)))
    return { status: 200, body: `[${rendered.join(',')}]` }
  },
})

async function forecastFor(call: Call, text: string) {
  const networkId = requireId('Network', text)
  const { reads } = call.view
  if (reads.network(networkId) === null) notFound('Network', text)
  // A hidden network has no figures, and never fills.
  const figures = reads.figures(networkId)
  const forecast = figures && (await forecastOfNetwork(call.access, networkId, figures))
  return {
    network_id: formatId.network(networkId),
    per_day: forecast?.perDay ?? null,
    days_left: forecast?.daysLeft ?? null,
  }
}
