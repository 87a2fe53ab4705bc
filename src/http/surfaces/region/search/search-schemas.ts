// Request and response schemas for the /ipam search, which finds regions (10.X.Y.0/24 networks) and hosts.

import { type Static, Type } from '@sinclair/typebox'
import { regionStatuses } from '../../../../ledger/index.js'
import {
  enumSchemaOf,
  noExtraFields,
  singleLineOptions,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { dateOrTimeSchema } from '../../../request/dates.js'
import { Pagination, pageQuery } from '../pages.js'

const TEXT_CHARS_MAX = 255
const TAGS_CHARS_MAX = 10_000

const text = (description: string, example?: string) =>
  Type.Optional(
    Type.String({
      ...singleLineOptions(0, TEXT_CHARS_MAX),
      description,
      ...(example === undefined ? {} : { examples: [example] }),
    }),
  )

export const SearchParams = Type.Object({
  q: text('The beginning of an address, or a part of a host name or region name.'),
  ip_address: text('An address, or its beginning.', '10.5.23'),
  cidr: text('Hosts in this range, and regions that overlap it.', '10.5.0.0/16'),
  ip_range: text('Like cidr, but written first-last.', '10.5.23.1-10.5.23.50'),
  hostname: text('Part of the host name; case is ignored. Finds no regions.', 'web'),
  region_name: text("Part of the region's name; for a host, its region's.", 'production'),
  tags: Type.Optional(
    Type.String({
      maxLength: TAGS_CHARS_MAX,
      description:
        'JSON with `logic` (AND or OR) and `tags`, where a key may repeat or have a list of values. An empty value matches any value.',
      examples: ['{"logic":"OR","tags":{"environment":["production","staging"]}}'],
    }),
  ),
  country: text('Its code or name.', 'US'),
  continent: text('Case is ignored.'),
  status: Type.Optional(
    enumSchemaOf(regionStatuses, {
      description: "The region's status; for a host, its region's.",
    }),
  ),
  owner: text('Exact match, ignoring case.'),
  created_after: Type.Optional(dateOrTimeSchema),
  created_before: Type.Optional(
    Type.String({ ...dateOrTimeSchema, description: 'A date (UTC) or time, exclusive.' }),
  ),
  resource_type: Type.Optional(Type.String({ enum: ['region', 'host'] })),
  sort_by: text(
    'Fields with :asc or :desc, separated by commas: relevance, type, country, utilization, region_name, hostname, ip_address, created_at. Hosts are sorted by the country, utilization and region_name of their region. Fields after hostname, ip_address or created_at have no effect.',
    'country:asc,utilization:desc',
  ),
  ...pageQuery,
})
export type SearchParams = Static<typeof SearchParams>

const commonFields = {
  region_name: Type.String(),
  region_id: Type.String(),
  country: stringOrNull,
  country_code: stringOrNull,
  utilization: Type.Number({ description: "The region's utilization." }),
  relevance_score: Type.Number({ description: '1: exact match.' }),
}

const Hit = Type.Object(
  {
    type: Type.String({ enum: ['region', 'host'] }),
    ...commonFields,
    cidr: Type.Optional(Type.String({ description: 'Regions only.' })),
    status: Type.Optional(Type.String({ description: 'Regions only.' })),
    host_id: Type.Optional(Type.String({ description: 'Hosts only, like the fields after it.' })),
    ip_address: Type.Optional(Type.String()),
    hostname: Type.Optional(stringOrNull),
  },
  { title: 'IpamSearchHit', ...noExtraFields },
)

export const SearchPage = Type.Object(
  {
    results: Type.Array(Hit),
    pagination: Pagination,
    total_is_minimum: Type.Optional(
      Type.Boolean({
        description: '`total_count` is a minimum: not all were counted.',
      }),
    ),
  },
  { title: 'IpamSearchPage', ...noExtraFields },
)
