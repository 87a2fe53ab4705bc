// The built-in countries, used until the table is edited. Each owns a range of X values in 10.X.Y.0/24.
// X values 0 and 228 to 255 are unassigned.
import type { Country } from './entities.js'

type Row = readonly [code: string, name: string, continent: string, xFirst: number, xLast: number]

const rows: readonly Row[] = [
  ['US', 'United States', 'North America', 1, 31],
  ['CA', 'Canada', 'North America', 32, 47],
  ['BR', 'Brazil', 'South America', 48, 63],
  ['CL', 'Chile', 'South America', 64, 71],
  ['GB', 'United Kingdom', 'Europe', 72, 87],
  ['ES', 'Spain', 'Europe', 88, 97],
  ['PL', 'Poland', 'Europe', 98, 107],
  ['SE', 'Sweden', 'Europe', 108, 117],
  ['FI', 'Finland', 'Europe', 118, 127],
  ['ZA', 'South Africa', 'Africa', 128, 147],
  ['IN', 'India', 'Asia', 148, 177],
  ['SG', 'Singapore', 'Asia', 178, 187],
  ['JP', 'Japan', 'Asia', 188, 197],
  ['KR', 'South Korea', 'Asia', 198, 207],
  ['AU', 'Australia', 'Oceania', 208, 227],
]

/** Ids ascend from 1. They are built in, so their timestamps are 0. */
export const defaultCountries: readonly Country[] = rows.map(
  ([code, name, continent, xFirst, xLast], index) => {
    const timestamps = { createdMs: 0, updatedMs: 0, revision: 0 }
    return { id: index + 1, code, name, continent, xFirst, xLast, ...timestamps }
  },
)
