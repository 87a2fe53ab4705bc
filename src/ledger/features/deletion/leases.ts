// The DHCP clients of networks that are deleted. They prevent the deletion, unless `force` states that they are gone.
// That statement may be wrong, so the deleted rows keep what each client was told, and an undo protects it again.

import { claimExpiryMs } from '../../core/claims/expiry-shift.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import {
  checkNoLeasesOrPromises,
  promisesIn,
  withOthersPromises,
  withPromises,
} from '../../core/dhcp/dhcp-guards.js'
import { isClientNamed, isDhcpLease } from '../../core/dhcp/leases.js'
import { isDhcpOn } from '../../core/dhcp/scope.js'
import { withNameIfFree } from '../../core/dns/lease-names.js'
import type { Allocation } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { FORCED_DELETION_VERSION } from '../../declarations/command-versions.js'
import { isoTime } from '../../declarations/iso-time.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { EnabledScopes, LeaseList } from './commands.js'
import type { PlannedNetwork } from './deletion-plan.js'

/** How many leases, and how many scopes, a refusal or warning names. */
const NAMED_MAX = 10

/** Refuses if `planned` has a client. The refusal describes all of `networks`, which the caller must be able to see. */
export function checkNoClientsIn(
  context: CommandContext,
  planned: PlannedNetwork,
  networks: readonly PlannedNetwork[],
): Refused | null {
  const refused = checkNoLeasesOrPromises(context, planned.node)
  if (refused?.refusal.code !== 'lease-in-the-way') return refused
  const leases = leasesIn(context, networks)
  if (leases === null) return refused
  return refuse({ ...refused.refusal, leases, scopes: enabledScopesOf(networks) })
}

/** While a scope is enabled, a device can get a lease after the caller has checked that all of them are gone. */
export function checkScopesDisabled(networks: readonly PlannedNetwork[]): Refused | null {
  const scopes = enabledScopesOf(networks)
  return scopes.count === 0 ? null : refuse({ code: 'scope-enabled', scopes })
}

/** Call it before the networks are deleted. */
export function warnOfEndedLeases(
  context: CommandContext,
  networks: readonly PlannedNetwork[],
): void {
  const leases = leasesIn(context, networks)
  if (leases === null) return
  const { count, first, until } = leases
  const addresses = [...first.map(({ ip }) => ip), ...(count > first.length ? ['…'] : [])]
  context.warn({ code: 'leases-ended', count, addresses: addresses.join(', '), until })
}

/**
 * A clock correction or a cluster outage moves the expiry of live leases only, but it moves all promises. A lease that
 * is deleted therefore stores its end as a promise. Static addresses and holds already have theirs.
 */
export function withEndAsPromise(context: CommandContext, claim: Allocation): Allocation {
  return isDhcpLease(claim) ? withPromises(context, claim, promisesIn(context, claim)) : claim
}

/**
 * Reverses `withEndAsPromise`. A lease that has run out meanwhile is ended by the next `expire` command.
 * @param lease with the status `allocated`
 */
export function resumedLease(context: CommandContext, lease: Allocation): Allocation {
  if (lease.details === null) return lease
  const { promises: _, promisesAtMs: __, ...details } = lease.details
  const overdue = { ...lease, expiresMs: Math.min(lease.expiresMs ?? 0, context.expiryCutoffMs) }
  const own = promisesIn(context, overdue).find(({ mac }) => mac === details.mac)
  const expiresMs = own?.untilMs ?? overdue.expiresMs
  const resumed = withOthersPromises(context, { ...lease, details, expiresMs }, overdue)
  return isClientNamed(resumed) ? withNameIfFree(context, resumed) : resumed
}

/** Leases and static addresses that a client may still use, whether live or on hold. null if there are none. */
function leasesIn(context: CommandContext, networks: readonly PlannedNetwork[]): LeaseList | null {
  if (context.version < FORCED_DELETION_VERSION) return null
  const claims = networks.flatMap(({ allocations, holds }) =>
    [...allocations, ...holds].sort((a, b) => Number(a.first - b.first)),
  )
  const used = claims.flatMap(claim => {
    const [promise] = promisesIn(context, claim)
    if (promise !== undefined) return { claim, ...promise }
    // A declined or overdue lease promises nothing, but it still prevents the deletion.
    const mac = claim.details?.mac ?? null
    return isDhcpLease(claim) ? { claim, mac, untilMs: claimExpiryMs(claim) ?? 0 } : []
  })
  if (used.length === 0) return null
  return {
    count: used.length,
    first: used.slice(0, NAMED_MAX).map(({ claim, mac, untilMs }) => ({
      ip: claimText(claim),
      mac,
      hostname: claim.hostname,
      until: isoTime(untilMs),
    })),
    until: isoTime(Math.max(...used.map(({ untilMs }) => untilMs))),
  }
}

function enabledScopesOf(networks: readonly PlannedNetwork[]): EnabledScopes {
  const served = networks.map(({ network }) => network).filter(isDhcpOn)
  return { count: served.length, first: served.slice(0, NAMED_MAX).map(formatCidr) }
}
