// Finds networks and allocations whose alerts are out of date. Only these "subjects" are submitted for review, so a
// quiet cluster writes nothing to its Raft log. A "condition" is something that calls for an alert right now.
import {
  type Alert,
  type AlertCondition,
  type AlertKind,
  type Allocation,
  type ClusterIdentity,
  conditionsOfClaim,
  EXPIRY_WARNING_MS,
  isAlertCurrent,
  isScopeAlert,
  type Network,
  type NetworkUse,
  NOWHERE,
  networkConditions,
  type ScopePlan,
  scopeConditions,
} from '../../ledger/index.js'

export type AlertSubject = { readonly kind: 'network' | 'allocation'; readonly id: number }

type Page = { readonly afterId: number; readonly limit: number }

/** The state queries that the alert review needs. */
export type AlertReads = {
  cluster(): ClusterIdentity | null
  readonly plan: ScopePlan & {
    scopes(): readonly Network[]
    shortageOutsideRanges(networkId: number): NetworkUse['shortage']
  }
  vrfs(): readonly { readonly id: number }[]
  network(id: number): Network | null
  networksInTreeOrder(vrfId: number): Iterable<Network>
  utilization(networkId: number): number
  figures(networkId: number): Omit<NetworkUse, 'utilization' | 'shortage'> | null
  allocation(id: number): Allocation | null
  openAlertPage(page: Page): readonly Alert[]
  /** Leases that expire by `untilMs`, in (expiresMs, id) order, starting after the cursor `after`. */
  expiringLeasePage(
    untilMs: number,
    after: { readonly expiresMs: number; readonly id: number } | null,
    limit: number,
  ): readonly Allocation[]
  /** Allocations that have had more than one MAC address. */
  conflictPage(page: Page): readonly Allocation[]
  /** When that log entry was written; null if its history was pruned. */
  revisionTimeMs(revision: number): number | null
}

export type ReviewWindow = {
  /** The cluster's current time, ms since 1970. */
  readonly nowMs: number
  /** The last review covered leases expiring up to this time; null to check all of them. */
  readonly expiriesCheckedToMs: number | null
}

const PAGE_ROWS = 200

/**
 * Yields once per row checked so that the caller can pause; null means the row needs no action. Reads one page at a
 * time, and may yield a subject more than once.
 */
export function* subjectsToReview(
  reads: AlertReads,
  window: ReviewWindow,
): Generator<AlertSubject | null, void> {
  const openAlerts = new OpenAlerts()
  yield* outdatedSubjects(reads, window, openAlerts)
  for (const { id } of reads.vrfs()) {
    for (const network of reads.networksInTreeOrder(id))
      yield openAlerts.firstMissing(conditionsOfNetwork(reads, network, []))
  }
  const now = { timeMs: window.nowMs, version: versionOf(reads) }
  for (const claim of expiringClaims(reads, window))
    yield isShortRenewal(reads, claim)
      ? null
      : openAlerts.firstMissing(conditionsOfClaim(claim, now))
  for (const claim of pagesOf(page => reads.conflictPage(page)))
    yield openAlerts.firstMissing(conditionsOfClaim(claim, now))
}

/** Like `subjectsToReview`, for the alerts of DHCP scopes, which that leaves out. */
export function* scopesToReview(
  reads: AlertReads,
  nowMs: number,
): Generator<AlertSubject | null, void> {
  const open = new Map<number, Alert[]>(reads.plan.scopes().map(({ id }) => [id, []]))
  for (const alert of pagesOf(page => reads.openAlertPage(page))) {
    if (isScopeAlert(alert))
      open.set(alert.networkId, [...(open.get(alert.networkId) ?? []), alert])
    yield null
  }
  for (const [id, alerts] of open) {
    const network = reads.network(id)
    const now = { plan: reads.plan, open: alerts, cluster: reads.cluster(), nowMs }
    const conditions = network === null ? [] : scopeConditions(network, now)
    const isRaised = (condition: AlertCondition) =>
      alerts.some(alert => alert.kind === condition.kind && isAlertCurrent(alert, condition))
    const isCurrent = conditions.length === alerts.length && conditions.every(isRaised)
    yield isCurrent ? null : { kind: 'network', id }
  }
}

