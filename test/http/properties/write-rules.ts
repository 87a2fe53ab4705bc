// Decides whether a request has named a change, and lists the exceptions with their reasons.
import { BlockList, type IPVersion, isIP } from 'node:net'
import type { Change } from './write-lists.js'
import type { Json } from './write-plan.js'

type Reasons = { readonly [name: string]: string }

export type Write = {
  readonly method: string
  readonly path: string
  readonly body?: Json
  /** The name of the object that the request edits, creates or deletes. */
  readonly target: string
  /** Whether the request creates, deletes or reshapes a network or aggregate. */
  readonly isStructural?: boolean
}

/** An accepted request, with the body of its one object. */
export type Accepted = Write & {
  readonly changes: readonly Change[]
  /** Whether a NetBox client has ever set the target's site as its scope. */
  readonly hadScope: boolean
}

/** The routes that the property does not send. */
export const skippedRoutes: Reasons = {
  markNotification: 'it has one field, and only a background job creates notifications',
  changePassword: "it ends the session that sends the property's requests",
  linkUser: 'it needs an identity provider',
  reserveIp: 'it creates a reservation',
  releaseIp: 'it ends an allocation or reservation',
}

const MOVE = 'it is an explicit move or resize, which the random walk of the ledger checks'

/** The fields that the property does not send, on every list or on one. */
export const skippedFields: Reasons = {
  id: 'it selects the object of a bulk edit',
  address: MOVE,
  prefix: MOVE,
  network: MOVE,
  vrf: MOVE,
  start_address: MOVE,
  end_address: MOVE,
  '/ipam/hosts status': 'it releases the host',
}

/** These fields are computed from other fields, which are compared themselves. */
const derivedFields: readonly RegExp[] = [
  /^(?:revision|updated_at|last_updated|serial|display|fqdn|data_type)$/,
  /^(?:fullness\..*|.*_count|.*_ips|tagged_items|utilization.*|capacity|size|free|next_ip|next_free)$/,
  /^(?:has_dhcp_settings|probing|not_served_.*|nat_outside)$/,
  /^(?:format_display|total_values|total_vlan_ids|vid_ranges|allocated_hosts)$/,
]

/** Each group has the names that one piece of data has in the different APIs. */
const synonyms: readonly (readonly string[])[] = [
  ['site', 'scope', 'scope_id', 'scope_type'],
  ['role', 'ip-role'],
  ['hostname', 'dns_name'],
  ['mac_address', 'mac'],
  ['owner', 'assigned_to'],
  ['all_usable', 'is_pool'],
  ['vlan', 'vlan_id'],
  ['name', 'title', 'field_name'],
  ['type', 'field_type'],
  ['data', 'strings'],
  ['until', 'expires_at'],
  ['first', 'start_address'],
  ['last', 'end_address'],
  ['range_start', 'min_vid', 'start'],
  ['range_end', 'max_vid', 'end'],
]

/** These are stored as tags, but a request that sets other tags does not name them. */
const labels: readonly string[] = ['tenant', 'site', 'role', 'status', 'rir', 'ip-role']
const LOCATION_FIELD = /^(?:parent|parent_id|network_id|subnet_id|_depth|children)$/
const EXTENT_FIELD =
  /^(?:(?:scope_)?cidr|prefix|network|netmask|prefix_length|(?:start_|end_)?address)$/
/** NetBox's API derives an id in this range from the text of a tag that has no definition. */
const IMPLICIT_ID_MIN = 2 ** 30

/** Whether a change is of one of these fields, under any of its names. */
function isOf({ field }: Change, names: readonly string[]): boolean {
  const [outer = '', inner = outer] = field.split('.')
  const subjects = labels.includes(inner) ? [inner] : [outer, inner]
  const allNames = names.flatMap(name => synonyms.find(group => group.includes(name)) ?? name)
  return subjects.some(subject => allNames.includes(subject))
}

function isNamed(change: Change, { body = {} }: Write): boolean {
  return isOf(change, Object.keys(body))
}

function isOnTargetOrInherited({ row, field }: Change, { target }: Write): boolean {
  return row.name === target || (field.startsWith('inherited.') && isInside(row.name, target))
}

/** Whether an address or network, named as in write-lists.ts, lies in a network. */
function isInside(name: string, networkName: string): boolean {
  const [address = ''] = name.replace('network ', '').split('/')
  const [base = '', prefixLength] = networkName.replace('network ', '').split('/')
  if (isIP(address) === 0 || isIP(base) === 0 || prefixLength === undefined) return false
  const network = new BlockList()
  network.addSubnet(base, Number(prefixLength), familyOf(base))
  return network.check(address, familyOf(address))
}

function familyOf(address: string): IPVersion {
  return isIP(address) === 4 ? 'ipv4' : 'ipv6'
}

