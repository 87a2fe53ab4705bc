// Request and response schemas for countries.
import { Type } from '@sinclair/typebox'
import type { Country as CountryRow, RegionTotals } from '../../../ledger/index.js'
import { percentTenths } from '../../answer/percent.js'
import { line, strict } from '../../answer/schema-parts.js'
import { type ViewFields, view } from '../../answer/view.js'
import { ERROR_CLAUSE } from '../../request/validation.js'
import { countryName, octet } from './parts.js'

const REGIONS_PER_X = 256

const code = Type.String({
  pattern: '^[A-Za-z]{2}$',
  [ERROR_CLAUSE]: 'it must be the two letters of ISO 3166-1 alpha-2',
  description: 'ISO 3166-1 alpha-2.',
  examples: ['US'],
})
const continent = Type.String({ ...line(2, 100), examples: ['North America'] })

const regionsOf = ({ xFirst, xLast }: CountryRow, { regions }: RegionTotals) =>
  regions.slice(xFirst, xLast + 1).reduce((sum, count) => sum + count, 0)
const blocksOf = ({ xFirst, xLast }: CountryRow) => xLast - xFirst + 1
const capacityOf = (country: CountryRow) => blocksOf(country) * REGIONS_PER_X
const freeOf = (country: CountryRow, totals: RegionTotals) =>
  capacityOf(country) - regionsOf(country, totals)
const utilizationOf = (country: CountryRow, totals: RegionTotals) =>
  percentTenths(BigInt(regionsOf(country, totals)), BigInt(capacityOf(country)))

const names: ViewFields<CountryRow, unknown> = {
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
  ...names,
  x_start: [octet, country => country.xFirst],
  x_end: [octet, country => country.xLast],
  total_blocks: [
    Type.Integer({ description: 'Number of X octet values; each holds 256 regions.' }),
    blocksOf,
  ],
  is_reserved: [Type.Boolean(), () => false],
  total_capacity: [capacity, capacityOf],
  allocated_regions: [Type.Integer(), regionsOf],
  remaining_capacity: [Type.Integer(), freeOf],
  utilization_percentage: [
    Type.Number({ description: 'Regions as a percentage of total_capacity.' }),
    utilizationOf,
  ],
})
export const Countries = Type.Array(Country.schema)

const CountryBlock = view<number, RegionTotals>('IpamCountryBlock', {
  x_octet: [octet, x => x],
  allocated: [Type.Integer(), (x, { regions }) => regions[x] ?? 0],
  capacity: [Type.Integer(), () => REGIONS_PER_X],
})

export const CountryUtilization = view<CountryRow, RegionTotals>('IpamCountryUtilization', {
  resource_id: [Type.String(), country => country.code],
  ...names,
  total_capacity: [capacity, capacityOf],
  allocated: [Type.Integer({ description: 'Regions.' }), regionsOf],
  available: [Type.Integer(), freeOf],
  utilization_percent: [Type.Number(), utilizationOf],
  breakdown: [
    Type.Array(CountryBlock.schema, { description: 'Per X (second octet).' }),
    (country, totals) =>
      Array.from({ length: blocksOf(country) }, (_, offset) =>
        CountryBlock.show(country.xFirst + offset, totals),
      ),
  ],
})

export const Listed = Type.Object({
  continent: Type.Optional(Type.String({ maxLength: 100, description: 'Case is ignored.' })),
})

export const NewCountry = Type.Object(
  { country_code: code, country: countryName, continent, x_start: octet, x_end: octet },
  strict,
)
export const CountryChange = Type.Object(
  {
    country: Type.Optional(countryName),
    continent: Type.Optional(continent),
    x_start: Type.Optional(octet),
    x_end: Type.Optional(octet),
  },
  { minProperties: 1, ...strict },
)
