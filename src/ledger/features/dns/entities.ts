// DNS zones, and the records that are entered by hand. Names are in lower case, without a final dot.
import type { Allocation } from '../../core/entities.js'
import { MANY_ZONES_VERSION } from '../../declarations/command-versions.js'
import {
  count,
  historyAs,
  maybe,
  notInHistory,
  oneOf,
  optional,
  secret,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import { listOf, part, type RecordOf, record } from '../../declarations/record.js'
import { recordTypes } from '../../declarations/record-types.js'
import { serialOf } from './serial-arithmetic.js'

export const ZONES_MAX = 50_000
const FIRST_ZONES_MAX = 500
export const RECORDS_OF_ZONE_MAX = 10_000

export function zonesMaxOf(commandVersion: number): number {
  return commandVersion < MANY_ZONES_VERSION ? FIRST_ZONES_MAX : ZONES_MAX
}

export const Secondary = record({ address: text, port: count })
export type Secondary = RecordOf<typeof Secondary>

/** `10.0.0.5:53` or `[fd00::5]:53`. */
export function formatSecondary({ address, port }: Secondary): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}

export const Zone = record({
  id: count,
  /** Unique in the cluster, and never changed. */
  name: text,
  vrfId: count,
  /** Canonical CIDRs, which need not be networks of the plan. A reverse zone has none. */
  networks: texts,
  /** In seconds. */
  ttl: count,
  ns: texts,
  /** A mailbox as a name: `hostmaster.corp.example`. */
  contact: text,
  secondaries: historyAs('secondaries', listOf(Secondary), all => all.map(formatSecondary)),
  /** The name of `tsig`, for results and history, which leave that out. */
  tsigKey: maybe(text),
  /** The key that transfers must be signed with. Its secret is sealed. */
  tsig: secret(maybe(part(record({ name: text, secret: text })))),
  /** The last revision that changed what the zone publishes. */
  changed: notInHistory(count),
  /** From this revision on, the changes of allocations and records tell all that changed. floor <= changed. */
  floor: notInHistory(count),
  createdMs: time,
  updatedMs: time,
  revision: count,
  /** What the serial differs from `changed` by; absent if it never did. */
  serialOffset: optional(notInHistory(count)),
  /** Of the NS records at its top; absent if that is `ttl`. */
  nsTtl: optional(count),
})
export type Zone = RecordOf<typeof Zone>

/** How long resolvers keep "no such name" and stale answers, in seconds. */
export const BRIEF_TTL = 5

/** The SOA's serial, refresh, retry, expire and minimum. */
export function soaNumbersOf(zone: Zone): string {
  return `${serialOf(zone)} 60 10 604800 ${BRIEF_TTL}`
}

export const DnsRecord = record({
  id: count,
  zoneId: count,
  /** The full name, which may begin with `*.`. No longer zone fits it. */
  name: text,
  nameKey: notInHistory(text),
  type: oneOf(recordTypes),
  /** As in a zone file, but names have no final dot, and a TXT has its plain text. */
  data: text,
  createdMs: time,
  /** Of its last edit. Taking over the TTL of its set is none. */
  revision: count,
  /** The same for all records of a name and type; absent if it is the zone's. */
  ttl: optional(count),
  /** The strings of a TXT as in a zone file; absent if they are `data`, cut every 255 bytes. */
  strings: optional(text),
})
export type DnsRecord = RecordOf<typeof DnsRecord>
/** What tells the records of one name apart, and their TTL. */
export type RecordBrief = Pick<DnsRecord, 'id' | 'type' | 'data' | 'strings' | 'ttl'>

/**
 * Finds records and live claims by the key of their name (`keyOfName`). Iterables read a page at a time, in the order
 * of key and id. A claim is only a candidate: `recordsOf` says whether it publishes anything.
 */
export interface NameRows {
  claimsNamed(key: string): Iterable<Allocation>
  /** Those whose key begins with this key and a dot. @param afterKey skips the keys up to this one */
  claimsBelow(key: string, afterKey?: string): Iterable<Allocation>
  /**
   * The network's named claims from `first` to `last` that are leases, have a `namedBy`, or were created by a user who
   * is not listed. They come in no order.
   */
  claimsNamedByOthers(
    networkId: number,
    first: bigint,
    last: bigint,
    userIds: readonly number[],
  ): Allocation[]
  recordsNamed(key: string): Iterable<DnsRecord>
  recordsBelow(key: string): Iterable<DnsRecord>
  /** Like `recordsNamed`, but all at once, in no order, and several times faster. */
  briefsNamed(key: string): RecordBrief[]
  /** Up to `NAMESAKES_MAX` live claims that have one of the one or two keys, by key and id. */
  otherClaimsNamed(keys: readonly string[], exceptId: number): Allocation[]
  /** Those of any zone with exactly this data, in id order. */
  recordsTo(type: DnsRecord['type'], data: string, limit: number): DnsRecord[]
  /** Those of any zone whose data names this host, in id order. They have one of the `HOST_NAMING_TYPES`. */
  recordsNaming(target: string, limit: number): DnsRecord[]
  /** Whether any zone has a record of the type. */
  hasType(type: string): boolean
  /** In id order. */
  recordPage(
    zoneId: number,
    page: { readonly afterId: number; readonly limit: number },
  ): DnsRecord[]
  recordCount(zoneId: number): number
  /** In ascending order. */
  zoneIdsWithRecords(): number[]
  /** Takes a name, not a key, and needs no `this`: it is what `recordsOf` asks for. */
  readonly hasCname: (name: string) => boolean
}

export type ZoneRefusal =
  | { readonly code: 'zone-not-found'; readonly name: string }
  | { readonly code: 'zone-exists'; readonly name: string }
  | { readonly code: 'zone-has-records'; readonly name: string }
  /** The zone `name` has that CIDR already. */
  | { readonly code: 'zone-network-taken'; readonly name: string; readonly cidr: string }
  | { readonly code: 'too-many-zones'; readonly max: number }
  /** `name` is one of its zones. */
  | { readonly code: 'vrf-has-zones'; readonly vrf: string; readonly name: string }
  /** `name` is the zone's. */
  | { readonly code: 'record-not-found'; readonly name: string; readonly id: number }
  /** `value` is the type and the data. */
  | { readonly code: 'record-exists'; readonly name: string; readonly value: string }
  | { readonly code: 'cname-conflict'; readonly name: string }
  | { readonly code: 'too-many-records'; readonly name: string; readonly max: number }
  /** Says no more than DNS tells anybody: that the name exists. */
  | { readonly code: 'dns-name-taken'; readonly name: string }
