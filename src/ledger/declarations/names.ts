// All enums that are stored by list index. Add new values at the end.
import { NameCodes, type NameOf } from './name-codes.js'

export const strategies = new NameCodes('placement strategy', [
  'first',
  'best',
  'last',
  'least_recently_released',
  'sparse',
])

/** Used in stored state, not in commands. */
export const allocationStatuses = new NameCodes('status', ['allocated', 'released', 'expired'])

/** A `run` is a range of consecutive addresses. */
export const allocationKinds = new NameCodes('kind of allocation', ['address', 'run', 'block'])

/**
 * The file that gave an imported host its name, the weakest first: a DHCP configuration in which it is only a `label`, a
 * `hosts` file, a `zone`, or a DHCP configuration whose server `sent` it to the host.
 */
export const nameSources = new NameCodes('source of a host name', [
  'label',
  'hosts',
  'zone',
  'sent',
])
export type NameSource = NameOf<typeof nameSources>

/** Each value equals its code. */
export const families = new NameCodes('address family', [null, null, null, null, 4, null, 6])

/** The type of a route target or distinguisher (RFC 4364). Each value equals its code. */
export const routeFormats = new NameCodes('format of a number pool', [0, 1, 2])

export const numberKinds = new NameCodes('kind of number', ['rt', 'rd', 'vlan', 'asn', 'vni'])

export const roles = new NameCodes('role', ['admin', 'manager', 'user', 'member'])

/** What a grant allows, lowest first. */
export const levels = new NameCodes('level', ['view', 'allocate', 'manage'])

export const scopeKinds = new NameCodes('kind of scope', ['vrf', 'cidr', 'number-pool', 'zone'])

export const sightingSources = new NameCodes('source of a sighting', [
  'ping',
  'neighbor',
  'snmp',
  'dhcp',
])

export const holderKinds = new NameCodes('kind of holder', ['allocation', 'network', 'number'])
export const themes = new NameCodes('theme', ['light', 'dark'])

export const permissions = new NameCodes('permission', [
  'read',
  'allocate',
  'release',
  'update',
  'admin',
])

/** What a custom field can be defined for. */
export const fieldEntities = new NameCodes('entity type', ['ip', 'subnet'])

export const fieldTypes = new NameCodes('field type', [
  'text',
  'number',
  'date',
  'boolean',
  'select',
])

export const reservationStatuses = new NameCodes('status of a reservation', [
  'active',
  'expired',
  'converted',
  'cancelled',
])

export const mentionKinds = new NameCodes('kind of mention', ['address', 'range'])

export const alertKinds = new NameCodes('kind of alert', [
  'utilization',
  'expiry',
  'conflict',
  'full',
  'scope-full',
  'scope-unsure',
  'scope-all-answer',
  'webhook-stopped',
  'scope-unserved',
  'cluster',
  'source-stopped',
])

export const severities = new NameCodes('severity of an alert', [
  'low',
  'medium',
  'high',
  'critical',
])

export const webhookEventCodes = new NameCodes('event of webhooks', [
  'region.created',
  'region.updated',
  'region.retired',
  'host.allocated',
  'host.updated',
  'host.released',
  'capacity.warning',
  'capacity.critical',
])

/** What a delivery attempt sent. A new event of webhooks must come after `change`. */
export const deliveryEventCodes = new NameCodes('event of webhooks', [
  ...webhookEventCodes.names,
  'change',
])

/** The form of the requests that a webhook sends. */
export const webhookFormats = new NameCodes('format of a webhook', ['json', 'slack'])

export const tagOperations = new NameCodes('operation on tags', ['add', 'remove', 'replace'])

export const regionStatuses = new NameCodes('status of a region', ['Active', 'Reserved'])

export const resourceTypes = new NameCodes('type of resource', ['country', 'region', 'host'])

export const notificationSeverities = new NameCodes('severity of a notification', [
  'info',
  'warning',
  'critical',
])

/** Resource types that a notification rule can watch. */
export const watchedTypes = resourceTypes.only('country', 'region')

/** Resource types that can have comments. */
export const commentedTypes = resourceTypes.only('region', 'host')

/** Notification channels, stored by name. */
export const notificationChannels = new NameCodes('channel', ['in_app'])

/** What joins the revisions of an action. */
export const actionKinds = new NameCodes('kind of action', [
  'requests',
  'undo',
  'import',
  'import-undo',
])

/** `filling`: some parts of the import have yet to be stored. */
export const importStates = new NameCodes('state of an import', [
  'filling',
  'planned',
  'applying',
  'applied',
  'stopped',
  'undoing',
  'undone',
])
/** Why cluster time was corrected: it differed from the nodes' clocks, or the whole cluster had been down. */
export const clockCorrectionReasons = new NameCodes('reason to set the time', [
  'clocks',
  'standstill',
])

/** Secrets that can be stored encrypted. */
export const secretKinds = new NameCodes('kind of secret', [
  'signing-key',
  'webhook',
  'smtp-password',
  'tsig',
])

/** What can follow a reshaped network. */
export const carriedKinds = new NameCodes('thing to carry', ['zones', 'grants'])

/** What a DNS update asks of a name, or of its records of one type (RFC 2136, section 2.4). */
export const prerequisiteKinds = new NameCodes('kind of prerequisite', [
  'name-exists',
  'name-absent',
  'set-exists',
  'set-absent',
  'set-has',
])

/** What a DNS update does (RFC 2136, section 2.5). */
export const updateKinds = new NameCodes('kind of DNS change', [
  'add',
  'delete',
  'delete-set',
  'delete-name',
])