/** Whether a network now has as its own label the site or tenant that it inherited before. */
function isHandedDown(change: Change, { changes }: Accepted): boolean {
  const ofNetwork = (field: string) =>
    changes.find(one => one.row.name === change.row.name && one.field === field)
  return ['site', 'tenant'].some(label => {
    const inherited = ofNetwork(`inherited.${label}`)?.before
    return isOf(change, [label]) && inherited !== undefined && inherited === ofNetwork(label)?.after
  })
}

const isReshape = ({ path }: Write): boolean => /\/(?:resize|split|merge)$/.test(path)

/** The changes that a request may make without naming them. */
const exceptions: { readonly [reason: string]: (change: Change, write: Accepted) => boolean } = {
  'a client for NetBox 4.2 removes a scope by omitting it from a PUT': (change, write) =>
    write.method === 'PUT' &&
    write.path.startsWith('/api/ipam/prefixes/') &&
    write.hadScope &&
    isOf(change, ['site']) &&
    isOnTargetOrInherited(change, write),
  'a PUT of DHCP settings replaces all of them, and a PATCH edits one': ({ row }, write) =>
    write.method === 'PUT' && write.path.endsWith('/dhcp') && row.name === write.target,
  "a network shows its VLAN's id": ({ field }, { body }) =>
    field === 'vlan_id' && body?.vid !== undefined,
  "a VLAN group's `vid_ranges` names both ends of its range": (change, { body, target }) =>
    body?.vid_ranges !== undefined &&
    change.row.name === target &&
    isOf(change, ['range_start', 'range_end']),
  "a host shows its region's name": ({ field }, { body }) =>
    field === 'region_name' && body?.region_name !== undefined,
  'a tag without a definition is listed only while it is in use, and gets an id of its own when it is edited':
    ({ row, field }) => field === 'exists' && row.json.id >= IMPLICIT_ID_MIN,
  "the other APIs show an aggregate as its network's tag `rir`": ({ row, field }, { target }) =>
    field === 'tags.rir' && row.name === target.replace('aggregate', 'network'),
  'an aggregate without a prefix is shown as one, until a request edits that prefix': (
    change,
    write,
  ) => {
    const { row, field } = change
    const isSameCidr = row.name === write.target.replace('aggregate', 'network')
    const isAggregateOnly = write.changes.some(
      one => one.row.name === row.name && one.row.json.custom_fields?.made_as === 'aggregate',
    )
    return isSameCidr && isAggregateOnly && (field.endsWith('made_as') || isNamed(change, write))
  },
  'a change of the plan decides which network an object lies in': ({ field }, { isStructural }) =>
    isStructural === true && LOCATION_FIELD.test(field),
  'a role describes the network in which a host lies directly, so a new network gives its own': (
    change,
    write,
  ) =>
    write.method === 'POST' &&
    !isReshape(write) &&
    change.field === 'inherited.role' &&
    isOnTargetOrInherited(change, write),
  "a host without a role gets the parent's when its network is deleted": (change, write) =>
    write.method === 'DELETE' && change.field === 'inherited.role' && change.before === undefined,
  'an unlabelled network inherits from one that grows over it, but its hosts may not': (
    change,
    write,
  ) =>
    isReshape(write) &&
    change.row.name.startsWith('network ') &&
    change.field.startsWith('inherited.') &&
    change.before === undefined,
  'creating a subnet for an existing network records its creator': ({ row, field }, write) =>
    write.path === '/api/subnets' && field === 'created_by' && row.name === write.target,
  'a network keeps an inherited label as its own when its parent goes': isHandedDown,
  'a deletion ends its object': ({ row, field }, { method, target }) =>
    method === 'DELETE' && field === 'exists' && row.name === target,
  'masks follow a resize, split or merge': ({ field }, write) =>
    isReshape(write) && EXTENT_FIELD.test(field),
  'a zone follows a network that grows': ({ row, field, after }, { path, changes, target }) => {
    const grown = changes.find(one => one.row.name === target && one.field === 'cidr')
    const isZone = row.name.startsWith('zone ') && field === 'networks'
    return path.endsWith('/resize') && isZone && String(after).includes(String(grown?.after))
  },
  'a merge ends the second network, and gives its values to the first': (change, write) => {
    const { row, field, before } = change
    const isMergedAway = field === 'exists' && /^(?:network|aggregate) /.test(row.name)
    const isGained = row.name === write.target && before === undefined
    return write.path.endsWith('/merge') && (isMergedAway || isGained)
  },
}

export function isExpected(change: Change, write: Accepted): boolean {
  if (derivedFields.some(pattern => pattern.test(change.field))) return true
  // An edit of a parent's label names that label for everything that inherits it.
  if (isNamed(change, write) && isOnTargetOrInherited(change, write)) return true
  return Object.values(exceptions).some(applies => applies(change, write))
}
