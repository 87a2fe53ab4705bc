// A DHCP scope: a network with its dynamic ranges, exclusions and reservations.
import { type Family, formatAddress, parseAddress } from '../../ledger/index.js'
import { readAddress } from '../address-cell.js'
import { cidrOf } from '../cidr-cell.js'
import type { Rows } from '../rows.js'

export type Ends = { readonly row: number; readonly first: string; readonly last: string }
export type Scope = {
  readonly row: number
  readonly address: string
  readonly mask: string
  readonly name: string
  readonly comment: string
  readonly ranges: Ends[]
  readonly exclusions: Ends[]
  readonly reservations: {
    readonly row: number
    readonly ip: string
    readonly mac: string | null
    readonly hostname: string | null
    readonly description: string | null
  }[]
  gateway: string | null
}

type Piece = { readonly family: Family; readonly first: bigint; readonly last: bigint }

export function addScope(scope: Scope, rows: Rows): void {
  const { row, name, comment, gateway } = scope
  const cidr = cidrOf(`${scope.address}/${scope.mask}`)
  if (cidr === null) {
    rows.refuse(row, 'network', `${scope.address}/${scope.mask}`, 'it is not a network')
    return
  }
  rows.network(row, {
    cidr,
    description: [name, comment].filter(Boolean).join('\n') || null,
    gateway,
  })
  for (const { row, ip, ...facts } of scope.reservations) {
    const address = readAddress(ip)
    if (address === null) rows.refuse(row, 'address', ip, 'it is not an address')
    else rows.address(row, { ip: address, ...facts, tags: ['status=reserved'] })
  }
  for (const range of scope.ranges) addRange(scope, range, rows)
}

/** Adds a range, minus the exclusions, reservations and gateway. */
function addRange(scope: Scope, range: Ends, rows: Rows): void {
  const whole = pieceOf(range)
  if (whole === null) {
    rows.refuse(
      range.row,
      'range',
      `${range.first}-${range.last}`,
      'its start and end do not form a range',
    )
    return
  }
  const single = scope.reservations.map(({ row, ip }) => ({ row, first: ip, last: ip }))
  const gateway = scope.gateway ?? ''
  const holes = [...scope.exclusions, ...single, { row: 0, first: gateway, last: gateway }]
    .flatMap(hole => pieceOf(hole) ?? [])
    .sort((one, other) => (one.first < other.first ? -1 : 1))
  let from = whole.first
  const { family } = whole
  for (const hole of [...holes, { first: whole.last + 1n, last: whole.last + 1n }]) {
    const last = hole.first - 1n < whole.last ? hole.first - 1n : whole.last
    if (last >= from) push(range.row, { family, first: from, last }, rows)
    if (hole.last >= from) from = hole.last + 1n
  }
}

function push(row: number, { family, first, last }: Piece, rows: Rows): void {
  const common = { description: 'DHCP', tags: ['status=dhcp'] }
  const [from, to] = [formatAddress(family, first), formatAddress(family, last)]
  if (from === to) rows.address(row, { ip: from, ...common })
  else rows.range(row, { first: from, last: to, ...common })
}

function pieceOf({ first, last }: Ends): Piece | null {
  const [from, to] = [parseAddress(first), parseAddress(last)]
  if (from === null || from.family !== to?.family || to.value < from.value) return null
  return { family: from.family, first: from.value, last: to.value }
}
