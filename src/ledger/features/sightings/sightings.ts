// Records sightings, reserves the free addresses among them, and forgets both again.
import { assert, because, isFailure } from '../../../lib/index.js'
import { type GrantCheckContext, refuseTouches, spanOf } from '../../core/access/touch.js'
import { inNetwork } from '../../core/access/touch-targets.js'
import { readAddress } from '../../core/checks.js'
import { keep } from '../../core/claims/import-reservations.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { HINT_VERSION } from '../../declarations/command-versions.js'
import { SILENT_AFTER_MS } from '../../declarations/limits.js'
import { formatAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { parseMac } from '../../space/address/mac-text.js'
import { type Cidr, networkRange } from '../../space/address/range.js'
import { type AddressUse, useInNode } from '../../space/networks/address-use.js'
import { indexAfter, indexFrom, type NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { SIGHTINGS_PER_COMMAND } from './commands.js'
import type { Sighting } from './entities.js'
import {
  canReserve,
  isOfFormerDevice,
  type Seen,
  SIGHTING_KEPT_MS,
  wouldReserve,
} from './verdicts.js'

/** No user holds a discovered reservation, so it counts against no grant and outlives whoever scanned. */
const DISCOVERY = 'discovery'
/** More would stall the log. */
const SCANNED_NETWORKS_MAX = 65_536

export function recordSightings(
  context: CommandContext,
  command: Command<'sightings.record'>,
): Decision {
  const vrf = context.vrfs.named(command.vrf)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: command.vrf })
  const report = readReport(command)
  if (isFailure(report)) return report
  const scanned = networksIn(context, vrf.id, report.cidrs).filter(node => mayRecord(context, node))
  if (scanned.length > SCANNED_NETWORKS_MAX)
    return refuse({ code: 'too-many-rows', rows: scanned.length, rowsMax: SCANNED_NETWORKS_MAX })
  const reserved: string[] = []
  let recorded = 0
  for (const seen of report.sightings) {
    const node = nodeAtAddress(context.space, vrf.id, seen.address)
    if (node === null || !mayRecord(context, node)) continue
    recorded += 1
    if (recordOne(context, node, seen))
      reserved.push(formatAddress(seen.address.family, seen.address.value))
  }
  const { rows, timeMs } = context
  for (const { network } of scanned) {
    const firstScanMs = rows.scans.byKey(network.id)?.firstScanMs ?? timeMs
    rows.scans.save({ networkId: network.id, firstScanMs, lastScanMs: timeMs })
  }
  return answer({
    type: 'sightings',
    recorded,
    reserved,
    ignored: report.sightings.length - recorded,
  })
}

function readReport(
  command: Command<'sightings.record'>,
): { readonly sightings: readonly Seen[]; readonly cidrs: readonly Cidr[] } | Refused {
  const rows = Math.max(command.sightings.length, command.scanned.length)
  if (rows > SIGHTINGS_PER_COMMAND)
    return refuse({ code: 'too-many-rows', rows, rowsMax: SIGHTINGS_PER_COMMAND })
  const sightings: Seen[] = []
  for (const { ip, mac: text, source } of command.sightings) {
    const address = readAddress('ip', ip)
    if (isFailure(address)) return address
    const mac = text === null ? null : parseMac(text)
    if (text !== null && mac === null) return invalid('mac_address', text, because('mac'))
    sightings.push({ address, mac, source })
  }
  const cidrs: Cidr[] = []
  for (const text of command.scanned) {
    const cidr = parseCidr(text)
    if (isFailure(cidr)) return invalid('scanned', text, cidr.reason)
    cidrs.push(cidr)
  }
  return { sightings, cidrs }
}

/** Under `addresses_max` nobody may, as the reservations would count nowhere. */
function mayRecord(context: CommandContext, node: NetworkNode): boolean {
  if (context.rights === null) return true
  const touch = { ...inNetwork(node), holderId: null, adds: () => 1n }
  return refuseTouches(context as GrantCheckContext, 'manage', [touch]) === null
}

