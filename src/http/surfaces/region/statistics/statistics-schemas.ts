// Request and response schemas for /ipam statistics on countries, their regions (10.X.Y.0/24 networks) and hosts.

import { Type } from '@sinclair/typebox'
import { resourceTypes } from '../../../../ledger/index.js'
import { enumSchemaOf, noExtraFields, timestampOptions } from '../../../answer/schema-parts.js'
import { dateOrTimeSchema } from '../../../request/dates.js'
import { countryCodeOrName } from '../shared-schemas.js'

const percent = Type.Number({ description: 'In percent, one decimal.' })

export const Dashboard = Type.Object(
  {
    total_countries: Type.Integer(),
    total_regions: Type.Integer(),
    total_hosts: Type.Integer(),
    overall_utilization: percent,
    top_countries: Type.Array(
      Type.Object(
        {
          country_code: Type.String(),
          country_name: Type.String(),
          region_count: Type.Integer(),
          host_count: Type.Integer(),
          utilization: percent,
        },
        { title: 'IpamTopCountry', ...noExtraFields },
      ),
      { description: 'The five fullest countries that have regions.' },
    ),
    recent_activity_count: Type.Integer({
      description: 'Regions and hosts created in the last seven days (UTC), including today.',
    }),
    capacity_warnings: Type.Integer({ description: 'Regions that are at least 80% full.' }),
    generated_at: Type.String(timestampOptions),
  },
  { title: 'IpamDashboard', ...noExtraFields },
)

const resourceFields = {
  resource_type: enumSchemaOf(resourceTypes),
  resource_id: Type.String({ description: 'As given in the request.' }),
}

/** Covers both a forecast and the "not enough data" response. */
export const Forecast = Type.Object(
  {
    ...resourceFields,
    status: Type.Optional(Type.String({ enum: ['insufficient_data'] })),
    message: Type.Optional(Type.String()),
    current_data_points: Type.Optional(Type.Integer()),
    required_data_points: Type.Optional(Type.Integer()),
    current_utilization: Type.Optional(
      Type.Number({ description: 'Share of all addresses that are in use.' }),
    ),
    daily_allocation_rate: Type.Optional(
      Type.Number({ description: 'Growth in addresses per day.' }),
    ),
    estimated_exhaustion_date: Type.Optional(Type.String(timestampOptions)),
    days_until_exhaustion: Type.Optional(
      Type.Integer({
        description:
          'Omitted, like the date, if usage is not growing or filling up takes more than a hundred years.',
      }),
    ),
    confidence_level: Type.Optional(Type.String({ enum: ['high', 'medium', 'low'] })),
    recommendation: Type.Optional(Type.String()),
    historical_data_points: Type.Optional(
      Type.Integer({ description: 'Allocations of the last 90 days.' }),
    ),
    forecast_generated_at: Type.Optional(Type.String(timestampOptions)),
  },
  { title: 'IpamForecast', ...noExtraFields },
)

/** The query parameters of a request for trends. `dateOrTimeSchema` is a date or a time; `countryCodeOrName` a code or a name. */
export const TrendParams = Type.Object({
  group_by: Type.Optional(
    Type.String({
      enum: ['day', 'week', 'month'],
      description: 'Default: day. Weeks begin on Monday.',
    }),
  ),
  start_date: Type.Optional(dateOrTimeSchema),
  end_date: Type.Optional(dateOrTimeSchema),
  resource_type: Type.Optional(
    enumSchemaOf(resourceTypes, {
      description:
        'region: regions; host: hosts; country: both, but only those in a country. Default: both, anywhere.',
    }),
  ),
  country_code: Type.Optional(countryCodeOrName),
})

const counts = { allocations: Type.Integer(), releases: Type.Integer(), net_growth: Type.Integer() }

export const Trends = Type.Object(
  {
    time_series: Type.Array(
      Type.Object(
        { timestamp: Type.String(timestampOptions), ...counts },
        { title: 'IpamTrend', ...noExtraFields },
      ),
      {
        description:
          'One per day, week or month, labelled by its first day; days outside the period are not counted.',
      },
    ),
    summary: Type.Object(
      {
        total_allocations: Type.Integer(),
        total_releases: Type.Integer(),
        net_growth: Type.Integer(),
        average_daily_rate: Type.Number({
          description: 'Allocations per day, including the first and last day.',
        }),
        period_start: Type.String(timestampOptions),
        period_end: Type.String(timestampOptions),
      },
      { title: 'IpamTrendSummary', ...noExtraFields },
    ),
  },
  { title: 'IpamTrends', ...noExtraFields },
)
