// The model of a listing, and the files that a source reads it from. An address is its distance from 10.30.0.0.

export type Span = { readonly first: number; readonly last: number }

/** `id` stays the same through all edits of a thing, and never appears in a file. */
type Placed = Span & { readonly id: number }
export type NetworkRow = Placed & { readonly kind: 'network'; readonly gateway: number | null }
export type HostRow = Placed & {
  readonly kind: 'host'
  readonly hostname: string
  readonly mac?: string | undefined
  readonly tags?: readonly string[] | undefined
  readonly expires_at?: string | undefined
  /** The file has an empty text in place of the address, as a template with an unset variable gives. */
  readonly isBlank?: boolean | undefined
}
export type AddressRow = HostRow | (Placed & { readonly kind: 'reservation' | 'range' })
export type Row = NetworkRow | AddressRow
export type Listing = readonly Row[]
/** In the configuration of ISC DHCP, a range is a DHCP scope, and a host is a fixed address. */
export type Format = 'json' | 'dhcpd'

export const CONTAINER: Span = { first: 0, last: 65_535 }
/** The fields that a host's row may lack, under their names in an export. */
export const optionalFields = ['mac', 'tags', 'expires_at'] as const

export const at = (address: number): Span => ({ first: address, last: address })
export const sizeOf = ({ first, last }: Span): number => last - first + 1
export const ip = (address: number): string => `10.30.${address >> 8}.${address & 255}`
export const cidr = (span: Span): string => `${ip(span.first)}/${32 - Math.log2(sizeOf(span))}`
export const descriptionOf = ({ kind, id }: Row): string => `${kind} ${id}`

export function overlaps(one: Span, other: Span): boolean {
  return one.first <= other.last && other.first <= one.last
}

export function contains(outer: Span, inner: Span): boolean {
  return outer.first <= inner.first && inner.last <= outer.last
}

export function isSameSpan(one: Span, other: Span): boolean {
  return one.first === other.first && one.last === other.last
}

export function addressesIn(span: Span): number[] {
  return Array.from({ length: sizeOf(span) }, (_, index) => span.first + index)
}

/** Whether the span lies in the network, and has neither its first nor its last address. */
export function isUsableIn(network: Span, span: Span): boolean {
  return network.first < span.first && span.last < network.last
}

/** Reads an address or a CIDR. */
export function spanFrom(text: string): Span {
  const [, , third = 0, fourth = 0, length = 32] = text.split(/[./]/).map(Number)
  const first = third * 256 + fourth
  return { first, last: first + 2 ** (32 - length) - 1 }
}

export function networksOf(listing: Listing): NetworkRow[] {
  return listing.filter(row => row.kind === 'network')
}

export function hostsOf(listing: Listing): HostRow[] {
  return listing.filter(row => row.kind === 'host')
}

/** The hosts, reservations and ranges whose addresses the file gives. */
export function addressRowsOf(listing: Listing): AddressRow[] {
  return listing.filter((row): row is AddressRow => row.kind !== 'network' && !isBlank(row))
}

export function isBlank(row: Row): boolean {
  return row.kind === 'host' && row.isBlank === true
}

/** Drops the rows that lie in no listed network, and the single addresses that are a gateway. */
export function withoutStrays(listing: Listing): Listing {
  const networks = networksOf(listing)
  const fitsIn = (network: NetworkRow, row: Row): boolean =>
    isUsableIn(network, row) && (row.kind === 'range' || row.first !== network.gateway)
  return listing.filter(row => row.kind === 'network' || networks.some(one => fitsIn(one, row)))
}

export function placeText(row: Span & { readonly kind: string }): string {
  if (row.kind === 'network') return cidr(row)
  return row.first === row.last ? ip(row.first) : `${ip(row.first)}-${ip(row.last)}`
}

export function rowText(row: Row): string {
  const place = `${row.kind} ${isBlank(row) ? '""' : placeText(row)}`
  if (row.kind === 'host')
    return [place, row.hostname, ...optionalFields.map(name => row[name])].filter(Boolean).join(' ')
  const hasGateway = row.kind === 'network' && row.gateway !== null
  return `${place}${hasGateway ? ` gateway ${ip(row.gateway)}` : ''} "${descriptionOf(row)}"`
}

export function fileOf(listing: Listing, format: Format): string {
  return format === 'json' ? jsonOf(listing) : dhcpdOf(listing)
}

function jsonOf(listing: Listing): string {
  const described = (kind: Row['kind']): object[] =>
    listing
      .filter(row => row.kind === kind)
      .map(row => ({ address: placeText(row), description: descriptionOf(row) }))
  const networks = networksOf(listing).map(row => ({
    network: cidr(row),
    description: descriptionOf(row),
    gateway: row.gateway === null ? undefined : ip(row.gateway),
  }))
  const hosts = hostsOf(listing).map(row => ({
    address: row.isBlank ? '' : ip(row.first),
    hostname: row.hostname,
    mac: row.mac,
    tags: row.tags,
    expires: row.expires_at,
  }))
  const lists = {
    networks,
    hosts,
    reservations: described('reservation'),
    ranges: described('range'),
  }
  const filled = Object.entries(lists).filter(([, list]) => list.length > 0)
  return JSON.stringify(Object.fromEntries(filled), null, 1)
}

function dhcpdOf(listing: Listing): string {
  const subnets = networksOf(listing).flatMap(network => {
    const mask = `255.255.255.${256 - sizeOf(network)}`
    const ranges = listing.filter(row => row.kind === 'range' && contains(network, row))
    return [
      `subnet ${ip(network.first)} netmask ${mask} {`,
      ...(network.gateway === null ? [] : [`  option routers ${ip(network.gateway)};`]),
      ...ranges.map(({ first, last }) => `  range ${ip(first)} ${ip(last)};`),
      '}',
    ]
  })
  const hosts = hostsOf(listing).map(
    ({ hostname, mac, first }) =>
      `host ${hostname} { hardware ethernet ${mac}; fixed-address ${ip(first)}; }`,
  )
  return [...subnets, ...hosts, ''].join('\n')
}
