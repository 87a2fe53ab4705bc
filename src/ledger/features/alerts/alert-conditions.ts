// Works out which alerts a network or allocation should have at a given time.
// An allocation is also called a "claim".

import type { CommandContext } from '../../core/command-context.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import type { Allocation, Network, NetworkStatistics } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import {
  FULL_OUTSIDE_RANGES_VERSION,
  MODEL_VERSION,
  PROMISE_VERSION,
} from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import { figuresOf } from '../../space/networks/network-figures.js'
import { type OutsideRanges, shortageOutsideRanges } from '../../space/networks/outside-ranges.js'
import { utilizationOf } from '../../space/networks/utilization.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { RangeView } from '../ranges/range-view.js'
import type { Alert, AlertKind, AlertSeverity } from './entities.js'
import { scopeConditions } from './scope-conditions.js'

/**
 * A reason for an alert. `subject` is the CIDR or addresses as text. `figure` depends on `kind`: the utilization, the
 * expiry time, or the number of conflicting MAC addresses.
 */
export type AlertCondition = Pick<
  Alert,
  'kind' | 'severity' | 'networkId' | 'vrfId' | 'allocationId' | 'subject' | 'figure'
> &
  Partial<Pick<Alert, 'trouble'>>

const DAY_MS = 86_400_000
/** Leases up to this length raise no expiry alert. */
const SHORT_LEASE_MS = 7 * DAY_MS
/** How long before expiry a lease raises an alert. */
export const EXPIRY_WARNING_MS = 7 * DAY_MS
const URGENT_EXPIRY_MS = DAY_MS

/** Least severe first. */
const severities: readonly AlertSeverity[] = ['low', 'medium', 'high', 'critical']

/** Below this utilization, in hundredths of a percent, a network's alert is resolved. */
const RESOLVE_BELOW = 7500
const CRITICAL_FROM = 9500
/** The alert `full` is resolved once this much of the network is free again. */
const FULL_UNTIL_FREE_PERCENT = 5n

/** Utilization thresholds in hundredths of a percent, highest first. */
const utilizationLevels: readonly (readonly [from: number, severity: AlertSeverity])[] = [
  [CRITICAL_FROM, 'critical'],
  [9000, 'high'],
  [8000, 'medium'],
]

/** How full a network is. `utilization` is in hundredths of a percent. */
export type NetworkUse = Pick<NetworkStatistics, 'total' | 'reserved' | 'available'> & {
  readonly utilization: number
  /** The space outside its ranges, if that is nearly full. */
  readonly shortage: OutsideRanges | null
}

/** Empty if the network is missing. @param open the network's open alerts */
export function conditionsOfNetwork(
  context: CommandContext,
  networkId: number,
  open: readonly Alert[],
): AlertCondition[] {
  const node = context.space.node(networkId)
  const { version } = context
  if (node === null) return []
  const use = {
    ...figuresOf(node),
    utilization: utilizationOf(node, version),
    shortage: shortageOutsideRanges(node, context.rows),
  }
  const conditions = networkConditions(node.network, use, { open, version })
  if (version < PROMISE_VERSION) return conditions
  const { rows, state, timeMs: nowMs } = context
  const plan = new RangeView(rows, () => state)
  const { cluster } = state
  return [...conditions, ...scopeConditions(node.network, { plan, open, cluster, nowMs })]
}

/**
 * At most one per kind. Each depends only on the open alert of its own kind.
 * @param open the network's open alerts
 * @param version the command version in force; since version 7, point-to-point links raise no alert
 */
export function networkConditions(
  network: Network,
  use: NetworkUse,
  { open, version }: { readonly open: readonly Alert[]; readonly version: number },
): AlertCondition[] {
  if (!isWatched(network, version) || network.isOutside) return []
  if (isPointToPoint(network) && version >= 7) return []
  const openOf = (kind: AlertKind) => open.find(alert => alert.kind === kind) ?? null
  const { id: networkId, vrfId } = network
  const conditionOf = (kind: AlertKind, severity: AlertSeverity): AlertCondition => {
    const subjectFields = { networkId, vrfId, allocationId: null, subject: formatCidr(network) }
    return { kind, severity, ...subjectFields, figure: use.utilization }
  }
  const severity = utilizationSeverity(use.utilization, openOf('utilization'))
  const full = fullSeverity(use, openOf('full'), version)
  return [
    ...(severity === null ? [] : [conditionOf('utilization', severity)]),
    ...(full === null ? [] : [conditionOf('full', full)]),
  ]
}

