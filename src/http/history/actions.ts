// How each action in the change history is named in the two APIs that show it: /api/v1 (`event`) and /api (`office`). A
// new action does not compile until it is listed here. An `Image` is an entity's fields as the history stores them.

import type { Change, ChangeAction, EntityKind, Image } from '../../ledger/index.js'
import { roughDuration } from '../../lib/index.js'
import { wholeSeconds } from '../answer/timestamps.js'
import { formatId } from '../request/ids.js'
import { memberActionNames } from './member-actions.js'
import { sourceActionNames } from './source-actions.js'
import { zoneActionNames } from './zone-actions.js'

type ActionNames = {
  /** Its name in the audit log of /api. */
  readonly office: string
  /** Its name in the address history of /api; absent if it is not listed there. */
  readonly addressHistory?: string
} & (
  | {
      /** Its name in the audit log and change stream of /api/v1. */
      readonly event: string
      /** Describes the event in a sentence. @param image the entity after the change, or before it for a deletion */
      readonly details: (image: Image, change: Change) => string
    }
  /** /api/v1 does not show this action. */
  | { readonly event?: never }
)

export const actionNames: { readonly [Action in ChangeAction]: ActionNames } = {
  'cluster.created': {
    office: 'CREATE',
    event: 'cluster_created',
    details: image => `Created cluster ${image.cluster_id}`,
  },
  'cluster.restored': {
    office: 'RESTORE',
    event: 'cluster_restored',
    details: image => `Restored cluster ${image.cluster_id} from a backup`,
  },
  'cluster.recovered': {
    office: 'RECOVER',
    event: 'cluster_recovered',
    details: image => `Recovered cluster ${image.cluster_id} from one node`,
  },
  'cluster.confirmed': {
    office: 'UPDATE',
    event: 'cluster_confirmed',
    details: () => 'Confirmed the data after a restore or a recovery',
  },
  // Effects are the leader's automatic jobs (expiry, pruning, mail, webhooks), which can be switched on or off.
  'effects.switched': {
    office: 'UPDATE',
    event: 'effects_switched',
    details: image => `Switched effects ${image.effects}`,
  },
  'dhcp.resumed': {
    office: 'UPDATE',
    event: 'dhcp_resumed',
    details: image => `Resumed DHCP for new clients in ${image.cidr ?? 'all scopes'}`,
  },
  'work.set-aside': {
    office: 'UPDATE',
    event: 'work_set_aside',
    details: image => `Set aside ${image.kind} ${image.id}, which met a bug in the server`,
  },
  'clock.stood-still': {
    office: 'SET_CLOCK',
    event: 'clock_stood_still',
    details: image => `All nodes were off for ${downtimeOf(image)}`,
  },
  'clock.set': {
    office: 'SET_CLOCK',
    event: 'clock_set',
    details: (image, change) =>
      `Set the time from ${wholeSeconds(String(change.before?.time))} to ${wholeSeconds(String(image.time))}`,
  },
  // The decision about what ran out while all nodes were off: `kept` extends it, otherwise it expires.
  'clock.settled': {
    office: 'SET_CLOCK',
    event: 'clock_settled',
    details: image =>
      image.kept
        ? `Extended leases and reservations by the time that all nodes were off: ${downtimeOf(image)}`
        : `Confirmed the expiry of leases and reservations that ran out while all nodes were off for ${downtimeOf(image)}`,
  },
  ...memberActionNames,
  'vrf.created': {
    office: 'CREATE',
    event: 'vrf_created',
    details: image => `Created VRF ${image.name}`,
  },
  'vrf.updated': {
    office: 'UPDATE',
    event: 'vrf_updated',
    details: image => `Updated VRF ${image.name}`,
  },
  'vrf.deleted': {
    office: 'DELETE',
    event: 'vrf_deleted',
    details: image => `Deleted VRF ${image.name}`,
  },
  // `addressHistory` applies when the address is, or was, the network's gateway.
  'network.created': {
    office: 'CREATE',
    addressHistory: 'gateway',
    event: 'network_created',
    details: image => `Created network ${image.cidr}`,
  },
  'network.updated': {
    office: 'UPDATE',
    addressHistory: 'gateway',
    event: 'network_updated',
    details: image => `Updated network ${image.cidr}`,
  },
  'network.deleted': {
    office: 'DELETE',
    addressHistory: 'release',
    event: 'network_deleted',
    details: image => `Deleted network ${image.cidr}`,
  },
  'range.created': {
    office: 'CREATE',
    event: 'range_created',
    details: image => `Created range ${image.first}-${image.last}`,
  },
  'range.updated': {
    office: 'UPDATE',
    event: 'range_updated',
    details: image => `Updated range ${image.first}-${image.last}`,
  },
  'range.moved': {
    office: 'MOVE',
    event: 'range_moved',
    details: image =>
      `Moved range ${image.first}-${image.last} to network ${formatId.network(Number(image.network_id))}`,
  },
  'range.deleted': {
    office: 'DELETE',
    event: 'range_deleted',
    details: image => `Deleted range ${image.first}-${image.last}`,
  },
  // A pool is stored as part of its network, so /api shows all three as updates of the network.
  'pool.created': {
    office: 'UPDATE',
    event: 'pool_created',
    details: image => `Created pool ${image.pool_name} of ${image.cidr}`,
  },
  'pool.updated': {
    office: 'UPDATE',
    event: 'pool_updated',
    details: image => `Updated pool ${image.pool_name} of ${image.cidr}`,
  },
  'pool.deleted': {
    office: 'UPDATE',
    event: 'pool_deleted',
    details: (image, change) => `Deleted pool ${change.before?.pool_name} of ${image.cidr}`,
  },
  'number-pool.created': {
    office: 'CREATE',
    event: 'number_pool_created',
    details: image => `Created number pool ${image.name}`,
  },
  'number-pool.updated': {
    office: 'UPDATE',
    event: 'number_pool_updated',
    details: image => `Updated number pool ${image.name}`,
  },
  'number-pool.deleted': {
    office: 'DELETE',
    event: 'number_pool_deleted',
    details: image => `Deleted number pool ${image.name}`,
  },
  'number.allocated': {
    office: 'ALLOCATE',
    event: 'number_allocated',
    details: image =>
      `Allocated ${image.value} of ${image.pool_name}${image.owner ? ` to ${image.owner}` : ''}`,
  },
  'number.updated': {
    office: 'UPDATE',
    event: 'number_updated',
    details: image => `Updated ${image.value} of ${image.pool_name}`,
  },
  'number.released': {
    office: 'RELEASE',
    event: 'number_released',
    details: image =>
      `Released ${image.value} of ${image.pool_name}${image.owner ? ` from ${image.owner}` : ''}`,
  },
  'allocation.created': {
    office: 'ALLOCATE',
    addressHistory: 'allocate',
    event: 'ip_allocated',
    details: image =>
      `Allocated ${allocatedRangeText(image)}${image.hostname ? ` to ${image.hostname}` : ''}`,
  },
  'allocation.updated': {
    office: 'UPDATE',
    addressHistory: 'update',
    event: 'ip_updated',
    details: image => `Updated ${allocatedRangeText(image)}`,
  },
  'allocation.renewed': {
    office: 'RENEW',
    addressHistory: 'renew',
    event: 'ip_renewed',
    details: image =>
      `Renewed ${allocatedRangeText(image)}${typeof image.expires_at === 'string' ? ` until ${wholeSeconds(image.expires_at)}` : ' for good'}`,
  },
  'allocation.moved': {
    office: 'MOVE',
    addressHistory: 'move',
    event: 'ip_moved',
    details: image =>
      `Moved ${allocatedRangeText(image)} to network ${formatId.network(Number(image.network_id))}`,
  },
  'allocation.released': {
    office: 'RELEASE',
    addressHistory: 'release',
    event: 'ip_released',
    details: image =>
      `Released ${allocatedRangeText(image)}${image.hostname ? ` from ${image.hostname}` : ''}`,
  },
  'allocation.restored': {
    office: 'ALLOCATE',
    addressHistory: 'allocate',
    event: 'ip_restored',
    details: image =>
      `Gave ${allocatedRangeText(image)} back${image.hostname ? ` to ${image.hostname}` : ''}`,
  },
  'allocation.expired': {
    office: 'EXPIRE',
    addressHistory: 'expire',
    event: 'ip_expired',
    details: image =>
      `Expired ${allocatedRangeText(image)}${image.hostname ? ` of ${image.hostname}` : ''}`,
  },
  'allocation.hold-ended': {
    office: 'FREE',
    addressHistory: 'free',
    event: 'ip_hold_ended',
    details: image => `Freed ${allocatedRangeText(image)}, which had been on hold`,
  },
  'user.created': { office: 'CREATE' },
  'user.updated': { office: 'UPDATE' },
  'user.password-changed': { office: 'CHANGE_PASSWORD' },
  'user.deleted': { office: 'DELETE' },
  'user.logged-in': { office: 'LOGIN' },
  'user.login-failed': { office: 'LOGIN_FAILED' },
  'api-token.created': { office: 'CREATE' },
  'api-token.renewed': { office: 'RENEW' },
  'api-token.revoked': { office: 'REVOKE' },
  'team.created': { office: 'CREATE' },
  'team.updated': { office: 'UPDATE' },
  'team.deleted': { office: 'DELETE' },
  'grant.created': { office: 'CREATE' },
  'grant.deleted': { office: 'DELETE' },
  ...zoneActionNames,
  ...sourceActionNames,
  'signing-key.rotated': { office: 'ROTATE_KEY' },
  'tag.created': { office: 'CREATE' },
  'tag.updated': { office: 'UPDATE' },
  'tag.deleted': { office: 'DELETE' },
  'site.renamed': {
    office: 'UPDATE',
    event: 'site_renamed',
    details: (image, { before }) => `Renamed site ${before?.name} to ${image.name}`,
  },
  'custom-field.created': { office: 'CREATE' },
  'custom-field.updated': { office: 'UPDATE' },
  'custom-field.deleted': { office: 'DELETE' },
  'settings.updated': { office: 'UPDATE' },
  'reservation.created': {
    office: 'RESERVE',
    addressHistory: 'reserve',
    event: 'reservation_created',
    details: image => `Reserved ${reservedRangeText(image)} for ${image.holder}`,
  },
  'reservation.updated': {
    office: 'UPDATE',
    addressHistory: 'update',
    event: 'reservation_updated',
    details: image => `Updated the reservation of ${reservedRangeText(image)}`,
  },
  'reservation.moved': {
    office: 'MOVE',
    addressHistory: 'move',
    event: 'reservation_moved',
    details: image =>
      `Moved the reservation of ${reservedRangeText(image)} to network ${formatId.network(Number(image.network_id))}`,
  },
  'reservation.renewed': {
    office: 'RENEW',
    event: 'reservation_renewed',
    details: image =>
      `The reservation of ${reservedRangeText(image)} for ${image.holder} ends ${typeof image.expires_at === 'string' ? wholeSeconds(image.expires_at) : 'never'}`,
  },
  'reservation.expired': {
    office: 'EXPIRE',
    addressHistory: 'expire',
    event: 'reservation_expired',
    details: image => `The reservation of ${reservedRangeText(image)} for ${image.holder} expired`,
  },
  'reservation.converted': {
    office: 'ALLOCATE',
    addressHistory: 'convert',
    event: 'reservation_converted',
    details: image =>
      `${image.made_network_id === undefined ? 'Allocated' : 'Created a network in'} ${reservedRangeText(image)}, which was reserved for ${image.holder}`,
  },
  'reservation.cancelled': {
    office: 'RELEASE',
    addressHistory: 'release',
    event: 'reservation_cancelled',
    details: image =>
      `Cancelled the reservation of ${reservedRangeText(image)} for ${image.holder}`,
  },
  'reservation.dismissed': {
    office: 'DISMISS',
    event: 'reservation_dismissed',
    details: image =>
      `Hid the ${image.status} reservation of ${reservedRangeText(image)} for ${image.holder}`,
  },
  'country.created': { office: 'CREATE' },
  'country.updated': { office: 'UPDATE' },
  'country.deleted': { office: 'DELETE' },
  'comment.created': { office: 'CREATE' },
  'share.created': { office: 'CREATE' },
  'share.renewed': { office: 'RENEW' },
  'share.revoked': { office: 'REVOKE' },
  'preferences.updated': { office: 'UPDATE' },
  'filter.created': { office: 'CREATE' },
  'filter.deleted': { office: 'DELETE' },
  'notification.created': { office: 'CREATE' },
  'notification.updated': { office: 'UPDATE' },
  'notification.deleted': { office: 'DELETE' },
  'rule.created': { office: 'CREATE' },
  'rule.updated': { office: 'UPDATE' },
  'rule.deleted': { office: 'DELETE' },
  'webhook.created': { office: 'CREATE' },
  'webhook.updated': { office: 'UPDATE' },
  'webhook.disabled': { office: 'DISABLE' },
  'webhook.deleted': { office: 'DELETE' },
  'job.created': { office: 'CREATE' },
  'job.completed': { office: 'COMPLETE' },
  'alert.raised': { office: 'RAISE' },
  'alert.changed': { office: 'UPDATE' },
  'alert.resolved': { office: 'RESOLVE' },
  'history.pruned': { office: 'PRUNE' },
}

