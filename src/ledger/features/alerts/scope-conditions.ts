// Works out which alerts a DHCP scope should have at a given time.

import type { PromiseClock } from '../../core/dhcp/promises.js'
import { isDhcpOn } from '../../core/dhcp/scope.js'
import { unsureUntilMs } from '../../core/dhcp/unsure.js'
import type { Network } from '../../core/entities.js'
import type { ClusterIdentity } from '../../core/ports.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { fillOfScope, type ScopeUse, tightestUse } from '../dhcp/scope-utilization.js'
import type { AlertCondition } from './alert-conditions.js'
import type { Alert, AlertKind, AlertSeverity } from './entities.js'

export type ScopePlan = Parameters<typeof tightestUse>[0]

/** Leases come and go all day, so an alert outlasts its threshold until this much of the scope is free. */
const CRITICAL_UNTIL_FREE_PERCENT = 5
const OPEN_UNTIL_FREE_PERCENT = 15

export function isScopeAlert({ kind }: Pick<Alert, 'kind'>): boolean {
  return kind.startsWith('scope-')
}

/** Whether a node has found that every address that it probes answers, so that probing tells it nothing. */
export function doAllAnswer({ id }: Network, cluster: ClusterIdentity | null): boolean {
  return cluster?.members.some(({ dhcp }) => dhcp?.allAnswer.includes(id)) ?? false
}

/** At most one per kind; none without a scope. Only for command version 13 and later. */
export function scopeConditions(
  network: Network,
  { plan, open, ...clock }: PromiseClock & { plan: ScopePlan; open: readonly Alert[] },
): AlertCondition[] {
  if (network.dhcp === undefined) return []
  const use = tightestUse(plan, network, clock.cluster)
  const figure = use.size === 0 ? 0 : Math.floor(((use.size - use.free) * 10_000) / use.size)
  const { id: networkId, vrfId } = network
  const about = { networkId, vrfId, allocationId: null, subject: formatCidr(network), figure }
  const severities: readonly (readonly [AlertKind, AlertSeverity | null])[] = [
    ['scope-full', fillSeverity(use, open.find(({ kind }) => kind === 'scope-full') ?? null)],
    ['scope-unsure', unsureUntilMs(network, clock) === null ? null : 'high'],
    ['scope-all-answer', doAllAnswer(network, clock.cluster) ? 'high' : null],
  ]
  const conditions = [
    ...severities.flatMap(([kind, severity]) => (severity ? [{ kind, severity, ...about }] : [])),
    // The state cannot tell who answers, so this one stays until the leader reports that the scope is served.
    ...(open.some(({ kind }) => kind === 'scope-unserved') ? [unservedCondition(network)] : []),
  ]
  // An unsure scope's ranges are closed to callers even while it is switched off.
  return isDhcpOn(network) ? conditions : conditions.filter(({ kind }) => kind === 'scope-unsure')
}

export function unservedCondition(network: Network): AlertCondition {
  const { id: networkId, vrfId } = network
  const about = { networkId, vrfId, allocationId: null, subject: formatCidr(network), figure: 0 }
  return { kind: 'scope-unserved', severity: 'critical', ...about }
}

function fillSeverity(use: ScopeUse, open: Alert | null): AlertSeverity | null {
  const fill = fillOfScope(use)
  const hasLessFree = (percent: number) => use.free * 100 < use.size * percent
  if (fill === 'full') return 'critical'
  if (open?.severity === 'critical' && hasLessFree(CRITICAL_UNTIL_FREE_PERCENT)) return 'critical'
  return fill === 'nearly-full' || (open && hasLessFree(OPEN_UNTIL_FREE_PERCENT)) ? 'high' : null
}
