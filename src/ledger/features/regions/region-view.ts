// In-memory queries on regions (10.X.Y.0/24 networks) and countries (ranges of X values).

import { isFailure } from '../../../lib/index.js'
import { choosableInNetwork } from '../../core/choice/choosable.js'
import { inOrderOfChoice } from '../../core/choice/next-free.js'
import type { LedgerState } from '../../core/command-context.js'
import { momentOf, passedOver } from '../../core/dhcp/passed-over.js'
import type { Network } from '../../core/entities.js'
import type { LedgerRows } from '../../core/ports.js'
import type { Address } from '../../space/address/address-text.js'
import type { Cidr } from '../../space/address/range.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import { isRegionCidr, xOf, yOf } from '../../space/networks/region-cidr.js'
import {
  type RegionFigures,
  type RegionTotals,
  regionFiguresOf,
  regionTotalsOf,
} from '../../space/networks/region-figures.js'
import type { CountryTable } from './country-table.js'
import type { Country } from './entities.js'
import { nextRegion } from './region-queries.js'

export class RegionView {
  private readonly space: AddressSpace
  private readonly table: CountryTable

  constructor(
    private readonly state: LedgerState,
    private readonly rows: LedgerRows,
  ) {
    this.space = state.space
    this.table = state.countries
  }

  /** In id order. Returns the built-in countries until someone edits the list. */
  countries(): readonly Country[] {
    return this.table.all()
  }

  countryOfX(x: number): Country | null {
    return this.table.ofX(x)
  }

  /** In address order. Regions may be added or removed during iteration. */
  *regions(): Generator<Network> {
    for (const { network } of this.space.regions.all()) yield network
  }

  /** O(1). */
  regionCount(): number {
    return this.space.regions.size
  }

  /** The region containing this default-VRF address, even if it is in a nested network. O(1). */
  regionAt({ family, value }: Address): Network | null {
    const first = value & ~0xffn
    if (!isRegionCidr({ family, first, prefixLength: 24 })) return null
    return this.space.regions.at(xOf(first), yOf(first))?.network ?? null
  }

  /** The region's host and address counts; null if the network is not a region. */
  regionFigures(networkId: number): RegionFigures | null {
    const node = this.space.node(networkId)
    return node === null || node.network.region === null ? null : regionFiguresOf(node)
  }

  regionTotals(): RegionTotals {
    return regionTotalsOf(this.space.regions)
  }

  /** The CIDR that `region.create` would pick; null if the country is full or unknown. @param country code or name */
  nextRegion(country: string): Cidr | null {
    const found = this.table.find(country)
    const cidr = found && nextRegion(momentOf(this.state, this.rows), found)
    return isFailure(cidr) ? null : cidr
  }

  /** The address that `hosts.create` would pick; null if the region is full, unknown or not `Active`. */
  nextHost(regionId: number): Address | null {
    const node = this.space.node(regionId)
    if (node?.network.region?.status !== 'Active') return null
    const moment = momentOf(this.state, this.rows)
    const [free] = inOrderOfChoice(moment, choosableInNetwork(node, passedOver(moment, node)))
    return free === undefined ? null : { family: node.network.family, value: free.first }
  }
}
