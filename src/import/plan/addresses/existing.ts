// Plans the rows of addresses, runs, blocks, holds and reservations that meet one that exists.
import { claimEntry, holdEntry, natText, reservationEntry } from '../../../export/index.js'
import {
  type AddressRange,
  type Allocation,
  type Cidr,
  type ClaimEditStep,
  dnsTtlOf,
  type Family,
  formatAddress,
  formatCidr,
  holdersOf,
  isDhcpLease,
  type Reservation,
  TTL_MAX,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { clause, uncoded } from '../../clauses/clause.js'
import type {
  AddressItem,
  BlockItem,
  RangeItem,
  ReservationItem,
  ReservedCidrItem,
} from '../../rows.js'
import { inStoredForm } from '../dhcp.js'
import { asKnownHost, hostEdits, onlyHere } from '../dhcp-hosts.js'
import { withNameFieldNotes } from '../dns/name-field-notes.js'
import { CANNOT_CHANGE, type ClaimChanges, entryFields, SERVED } from '../entry-fields.js'
import type { Merger, Obstacles } from '../merger.js'
import { rangeOfHolder } from '../networks/networks.js'
import { withRequiredFields } from '../required-fields.js'
import { hostFactsOf, missingInside } from '../steps.js'
import type { Holder, Step } from '../types.js'
import { leftOut, refused, type Verdict, withFirstStep } from '../verdict.js'
import { heldByOther } from './holders.js'
import { inUse, rangeText, takenAs } from './overlaps.js'

type ClaimItem = AddressItem | RangeItem | BlockItem
/** `network` is the one that it will lie in after the import. */
export type Site = { readonly vrf: string; readonly network: Cidr | undefined }

export function hasEnds(holder: Holder, { first, last }: AddressRange): boolean {
  const range = rangeOfHolder(holder)
  return range.first === first && range.last === last
}

/** For a range, block or hold that overlaps `holder`. */
export function overlapVerdict(
  merger: Merger,
  site: Site,
  holder: Holder,
  range: AddressRange & { readonly family: Family },
  item: ClaimItem,
): Verdict {
  if (item.isHold) {
    if (holder.kind === 'allocation') return leftOut(inUse(holder.allocation))
    if (holder.kind !== 'hold' || !hasEnds(holder, range)) return leftOut(takenAs[holder.kind])
    return merger.verdict(
      entryFields.hold,
      holdEntry(site.vrf, networkText(site), holder.range),
      item,
    )
  }
  if (holder.kind !== 'allocation' || !hasEnds(holder, range))
    return obstacleVerdict(holder, range.family)
  const { allocation } = holder
  return (
    merger.repeated(entryFields.range, `claim ${allocation.id}`, item) ??
    allocationVerdict(merger, site, allocation, item)
  )
}

/** For a range or block in which `holder` lies. */
export function obstacleVerdict(holder: Holder, family: Family): Verdict {
  if (holder.kind === 'allocation')
    return refused(uncoded(`${rangeText(holder.allocation)} is already in it`))
  const ip = formatAddress(family, holder.range.first)
  return refused(uncoded(`${ip} in ${takenAs[holder.kind].text}`))
}

export function allocationVerdict(
  anyMerger: Merger,
  site: Site,
  stored: Allocation,
  row: ClaimItem,
): Verdict {
  const { source } = anyMerger
  const entry = { kind: 'allocation', vrf: site.vrf, stored } as const
  const whyTaken = row.type === 'address' && source?.whyTaken(entry, row)
  if (whyTaken) return refused(...whyTaken)
  const merger = anyMerger.forEntry(entry)
  const succession = merger.isOfSource && source?.owns(stored) && source.addressSuccession
  if (row.type !== 'address' || !succession) return editVerdict(merger, site, stored, row)
  const staleTags = succession.staleTagsOf(stored, row)
  const item = staleTags.length === 0 ? row : { ...row, staleTags }
  return succession.afterRename(editVerdict(merger, site, stored, item), stored, row)
}

function editVerdict(merger: Merger, site: Site, stored: Allocation, row: ClaimItem): Verdict {
  const [{ state }, { vrf }, isLease] = [merger, site, isDhcpLease(stored)]
  const isLeaseRow = row.tags.includes(IMPORTED_TAG)
  if (isLease && isLeaseRow && (row.mac ?? stored.details?.mac) !== stored.details?.mac)
    return refused(uncoded('it is leased to another client here'))
  const host = row.type === 'address' ? asKnownHost(merger, site, stored, row) : null
  const item = inStoredForm(host?.item ?? row, isLease, stored.tags)
  const other = isLease ? null : heldByOther(item, holdersOf(stored))
  if (other !== null) return other
  // A `dns_ttl` that is filled in brings its cap along.
  const isTtlFilled = dnsTtlOf(stored) === undefined && item.customFields?.dns_ttl !== undefined
  const isCapped = isTtlFilled ? item.ttlCapped : state.isTtlCapped(stored)
  const entry = claimEntry(vrf, networkText(site), stored, state.natInsideOf(stored), isCapped)
  // A name that is filled in brings its `unpublished` flag along.
  const isNamedNow = !stored.hostname && item.hostname !== null
  const here = isNamedNow ? { ...entry, unpublished: item.unpublished } : entry
  const inside =
    item.natInside && natText(vrf, { ...item.natInside, vrf: item.natInside.vrf ?? vrf })
  // Another server's lease says nothing about ours, nor a lease about an address that has become static since.
  const isOutdated = item.own ? item.own.written.dhcp && !isLease : isLease && isLeaseRow
  const verdict = merger.verdict(
    entryFields.address,
    here,
    { ...item, natText: inside },
    {
      obstacles: Object.assign(obstaclesOf(stored, item, merger), host?.obstacles),
      lost: host ? onlyHere(entry, host.item) : [],
      step: isOutdated ? null : set => editStep(stored, item, set),
    },
  )
  const hostOf = () => ({ ...stored, hostname: item.hostname ?? stored.hostname })
  const noted = withNameFieldNotes(state, verdict, hostOf)
  return withRequiredFields(state, noted, stored.details?.customFields)
}

function obstaclesOf(
  stored: Allocation,
  item: ClaimItem,
  { state, isOfSource }: Merger,
): Obstacles {
  const ofLease = isDhcpLease(stored) && SERVED
  const mayNotLiftCap =
    !item.ttlCapped && state.isTtlCapped(stored) && state.wouldCapTtl(stored, TTL_MAX)
  return {
    mac: ofLease,
    // An older file of leases must not cut one short.
    expires_at:
      ofLease ||
      (!item.own && item.tags.includes(IMPORTED_TAG) && CANNOT_CHANGE) ||
      (cutsShort(stored, item, isOfSource) && clause('row-cuts-short')),
    shared: ofLease || (holdersOf(stored).length > 1 && clause('row-several-holders')),
    unpublished: !stored.hostname && clause('row-no-hostname'),
    ttl_capped:
      (dnsTtlOf(stored) === undefined && clause('row-derived')) ||
      (mayNotLiftCap && clause('row-dns-ttl-capped')),
    nat_inside: missingInside(item, 'row-inside-missing'),
  }
}

/** Since the export, a holder may have renewed it, or another host may have got the address. A source's listing is current. */
function cutsShort(
  stored: Allocation,
  { expiresMs, hostname }: ClaimItem,
  isOfSource: boolean,
): boolean {
  const isSooner = expiresMs !== null && expiresMs < (stored.expiresMs ?? Infinity)
  const isOtherHost = !isOfSource && (hostname ?? stored.hostname) !== stored.hostname
  return isSooner && (holdersOf(stored).length > 0 || isOtherHost)
}

function editStep(stored: Allocation, item: ClaimItem, changes: ClaimChanges): Step {
  const { expiresMs, natText: nat, hostDetails, dhcpFields, ...set } = changes
  Object.assign(set, hostEdits(stored, set, dhcpFields))
  const { id = null, vrf = null, ip = '' } = item.natInside ?? {}
  if (nat !== undefined) set.customFields = { ...set.customFields, nat_inside: id }
  if (hostDetails !== undefined) set.host = hostFactsOf(hostDetails)
  // The ledger decides on publishing only when it is given the name.
  if (set.unpublished !== undefined && set.hostname === undefined) set.hostname = stored.hostname
  const staysUnpublished = item.unpublished || (item.own && stored.details?.unpublished)
  if (set.hostname && staysUnpublished) set.unpublished ??= true
  if (item.ttlCapped && set.customFields?.dns_ttl != null) set.ttlCapped = true
  const command: ClaimEditStep = {
    ...{ type: 'allocation.update', id: stored.id, ifRevision: null, set },
    ...(expiresMs !== undefined && { expiresMs }),
    ...(nat && id === null && vrf !== null && { natInside: { vrf, ip } }),
    ...(set.mac && item.own && { correctsMac: true }),
  }
  return { phase: 'address', command }
}

export function reservationVerdict(
  merger: Merger,
  site: Site,
  stored: Reservation,
  row: ReservationItem | ReservedCidrItem,
): Verdict {
  const item = { ...row, reason: row.description, description: null, ...row.details }
  const target = { type: 'reservation.update', id: stored.id, ifRevision: null } as const
  const entry = reservationEntry(site.vrf, networkText(site), stored)
  const repeated =
    'cidr' in row && merger.repeated(entryFields.reservation, `reservation ${stored.id}`, item)
  if (repeated) return withNameFieldNotes(merger.state, repeated)
  const own = merger.forEntry({ kind: 'reservation', vrf: site.vrf, stored })
  const merged = own.verdict(entryFields.reservation, entry, item, {
    step: set => ({ phase: 'address', command: { ...target, set } }),
  })
  const verdict = withNameFieldNotes(merger.state, merged)
  if (!lacksCloudFlag(own, stored, row)) return verdict
  const flag = { type: 'reservation.mark-cloud', id: stored.id, ifRevision: null } as const
  return withFirstStep(verdict, flag, clause('row-ends-with-network'))
}

/** Whether an import without the flag has made the reservation. Somebody's own one at that address has another reason. */
function lacksCloudFlag(
  { mode }: Merger,
  stored: Reservation,
  row: ReservationItem | ReservedCidrItem,
): boolean {
  const isImported = 'keptByCloud' in row && stored.reason === row.description
  return isImported && !stored.isCloud && mode !== 'keep'
}

function networkText({ network }: Site): string | undefined {
  return network && formatCidr(network)
}
