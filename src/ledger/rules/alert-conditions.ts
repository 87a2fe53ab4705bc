// Works out which alerts a network or allocation should have at a given time.
// An allocation is also called a "claim".
import { formatCidr } from '../address/cidr-text.js'
import { addressBits } from '../address/family.js'
import { utilizationOf } from '../address-space/utilization.js'
import type { Alert, AlertSeverity } from '../alerts/entities.js'
import { claimText } from '../changes/images.js'
import type { Allocation, Network } from '../entities.js'
import { DEFAULT_VRF_ID } from './cluster.js'
import type { CommandContext } from './command-context.js'

/**
 * A reason for an alert. `subject` is the CIDR or addresses as text. `figure` depends on `kind`: the utilization, the
 * expiry time, or the number of conflicting MAC addresses.
 */
export type AlertCondition = Pick<
  Alert,
  'kind' | 'severity' | 'networkId' | 'allocationId' | 'subject' | 'figure'
>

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

/** Utilization thresholds in hundredths of a percent, highest first. */
const utilizationLevels: readonly (readonly [from: number, severity: AlertSeverity])[] = [
  [9500, 'critical'],
  [9000, 'high'],
  [8000, 'medium'],
]

/** Empty if the network is missing or outside the default VRF. @param open the network's open alerts */
export function conditionsOfNetwork(
  context: CommandContext,
  networkId: number,
  open: readonly Alert[],
): AlertCondition[] {
  const node = context.space.node(networkId)
  const alert = open.find(({ kind }) => kind === 'utilization') ?? null
  const { version } = context
  if (node === null) return []
  return utilizationConditions(node.network, utilizationOf(node, version), { alert, version })
}

/**
 * An open alert never drops in severity, and resolves only well below the lowest threshold.
 * Otherwise a network hovering at a threshold would send mail all day.
 * @param utilization in hundredths of a percent
 * @param alert the open utilization alert, if any
 * @param version the command version in force; since version 7, point-to-point links raise no alert
 */
export function utilizationConditions(
  network: Network,
  utilization: number,
  { alert: open, version }: { readonly alert: Alert | null; readonly version: number },
): AlertCondition[] {
  if (network.vrfId !== DEFAULT_VRF_ID || (isPointToPoint(network) && version >= 7)) return []
  const level = utilizationLevels.find(([from]) => utilization >= from)?.[1] ?? null
  const openSeverity = utilization >= RESOLVE_BELOW ? (open?.severity ?? null) : null
  const severity = level === null || isWorse(openSeverity, level) ? openSeverity : level
  if (severity === null) return []
  const subjectFields = { networkId: network.id, allocationId: null, subject: formatCidr(network) }
  return [{ kind: 'utilization', severity, ...subjectFields, figure: utilization }]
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
  if (claim === null || context.space.node(claim.networkId) === null) return []
  return conditionsOfClaim(claim, context.timeMs)
}

/** At most one per kind. Empty if the claim has ended. */
export function conditionsOfClaim(claim: Allocation, timeMs: number): AlertCondition[] {
  if (claim.status !== 'allocated' || claim.vrfId !== DEFAULT_VRF_ID) return []
  return [...expiryConditions(claim, timeMs), ...macConflictConditions(claim)]
}

/**
 * Whether the alert is up to date. Utilization is not compared, as it changes with every allocation: the alert keeps
 * the value at which it reached its severity.
 */
export function isAlertCurrent(alert: Alert, condition: AlertCondition): boolean {
  return (
    alert.severity === condition.severity &&
    (alert.figure === condition.figure || condition.kind === 'utilization') &&
    alert.networkId === condition.networkId &&
    alert.subject === condition.subject
  )
}

function expiryConditions(claim: Allocation, timeMs: number): AlertCondition[] {
  const { expiresMs, allocatedMs } = claim
  if (expiresMs === null || expiresMs - allocatedMs <= SHORT_LEASE_MS) return []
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
): Pick<AlertCondition, 'networkId' | 'allocationId' | 'subject'> {
  return { networkId: claim.networkId, allocationId: claim.id, subject: claimText(claim) }
}