/** Entity names in the audit log of /api, which files reservations under their address. */
export const officeEntityNames: { readonly [Kind in EntityKind]: string } = {
  cluster: 'cluster',
  vrf: 'vrf',
  network: 'subnet',
  range: 'range',
  allocation: 'ip',
  reservation: 'ip',
  'number-pool': 'number_pool',
  number: 'number',
  user: 'user',
  'api-token': 'token',
  team: 'team',
  grant: 'grant',
  zone: 'zone',
  record: 'record',
  'zone-key': 'zone_key',
  source: 'source',
  tag: 'tag',
  'custom-field': 'custom_field',
  settings: 'system_config',
  alert: 'alert',
  country: 'country',
  comment: 'comment',
  share: 'share',
  preferences: 'preferences',
  filter: 'filter',
  notification: 'notification',
  rule: 'notification_rule',
  webhook: 'webhook',
  job: 'job',
}

function downtimeOf({ seconds }: Image): string {
  return roughDuration(Number(seconds) * 1000)
}

/** What a reservation covers: an address or a CIDR. */
export function reservedRangeText(image: Image): string {
  return String(image.cidr ?? image.ip)
}

/** What an allocation covers: 10.0.0.5, 10.0.0.5-10.0.0.9 or 10.0.0.64/26. */
export function allocatedRangeText(image: Image): string {
  if (typeof image.allocated_cidr === 'string') return image.allocated_cidr
  return typeof image.end_ip === 'string' ? `${image.ip}-${image.end_ip}` : String(image.ip)
}
