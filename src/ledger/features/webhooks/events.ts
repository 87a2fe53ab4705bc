// Derives webhook events from history records (`Change`), which hold an entity's snapshot ("image") before and after.
// An event depends only on its Change, so every retry has the same payload.
import type { Change } from '../../core/history/change.js'
import type { Image } from '../../declarations/image.js'
import type { ChangeAction } from '../kinds.js'
import type { WebhookEvent } from './entities.js'

export type RegionPayload = {
  readonly kind: 'region'
  /** Id of its network. */
  readonly id: number
  readonly name: string
  readonly cidr: string
  /** The X of 10.X.Y.0/24, which determines the country. */
  readonly x: number
  readonly status: string
}
export type HostPayload = {
  readonly kind: 'host'
  /** Id of the allocation. */
  readonly id: number
  /** Id of its region's network. */
  readonly regionId: number
  readonly hostname: string | null
  /** For a range, its first address. */
  readonly ipAddress: string
}
export type CapacityPayload = {
  readonly kind: 'capacity'
  /** Id of the region's network. */
  readonly regionId: number
  readonly cidr: string
  readonly x: number
  /** A percentage, rounded half up to one decimal. */
  readonly utilization: number
  readonly severity: 'medium' | 'high' | 'critical'
  readonly message: string
}

export type WebhookPayload =
  | {
      readonly event: 'region.created' | 'region.updated' | 'region.retired'
      /** The region after the change, or before it if retired. */
      readonly data: RegionPayload
    }
  | {
      readonly event: 'host.allocated' | 'host.updated' | 'host.released'
      readonly data: HostPayload
    }
  | {
      readonly event: 'capacity.warning' | 'capacity.critical'
      readonly data: CapacityPayload
    }

const regionActions: ReadonlySet<ChangeAction> = new Set<ChangeAction>([
  'network.created',
  'network.updated',
  'network.deleted',
])

const hostEvents: Partial<
  Record<ChangeAction, Extract<WebhookEvent, `host.${string}`> | undefined>
> = {
  'allocation.created': 'host.allocated',
  'allocation.restored': 'host.allocated',
  'allocation.updated': 'host.updated',
  'allocation.renewed': 'host.updated',
  'allocation.released': 'host.released',
  'allocation.expired': 'host.released',
}

/** Least severe first. Alerts below medium produce no event. */
const severities = ['medium', 'high', 'critical'] as const

/** The events for a Change, if any, least severe first. Each webhook gets at most one (see `subscribedEvent`). */
export function webhookEventsOf(change: Change): readonly WebhookPayload[] {
  switch (change.entity) {
    case 'network':
      return regionEventsOf(change)
    case 'allocation':
      return hostEventsOf(change)
    case 'alert':
      return capacityEventsOf(change)
    default:
      return []
  }
}

/** The most severe of `events` that the webhook is subscribed to, or null. */
export function subscribedEvent(
  events: readonly WebhookPayload[],
  subscribed: readonly WebhookEvent[],
): WebhookPayload | null {
  return events.filter(({ event }) => subscribed.includes(event)).at(-1) ?? null
}

function regionEventsOf({ action, entityId, before, after }: Change): WebhookPayload[] {
  if (!regionActions.has(action)) return []
  const [oldRegion, newRegion] = [regionOf(entityId, before), regionOf(entityId, after)]
  if (newRegion !== null)
    return [{ event: oldRegion === null ? 'region.created' : 'region.updated', data: newRegion }]
  return oldRegion === null ? [] : [{ event: 'region.retired', data: oldRegion }]
}

/** null if the image is missing or is not a region. */
function regionOf(id: number, image: Image | null): RegionPayload | null {
  if (image === null || image.region_name === undefined) return null
  const { region_name: name, cidr, region_status: status } = image
  return {
    kind: 'region',
    id,
    name: String(name),
    cidr: String(cidr),
    x: xOf(String(cidr)),
    status: String(status),
  }
}

function hostEventsOf({ action, entityId, regionId, after }: Change): WebhookPayload[] {
  const event = hostEvents[action]
  if (event === undefined || regionId === undefined || after === null) return []
  const hostname = typeof after.hostname === 'string' ? after.hostname : null
  const data = {
    kind: 'host',
    id: entityId,
    regionId,
    hostname,
    ipAddress: String(after.ip),
  } as const
  return [{ event, data }]
}

/** Jumping straight to critical crosses both thresholds, so webhooks subscribed only to warnings get one too. */
function capacityEventsOf({ action, regionId, before, after }: Change): WebhookPayload[] {
  if (action !== 'alert.raised' && action !== 'alert.changed') return []
  if (regionId === undefined || after === null) return []
  const severity = severities.find(name => name === after.severity)
  if (severity === undefined || levelOf(before) >= levelOf(after)) return []
  const cidr = String(after.subject)
  // The alert's `figure` is the utilization in hundredths of a percent.
  const utilization = Math.floor((Number(after.figure) + 5) / 10) / 10
  const message = `Region ${cidr} is at ${utilization}% capacity`
  const fields = { regionId, cidr, x: xOf(cidr), utilization, severity, message }
  const data: CapacityPayload = { kind: 'capacity', ...fields }
  const warning: WebhookPayload = { event: 'capacity.warning', data }
  if (severity !== 'critical') return [warning]
  const critical: WebhookPayload = { event: 'capacity.critical', data }
  return levelOf(before) === -1 ? [warning, critical] : [critical]
}

/** The alert's index in `severities`; -1 if there is no alert or it is below medium. */
function levelOf(image: Image | null): number {
  return severities.indexOf(image?.severity as CapacityPayload['severity'])
}

/** @param cidr 10.X.Y.0/24 */
function xOf(cidr: string): number {
  return Number(cidr.split('.')[1])
}
