// Audit log entries, and how to group and label them. The `did…` and `kind…` strings are translation keys.
import type { Api } from '../api/types'
import { withRuleNames } from '../dhcp/imported-rules'
import { isDeclined, isHostField } from '../dhcp/scope'
import { type TextKey, t } from '../ui/i18n'

export type Values = Readonly<Record<string, unknown>>
export type Entry = Api.OfficeAuditEntry

/** The entries of one user action, which may span several requests. Consecutive sign-ins are grouped too. */
export type EntryGroup = {
  readonly revision: number
  /** What the group is named after: the change that the others follow from, else `entries[0]`. */
  readonly first: Entry
  readonly entries: readonly Entry[]
}

/** The longest gap between similar entries that are still grouped together. */
const GROUP_GAP_MAX_MS = 2_000

/** @param entries newest first */
export function groupEntries(entries: readonly Entry[]): EntryGroup[] {
  const groups: EntryGroup[] = []
  const ungrouped = new Set(
    entries
      .filter(entry => standsAlone(entry) || renumberingOf(entry, entries))
      .map(({ revision }) => revision),
  )
  // Two changes to the same entity stay in separate groups, so each can be undone on its own.
  let entitiesInGroup = new Set<string>()
  for (const entry of entries) {
    const { revision } = entry
    const entity = `${entry.entity_type} ${entry.entity_id}`
    const last = groups.at(-1)
    if (last && isOwnSignIn(entry) && isSameAction(entry, last.first))
      groups[groups.length - 1] = { ...last, entries: [...last.entries, entry] }
    else if (
      last?.revision === revision ||
      (last &&
        !ungrouped.has(revision) &&
        !ungrouped.has(last.revision) &&
        !entitiesInGroup.has(entity) &&
        isSameAction(entry, last.first) &&
        isWithinGroupGap(entry, last.first))
    )
      groups[groups.length - 1] = { revision, first: entry, entries: [entry, ...last.entries] }
    else {
      groups.push({ revision, first: entry, entries: [entry] })
      entitiesInGroup = new Set()
    }
    entitiesInGroup.add(entity)
  }
  return groups.map(group => ({
    ...group,
    first:
      group.entries.find(entry => renamesSite(entry) || entry.site) ??
      group.entries.find(isReshaping) ??
      // Nested networks are deleted first, so the last one is an outermost one.
      group.entries.findLast(deletesNetwork) ??
      group.entries.findLast(deletesNumberPool) ??
      restoredNetworkOf(group) ??
      group.entries.find(changesScope) ??
      group.entries.find(
        entry => entry.action === 'ALLOCATE' && renumberingOf(entry, group.entries),
      ) ??
      group.entries.find(entry => !isReverseZone(entry)) ??
      group.first,
  }))
}

/** The number of changes that the entries stand for. The node lists only a sample of a large request. */
export const countOf = (entries: readonly Entry[]): number =>
  entries.reduce((sum, { omitted = 0 }) => sum + 1 + omitted, 0)

export const revisionsOf = (entries: readonly Entry[]): number[] => [
  ...new Set(entries.map(({ revision }) => revision)),
]

/** Whether the entry's request is never grouped with another. */
const standsAlone = (entry: Entry): boolean =>
  entry.action === 'MOVE' ||
  entry.site !== undefined ||
  [isReshaping, renamesSite, deletesNetwork, changesScope, resumesDhcp].some(applies =>
    applies(entry),
  )

/**
 * A host gets another address, or by an undo its former one, through a release and an allocation.
 * @returns null unless the entry is one of the two
 */
export function renumberingOf(entry: Entry, others: readonly Entry[]) {
  const { action, revision, old_values: before, new_values: after } = entry
  const ip = asText(after?.ip_address)
  const ifAlso = (did: Entry['action'], address: unknown): unknown =>
    address &&
    others.some(
      other =>
        other.revision === revision &&
        other.action === did &&
        other.old_values?.ip_address === address,
    ) &&
    address
  const to = action === 'RELEASE' && (after?.moved_to ?? ifAlso('ALLOCATE', before?.moved_from))
  if (to) return { from: ip, to: asText(to) }
  const from =
    action === 'ALLOCATE' && (before ? ifAlso('RELEASE', before.moved_to) : after?.moved_from)
  return from ? { from: asText(from), to: ip } : null
}

