// Finds networks and allocations whose alerts are out of date. Only these "subjects" are submitted for review, so a
// quiet cluster writes nothing to its Raft log. A "condition" is something that calls for an alert right now.
import {
  type Alert,
  type AlertCondition,
  type AlertKind,
  type Allocation,
  type ClusterIdentity,
  conditionsOfClaim,
  DEFAULT_VRF_ID,
  EXPIRY_WARNING_MS,
  isAlertCurrent,
  type Network,
  utilizationConditions,
} from '../ledger/index.js'

export type AlertSubject = { readonly kind: 'network' | 'allocation'; readonly id: number }

type Page = { readonly afterId: number; readonly limit: number }

/** The state queries that the alert review needs. */
export type AlertReads = {
  cluster(): Pick<ClusterIdentity, 'commandVersion'> | null
  network(id: number): Network | null
  networksInTreeOrder(vrfId: number): Iterable<Network>
  utilization(networkId: number): number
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
  for (const network of reads.networksInTreeOrder(DEFAULT_VRF_ID))
    yield openAlerts.firstMissing(conditionsOfNetwork(reads, network, null))
  for (const claim of expiringClaims(reads, window))
    yield isShortRenewal(reads, claim)
      ? null
      : openAlerts.firstMissing(conditionsOfClaim(claim, window.nowMs))
  for (const claim of pagesOf(page => reads.conflictPage(page)))
    yield openAlerts.firstMissing(conditionsOfClaim(claim, window.nowMs))
}

/** The subjects that have an open alert, by kind of alert. Keeps only their ids, as there may be very many. */
class OpenAlerts {
  readonly #ids: Readonly<Record<AlertKind, Set<number>>> = {
    utilization: new Set(),
    expiry: new Set(),
    conflict: new Set(),
  }

  add(alert: Alert): void {
    this.#ids[alert.kind].add(subjectOf(alert).id)
  }

  /** The subject of the first condition without an open alert. Existing alerts are left to `outdatedSubjects`. */
  firstMissing(conditions: readonly AlertCondition[]): AlertSubject | null {
    const missing = conditions.find(
      condition => !this.#ids[condition.kind].has(subjectOf(condition).id),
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
    return network === null ? [] : conditionsOfNetwork(reads, network, alert)
  }
  const claim = reads.allocation(allocationId)
  const exists = claim !== null && reads.network(claim.networkId) !== null
  return exists ? conditionsOfClaim(claim, nowMs) : []
}

function conditionsOfNetwork(
  reads: AlertReads,
  network: Network,
  alert: Alert | null,
): readonly AlertCondition[] {
  const version = reads.cluster()?.commandVersion ?? 1
  return utilizationConditions(network, reads.utilization(network.id), { alert, version })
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
