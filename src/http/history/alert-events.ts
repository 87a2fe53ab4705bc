// Renders the alerts in the history as events, for the webhooks that ask for them.
import {
  type AlertKind,
  type AlertSeverity,
  type Change,
  type ChangeAction,
  DEFAULT_VRF_ID,
  type Image,
  NOWHERE,
  severities,
} from '../../ledger/index.js'
import { timestamp, wholeSeconds } from '../answer/timestamps.js'
import { formatId } from '../request/ids.js'
import { alertMessage } from '../resources/alerts.js'

/** @returns null if the VRF was deleted */
type VrfNameOf = (id: number) => string | null

/** The events' names, by the action in the history. */
export const alertEventNames: ReadonlyMap<ChangeAction, string> = new Map([
  ['alert.raised', 'alert_raised'],
  ['alert.changed', 'alert_escalated'],
  ['alert.resolved', 'alert_resolved'],
])

/** @returns the event in the form of a WatchEvent, or null if the change is no news about an alert */
export function alertEvent(
  { revision, n, timeMs, action: stored, before, after, origin }: Change,
  vrfNameOf: VrfNameOf,
): { readonly action: string; readonly json: string } | null {
  const action = alertEventNames.get(stored)
  if (action === undefined || after === null) return null
  // The history also records each new figure of an alert, and each mail that was sent.
  if (stored === 'alert.changed' && rankOf(after) <= rankOf(before)) return null
  const alert = shownAlert(after, vrfNameOf)
  const heading = stored === 'alert.resolved' ? 'Resolved' : `Alert (${alert.severity})`
  const inVrf = isInOtherVrf(after) ? ` (VRF ${alert.vrf})` : ''
  const event = {
    revision,
    n,
    time: timestamp(timeMs),
    action,
    resource: alert.id,
    before: before && shownAlert(before, vrfNameOf),
    after: alert,
    user: origin.actor,
    details: `${heading}: ${alert.message}${inVrf}`,
  }
  return { action, json: JSON.stringify(event) }
}

/** The fields that GET /api/v1/alerts shows. */
function shownAlert(image: Image, vrfNameOf: VrfNameOf) {
  const kind = image.kind as AlertKind
  const severity = image.severity as AlertSeverity
  const subject = String(image.subject)
  const code = (image.code ?? null) as string | null
  const nodeId = (image.node_id ?? null) as number | null
  const trouble = code === null ? null : { code, nodeId, message: String(image.message) }
  const vrfId = Number(image.vrf_id ?? DEFAULT_VRF_ID)
  const { network_id: networkId, allocation_id: allocationId, resolved_at: resolvedAt } = image
  return {
    id: formatId.other('alert', Number(image.id)),
    kind,
    severity,
    message: alertMessage({ kind, severity, subject, figure: Number(image.figure), trouble }, 'en'),
    vrf: vrfId === NOWHERE ? '' : (vrfNameOf(vrfId) ?? formatId.vrf(vrfId)),
    subject,
    network_id: networkId === NOWHERE ? '' : formatId.network(Number(networkId)),
    allocation_id: allocationId === null ? null : formatId.allocation(Number(allocationId)),
    raised_at: wholeSeconds(String(image.raised_at)),
    resolved_at: resolvedAt === null ? null : wholeSeconds(String(resolvedAt)),
    code,
    node_id: nodeId,
  }
}

function isInOtherVrf({ vrf_id: vrfId = DEFAULT_VRF_ID }: Image): boolean {
  return vrfId !== DEFAULT_VRF_ID && vrfId !== NOWHERE
}

function rankOf(image: Image | null): number {
  return image === null ? -1 : severities.codeOf(image.severity as AlertSeverity)
}