export const isReverseZone = (entry: Entry): boolean =>
  entry.entity_type === 'zone' && /\.(in-addr|ip6)\.arpa$/.test(nameOf(entry))

/** Whether a network got another CIDR or VRF: by a resize, split, merge or move. */
export function isReshaping({ entity_type: type, old_values: before, new_values: after }: Entry) {
  if (type !== 'subnet' || !before || !after) return false
  return before.network !== after.network || before.vrf_id !== after.vrf_id
}

const changesScope = (entry: Entry): boolean =>
  entry.action === 'UPDATE' &&
  entry.entity_type === 'subnet' &&
  !isReshaping(entry) &&
  differencesOf(entry).some(({ field }) => field.startsWith('dhcp_'))

export const renamesSite = ({ entity_type: type, new_values: after }: Entry): boolean =>
  type === 'cluster' && after?.site !== undefined

export const deletesNetwork = ({ entity_type: type, action }: Entry): boolean =>
  type === 'subnet' && action === 'DELETE'

export const deletesNumberPool = ({ entity_type: type, action }: Entry): boolean =>
  type === 'number_pool' && action === 'DELETE'

const restoresClaim = ({ action, old_values: before }: Entry): boolean =>
  action === 'ALLOCATE' && Boolean(before?.released_at)

/** The undo of a deletion creates the networks again, the outermost last, and restores their addresses and VLANs. */
function restoredNetworkOf({ entries }: EntryGroup): Entry | undefined {
  if (!entries.some(restoresClaim)) return undefined
  return entries.findLast(entry => entry.entity_type === 'subnet' && entry.action === 'CREATE')
}

const resumesDhcp = ({ entity_type: type, new_values: after }: Entry): boolean =>
  type === 'cluster' && after?.network !== undefined

/** A static address may have a lease time too. */
const hasScope = (values: Values | null): boolean =>
  Boolean(values?.dhcp_lease_time && !values.ip_address)

/** Whether these are the values of a lease, or of a network whose scope is switched on. */
const isDhcp = (values: Values): boolean =>
  Boolean(values.dhcp ?? hasScope(values)) && values.dhcp_enabled !== false

export const hasNetworkEntry = ({ entries }: EntryGroup, action: 'CREATE' | 'DELETE'): boolean =>
  entries.some(entry => entry.entity_type === 'subnet' && entry.action === action)

const isSameAction = (entry: Entry, other: Entry): boolean =>
  entry.action === other.action &&
  entry.entity_type === other.entity_type &&
  entry.user_name === other.user_name

const isWithinGroupGap = (earlier: Entry, later: Entry): boolean =>
  Date.parse(later.created_at) - Date.parse(earlier.created_at) <= GROUP_GAP_MAX_MS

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

const actionLabels: { readonly [action: string]: TextKey } = {
  CREATE: 'didCreate',
  RESTORE: 'didRestore',
  RECOVER: 'didRecover',
  UPDATE: 'didChange',
  SET_CLOCK: 'didSetClock',
  CREATE_INVITATION: 'didCreate',
  USE_INVITATION: 'didUse',
  REVOKE_INVITATION: 'didRevoke',
  DELETE: 'didDelete',
  ALLOCATE: 'didAllocate',
  RELEASE: 'didRelease',
  RENEW: 'didRenew',
  MOVE: 'didMove',
  EXPIRE: 'didEnd',
  FREE: 'didFree',
  CHANGE_PASSWORD: 'didChangePassword',
  LOGIN: 'didSignIn',
  LOGIN_FAILED: 'didFailSignIn',
  REVOKE: 'didRevoke',
  ROTATE_KEY: 'didRotateKey',
  RESERVE: 'didReserve',
  DISMISS: 'didDismiss',
  DISABLE: 'didDisable',
  COMPLETE: 'didComplete',
  RAISE: 'didRaise',
  RESOLVE: 'didResolve',
  PRUNE: 'didPrune',
}

