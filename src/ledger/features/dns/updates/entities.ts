// The keys with which programs update a zone, and what an update is made of (RFC 2136).
import type { Loss } from '../../../core/access/lost-access.js'
import {
  count,
  flag,
  maybe,
  oneOf,
  secret,
  text,
  texts,
  time,
} from '../../../declarations/field.js'
import { prerequisiteKinds, updateKinds } from '../../../declarations/names.js'
import { type RecordOf, record } from '../../../declarations/record.js'

/** A key counts once for each of its zones. */
export const ZONE_KEYS_MAX = 1000
/** Of a key's patterns, and of its types. */
export const KEY_LIST_MAX = 32
/** Of the prerequisites of one update, and of its changes. */
export const UPDATE_ITEMS_MAX = 400
/** Among a key's types, it stands for all. */
export const ANY_TYPE = 'ANY'

/** What a key may do in one zone. A key that serves several zones has a row for each. */
export const ZoneKey = record({
  id: count,
  /** A signature identifies its key only by name, so all rows of one name have the same secret and owner. */
  name: text,
  zoneId: count,
  /** Patterns, relative to the zone: see `name-patterns.ts`. */
  names: texts,
  types: texts,
  mayTransfer: flag,
  /** Its owner; null if it was made where no sign-in is needed. */
  userId: maybe(count),
  /** Sealed base64. */
  secret: secret(text),
  createdMs: time,
  revision: count,
})
export type ZoneKey = RecordOf<typeof ZoneKey>

/** `name` is full, in lower case and without a final dot. `data` is as in a zone file, and empty where none is needed. */
const subject = { name: text, recordType: text, data: text }

export const Prerequisite = record({ kind: oneOf(prerequisiteKinds), ...subject })
export type Prerequisite = RecordOf<typeof Prerequisite>

export const RecordChange = record({ kind: oneOf(updateKinds), ...subject, ttl: count })
export type RecordChange = RecordOf<typeof RecordChange>

export type UpdateObstacle =
  | Loss
  | 'outside-zone'
  | 'name-not-allowed'
  | 'type-not-allowed'
  /** The SOA, and the zone's own NS. */
  | 'zone-top'
  | 'host-has-name'
  /** Too many hosts have the name, or lie below it, to tell. */
  | 'crowded'

export type UpdateRefusal =
  | { readonly code: 'zone-key-not-found'; readonly name: string }
  | { readonly code: 'zone-key-exists'; readonly name: string }
  | { readonly code: 'zone-key-not-owned'; readonly name: string }
  | { readonly code: 'zone-key-owner-lacks-right'; readonly name: string }
  | { readonly code: 'too-many-zone-keys'; readonly max: number }
  /** `name` is the zone's. */
  | { readonly code: 'zone-has-keys'; readonly name: string }
  | {
      readonly code: 'dns-update-refused'
      readonly obstacle: UpdateObstacle
      readonly name: string
      readonly type: string
    }
  | {
      readonly code: 'dns-prerequisite-failed'
      readonly kind: Prerequisite['kind']
      readonly name: string
      readonly type: string
    }

/** A client that is given no server asks the one in the zone's SOA. `name` is the zone's. */
export type UpdateWarning = { readonly code: 'update-server-unnamed'; readonly name: string }
