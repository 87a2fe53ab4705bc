// Raises, updates and resolves alerts for the networks and allocations ("subjects") listed in a command, and marks
// alerts as mailed.

import { because } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, refuse } from '../../core/decision.js'
import { imageOf } from '../../declarations/record.js'
import { forgetLostLeases } from '../dhcp/dhcp-resume.js'
import type { ChangeAction } from '../kinds.js'
import {
  type AlertCondition,
  conditionsOfAllocation,
  conditionsOfNetwork,
  isAlertCurrent,
  isWorse,
} from './alert-conditions.js'
import { REVIEW_SUBJECTS_MAX } from './commands.js'
import { Alert, type AlertKind, NAME_SEPARATOR, NOWHERE } from './entities.js'

/** A review deletes at most this many old alerts, which leaves room for two alerts per subject in its row limit. */
const OLD_ALERTS_DELETED_MAX = 100

/** The result's `rows` counts changed alerts. Old alerts that were deleted are not counted. */
export function reviewAlerts(context: CommandContext, command: Command<'alerts.review'>): Decision {
  const { networkIds, allocationIds, forgetBeforeMs } = command
  const subjects = networkIds.length + allocationIds.length
  if (subjects > REVIEW_SUBJECTS_MAX)
    return refuse({ code: 'too-many-rows', rows: subjects, rowsMax: REVIEW_SUBJECTS_MAX })
  const { rows } = context
  forgetLostLeases(context)
  for (const networkId of networkIds) {
    if (networkId === NOWHERE) continue
    const open = rows.openAlertsAbout({ networkId })
    reconcile(context, open, conditionsOfNetwork(context, networkId, open))
  }
  for (const allocationId of allocationIds)
    reconcile(
      context,
      rows.openAlertsAbout({ allocationId }),
      conditionsOfAllocation(context, allocationId),
    )
  rows.forgetAlerts(forgetBeforeMs, OLD_ALERTS_DELETED_MAX)
  return answer({ type: 'slice', rows: context.changesMade, more: false })
}

/**
 * Records that the alert's mail with this `number` was sent. An alert's `mails` counts the mails due so far, and
 * `mailed` those sent. Does nothing if the alert was deleted or the mail is already marked as sent.
 */
export function markMailed(
  context: CommandContext,
  { id, number }: Command<'alert.mailed'>,
): Decision {
  const alert = context.rows.alerts.byKey(id)
  if (alert === null) return done()
  const isDue = Number.isInteger(number) && number >= 1 && number <= alert.mails
  if (!isDue)
    return invalid('number', number, because('whole-number-between', { min: 1, max: alert.mails }))
  if (number > alert.mailed) save(context, 'alert.changed', alert, { ...alert, mailed: number })
  return done()
}

/** Reconciles one subject's open alerts with its current conditions. Each list has at most one entry per kind. */
export function reconcile(
  context: CommandContext,
  open: readonly Alert[],
  conditions: readonly AlertCondition[],
): void {
  for (const condition of conditions) {
    const alert = open.find(({ kind }) => kind === condition.kind)
    if (alert === undefined) raiseAlert(context, condition)
    else if (!isAlertCurrent(alert, condition)) updateAlert(context, alert, condition)
  }
  for (const alert of open)
    if (!conditions.some(({ kind }) => kind === alert.kind)) resolveAlert(context, alert)
}

/**
 * Keeps one alert that names everything of a kind that has stopped, so that a common cause leads to one mail. A
 * further name raises the alert anew.
 */
export function reconcileNamed(
  context: CommandContext,
  kind: Extract<AlertKind, 'webhook-stopped' | 'source-stopped'>,
  names: readonly string[],
): void {
  const openAlerts = () =>
    context.rows.openAlertsAbout({ networkId: NOWHERE }).filter(alert => alert.kind === kind)
  const named = new Set(openAlerts().flatMap(({ subject }) => subject.split(NAME_SEPARATOR)))
  if (names.length === 0 || names.some(name => !named.has(name)))
    reconcile(context, openAlerts(), [])
  if (names.length === 0) return
  const place = { networkId: NOWHERE, vrfId: NOWHERE, allocationId: null }
  const about = { subject: names.join(NAME_SEPARATOR), figure: names.length }
  reconcile(context, openAlerts(), [{ kind, severity: 'high', ...place, ...about }])
}

export function resolveAlert(context: CommandContext, alert: Alert): void {
  save(context, 'alert.resolved', alert, { ...alert, resolvedMs: context.timeMs })
}

export function raiseAlert(
  context: CommandContext,
  condition: AlertCondition,
  { isMailed = true } = {},
): void {
  const { rows, timeMs, revision } = context
  const mails = isMailed && hasMailRecipient(context) ? 1 : 0
  const id = rows.nextId('alert')
  save(context, 'alert.raised', null, {
    id,
    trouble: null,
    ...condition,
    raisedMs: timeMs,
    resolvedMs: null,
    mails,
    mailed: 0,
    revision,
  })
}

export function updateAlert(
  context: CommandContext,
  alert: Alert,
  condition: AlertCondition,
): void {
  const escalates = isWorse(condition.severity, alert.severity)
  const mails = alert.mails + (escalates && hasMailRecipient(context) ? 1 : 0)
  save(context, 'alert.changed', alert, { ...alert, ...condition, mails })
}

function hasMailRecipient({ catalogue }: CommandContext): boolean {
  const { smtpHost, alertEmail } = catalogue.settings()
  return smtpHost !== null && alertEmail !== null
}

function save(
  context: CommandContext,
  action: ChangeAction,
  before: Alert | null,
  after: Alert,
): void {
  const alert = { ...after, revision: context.revision }
  context.rows.alerts.save(alert)
  const images = [before && imageOf(Alert, before), imageOf(Alert, alert)] as const
  context.record(action, 'alert', alert.id, ...images, regionIdOf(context, alert))
}

/**
 * The network id if this is a utilization alert about a region; otherwise null. It is stored in the history record,
 * because webhook events are built from history alone.
 */
function regionIdOf({ space }: CommandContext, { kind, networkId }: Alert): number | null {
  if (kind !== 'utilization') return null
  const isRegion = (space.node(networkId)?.network.region ?? null) !== null
  return isRegion ? networkId : null
}
