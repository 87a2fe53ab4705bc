// Renders a change as an entry of the audit log of /api (the Subnet API): who did what from where, with the old and
// new values. An `Image` is an entity's fields as the history stores them.
import { Type } from '@sinclair/typebox'
import type { Change, Image } from '../../ledger/index.js'
import type { ActionChange, Reads } from '../../service/index.js'
import { stringOrNull } from '../answer/schema-parts.js'
import { wholeSeconds } from '../answer/timestamps.js'
import { timestampField, view } from '../answer/view.js'
import { siteField } from './action-list.js'
import { actionNames, officeEntityNames } from './actions.js'
import { auditActionNames, auditEntityNames } from './audit-logs-names.js'
import { changeId } from './change-id.js'

/** Maps history field names to this API's, where they differ. */
const apiFieldNames: { readonly [field: string]: string } = {
  cidr: 'network',
  ip: 'ip_address',
  end_ip: 'end_ip_address',
  network_id: 'subnet_id',
  owner: 'assigned_to',
  former_macs: 'former_mac_addresses',
  holder: 'reserved_by',
}

const TIME = /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d{3}Z$/

const valuesSchema = Type.Object(
  {},
  { additionalProperties: true, nullable: true, description: 'Keyed by field name.' },
)

/** Each field is [schema, function that gets its value from the change]. */
export const AuditEntry = view<
  Change & Pick<ActionChange, 'omitted' | 'site'>,
  (change: Change) => boolean
>('OfficeAuditEntry', {
  id: [Type.Integer(), changeId],
  user_id: [
    Type.Integer({ nullable: true, description: 'null: nobody had signed in.' }),
    ({ origin }) => origin.userId ?? null,
  ],
  user_name: [Type.String(), ({ origin }) => origin.actor],
  action: [
    Type.String({ enum: [...auditActionNames] }),
    ({ action }) => actionNames[action].office,
  ],
  entity_type: [
    Type.String({ enum: [...auditEntityNames] }),
    ({ entity }) => officeEntityNames[entity],
  ],
  entity_id: [
    Type.Union([Type.Integer(), Type.String()], { description: 'For a reservation, its UUID.' }),
    entityIdOf,
  ],
  old_values: [valuesSchema, ({ before }) => presentImage(before)],
  new_values: [valuesSchema, ({ after }) => presentImage(after)],
  ip_address: [
    Type.String({ nullable: true, description: 'Where the request came from.' }),
    ({ origin }) => origin.clientAddress,
  ],
  user_agent: [stringOrNull, ({ origin }) => origin.userAgent],
  created_at: timestampField(({ timeMs }) => timeMs),
  revision: [
    Type.Integer({ description: 'Shared by all changes from one request.' }),
    ({ revision }) => revision,
  ],
  can_undo: [
    Type.Boolean({
      description: 'Whether POST /api/v1/changes/{revision}/undo may revert it.',
    }),
    (change, canUndo) => canUndo(change),
  ],
  omitted: [
    Type.Optional(
      Type.Integer({
        description:
          'With `group_by`: how many more changes of this kind the revision has that are not listed.',
      }),
    ),
    ({ omitted }) => omitted,
  ],
  site: [siteField, ({ site }) => site],
})

/** Reservations are identified by their UUID, everything else by its numeric id. */
function entityIdOf({ entity, entityId, before, after }: Change): number | string {
  const uid = entity === 'reservation' ? (after ?? before)?.uid : undefined
  return typeof uid === 'string' ? uid : entityId
}

function presentImage(image: Image | null) {
  if (image === null) return null
  const values = Object.entries(image).map(([field, value]) => [
    apiFieldNames[field] ?? field,
    typeof value === 'string' && isTime(field, value) ? wholeSeconds(value) : value,
  ])
  return Object.fromEntries(values)
}

/** Only real time fields, not text that looks like a time. */
function isTime(field: string, value: string): boolean {
  return /(?:_at|_until|_login)$/.test(field) && TIME.test(value)
}

/** The hidden network of the addresses outside every network is no subnet, so its id is left out. */
export function withoutHiddenNetwork<C extends Change>({ plan }: Reads, change: C): C {
  const shown = (image: Image | null) =>
    image && plan.isOutside(Number(image.network_id)) ? { ...image, network_id: null } : image
  return { ...change, before: shown(change.before), after: shown(change.after) }
}
