// Commands for zones and records. A zone is given by its name, or a reverse zone by its CIDR (`zoneNameOf`).

import { byValue, command, since } from '../../declarations/command.js'
import {
  DNS_UPDATE_VERSION,
  PROMISE_VERSION,
  RECORD_VERSION,
  SHARED_KEY_VERSION,
} from '../../declarations/command-versions.js'
import {
  count,
  flag,
  maybe,
  number,
  oneOf,
  optional,
  text,
  texts,
} from '../../declarations/field.js'
import { changes, listOf } from '../../declarations/record.js'
import { FIRST_RECORD_TYPES, recordTypes } from '../../declarations/record-types.js'
import { Prerequisite, RecordChange } from './updates/entities.js'

const set = changes({
  vrf: text,
  networks: texts,
  ttl: number,
  ns: texts,
  /** A name, or a mail address. */
  contact: text,
  /** Addresses, with a port unless it is 53. */
  secondaries: texts,
  /** Comes with its sealed `tsigSecret`; null removes the key. */
  tsigKey: maybe(text),
  tsigSecret: text,
  serial: since(PROMISE_VERSION, number),
  /** null: the zone's `ttl`. */
  nsTtl: since(RECORD_VERSION, maybe(number)),
})
const target = { name: text, ifRevision: maybe(number) }
const keyTerms = { zone: text, name: text, names: texts, types: texts, mayTransfer: flag }

export const zoneCommands = {
  /** What is not set gets its default. */
  'zone.create': command(240, 11, 'update', { name: text, set }).asStep(11),
  'zone.update': command(241, 11, 'update', { ...target, set }).asStep(11),
  /** Also deletes the grants on it. */
  'zone.delete': command(242, 11, 'update', target).asStep(11),
  /** `name` is relative to the zone unless it ends in a dot or in the zone's name; `@` is the apex. */
  'record.create': command(243, 11, 'update', {
    zone: text,
    name: text,
    recordType: byValue(
      (type: string) => (FIRST_RECORD_TYPES.includes(type) ? 1 : RECORD_VERSION),
      oneOf(recordTypes),
    ),
    data: text,
    /** For all records of the name and type. Without it, the record takes theirs. */
    ttl: since(RECORD_VERSION, optional(number)),
    /** Those of a TXT as in a zone file, in place of `data`. */
    strings: since(RECORD_VERSION, optional(text)),
  }).asStep(11),
  /** As in `record.create`. New `data` ends the old `strings`, and a `ttl` of null is the zone's. */
  'record.update': command(245, RECORD_VERSION, 'update', {
    zone: text,
    id: count,
    ifRevision: maybe(number),
    set: changes({
      name: text,
      recordType: oneOf(recordTypes),
      data: text,
      strings: text,
      ttl: maybe(number),
    }),
  }).asStep(RECORD_VERSION),
  'record.delete': command(244, 11, 'update', { zone: text, id: count }).asStep(11),
  /** `names` are patterns, and `types` may have ANY. `secret` is sealed. */
  'zone-key.create': command(292, DNS_UPDATE_VERSION, 'update', {
    ...keyTerms,
    secret: text,
  }),
  /**
   * Adds an existing key to another zone. The ledger cannot decrypt secrets, so if the caller gave one, the node has
   * compared it, and `matchedId` is the row that has the same secret.
   */
  'zone-key.share': command(295, SHARED_KEY_VERSION, 'update', {
    ...keyTerms,
    matchedId: maybe(count),
  }),
  /** Deletes a key of this zone from all of its zones. */
  'zone-key.revoke': command(296, SHARED_KEY_VERSION, 'update', { zone: text, name: text }),
  'zone-key.delete': command(293, DNS_UPDATE_VERSION, 'update', { zone: text, name: text }),
  /** A DNS update, which a node has found to be signed with the key of that name and id. */
  'record.apply': command(294, DNS_UPDATE_VERSION, 'cluster', {
    key: text,
    keyId: count,
    prerequisites: listOf(Prerequisite),
    changes: listOf(RecordChange),
  }),
}
