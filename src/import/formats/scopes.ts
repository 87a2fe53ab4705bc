// A DHCP scope: a network with its dynamic ranges, exclusions and reservations.

import {
  type Family,
  formatAddress,
  networkRange,
  parseAddress,
  parseCidr,
  usableRange,
} from '../../ledger/index.js'
import { firstAtOrAfter, IMPORTED_TAG, isFailure } from '../../lib/index.js'
import { readAddress } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { Fields, NetworkItem, RangeItem } from '../rows.js'

/** A range's first and last address as written in the file, not yet validated. */
export type RawRange = { readonly row: number; readonly first: string; readonly last: string }
export type Reservation = {
  readonly row: number
  readonly ip: string
  readonly mac: string | null
  readonly hostname: string | null
  readonly description: string | null
}
export type Scope = {
  readonly row: number
  readonly address: string
  readonly mask: string
  readonly name: string
  readonly comment: string
  readonly ranges: RawRange[]
  readonly exclusions: RawRange[]
  readonly reservations: Reservation[]
  readonly gateway: string | null
  /** Its DHCP settings. */
  readonly customFields?: Fields
}

type ParsedRange = { readonly family: Family; readonly first: bigint; readonly last: bigint }

export const DELEGATION = 'DHCPv6 prefix delegation'

export function emptyScope(row: number, address: string, mask: string): Scope {
  const lists = { ranges: [], exclusions: [], reservations: [] }
  return { row, address, mask, name: '', comment: '', gateway: null, ...lists }
}

export function addScope(scope: Scope, rows: RowEmitter): void {
  const { row, name, comment, gateway, customFields = {} } = scope
  const cidr = cidrOf(`${scope.address}/${scope.mask}`)
  if (cidr === null) {
    rows.refuse(row, 'network', `${scope.address}/${scope.mask}`, clause('row-bad-network'))
    return
  }
  rows.network(row, {
    cidr,
    description: [name, comment].filter(Boolean).join('\n') || null,
    gateway,
    customFields,
  })
  for (const reservation of scope.reservations) addReservation(reservation, rows)
  const reserved = scope.reservations.map(({ row, ip }) => ({ row, first: ip, last: ip }))
  const gatewayRange = { row, first: gateway ?? '', last: gateway ?? '' }
  const holes = holesOf([...scope.exclusions, ...reserved, gatewayRange], rows)
  for (const range of scope.ranges) addDynamicRange(range, rows, holes)
}

/** The ends of a DHCP range or of an exclusion from it are read, though they may get no row. They name no host. */
function noteEnds({ first, last }: RawRange, rows: RowEmitter): void {
  rows.irrelevant(`${first} ${last}`)
  rows.mentions.ignore(`${first} ${last}`)
}

/** The valid ones, in ascending order. */
export function holesOf(ranges: readonly RawRange[], rows: RowEmitter): ParsedRange[] {
  for (const hole of ranges) if (parseRange(hole)) noteEnds(hole, rows)
  return asHoles(ranges)
}

/** In ascending order, without those that are no range. Holes that overlap are joined. */
export function asHoles(ranges: readonly RawRange[]): ParsedRange[] {
  const sorted = ranges
    .flatMap(hole => parseRange(hole) ?? [])
    .sort((one, other) => (one.first < other.first ? -1 : 1))
  const holes: ParsedRange[] = []
  for (const hole of sorted) {
    const previous = holes.at(-1)
    if (previous === undefined || hole.first > previous.last) holes.push(hole)
    else if (hole.last > previous.last) holes[holes.length - 1] = { ...previous, last: hole.last }
  }
  return holes
}

/** Refuses the row if the text is not a network. */
export function addNetwork(
  row: number,
  text: string,
  fields: Partial<NetworkItem>,
  rows: RowEmitter,
): void {
  const cidr = cidrOf(text)
  if (cidr === null) rows.refuse(row, 'network', excerptOf(text), clause('row-bad-network'))
  else rows.network(row, { ...fields, cidr })
}

/** AWS and Azure keep the first four addresses of a subnet and its last one, in IPv6 too. */
export function reserveForCloud(
  row: number,
  subnet: string,
  fields: { readonly vrf: string | null; readonly description: string },
  rows: RowEmitter,
): void {
  const cidr = parseCidr(subnet)
  if (isFailure(cidr)) return
  const [{ first, last }, usable] = [networkRange(cidr), usableRange(cidr)]
  for (const value of new Set([first + 1n, first + 2n, first + 3n, last])) {
    const ip = formatAddress(cidr.family, value)
    if (value <= usable.last)
      rows.add(row, {
        type: 'reservation',
        ip,
        prefixLength: cidr.prefixLength,
        keptByCloud: true,
        ...fields,
      })
  }
}

