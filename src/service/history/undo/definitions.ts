// Builds the steps that undo changes of objects that have only plain fields, such as tags, teams and users.

import {
  defaultSettings,
  type Image,
  imageOf,
  Settings,
  type TransactionStep,
} from '../../../ledger/index.js'
import { changedFields, oldValues, revertedCustomFields, sameNames } from './edits.js'
import type { NetChange } from './steps.js'

type StepType = TransactionStep['type']
type Images = Pick<NetChange, 'entity' | 'before' | 'after'>

type Kind = {
  readonly entity: NetChange['entity']
  /** The fields that an edit can set, by their names in the history, with their names in commands. */
  readonly fields: { readonly [field: string]: string }
  /** The fields that only a creation sets. */
  readonly fixed?: Kind['fields']
  /** The fields that change as a side effect of an edit. */
  readonly derived?: readonly string[]
  /** Whether it also has a title, tags and custom fields. */
  readonly hasDetails?: true
  /** For commands that name their target: the field that has the name. Otherwise they give its id. */
  readonly nameField?: string
  /** A field that the objects of this kind have, where they share their entity with others. */
  readonly marker?: string
  readonly update: StepType
  /** Undoes a deletion. The object gets a new id. */
  readonly create?: StepType
  /** Undoes a creation. */
  readonly delete?: StepType
}

/** No secret is listed, so a change that set one has no undo. */
const KINDS: readonly Kind[] = [
  {
    entity: 'tag',
    fields: sameNames('name', 'color', 'description'),
    hasDetails: true,
    update: 'tag.update',
    create: 'tag.create',
    delete: 'tag.delete',
  },
  {
    entity: 'custom-field',
    fields: {
      field_name: 'fieldName',
      field_type: 'fieldType',
      is_required: 'isRequired',
      field_options: 'fieldOptions',
    },
    fixed: { entity_type: 'entityType' },
    hasDetails: true,
    update: 'custom-field.update',
    create: 'custom-field.create',
    delete: 'custom-field.delete',
  },
  {
    entity: 'vrf',
    fields: sameNames('name', 'description'),
    hasDetails: true,
    update: 'vrf.update',
    create: 'vrf.create',
  },
  {
    entity: 'number-pool',
    fields: {
      description: 'description',
      admin_value: 'administrator',
      range_start: 'rangeStart',
      range_end: 'rangeEnd',
    },
    hasDetails: true,
    nameField: 'name',
    update: 'number-pool.update',
  },
  {
    entity: 'network',
    fields: { pool_description: 'description', pool_strategy: 'strategy' },
    marker: 'pool_id',
    nameField: 'pool_name',
    update: 'pool.update',
  },
  {
    entity: 'network',
    fields: {
      region_name: 'name',
      region_owner: 'owner',
      region_status: 'status',
      ...sameNames('description', 'tags'),
    },
    marker: 'region_name',
    update: 'region.update',
  },
  {
    entity: 'user',
    fields: { ...sameNames('email', 'role', 'theme'), is_active: 'isActive' },
    derived: ['failed_logins', 'locked_until'],
    update: 'user.update',
  },
  {
    entity: 'team',
    fields: { ...sameNames('name', 'description', 'groups'), user_ids: 'userIds' },
    update: 'team.update',
    delete: 'team.delete',
  },
  {
    entity: 'settings',
    fields: {
      smtp_host: 'smtpHost',
      smtp_port: 'smtpPort',
      smtp_user: 'smtpUser',
      smtp_from: 'smtpFrom',
      alert_email: 'alertEmail',
      backup_retention_days: 'backupRetentionDays',
    },
    update: 'settings.update',
  },
]
const DETAIL_FIELDS = sameNames('title', 'tags')

/** @returns null if the change is of another kind, or has set a field that no edit can set back */
export function undoDefinition(change: NetChange): TransactionStep | null {
  const { entity, id, revision, after } = change
  // The settings have no stored row before their first edit.
  const before =
    change.before ?? (entity === 'settings' ? imageOf(Settings, defaultSettings) : null)
  for (const kind of KINDS.filter(one => isOfKind(one, change))) {
    const name = kind.nameField === undefined ? null : after?.[kind.nameField]
    const key = name === null ? entity !== 'settings' && { id } : { name }
    const target = { ...key, ifRevision: revision }
    if (before === null) return stepOf(kind.delete, target)
    if (after === null) return stepOf(kind.create, formerFields(kind, before))
    const set = formerValues(kind, before, after)
    if (set !== null) return stepOf(kind.update, { ...target, set })
  }
  return null
}

/** A network's own step undoes an edit that has changed none of the fields of its pool or region. */
function isOfKind({ entity, marker }: Kind, change: Images): boolean {
  if (entity !== change.entity || marker === undefined) return entity === change.entity
  const { before, after } = change
  const prefix = marker.slice(0, marker.indexOf('_') + 1)
  const isEdit = before?.[marker] !== undefined && after?.[marker] !== undefined
  return isEdit && changedFields(before, after).some(field => field.startsWith(prefix))
}

function formerValues(kind: Kind, before: Image, after: Image): object | null {
  const fields = { ...kind.fields, ...(kind.hasDetails && DETAIL_FIELDS) }
  const ignored = ['revision', 'updated_at', ...(kind.derived ?? [])]
  const changed = changedFields(before, after).filter(field => !ignored.includes(field))
  const isSettable = (field: string): boolean =>
    field in fields || (field === 'custom_fields' && kind.hasDetails === true)
  if (changed.length === 0 || !changed.every(isSettable)) return null
  // The history has the ids of a team's users as text.
  const userIds = changed.includes('user_ids') && (before.user_ids as readonly string[]).map(Number)
  return {
    ...oldValues(before, after, fields),
    ...revertedCustomFields(before, after),
    ...(userIds && { userIds }),
  }
}

function formerFields({ fields, fixed }: Kind, before: Image): object {
  const { title, tags, custom_fields: customFields } = before
  const names = Object.entries({ ...fields, ...fixed })
  return {
    ...Object.fromEntries(names.map(([field, name]) => [name, before[field]])),
    ...(tags !== undefined && { details: { title, tags, customFields } }),
  }
}

function stepOf(type: StepType | undefined, fields: object): TransactionStep | null {
  return type === undefined ? null : ({ type, ...fields } as TransactionStep)
}
