// Reads a record as people give it, and writes it the one way in which it is stored.

import { because, isFailure, type Why } from '../../../lib/index.js'
import type { Command } from '../../core/commands.js'
import { invalid, type Refused } from '../../core/decision.js'
import {
  DNS_NAME_LENGTH_MAX,
  dnsNameOf,
  isInZone,
  isReverseName,
  keyOfName,
  ownerNameOf,
} from '../../core/dns/names.js'
import {
  COMMAND_VERSION,
  RECORD_VERSION,
  TRANSFERABLE_VERSION,
  TXT_ASTERISK_VERSION,
} from '../../declarations/command-versions.js'
import { numberOfType } from '../../declarations/record-types.js'
import { layoutOf } from './data/layouts.js'
import { type RecordData, readData, recordText } from './data/record-data.js'
import { transferFaultOf } from './data/transfer-faults.js'
import type { DnsRecord, Zone } from './entities.js'
import type { ZoneView } from './zone-table.js'
import { checkTtl, NAME_RULE } from './zone-terms.js'

export type RecordTerms = Pick<DnsRecord, 'name' | 'nameKey' | 'type' | 'data' | 'ttl' | 'strings'>
type Given = Omit<Command<'record.create'>, 'type' | 'zone'>

/** Answering with these would need more than their data. */
const SIGNING = 'RRSIG NSEC NSEC3 NSEC3PARAM DNSKEY CDS CDNSKEY SIG NXT ZONEMD'.split(' ')

/**
 * The record as it would be stored, whatever other records there are.
 * @param old what the record has now, which it may keep even if transfers leave it out
 */
export function readRecord(
  zones: ZoneView,
  zone: Zone,
  given: Given,
  version = COMMAND_VERSION,
  old?: RecordData,
): RecordTerms | Refused {
  const { recordType: type, ttl } = given
  const isOld = version < RECORD_VERSION
  const name = readName(zones, zone, given.name, nameReaderOf(type, version))
  if (isFailure(name)) return name
  const badType = whyNotTaken(zone, type, isOld)
  if (badType !== null) return invalid('type', type, badType)
  const content = readData(zone.name, { ...given, type })
  if (isFailure(content)) return content
  if (isOld && type !== 'TXT' && content.data.includes('/'))
    return invalid('data', given.data, layoutOf(type).why)
  // It would lie in the reverse zone, which nobody means.
  if (type === 'PTR' && isReverseName(zone.name) && /^[\w-]+$/.test(given.data.trim()))
    return invalid('data', given.data, 'must be a full name, such as web.corp.example')
  const terms = { name, nameKey: keyOfName(name), type, ...content }
  const isKept = old !== undefined && recordText(old) === recordText(terms)
  const fault = version < TRANSFERABLE_VERSION || isKept ? null : transferFaultOf(terms)
  if (fault !== null) return invalid('data', given.data, `must not stop a secondary: ${fault}`)
  return checkPlace(zone, terms) ?? checkTtl('ttl', ttl) ?? withTtl(terms, ttl)
}

export function withTtl<Terms extends RecordTerms>(terms: Terms, ttl: number | undefined): Terms {
  const { ttl: _, ...others } = terms
  return (ttl === undefined ? others : { ...others, ttl }) as Terms
}

function nameReaderOf(type: string, version: number): typeof dnsNameOf {
  if (version < RECORD_VERSION) return dnsNameOf
  return type === 'TXT' && version >= TXT_ASTERISK_VERSION ? txtNameOf : ownerNameOf
}

/**
 * Also accepts literal asterisks, because external-dns records the owner of `*.apps` under a name such as `a-*.apps`.
 * For other types, such a name is probably a mistyped wildcard, and BIND would not load an address record that has it.
 */
function txtNameOf(text: string): string | null {
  const name = ownerNameOf(text.replaceAll('*', '_'))
  return name === null ? null : text.slice(0, name.length).toLowerCase()
}

function readName(
  zones: ZoneView,
  zone: Zone,
  text: string,
  nameOf: typeof dnsNameOf,
): string | Refused {
  const isFull = text.endsWith('.') || isInZone(text.toLowerCase(), zone.name)
  const full = text === '@' ? zone.name : isFull ? text : `${text}.${zone.name}`
  const star = full.startsWith('*.') ? '*.' : ''
  const rest = nameOf(full.slice(star.length))
  if (rest === null || star.length + rest.length > DNS_NAME_LENGTH_MAX)
    return invalid('name', text, `${NAME_RULE}; it may begin with *.`)
  if (!isInZone(rest, zone.name)) return invalid('name', text, `must lie in ${zone.name}`)
  const owner = zones.longestFor(rest) ?? zone
  return owner.id === zone.id
    ? star + rest
    : invalid('name', text, because('other-zone', { zone: owner.name }))
}

export function whyNotTaken(zone: Zone, type: string, isOld: boolean): Why | null {
  if (isReverseName(zone.name) && isOld && type !== 'TXT')
    return 'must be TXT in a reverse zone, whose names come from allocations'
  if (isReverseName(zone.name) && (type === 'A' || type === 'AAAA'))
    return because('record-in-reverse')
  if (type === 'SOA') return because('record-soa')
  if (type === 'DNAME') return 'must not be DNAME; give each name a CNAME'
  if (SIGNING.includes(type)) return because('record-dnssec')
  const number = numberOfType(type)
  const isMeta = number === 0 || type === 'OPT' || (number >= 128 && number <= 255)
  return isMeta || type === 'MD' || type === 'MF'
    ? 'must be a type that a zone can have, such as CAA'
    : null
}

function checkPlace(zone: Zone, { name, type, data }: RecordTerms): Refused | null {
  if (name === zone.name && (type === 'CNAME' || type === 'DS'))
    return invalid('name', name, because('record-at-apex', { type }))
  if (name === zone.name && type === 'NS')
    return invalid('name', name, because('record-ns-at-apex'))
  if (name.startsWith('*.') && type === 'NS')
    return invalid('name', name, 'must not be a wildcard for an NS')
  if (type === 'CNAME' && name === data) return invalid('data', data, 'must not be the name itself')
  // People type the address where its last octet belongs.
  if (type === 'PTR' && isInZone(name, 'in-addr.arpa') && /^(\d+\.){5,}in-addr/.test(name))
    return invalid(
      'name',
      name,
      'must be only the end of the address, reversed: in a /24, 5 for 10.0.0.5',
    )
  return null
}
