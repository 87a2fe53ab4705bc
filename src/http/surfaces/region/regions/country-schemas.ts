// Request and response schemas for countries. A country owns a range of values of X in 10.X.Y.0/24; each such /24 is a
// "region". `RegionTotals` holds counts indexed by X. A `view` gives each response field as [schema, getter].
import { Type } from '@sinclair/typebox'
import type { Country as CountryRow, RegionTotals } from '../../../../ledger/index.js'
import { percentTenths } from '../../../answer/percent.js'
import { noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import { type ViewFields, view } from '../../../answer/view.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { countryName, octet } from '../shared-schemas.js'

const REGIONS_PER_X = 256

const code = Type.String({
  pattern: '^[A-Za-z]{2}$',
  [ERROR_CLAUSE]: 'it must be the two letters of ISO 3166-1 alpha-2',
  description: 'ISO 3166-1 alpha-2.',
  examples: ['US'],
})
const continent = Type.String({ ...singleLineOptions(2, 100), examples: ['North America'] })

const regionCountOf = ({ xFirst, xLast }: CountryRow, { regions }: RegionTotals) =>
  regions.slice(xFirst, xLast + 1).reduce((sum, count) => sum + count, 0)
const xCountOf = ({ xFirst, xLast }: CountryRow) => xLast - xFirst + 1
const capacityOf = (country: CountryRow) => xCountOf(country) * REGIONS_PER_X
const freeCapacityOf = (country: CountryRow, totals: RegionTotals) =>
  capacityOf(country) - regionCountOf(country, totals)
const utilizationOf = (country: CountryRow, totals: RegionTotals) =>
  percentTenths(BigInt(regionCountOf(country, totals)), BigInt(capacityOf(country)))

const nameFields: ViewFields<CountryRow, unknown> = {
  country_code: [code, country => country.code],
  country: [countryName, country => country.name],
  continent: [continent, country => country.continent],
}
const capacity = Type.Integer({ description: 'How many regions fit in its range.' })

export const Country = view<CountryRow, RegionTotals>('IpamCountry', {
  resource_id: [
    Type.String({ description: 'Its code.', examples: ['US'] }),
    country => country.code,
  ],
  ...nameFields,
  x_start: [octet, country => country.xFirst],
  x_end: [octet, country => country.xLast],
  total_blocks: [
    Type.Integer({ description: 'Number of X octet values; each holds 256 regions.' }),
    xCountOf,
  ],
  is_reserved: [Type.Boolean(), () => false],
  total_capacity: [capacity, capacityOf],
  allocated_regions: [Type.Integer(), regionCountOf],
  remaining_capacity: [Type.Integer(), freeCapacityOf],
  utilization_percentage: [
    Type.Number({ description: 'Regions as a percentage of total_capacity.' }),
    utilizationOf,
  ],
})
export const Countries = Type.Array(Country.schema)

/** The usage of one value of X: how many of its 256 regions exist. */
const CountryBlock = view<number, RegionTotals>('IpamCountryBlock', {
  x_octet: [octet, x => x],
  allocated: [Type.Integer(), (x, { regions }) => regions[x] ?? 0],
  capacity: [Type.Integer(), () => REGIONS_PER_X],
})

export const CountryUtilization = view<CountryRow, RegionTotals>('IpamCountryUtilization', {
  resource_id: [Type.String(), country => country.code],
  ...nameFields,
  total_capacity: [capacity, capacityOf],
  allocated: [Type.Integer({ description: 'Regions.' }), regionCountOf],
  available: [Type.Integer(), freeCapacityOf],
  utilization_percent: [Type.Number(), utilizationOf],
  breakdown: [
    Type.Array(CountryBlock.schema, { description: 'Per X (second octet).' }),
    (country, totals) =>
      Array.from({ length: xCountOf(country) }, (_, offset) =>
        CountryBlock.toObject(country.xFirst + offset, totals),
      ),
  ],
})

/** The query of the country list. */
export const ListQuery = Type.Object({
  continent: Type.Optional(Type.String({ maxLength: 100, description: 'Case is ignored.' })),
})

export const NewCountry = Type.Object(
  { country_code: code, country: countryName, continent, x_start: octet, x_end: octet },
  noExtraFields,
)
export const CountryChange = Type.Object(
  {
    country: Type.Optional(countryName),
    continent: Type.Optional(continent),
    x_start: Type.Optional(octet),
    x_end: Type.Optional(octet),
  },
  { minProperties: 1, ...noExtraFields },
)
