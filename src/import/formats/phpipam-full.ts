// phpIPAM hands out no address of a subnet that is marked as full. Here, a range over the subnet has that effect.
import {
  type AddressRange,
  type Cidr,
  formatAddress,
  networkRange,
  parseCidr,
  usableRange,
} from '../../ledger/index.js'
import { firstAtOrAfter, isFailure } from '../../lib/index.js'
import { withoutRanges } from '../plan/addresses/ranges.js'
import type { RowEmitter } from '../row-emitter.js'

export type DumpedSubnet = {
  readonly row: number
  readonly vrf: string | null
  readonly cidr: string
  readonly allUsable: boolean
  readonly isFull: boolean
}
type Placed = DumpedSubnet & Cidr

const DESCRIPTION = 'Marked as full in phpIPAM'

/** A range cannot overlap a subnet, so the subnets of a full one keep their own free addresses. */
export function coverFullSubnets(subnets: readonly DumpedSubnet[], rows: RowEmitter): void {
  const placed = subnets.flatMap(subnet => {
    const cidr = parseCidr(subnet.cidr)
    return isFailure(cidr) ? [] : { ...subnet, ...cidr }
  })
  for (const space of Map.groupBy(placed, ({ vrf, family }) => `${family} ${vrf}`).values()) {
    const sorted = space.toSorted((one, other) => Number(one.first - other.first))
    // Several sections may have the same subnet.
    const full = new Map(space.filter(({ isFull }) => isFull).map(one => [one.cidr, one]))
    for (const subnet of full.values())
      for (const range of withoutRanges(usableRange(subnet), innerRanges(subnet, sorted)))
        addRange(subnet, range, rows)
  }
}

function innerRanges(outer: Placed, sorted: readonly Placed[]): AddressRange[] {
  const { first, last } = networkRange(outer)
  const indexOf = (address: bigint): number => firstAtOrAfter(sorted, address, one => one.first)
  return sorted
    .slice(indexOf(first), indexOf(last + 1n))
    .filter(({ prefixLength }) => prefixLength > outer.prefixLength)
    .map(networkRange)
}

function addRange(subnet: Placed, { first, last }: AddressRange, rows: RowEmitter): void {
  const { row, vrf, family, prefixLength } = subnet
  rows.add(row, {
    type: 'named-range',
    name: null,
    vrf,
    first: formatAddress(family, first),
    last: formatAddress(family, last),
    prefixLength,
    description: DESCRIPTION,
    tags: [],
    customFields: {},
  })
}
