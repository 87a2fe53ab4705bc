// The alerts that rest on what the leader reports: troubles of the cluster, and DHCP scopes that nobody serves.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { type Decision, done, invalid, refuse } from '../../core/decision.js'
import { isDhcpOn } from '../../core/dhcp/scope.js'
import { raiseAlert, reconcile, resolveAlert, updateAlert } from './alerts.js'
import { REVIEW_SUBJECTS_MAX, TROUBLE_MESSAGE_LENGTH_MAX, TROUBLES_MAX } from './commands.js'
import { type Alert, NOWHERE, troubleKey } from './entities.js'
import { unservedCondition } from './scope-conditions.js'

const CODE = /^[a-z][a-z-]{0,39}$/

export function recordTroubles(
  context: CommandContext,
  { troubles }: Command<'alerts.troubles'>,
): Decision {
  if (troubles.length > TROUBLES_MAX)
    return refuse({ code: 'too-many-rows', rows: troubles.length, rowsMax: TROUBLES_MAX })
  for (const { code, message } of troubles) {
    if (!CODE.test(code)) return invalid('code', code, 'must be a word in lower case')
    if (message.length > TROUBLE_MESSAGE_LENGTH_MAX)
      return invalid('message', message.length, `is longer than ${TROUBLE_MESSAGE_LENGTH_MAX}`)
  }
  const reported = new Map(troubles.map(trouble => [troubleKey(trouble), trouble]))
  const open = new Map<string, Alert>()
  for (const alert of context.rows.openAlertsAbout({ networkId: NOWHERE }))
    if (alert.trouble !== null) open.set(troubleKey(alert.trouble), alert)
  for (const [key, { code, nodeId, message, severity }] of reported) {
    const condition = {
      ...({ kind: 'cluster', networkId: NOWHERE, vrfId: NOWHERE, allocationId: null } as const),
      ...{ severity, subject: nodeId === null ? 'cluster' : `node ${nodeId}`, figure: 0 },
      trouble: { code, nodeId, message },
    }
    const alert = open.get(key)
    // No mail leaves while effects are off, so this one could only arrive once it is untrue.
    if (alert === undefined) raiseAlert(context, condition, { isMailed: code !== 'effects-off' })
    else if (alert.severity !== severity || alert.trouble?.message !== message)
      updateAlert(context, alert, condition)
  }
  for (const [key, alert] of open) if (!reported.has(key)) resolveAlert(context, alert)
  return done()
}

/** One dead node can leave hundreds of scopes unserved, so only the first is mailed; its mail names the others. */
export function recordServing(
  context: CommandContext,
  { unservedIds, servedIds }: Command<'alerts.serving'>,
): Decision {
  const rows = unservedIds.length + servedIds.length
  if (rows > REVIEW_SUBJECTS_MAX)
    return refuse({ code: 'too-many-rows', rows, rowsMax: REVIEW_SUBJECTS_MAX })
  const openOf = (networkId: number) =>
    context.rows.openAlertsAbout({ networkId }).filter(({ kind }) => kind === 'scope-unserved')
  for (const networkId of servedIds) reconcile(context, openOf(networkId), [])
  let isMailed = true
  for (const networkId of unservedIds) {
    if (openOf(networkId).length > 0) continue
    const network = context.space.node(networkId)?.network
    if (network === undefined || !isDhcpOn(network)) continue
    raiseAlert(context, unservedCondition(network), { isMailed })
    isMailed = false
  }
  return done()
}