/** Those that lie wholly in one of the CIDRs. */
function networksIn(
  { space }: CommandContext,
  vrfId: number,
  cidrs: readonly Cidr[],
): NetworkNode[] {
  const found = new Set<NetworkNode>()
  for (const cidr of cidrs) {
    const { first, last } = networkRange(cidr)
    const { exact, parent } = space.locate(vrfId, cidr)
    const level = exact ? [exact] : (parent?.children ?? space.roots(vrfId, cidr.family))
    for (const node of level.slice(indexFrom(level, first), indexAfter(level, last)))
      found.add(node)
  }
  for (const node of found) for (const child of node.children) found.add(child)
  return [...found]
}

/** @returns whether it reserved the address */
function recordOne(context: CommandContext, node: NetworkNode, seen: Seen): boolean {
  const { rows, timeMs } = context
  const { vrfId, family } = node.network
  const { value: address } = seen.address
  // Each DHCP lease is a sighting, and needs no look at what has the address.
  const use = (): AddressUse => useInNode(rows, node, address)
  const old = rows.sightings.at(vrfId, seen.address)
  const mac = seen.mac ?? (old === null || isOfFormerDevice(use(), old) ? null : old.mac)
  const times = { firstSeenMs: old?.firstSeenMs ?? timeMs, seenMs: timeMs }
  rows.sightings.save({ vrfId, family, address, mac, source: seen.source, ...times })
  if (!canReserve(seen) || !wouldReserve(use(), seen)) return false
  // It is most likely a client whose lease was lost. Nobody gets that address unprobed meanwhile.
  if (
    context.version >= HINT_VERSION &&
    checkNoLostLease(context, node, { first: address, last: address }) !== null
  )
    return false
  const reason = `Seen by ${seen.source}${mac === null ? '' : ` with ${mac}`}`
  keep(context, node, address, { holder: DISCOVERY, reason, discovered: true })
  return true
}

export function forgetSightings(
  context: CommandContext,
  { networkId: id }: Command<'sightings.forget'>,
): Decision {
  const node = context.space.node(id)
  if (node === null) return refuse({ code: 'network-not-found', id })
  const { scans, sightings } = context.rows
  // First, or what has lost its sighting would be silent.
  scans.delete(id)
  const ids = sightings.discovered(id, SIGHTINGS_PER_COMMAND + 1)
  return dropSlice(context, ids, 'Its sighting was forgotten.', limit =>
    ownSightings(context, node, limit),
  )
}

function ownSightings(
  { rows }: CommandContext,
  { network, children }: NetworkNode,
  limit: number,
): Sighting[] {
  const span = spanOf(network)
  const found: Sighting[] = []
  let { first } = span
  for (const { range } of [...children, { range: { first: span.last + 1n, last: span.last } }]) {
    const gap = { ...span, first, last: range.first - 1n }
    if (first <= gap.last && found.length < limit)
      found.push(...rows.sightings.page(network.vrfId, gap, limit - found.length))
    first = range.last + 1n
  }
  return found
}

export function sweepSightings(context: CommandContext): Decision {
  const { scans, sightings } = context.rows
  const beforeMs = context.timeMs - SIGHTING_KEPT_MS
  // What answered a stopped scanner to the end must not turn silent when its sighting goes.
  for (const { networkId, lastScanMs } of scans.all())
    if (lastScanMs < beforeMs + SILENT_AFTER_MS) scans.delete(networkId)
  const ids = sightings.silent(SIGHTINGS_PER_COMMAND + 1)
  return dropSlice(context, ids, 'It was silent for a day.', limit =>
    sightings.seenBefore(beforeMs, limit),
  )
}

/** Cancels the reservations, and fills the slice up with sightings to delete. */
function dropSlice(
  context: CommandContext,
  reservationIds: readonly number[],
  reason: string,
  readSightings: (limit: number) => readonly Sighting[],
): Decision {
  const items = [
    ...reservationIds,
    ...readSightings(SIGHTINGS_PER_COMMAND + 1 - reservationIds.length),
  ]
  const slice = items.slice(0, SIGHTINGS_PER_COMMAND)
  for (const item of slice) {
    if (typeof item !== 'number') {
      context.rows.sightings.delete(item)
      continue
    }
    const reservation = context.rows.reservation(item)
    assert(reservation !== null, 'a discovered reservation has a row')
    endReservationAsCancelled(context, reservation, 'displaced', reason)
  }
  return answer({ type: 'slice', rows: slice.length, more: items.length > slice.length })
}
