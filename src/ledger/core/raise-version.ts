// What happens when the cluster's command version rises.
import { PROMISE_VERSION } from '../declarations/command-versions.js'
import type { CommandContext } from './command-context.js'
import type { Decision } from './decision.js'
import { unrecordedAcks } from './dhcp/dhcp-guards.js'

/** From this version, an SMTP password requires TLS. */
const MAIL_TLS_VERSION = 7

/** Runs the rule of a request that names `version`. If it succeeds, that version is in use from then on. */
export function underVersion(
  context: CommandContext,
  version: number,
  decide: () => Decision,
): Decision {
  const { state } = context
  const { cluster } = state
  const beginsPromises =
    cluster !== null &&
    version >= PROMISE_VERSION &&
    (cluster.commandVersion ?? 1) < PROMISE_VERSION
  // Before the rule, which may itself lower a lease time or release an address.
  if (beginsPromises) state.cluster = { ...cluster, ...unrecordedAcks(context) }
  const decision = decide()
  if (decision.ok) raiseVersion(context, version)
  else if (beginsPromises) state.cluster = cluster
  return decision
}

/** Records the first use of a command version, which tells older releases they can no longer read the log. */
function raiseVersion(context: CommandContext, version: number): void {
  const { rows, state, revision } = context
  const { cluster } = state
  const before = cluster?.commandVersion ?? 1
  if (cluster === null || version <= before) return
  const startsMailTls = version >= MAIL_TLS_VERSION && before < MAIL_TLS_VERSION
  const since = startsMailTls ? { mailTlsSince: revision } : {}
  // The new rules may have the fix for rows that were set aside.
  const { setAside: _, ...kept } = cluster
  state.cluster = { ...kept, commandVersion: version, ...since }
  rows.saveCluster(state.cluster)
}