export function actionLabelOf(group: EntryGroup): string {
  const { action, old_values: before, new_values: after } = group.first
  // A merge or split may hand a scope on, which is no switching of DHCP.
  if (isReshaping(group.first)) return reshapingLabelOf(group)
  if (restoresClaim(group.first) || restoredNetworkOf(group)) return t('didRestore')
  if (action === 'ALLOCATE' && after?.dhcp) return t('didLease')
  if (resumesDhcp(group.first)) return t('didResume')
  if (action === 'RELEASE' && isDeclined(after)) return t('didDecline')
  if (action === 'RESERVE' && after?.discovered) return t('didDiscover')
  if (before && after && isDhcp(before) !== isDhcp(after)) {
    if (group.first.entity_type === 'ip') return t(after.dhcp ? 'didTakeOver' : 'didMakeStatic')
    return t(isDhcp(after) ? 'didSwitchOn' : 'didSwitchOff')
  }
  if (hasScope(before) && after && !hasScope(after)) return t('didDelete')
  return t(actionLabels[action] ?? 'didChange')
}

function reshapingLabelOf(group: EntryGroup): string {
  const { old_values: before, new_values: after } = group.first
  if (hasNetworkEntry(group, 'DELETE')) return t('didMerge')
  if (hasNetworkEntry(group, 'CREATE')) return t('didSplit')
  return t(before?.vrf_id === after?.vrf_id ? 'didResize' : 'didMove')
}

export function kindOf(entry: Entry): string {
  const { entity_type: type, action, old_values: before, new_values: after } = entry
  if (type === 'ip' && action !== 'ALLOCATE' && (before?.dhcp || after?.dhcp)) return t('kindLease')
  if (changesScope(entry) || resumesDhcp(entry)) return t('kindScope')
  if (action.endsWith('_INVITATION')) return t('kindInvitation')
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
  if (isReshaping(entry)) return asText(before?.network)
  if (type === 'range') return `${values.first}–${values.last}`
  if (type === 'user') return asText(values.username) || String(id)
  const { ip_address: ip, end_ip_address: end, allocated_cidr: cidr } = values
  // A reservation may cover a whole network.
  const cidrName = asText(cidr) || (type === 'ip' && asText(values.network))
  if (ip) return cidrName || (end ? `${ip}–${end}` : asText(ip))
  const names = [
    'url',
    'network',
    'value',
    'field_name',
    'name',
    'text',
    'subject',
    'message',
    'invitation_id',
  ]
  for (const name of names) if (asText(values[name])) return asText(values[name])
  return asText(values.alert_message) || asText(values.description) || String(id)
}

/** A secondary label, such as the hostname or owner; empty if it would repeat the name. */
export function aliasOf(entry: Entry): string {
  const { old_values: before, new_values: after } = entry
  const { hostname, assigned_to: owner, pool_name: pool, description } = after ?? before ?? {}
  if (entry.entity_type === 'record') return asText((after ?? before)?.type)
  const rangeName = entry.entity_type === 'range' && asText((after ?? before)?.name)
  const alias =
    rangeName || asText(hostname) || asText(owner) || asText(pool) || asText(description)
  return alias === nameOf(entry) ? '' : alias
}

/** The CSS class for a name: monospace if it looks like an address, a CIDR, a range or a number. */
export const fontClassOf = (name: string): string =>
  /^[\da-f.:/–-]*\d[\da-f.:/–-]*(?:$|, )/i.test(name) ? 'mono' : ''

/** Whether the entry is a successful or failed sign-in, which concerns only the user who made it. */
export const isOwnSignIn = ({ action }: Entry): boolean => action.startsWith('LOGIN')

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
