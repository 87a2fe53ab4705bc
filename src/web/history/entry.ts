// The changes of the audit log: the names of their objects, and the fields that they changed.
import type { Api } from '../api/types'
import { withRuleNames } from '../dhcp/imported-rules'
import { isHostField } from '../dhcp/scope'
import { type TextKey, t } from '../ui/i18n'

export type Values = Readonly<Record<string, unknown>>
export type Entry = Api.OfficeAuditEntry

/** Whether a network got another CIDR or VRF: by a resize, split, merge or move. */
function isReshaping({ entity_type: type, old_values: before, new_values: after }: Entry) {
  if (type !== 'subnet' || !before || !after) return false
  return before.network !== after.network || before.vrf_id !== after.vrf_id
}

const changesScope = (entry: Entry): boolean =>
  entry.action === 'UPDATE' &&
  entry.entity_type === 'subnet' &&
  !isReshaping(entry) &&
  differencesOf(entry).some(({ field }) => field.startsWith('dhcp_'))

const resumesDhcp = ({ entity_type: type, new_values: after }: Entry): boolean =>
  type === 'cluster' && after?.network !== undefined

/** A static address may have a lease time too. */
const hasScope = (values: Values | null): boolean =>
  Boolean(values?.dhcp_lease_time && !values.ip_address)

/** Whether these are the values of a lease, or of a network whose scope is switched on. */
const isDhcp = (values: Values): boolean =>
  Boolean(values.dhcp ?? hasScope(values)) && values.dhcp_enabled !== false

/** Labels for the audit log's entity types. */
export const kinds = {
  subnet: 'kindNetwork',
  ip: 'kindAddress',
  range: 'kindRange',
  number: 'kindNumber',
  number_pool: 'kindNumberPool',
  vrf: 'kindVrf',
  zone: 'kindZone',
  record: 'kindRecord',
  zone_key: 'kindZoneKey',
  user: 'kindUser',
  token: 'kindToken',
  team: 'kindTeam',
  grant: 'kindGrant',
  tag: 'kindTag',
  custom_field: 'kindField',
  webhook: 'kindWebhook',
  system_config: 'kindSettings',
  cluster: 'kindCluster',
  country: 'kindCountry',
  alert: 'kindAlert',
  comment: 'kindComment',
  share: 'kindPublicLink',
  preferences: 'kindPreferences',
  filter: 'kindFilter',
  notification: 'kindNotification',
  notification_rule: 'kindRule',
  job: 'kindJob',
  source: 'kindSource',
} as const satisfies { readonly [type: string]: TextKey }

export function kindOf(entry: Entry): string {
  const { entity_type: type, action, old_values: before, new_values: after } = entry
  if (type === 'ip' && action !== 'ALLOCATE' && (before?.dhcp || after?.dhcp)) return t('kindLease')
  if (changesScope(entry) || resumesDhcp(entry)) return t('kindScope')
  if (action.endsWith('_INVITATION')) return t('kindInvitation')
  if (action.endsWith('_MEMBER')) return t('kindNode')
  if (type === 'cluster' && after?.site !== undefined) return t('kindSite')
  // The log files reservations under their address, which reads well only after "reserved" and "allocated".
  if (after?.reserved_by !== undefined && action !== 'RESERVE' && action !== 'ALLOCATE')
    return t('kindReservation')
  return type in kinds ? t(kinds[type as keyof typeof kinds]) : type
}

export const asText = (value: unknown): string => (typeof value === 'string' ? value : '')

/** Types that need no name, as there is only one per system or per user. */
const singletons = new Set(['system_config', 'preferences'])

