// Filters regions (10.X.Y.0/24 networks, where X identifies the country) in memory. There may be 65,536 of them, so the
// scan yields to other requests.

import type { Network } from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import { visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import type { Rows, Window } from '../../../lists/stable-pagination.js'
import { newestFirst, TopK } from '../../../lists/top-k.js'
import { countryNamed, isRegion, type Region } from '../lookup.js'
import { octetsOf } from './region-view.js'

/** The query parameters. */
export type RegionListQuery = {
  readonly country?: string
  readonly country_code?: string
  readonly status?: string
  readonly owner?: string
  readonly region_name?: string
}

/** Call `awaitRead` first. @returns the rows in the window, newest first */
export async function findRegions(
  call: Call,
  query: RegionListQuery,
  { skip, limit }: Window,
): Promise<Rows<Region, number>> {
  const matches = filterOf(call, query)
  const newest = new TopK<Region>(
    skip + limit,
    newestFirst(({ region }) => region.createdMs),
  )
  await visitInSlices(call.access, call.view.reads.regions.regions(), network => {
    if (!isRegion(network) || !matches(network)) return
    newest.add(network)
  })
  return { rows: newest.take(skip), total: newest.count }
}

function filterOf(call: Call, query: RegionListQuery): (network: Region) => boolean {
  const { status, country, country_code } = query
  // `foldCase` normalizes text for comparing without regard to case.
  const [name, owner] = [foldCase(query.region_name ?? ''), foldCase(query.owner ?? '')]
  const countryTexts = [country, country_code].filter(text => text !== undefined)
  const countries = countryTexts.map(text => countryNamed(call, text))
  const isInCountry = (network: Network) => {
    const { x } = octetsOf(network)
    return countries.every(found => found !== null && found.xFirst <= x && x <= found.xLast)
  }
  return network =>
    (status === undefined || network.region.status === status) &&
    foldCase(network.region.name).includes(name) &&
    (owner === '' || foldCase(network.region.owner ?? '') === owner) &&
    (countries.length === 0 || isInCountry(network))
}
