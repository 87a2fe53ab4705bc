// Whether the address plan has what a row lists, and whether anything entitles a run to refuse a row.
import {
  addressesIn,
  addressRowsOf,
  at,
  CONTAINER,
  contains,
  type HostRow,
  isBlank,
  isSameSpan,
  isUsableIn,
  type Listing,
  type NetworkRow,
  networksOf,
  overlaps,
  type Row,
  type Span,
} from './listing.js'
import type { Run } from './scenario.js'
import { isManual, type Seen, type Snapshot } from './snapshot.js'

/** The situation in which a run is planned. */
export type Situation = {
  readonly run: Run
  readonly before: Snapshot
  readonly grants: readonly Span[]
  /** Whether the listing is a DHCP server's configuration, whose ranges are scopes. */
  readonly isDhcp: boolean
  /** The listing of the other source's last run. */
  readonly otherListing: Listing
  /** See `Memory.released`. */
  readonly released: ReadonlyMap<number, Seen>
}

/** The entry may belong to anybody. */
export function isSecured(row: Row, listing: Listing, now: Snapshot, isDhcp = false): boolean {
  if (row.kind === 'network') return now.networks.some(one => isSameSpan(one, row))
  if (row.kind === 'host') {
    const host = now.hostAt(row.first)
    // Nothing tells that an address without a name is not this host, as in a listing that has only addresses.
    const mayBeHost = host !== undefined && isRangePiece(host) && !isOfDhcp(host)
    return !row.isBlank && (mayBeHost || isSameHost(row, host))
  }
  if (row.kind === 'reservation') return now.at(row.first).some(one => one.kind === 'reservation')
  const singles = addressRowsOf(listing).filter(({ kind }) => kind !== 'range')
  const isHole = (address: number): boolean =>
    now.isGateway(address) || singles.some(({ first }) => first === address)
  // A DHCP server skips the addresses that others have in its range.
  const pieces = now.contents.filter(one => overlaps(one, row) && isRangePiece(one))
  const isScope = isDhcp || pieces.length === 0 || pieces.some(isOfDhcp)
  const isCovered = (address: number): boolean =>
    isScope ? now.isTaken(address) : now.at(address).some(isRangePiece)
  return addressesIn(row).every(address => isHole(address) || isCovered(address))
}

export function isSameHost(row: HostRow, entry: Seen | undefined): boolean {
  const { hostname, mac } = entry?.fields ?? {}
  return row.mac !== undefined && mac !== undefined ? mac === row.mac : hostname === row.hostname
}

function isOfDhcp({ fields }: Seen): boolean {
  return Array.isArray(fields.tags) && fields.tags.includes('status=dhcp')
}

/** A piece of one address is exported as an address without a name. */
function isRangePiece({ kind, fields }: Seen): boolean {
  return kind === 'range' || kind === 'named-range' || (kind === 'address' && !fields.hostname)
}

/** Whether the run may fail. If in doubt, it may. */
export function hasObstacle(situation: Situation): boolean {
  const { run, grants, otherListing, before } = situation
  const isOutsideGrants = (row: Span): boolean => !grants.some(grant => contains(grant, row))
  const isDisputed = (row: Row): boolean =>
    otherListing.some(
      other => isSameLayer(row, other) && overlaps(row, other) && !isEqual(row, other),
    )
  const isBlocked = (row: Row): boolean =>
    row.kind === 'network' ? isNetworkBlocked(row, situation) : isAddressBlocked(row, situation)
  const hasLostGrant = before.networks.some(
    one => one.source === run.source && isOutsideGrants(one),
  )
  // The reader of a DHCP server's file makes a pool of one address a row like a host's, which must not occur twice.
  const isSinglePool = (row: Row): boolean => {
    const gateways = networksOf(run.listing).map(({ gateway }) => gateway)
    const [only, ...more] = addressesIn(row).filter(address => !gateways.includes(address))
    const hasHost = run.listing.some(one => one.kind === 'host' && one.first === only)
    return row.kind === 'range' && more.length === 0 && hasHost
  }
  return (
    hasLostGrant ||
    run.listing.some(isSinglePool) ||
    run.listing.some(
      row => isBlank(row) || isOutsideGrants(row) || isDisputed(row) || isBlocked(row),
    )
  )
}

function isSameLayer(one: Row, other: Row): boolean {
  return (one.kind === 'network') === (other.kind === 'network')
}

/** Ranges never count as equal, because each listing may have other holes in them. */
function isEqual(one: Row, other: Row): boolean {
  return one.kind !== 'range' && JSON.stringify(one) === JSON.stringify(other)
}

function isNetworkBlocked(row: NetworkRow, situation: Situation): boolean {
  const { run, before, otherListing, grants } = situation
  // A new network adopts the holds in its space, which a member may not take from the container.
  const isMember = !grants.some(grant => contains(grant, CONTAINER))
  const isNew = !before.networks.some(one => isSameSpan(one, row))
  const hasHolds = before.contents.some(one => one.kind === 'hold' && overlaps(one, row))
  if (isMember && isNew && hasHolds) return true
  const isForeign = (one: Seen): boolean =>
    isManual(one) || one.kind === 'hold' || (one.source !== null && one.source !== run.source)
  const foreign = [...before.contents.filter(isForeign), ...addressRowsOf(otherListing)]
  const isInTheWay = (one: Span): boolean =>
    overlaps(row, one) &&
    (!isUsableIn(row, one) || (row.gateway !== null && contains(one, at(row.gateway))))
  if (foreign.some(isInTheWay)) return true
  const replaced = before.networks.filter(one => overlaps(one, row) && !isSameSpan(one, row))
  if (replaced.some(isForeign)) return true
  // A single network can grow around anything. Other changes of shape may be unable to place what others have in it.
  const isGrowth = isNew && replaced.length === 1 && replaced.every(one => contains(row, one))
  return !isGrowth && replaced.some(old => foreign.some(one => overlaps(old, one)))
}

function isAddressBlocked(row: Row, { run, before, released }: Situation): boolean {
  const hasHoldTime = before.networks.some(one => overlaps(one, row) && one.fields.hold_hours)
  const isThisHost = (entry: Seen | undefined): boolean =>
    row.kind === 'host' && isSameHost(row, entry)
  const isListedElsewhere = (entry: Seen): boolean =>
    run.listing.some(one => one.kind === 'host' && !overlaps(one, entry) && isSameHost(one, entry))
  const blocks = (entry: Seen): boolean => {
    if (entry.kind === 'hold') {
      const host = released.get(entry.first)
      return host?.source !== run.source || !isThisHost(host)
    }
    if (isManual(entry)) return true
    if (entry.source !== run.source) return entry.kind !== 'named-range' && !isThisHost(entry)
    // A host that leaves causes a hold, unless it is converted.
    const isLeaving = row.kind === 'host' ? !isThisHost(entry) : isListedElsewhere(entry)
    return hasHoldTime && entry.kind === 'address' && isLeaving
  }
  const isForeignGateway = (network: Seen): boolean =>
    network.source !== run.source &&
    addressesIn(row).some(address => contains(network, at(address)) && before.isGateway(address)) &&
    !networksOf(run.listing).some(({ gateway }) => gateway !== null && contains(row, at(gateway)))
  return (
    before.contents.some(one => overlaps(one, row) && blocks(one)) ||
    before.networks.some(isForeignGateway)
  )
}
