// Raises the cluster's command version when the first command of a newer version succeeds.
import {
  LOGIN_TOKEN_VERSION,
  PROMISE_VERSION,
  RESTORE_VERSION,
} from '../declarations/command-versions.js'
import { adoptEarlierLoginTokens } from './access/login-tokens.js'
import { recordEarlierRenames } from './catalogue/site-changes.js'
import type { CommandContext } from './command-context.js'
import type { Decision } from './decision.js'
import { unrecordedAcks } from './dhcp/dhcp-guards.js'

/** From this version, an SMTP password requires TLS. */
const MAIL_TLS_VERSION = 7

/** Runs the rule of a request with the given command version. If it succeeds, that version applies from then on. */
export function runWithVersion(
  context: CommandContext,
  version: number,
  decide: () => Decision,
): Decision {
  const { state } = context
  const { cluster } = state
  const startsRecordingPromises =
    cluster !== null &&
    version >= PROMISE_VERSION &&
    (cluster.commandVersion ?? 1) < PROMISE_VERSION
  // Older versions did not record what DHCP had promised to clients, so that is estimated from the scopes' current
  // lease times. This must happen before the rule runs, because the rule may lower a lease time or release an address.
  if (startsRecordingPromises) state.cluster = { ...cluster, ...unrecordedAcks(context) }
  const decision = decide()
  if (decision.ok) raiseVersion(context, version)
  else if (startsRecordingPromises) state.cluster = cluster
  return decision
}

/** Records the first use of a command version, which tells older releases they can no longer read the log. */
function raiseVersion(context: CommandContext, version: number): void {
  const { rows, state, revision } = context
  const { cluster } = state
  const before = cluster?.commandVersion ?? 1
  if (cluster === null || version <= before) return
  if (version >= RESTORE_VERSION && before < RESTORE_VERSION) recordEarlierRenames(context)
  if (version >= LOGIN_TOKEN_VERSION && before < LOGIN_TOKEN_VERSION)
    adoptEarlierLoginTokens(context)
  const startsMailTls = version >= MAIL_TLS_VERSION && before < MAIL_TLS_VERSION
  const since = startsMailTls ? { mailTlsSince: revision } : {}
  // Rows that were set aside because a rule failed on them are tried again, as the new version may fix that rule.
  const { setAside: _, ...kept } = cluster
  state.cluster = { ...kept, commandVersion: version, ...since }
  rows.saveCluster(state.cluster)
}