/** The subjects that have an open alert, by kind of alert. Keeps only their ids, as there may be very many. */
class OpenAlerts {
  readonly #ids = new Map<AlertKind, Set<number>>()

  add(alert: Alert): void {
    const ids = this.#ids.get(alert.kind) ?? new Set()
    this.#ids.set(alert.kind, ids.add(subjectOf(alert).id))
  }

  /** The subject of the first condition without an open alert. Existing alerts are left to `outdatedSubjects`. */
  firstMissing(conditions: readonly AlertCondition[]): AlertSubject | null {
    const missing = conditions.find(
      condition => !this.#ids.get(condition.kind)?.has(subjectOf(condition).id),
    )
    return missing === undefined ? null : subjectOf(missing)
  }
}

/** Subjects whose open alert is out of date. */
function* outdatedSubjects(
  reads: AlertReads,
  { nowMs }: ReviewWindow,
  openAlerts: OpenAlerts,
): Generator<AlertSubject | null, void> {
  for (const alert of pagesOf(page => reads.openAlertPage(page))) {
    if (isScopeAlert(alert) || alert.networkId === NOWHERE) continue
    openAlerts.add(alert)
    const condition = currentConditions(reads, alert, nowMs).find(({ kind }) => kind === alert.kind)
    yield condition !== undefined && isAlertCurrent(alert, condition) ? null : subjectOf(alert)
  }
}

function currentConditions(
  reads: AlertReads,
  alert: Alert,
  nowMs: number,
): readonly AlertCondition[] {
  const { networkId, allocationId } = alert
  if (allocationId === null) {
    const network = reads.network(networkId)
    return network === null ? [] : conditionsOfNetwork(reads, network, [alert])
  }
  const claim = reads.allocation(allocationId)
  const exists = claim !== null && reads.network(claim.networkId) !== null
  return exists ? conditionsOfClaim(claim, { timeMs: nowMs, version: versionOf(reads) }) : []
}

function conditionsOfNetwork(
  reads: AlertReads,
  network: Network,
  open: readonly Alert[],
): readonly AlertCondition[] {
  const figures = reads.figures(network.id)
  if (figures === null) return []
  const use = {
    ...figures,
    utilization: reads.utilization(network.id),
    shortage: reads.plan.shortageOutsideRanges(network.id),
  }
  return networkConditions(network, use, { open, version: versionOf(reads) })
}

function versionOf(reads: AlertReads): number {
  return reads.cluster()?.commandVersion ?? 1
}

function* expiringClaims(
  reads: AlertReads,
  { nowMs, expiriesCheckedToMs }: ReviewWindow,
): Generator<Allocation, void> {
  const untilMs = nowMs + EXPIRY_WARNING_MS
  let after =
    expiriesCheckedToMs === null
      ? null
      : { expiresMs: expiriesCheckedToMs, id: Number.MAX_SAFE_INTEGER }
  for (;;) {
    const rows = reads.expiringLeasePage(untilMs, after, PAGE_ROWS)
    yield* rows
    const last = rows.at(-1)
    if (last === undefined || rows.length < PAGE_ROWS) return
    after = { expiresMs: last.expiresMs ?? untilMs, id: last.id }
  }
}

/**
 * Detects short leases that keep being renewed, which need no alert: after a week of renewals, an hourly lease would
 * look like a long one about to expire.
 * The last write counts as the last renewal, so leases edited in their final week are skipped too.
 */
function isShortRenewal(reads: AlertReads, { expiresMs, revision }: Allocation): boolean {
  const writtenMs = reads.revisionTimeMs(revision)
  return writtenMs !== null && expiresMs !== null && expiresMs - writtenMs <= EXPIRY_WARNING_MS
}

function* pagesOf<Row extends { readonly id: number }>(
  read: (page: Page) => readonly Row[],
): Generator<Row, void> {
  let afterId = 0
  for (;;) {
    const rows = read({ afterId, limit: PAGE_ROWS })
    yield* rows
    if (rows.length < PAGE_ROWS) return
    afterId = rows.at(-1)?.id ?? afterId
  }
}

function subjectOf(alert: Pick<Alert, 'networkId' | 'allocationId'>): AlertSubject {
  const { networkId, allocationId } = alert
  return allocationId === null
    ? { kind: 'network', id: networkId }
    : { kind: 'allocation', id: allocationId }
}