/** A leased IPv6 prefix is reserved until its lease ends, as a lease file does not name the network around it. */
export function addDelegatedPrefix(
  row: number,
  text: string,
  { expiresMs, hostname }: Pick<RangeItem, 'expiresMs' | 'hostname'>,
  rows: RowEmitter,
): void {
  const cidr = cidrOf(text)
  const description = [DELEGATION, hostname].filter(Boolean).join('\n')
  if (cidr === null) rows.refuse(row, 'network', excerptOf(text), clause('row-bad-network'))
  // `lease` leaves the row out, and says why.
  else if (!rows.importsLeases || (expiresMs ?? Infinity) <= rows.choices.nowMs)
    rows.lease(row, { ip: cidr, expiresMs })
  else rows.add(row, { type: 'reserved-cidr', vrf: null, cidr, description, expiresMs })
}

export function addReservation({ row, ip, ...facts }: Reservation, rows: RowEmitter): void {
  const address = readAddress(ip)
  if (address === null) rows.refuse(row, 'address', ip, clause('row-bad-address'))
  else rows.address(row, { ip: address, ...facts, tags: ['status=reserved'] })
}

/**
 * The first and last address of a DHCP pool, written as `first - last` or as a CIDR. A CIDR is trimmed to exclude the
 * subnet's network and broadcast addresses.
 */
export function endsOfPool(row: number, pool: string, subnet: string): RawRange {
  const [cidr, subnetCidr] = [parseCidr(pool.replaceAll(' ', '')), parseCidr(subnet)]
  if (!pool.includes('/') || isFailure(cidr) || isFailure(subnetCidr)) {
    const [first = '', last = first] = pool.split('-').map(end => end.trim())
    return { row, first, last }
  }
  const [poolRange, usable] = [networkRange(cidr), usableRange(subnetCidr)]
  const first = poolRange.first + 1n === usable.first ? usable.first : poolRange.first
  const last = poolRange.last - 1n === usable.last ? usable.last : poolRange.last
  return { row, first: formatAddress(cidr.family, first), last: formatAddress(cidr.family, last) }
}

/** Adds the range, split around the holes. @param holes exclusions, reservations and the gateway, in ascending order */
export function addDynamicRange(
  range: RawRange,
  rows: RowEmitter,
  holes: readonly ParsedRange[] = [],
  fields: Partial<Pick<RangeItem, 'vrf' | 'description' | 'tags'>> = {},
): void {
  if (parseRange(range) === null) {
    rows.refuse(
      range.row,
      'range',
      `${range.first}-${range.last}`,
      uncoded('its start and end do not form a range'),
    )
    return
  }
  noteEnds(range, rows)
  const common = { description: 'DHCP', tags: [IMPORTED_TAG], ...fields }
  for (const { first, last } of piecesOf(range, holes))
    if (first === last) rows.address(range.row, { ip: first, ...common })
    else rows.range(range.row, { first, last, ...common })
}

/** What is left of a range. @param holes from `asHoles` */
export function piecesOf(range: RawRange, holes: readonly ParsedRange[]): RawRange[] {
  const whole = parseRange(range)
  if (whole === null) return []
  const [{ family }, pieces]: [ParsedRange, RawRange[]] = [whole, []]
  let from = whole.first
  const inside = holes.slice(
    firstAtOrAfter(holes, whole.first, hole => hole.last),
    firstAtOrAfter(holes, whole.last + 1n, hole => hole.first),
  )
  // An extra hole just past the end closes the last piece.
  for (const hole of [...inside, { first: whole.last + 1n, last: whole.last + 1n }]) {
    const last = hole.first - 1n < whole.last ? hole.first - 1n : whole.last
    if (last >= from)
      pieces.push({
        ...range,
        first: formatAddress(family, from),
        last: formatAddress(family, last),
      })
    if (hole.last >= from) from = hole.last + 1n
  }
  return pieces
}

function parseRange({ first, last }: RawRange): ParsedRange | null {
  const [from, to] = [parseAddress(first), parseAddress(last)]
  if (from === null || from.family !== to?.family || to.value < from.value) return null
  return { family: from.family, first: from.value, last: to.value }
}
