// An allocation's attributes ("facts") besides name, description and tags, shared by all create and update commands.

import { byValue, since } from '../declarations/command.js'
import {
  HOLDER_ORIGIN_VERSION,
  HOLDER_VERSION,
  HOST_VERSION,
  NAME_OWNER_VERSION,
  NAME_SOURCE_VERSION,
  PROMISE_VERSION,
  TTL_RIGHTS_VERSION,
} from '../declarations/command-versions.js'
import {
  count,
  customFieldChanges,
  flag,
  maybe,
  number,
  oneOf,
  text,
  texts,
} from '../declarations/field.js'
import { nameSources } from '../declarations/names.js'
import { changes, type ValueOf } from '../declarations/record.js'
import { hostFacts } from './region-facts.js'

export const HOLDER_ORIGIN_CHARACTERS_MAX = 100

/** Removing a custom field, by null, needs command version 7. */
export const removableFields = byValue(
  (fields: object) => (Object.values(fields).includes(null) ? 7 : 1),
  customFieldChanges,
)

export const factFields = {
  mac: since(5, maybe(text)),
  deviceType: since(5, maybe(text)),
  location: since(5, maybe(text)),
  customFields: since(5, removableFields),
  owner: since(5, maybe(text)),
  /** The attributes that only the `/ipam` API uses. Omitted fields are unchanged. */
  host: since(6, changes(hostFacts)),
  /** Only of a single address: more holders may join it. */
  shared: since(HOLDER_VERSION, flag),
  /** For undo and imports, which bring a host name back as it was: true keeps it out of DNS. */
  unpublished: since(PROMISE_VERSION, flag),
  /** For undo: false gives a lease its host name as its client's choice. */
  isNamed: since(PROMISE_VERSION, flag),
  /** `HostSettings` as JSON. They replace all that it had; null or `{}` leaves none. */
  dhcpSettings: since(HOST_VERSION, maybe(text)),
  /** They replace all that it had. While it has some, `mac` changes only together with them. */
  otherMacs: since(HOST_VERSION, texts),
  /** For imports: true caps `dns_ttl` in every zone; false makes the caller its author, even if it is unchanged. */
  ttlCapped: since(TTL_RIGHTS_VERSION, flag),
  /** For undo, which brings `dns_ttl` back with its author's rights. It is not checked, so no request may set it. */
  ttlZoneId: since(TTL_RIGHTS_VERSION, maybe(count)),
  /** For imports. An edit that lacks it takes the mark away, as somebody has then made the host their own. */
  nameFrom: since(NAME_SOURCE_VERSION, maybe(oneOf(nameSources))),
  /** For undo, which brings a host name back with its author. It is not checked, so no request may set it. */
  namedBy: since(NAME_OWNER_VERSION, number),
  holderOrigin: since(HOLDER_ORIGIN_VERSION, maybe(text)),
}

/**
 * `changes` makes every field optional. For a new allocation, omitted values default to null and custom fields to
 * empty.
 */
export const allocationFacts = changes(factFields)
export type AllocationFacts = ValueOf<typeof allocationFacts>

/** Single-line text attributes, with their API names and maximum lengths in code points. */
export const singleLineFacts: {
  readonly [Fact in Exclude<
    keyof AllocationFacts,
    | 'mac'
    | 'customFields'
    | 'host'
    | 'shared'
    | 'unpublished'
    | 'isNamed'
    | 'dhcpSettings'
    | 'otherMacs'
    | 'ttlCapped'
    | 'ttlZoneId'
    | 'nameFrom'
    | 'namedBy'
  >]: {
    readonly name: string
    readonly charactersMax: number
  }
} = {
  deviceType: { name: 'device_type', charactersMax: 50 },
  location: { name: 'location', charactersMax: 200 },
  owner: { name: 'assigned_to', charactersMax: 100 },
  holderOrigin: { name: 'holder_origin', charactersMax: HOLDER_ORIGIN_CHARACTERS_MAX },
}
export type FactLine = keyof typeof singleLineFacts
export const singleLineFactNames = Object.keys(singleLineFacts) as readonly FactLine[]
