// Renders changes for `/api/v1/audit` and the change stream. An `Image` is an entity's fields before or after a change,
// as the history stores them; `n` is a change's index within its revision.

import { Type } from '@sinclair/typebox'
import type { Change, Image } from '../../ledger/index.js'
import type { DhcpRule } from '../../lib/index.js'
import { type ActionChange, isForEveryone } from '../../service/index.js'
import { stringOrNull } from '../answer/schema-parts.js'
import { timestamp, wholeSeconds } from '../answer/timestamps.js'
import { view } from '../answer/view.js'
import { formatId, formatNumberId } from '../request/ids.js'
import { siteField } from './action-list.js'
import { actionNames, allocatedRangeText, reservedRangeText } from './actions.js'
import { dhcpDetails } from './dhcp-details.js'
import { moveDetails } from './move-details.js'
import { sightingDetails } from './sighting-details.js'

const timeFields: ReadonlySet<string> = new Set([
  'created_at',
  'pool_created_at',
  'updated_at',
  'allocated_at',
  'expires_at',
  'released_at',
  'held_until',
  'ended_at',
])

/** With `group_by`, one change stands for its revision, and has the revision's title. */
type Audited = Change &
  Pick<ActionChange, 'site'> & { readonly changeCount?: number; readonly title?: string }

export const AuditEntry = view<Audited, ReturnType<typeof subjectOf>>('AuditEntry', {
  timestamp: [Type.String(), ({ timeMs }) => timestamp(timeMs)],
  action: [
    Type.String({ examples: ['network_created'] }),
    ({ action }) => actionNames[action].event,
  ],
  resource: [Type.String({ examples: ['net-123'] }), resourceOf],
  details: [
    Type.String({ examples: ['Created network 192.168.1.0/24'] }),
    change => change.title ?? descriptionOf(change),
  ],
  subject: [
    Type.String({
      nullable: true,
      description: 'An address, a CIDR, a number, or a name; null where there is none.',
    }),
    (_, summary) => summary.subject,
  ],
  hostname: [stringOrNull, (_, summary) => summary.hostname],
  network_id: [
    Type.String({ nullable: true, description: 'The network the subject is or was in.' }),
    (_, summary) => summary.network_id,
  ],
  user: [Type.String(), ({ origin }) => origin.actor],
  revision: [Type.Integer(), ({ revision }) => revision],
  n: [Type.Integer(), ({ n }) => n],
  change_count: [
    Type.Optional(
      Type.Integer({ description: 'With `group_by`: how many changes the revision has.' }),
    ),
    ({ changeCount }) => changeCount,
  ],
  site: [siteField, ({ site }) => site],
})

export const imageSchema = Type.Object({}, { nullable: true, additionalProperties: true })

/** The name of an event's action, and the event as JSON. */
export type RenderedEvent = { readonly action: string; readonly json: string }

export const WatchEvent = view<Change>('WatchEvent', {
  revision: [Type.Integer(), ({ revision }) => revision],
  n: [Type.Integer({ description: 'Position within the revision, from 0.' }), ({ n }) => n],
  time: [Type.String(), ({ timeMs }) => timestamp(timeMs)],
  action: [Type.String(), ({ action }) => actionNames[action].event],
  resource: [Type.String(), resourceOf],
  before: [imageSchema, change => presentImage(change, change.before)],
  after: [imageSchema, change => presentImage(change, change.after)],
  user: [Type.String(), ({ origin }) => origin.actor],
  details: [Type.String({ description: 'A readable description of the change.' }), descriptionOf],
})

/** @returns the entry as JSON, or null if /api/v1 does not expose the action */
export function auditEntry(change: Audited): string | null {
  if (actionNames[change.action].event === undefined || !isForEveryone(change)) return null
  return JSON.stringify(AuditEntry.toObject(change, subjectOf(change)))
}

/** The human-readable subject of a change, for clients that build a translated version of `details`. */
export function subjectOf({
  entity,
  entityId,
  before,
  after,
}: Pick<Change, 'entity' | 'entityId' | 'before' | 'after'>) {
  const image = after ?? before ?? {}
  const noSubject = { subject: null, hostname: null, network_id: null }
  const networkId = typeof image.network_id === 'number' ? formatId.network(image.network_id) : null
  switch (entity) {
    case 'allocation':
      return {
        subject: allocatedRangeText(image),
        hostname: image.hostname ?? null,
        network_id: networkId,
      }
    case 'reservation':
      return { ...noSubject, subject: reservedRangeText(image), network_id: networkId }
    case 'range':
      return { ...noSubject, subject: `${image.first}-${image.last}`, network_id: networkId }
    case 'network': {
      const stillExists = after !== null
      return {
        ...noSubject,
        subject: image.cidr,
        network_id: stillExists ? formatId.network(entityId) : null,
      }
    }
    case 'number':
      return { ...noSubject, subject: image.value }
    case 'vrf':
    case 'number-pool':
    case 'zone':
    case 'record':
    case 'zone-key':
    case 'source':
      return { ...noSubject, subject: image.name }
    default:
      return noSubject
  }
}

/** @returns null if the change is not one that every reader and every webhook may receive */
export function watchEvent(change: Change): RenderedEvent | null {
  const { event } = actionNames[change.action]
  if (event === undefined || !isForEveryone(change)) return null
  return { action: event, json: JSON.stringify(WatchEvent.toObject(change)) }
}

function descriptionOf(change: Change): string | undefined {
  const entry = actionNames[change.action]
  if (entry.event === undefined) return undefined
  const special = dhcpDetails(change) ?? sightingDetails(change) ?? moveDetails(change)
  return special ?? entry.details(change.after ?? change.before ?? {}, change)
}

export function resourceOf({ entity, entityId }: Pick<Change, 'entity' | 'entityId'>): string {
  switch (entity) {
    case 'cluster':
      return 'cluster'
    case 'vrf':
    case 'network':
    case 'allocation':
      return formatId[entity](entityId)
    case 'number-pool':
      return String(formatId.pool('number', entityId))
    case 'number':
      return formatNumberId(entityId)
    default:
      return `${entity}-${entityId}`
  }
}

/** Images mostly use the field names of /api/v1, but their ids and times need reformatting. */
function presentImage(change: Change, image: Image | null): object | null {
  if (image === null) return null
  const presented = Object.entries(image).map(([field, value]) => [
    field === 'owner' ? 'allocated_to' : field,
    presentField(change, field, value),
  ])
  return Object.fromEntries(presented)
}

function presentField(change: Change, field: string, value: Image[string]): Image[string] {
  if (typeof value === 'number') {
    if (field === 'id') return resourceOf(change)
    if (field === 'network_id') return formatId.network(value)
    if (field === 'allocation_id') return formatId.allocation(value)
    if (/^(moved_(from|to)_)?vrf_id$/.test(field)) return formatId.vrf(value)
    if (field === 'zone_id') return formatId.other('zone', value)
    if (field === 'pool_id')
      return formatId.pool(change.entity === 'network' ? 'ip' : 'number', value)
  }
  if (field === 'dhcp_ranges' && Array.isArray(value))
    return value.map(id => formatId.other('range', Number(id)))
  if (field === 'dhcp_rules' && Array.isArray(value))
    return value.map(text => {
      const rule: DhcpRule = JSON.parse(text)
      return JSON.stringify({ ...rule, ranges: rule.ranges.map(id => formatId.other('range', id)) })
    })
  return typeof value === 'string' && timeFields.has(field) ? wholeSeconds(value) : value
}