/** The entity's display name, such as its address or name. */
export function nameOf(entry: Entry): string {
  const { old_values: before, new_values: after, entity_id: id, entity_type: type } = entry
  const values = after ?? before ?? {}
  if (singletons.has(type)) return ''
  if (resumesDhcp(entry)) return asText(after?.network) || t('dhcpAllNetworks')
  if (type === 'cluster') return asText(values.name ?? values.invitation_id)
  if (isReshaping(entry)) return asText(before?.network)
  if (type === 'range') return `${values.first}–${values.last}`
  if (type === 'user') return asText(values.username) || String(id)
  const { ip_address: ip, end_ip_address: end, allocated_cidr: cidr } = values
  // A reservation may cover a whole network.
  const cidrName = asText(cidr) || (type === 'ip' && asText(values.network))
  if (ip) return cidrName || (end ? `${ip}–${end}` : asText(ip))
  const names = ['url', 'network', 'value', 'field_name', 'name', 'text', 'subject', 'message']
  for (const name of names) if (asText(values[name])) return asText(values[name])
  return asText(values.alert_message) || asText(values.description) || String(id)
}

/** The CSS class for a name: monospace if it looks like an address, a CIDR, a range or a number. */
export const fontClassOf = (name: string): string =>
  /^[\da-f.:/–-]*\d[\da-f.:/–-]*(?:$|, )/i.test(name) ? 'mono' : ''

/** Path of the entity's page, if it has one. */
export function pathOf({ entity_type: type, entity_id: id, new_values: after }: Entry) {
  if (type === 'subnet' && after) return `networks/net-${id}`
  if (type === 'zone' && after) return `dns/zones/${after.name}`
  const { ip_address: ip, subnet_id: network } = after ?? {}
  if (type === 'range' && network) return `networks/net-${network}`
  return type === 'ip' && network ? `networks/net-${network}?a=${ip}` : undefined
}

export type Difference = {
  readonly field: string
  readonly before: string
  readonly after: string
}

/** Fields that mean nothing to users or are shown elsewhere. */
const hiddenFields = new Set([
  'id',
  'revision',
  'created_at',
  'updated_at',
  'entity_type',
  'former_mac_addresses',
  'created_by',
  'allocated_by',
  'allocated_at',
  'uid',
  'ip_address',
  'end_ip_address',
  'allocated_cidr',
  'last_login',
  'failed_logins',
  'pool_created_at',
  'status',
  'released_at',
  'dhcp',
  'discovered',
  'moved_from',
  'moved_to',
  'scope_kind',
  'site',
  'strings',
])

/** Ids, except those that people use, and the VRF's, which is shown as its name when it changes. */
const INTERNAL_ID = /(?<!^(?:vlan|vrf|node|cluster))_id$/

export function differencesOf({
  old_values: before,
  new_values: after,
}: Pick<Entry, 'old_values' | 'new_values'>): Difference[] {
  const names = new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])
  return [...names]
    .filter(name => !hiddenFields.has(name) && !INTERNAL_ID.test(name))
    .filter(name => name !== 'vrf_id' || (before && after))
    .map(name => ({
      field: name,
      before: display(valueIn(before, name)),
      after: display(valueIn(after, name)),
    }))
    .filter(difference => difference.before !== difference.after)
}

/** History has `dhcp_enabled` only while a scope is switched off. A host's empty setting sends none. */
function valueIn(values: Values | null, name: string): unknown {
  if (name === 'data') return values?.strings ?? values?.data
  if (name === 'custom_fields' && values?.[name]) return withRuleNames(values[name] as Values)
  if (isHostField(name) && values?.[name] === '' && !('dhcp_ranges' in values)) return t('none')
  return name === 'dhcp_enabled' && values?.dhcp_lease_time ? isDhcp(values) : values?.[name]
}

function display(value: unknown): string {
  if (value === null || value === undefined) return ''
  if (typeof value === 'boolean') return t(value ? 'yes' : 'no')
  if (Array.isArray(value)) return value.map(display).join(', ')
  if (typeof value !== 'object') return String(value)
  const parts = Object.entries(value).filter(([, part]) => part !== null)
  return parts.map(([name, part]) => `${name}: ${display(part)}`).join(', ')
}