/**
 * An open alert never drops in severity, and resolves only well below the lowest threshold.
 * Otherwise a network hovering at a threshold would send mail all day.
 */
function utilizationSeverity(utilization: number, open: Alert | null): AlertSeverity | null {
  const level = utilizationLevels.find(([from]) => utilization >= from)?.[1] ?? null
  const openSeverity = utilization >= RESOLVE_BELOW ? (open?.severity ?? null) : null
  return level === null || isWorse(openSeverity, level) ? openSeverity : level
}

/**
 * Critical if the whole network has run out, and high if only the space outside its ranges has. In the second case, an
 * open alert lasts while that space is nearly full. There is no alert if the utilization alert is critical anyway.
 */
function fullSeverity(use: NetworkUse, open: Alert | null, version: number): AlertSeverity | null {
  if (version < MODEL_VERSION || use.utilization >= CRITICAL_FROM) return null
  if (hasRunOut(use, open?.severity === 'critical')) return 'critical'
  if (version < FULL_OUTSIDE_RANGES_VERSION || use.shortage === null) return null
  return use.shortage.free === 0n || open?.severity === 'high' ? 'high' : null
}

/**
 * Whether reservations and holds have taken the last free addresses. An open alert outlasts a few free addresses, as
 * holds end one by one.
 */
function hasRunOut({ total, reserved, available }: NetworkUse, isOpen: boolean): boolean {
  if (reserved === 0n) return false
  return available === 0n || (isOpen && available * 100n < total * FULL_UNTIL_FREE_PERCENT)
}

function isWatched({ vrfId }: { readonly vrfId: number }, version: number): boolean {
  return vrfId === DEFAULT_VRF_ID || version >= MODEL_VERSION
}

/** Point-to-point links and single addresses (/30 or /126 and longer), which are expected to be full. */
export function isPointToPoint({
  family,
  prefixLength,
}: Pick<Network, 'family' | 'prefixLength'>): boolean {
  return addressBits(family) - prefixLength <= 2
}

/** @param severity null if there is no alert yet */
export function isWorse(severity: AlertSeverity | null, other: AlertSeverity): boolean {
  return severity !== null && severities.indexOf(severity) > severities.indexOf(other)
}

/** At most one per kind. Empty if the claim has ended or its network was deleted. */
export function conditionsOfAllocation(
  context: CommandContext,
  allocationId: number,
): AlertCondition[] {
  const claim = context.rows.allocation(allocationId)
  if (claim === null || context.space.nodeOfClaims(claim.networkId) === null) return []
  return conditionsOfClaim(claim, context)
}

/** At most one per kind. Empty if the claim has ended. */
export function conditionsOfClaim(
  claim: Allocation,
  { timeMs, version }: Pick<CommandContext, 'timeMs' | 'version'>,
): AlertCondition[] {
  if (claim.status !== 'allocated' || !isWatched(claim, version)) return []
  return [...expiryConditions(claim, timeMs), ...macConflictConditions(claim)]
}

/**
 * Whether the alert is up to date. Utilization is not compared, as it changes with every allocation: the alert keeps
 * the value at which it reached its severity.
 */
export function isAlertCurrent(alert: Alert, condition: AlertCondition): boolean {
  return (
    alert.severity === condition.severity &&
    (alert.figure === condition.figure || condition.allocationId === null) &&
    alert.vrfId === condition.vrfId &&
    alert.networkId === condition.networkId &&
    alert.subject === condition.subject
  )
}

function expiryConditions(claim: Allocation, timeMs: number): AlertCondition[] {
  const { expiresMs, allocatedMs } = claim
  if (expiresMs === null || isDhcpLease(claim) || expiresMs - allocatedMs <= SHORT_LEASE_MS)
    return []
  const leftMs = expiresMs - timeMs
  if (leftMs > EXPIRY_WARNING_MS) return []
  const severity = leftMs > URGENT_EXPIRY_MS ? 'medium' : 'high'
  return [{ kind: 'expiry', severity, ...subjectFieldsOf(claim), figure: expiresMs }]
}

function macConflictConditions(claim: Allocation): AlertCondition[] {
  const formerMacCount = claim.details?.formerMacs.length ?? 0
  if (formerMacCount === 0) return []
  return [
    { kind: 'conflict', severity: 'high', ...subjectFieldsOf(claim), figure: formerMacCount + 1 },
  ]
}

function subjectFieldsOf(
  claim: Allocation,
): Pick<AlertCondition, 'networkId' | 'vrfId' | 'allocationId' | 'subject'> {
  const { networkId, vrfId } = claim
  return { networkId, vrfId, allocationId: claim.id, subject: claimText(claim) }
}
