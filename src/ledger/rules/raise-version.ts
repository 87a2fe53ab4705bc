// What happens when the cluster's command version rises.
import { PROMISE_VERSION } from '../command-versions.js'
import type { CommandContext } from './command-context.js'
import { unrecordedAcks } from './dhcp-guards.js'

/** From this version, an SMTP password requires TLS. */
const MAIL_TLS_VERSION = 7

/** Records the first use of a command version, which tells older releases they can no longer read the log. */
export function raiseVersion(context: CommandContext, version: number): void {
  const { rows, state, revision } = context
  const { cluster } = state
  const before = cluster?.commandVersion ?? 1
  if (cluster === null || version <= before) return
  const startsMailTls = version >= MAIL_TLS_VERSION && before < MAIL_TLS_VERSION
  const since = startsMailTls ? { mailTlsSince: revision } : {}
  // The new rules may have the fix for rows that were set aside.
  const { setAside: _, ...kept } = cluster
  const acks = version >= PROMISE_VERSION && before < PROMISE_VERSION ? unrecordedAcks(context) : {}
  state.cluster = { ...kept, commandVersion: version, ...since, ...acks }
  rows.saveCluster(state.cluster)
}
