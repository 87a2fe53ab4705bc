// Adds and deletes the records of a zone that are entered by hand. A record is never edited.

import { isFailure } from '../../../lib/index.js'
import { checkBytes, checkLine, readAddress } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { warnOfHostsAt } from '../../core/names/answer-warnings.js'
import { displaceClientsAt } from '../../core/names/lease-names.js'
import {
  DNS_NAME_LENGTH_MAX,
  dnsNameOf,
  isInZone,
  isReverseName,
  keyOfName,
} from '../../core/names/names.js'
import { restartSerials } from '../../core/names/zone-serials.js'
import { imageOf } from '../../records/record.js'
import { formatAddress } from '../../space/address/address-text.js'
import { DnsRecord, RECORDS_OF_ZONE_MAX, type Zone } from './entities.js'
import type { ZoneView } from './zone-table.js'
import { NAME_RULE, UINT16_MAX } from './zone-terms.js'
import { seenZone } from './zones.js'

type Terms = Pick<DnsRecord, 'name' | 'nameKey' | 'type' | 'data'>

/** Room for a DKIM key of 4,096 bits several times over, and far below a message of a transfer. */
const TXT_BYTES_MAX = 4000
/** How many numbers come before the name, and how to say so. */
const layouts = {
  CNAME: [0, 'a name, such as web.corp.example'],
  MX: [1, `a preference up to ${UINT16_MAX} and a name, such as 10 mail.corp.example`],
  SRV: [
    3,
    `priority, weight and port up to ${UINT16_MAX} and a name, such as 0 5 5060 sip.corp.example`,
  ],
} as const

export function createRecord(context: CommandContext, command: Command<'record.create'>): Decision {
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const terms = readRecord(context.state.zones, zone, command)
  if (isFailure(terms)) return terms
  const refused = checkFits(context, zone, terms)
  if (refused !== null) return refused
  const { rows, timeMs: createdMs, revision } = context
  const record = { id: rows.nextId('record'), zoneId: zone.id, ...terms, createdMs, revision }
  rows.dnsRecords.save(record)
  context.state.zones.forgetRecords()
  restartSerials(context, [zone])
  context.record('record.created', 'record', record.id, null, imageOf(DnsRecord, record))
  if (record.type !== 'TXT') {
    warnOfHostsAt(context, record)
    displaceClientsAt(context, record.name)
  }
  return answer({ type: 'record', record })
}

export function deleteRecord(context: CommandContext, command: Command<'record.delete'>): Decision {
  const { id } = command
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const record = context.rows.dnsRecords.byKey(id)
  if (record?.zoneId !== zone.id) return refuse({ code: 'record-not-found', name: zone.name, id })
  context.rows.dnsRecords.delete(id)
  context.state.zones.forgetRecords()
  restartSerials(context, [zone])
  context.record('record.deleted', 'record', id, imageOf(DnsRecord, record), null)
  return done()
}

/** The record as it would be stored, whatever other records there are. */
export function readRecord(
  zones: ZoneView,
  zone: Zone,
  command: Command<'record.create'>,
): Terms | Refused {
  const { recordType: type } = command
  const name = readName(zones, zone, command.name)
  if (isFailure(name)) return name
  const data = readData(zone, type, command.data)
  if (isFailure(data)) return data
  if (type === 'CNAME' && name === zone.name)
    return invalid('name', name, 'must not be the zone itself for a CNAME')
  if (type === 'CNAME' && name === data) return invalid('data', data, 'must not be the name itself')
  return { name, nameKey: keyOfName(name), type, data }
}

function readName(zones: ZoneView, zone: Zone, text: string): string | Refused {
  const isFull = text.endsWith('.') || isInZone(text.toLowerCase(), zone.name)
  const full = text === '@' ? zone.name : isFull ? text : `${text}.${zone.name}`
  const star = full.startsWith('*.') ? '*.' : ''
  const rest = dnsNameOf(full.slice(star.length))
  if (rest === null || star.length + rest.length > DNS_NAME_LENGTH_MAX)
    return invalid('name', text, `${NAME_RULE}; it may begin with *.`)
  if (!isInZone(rest, zone.name)) return invalid('name', text, `must lie in ${zone.name}`)
  const owner = zones.longestFor(rest) ?? zone
  return owner.id === zone.id
    ? star + rest
    : invalid('name', text, `belongs to the zone ${owner.name}`)
}

function readData(zone: Zone, type: DnsRecord['type'], text: string): string | Refused {
  if (type === 'TXT')
    return checkBytes('data', text, TXT_BYTES_MAX) ?? checkLine('data', text, TXT_BYTES_MAX) ?? text
  if (isReverseName(zone.name))
    return invalid('type', type, 'must be TXT in a reverse zone, whose names come from allocations')
  if (type === 'A' || type === 'AAAA') {
    const address = readAddress('data', text)
    if (isFailure(address)) return address
    const family = type === 'A' ? 4 : 6
    return address.family === family
      ? formatAddress(family, address.value)
      : invalid('data', text, `must be an IPv${family} address in an ${type} record`)
  }
  const [count, layout] = layouts[type]
  const numbers = text.trim().split(/\s+/)
  const last = numbers.pop() ?? ''
  // A lone dot says that there is no such service (RFC 2782, RFC 7505).
  const target = last === '.' && type !== 'CNAME' ? last : targetOf(zone, last)
  const areValid = numbers.every(word => /^\d+$/.test(word) && Number(word) <= UINT16_MAX)
  return target !== null && areValid && numbers.length === count
    ? [...numbers.map(Number), target].join(' ')
    : invalid('data', text, `must be ${layout}`)
}

/** Like a host name, a target without a dot lies in the zone. An address in its place is a common mistake. */
function targetOf(zone: Zone, text: string): string | null {
  if (text === '@') return zone.name
  if (/^(\d+\.){3}\d+\.?$/.test(text)) return null
  return dnsNameOf(text.includes('.') ? text : `${text}.${zone.name}`)
}

function checkFits({ rows }: CommandContext, zone: Zone, terms: Terms): Refused | null {
  const { name, nameKey, type, data } = terms
  for (const other of rows.names.recordsNamed(nameKey)) {
    if (other.type === type && other.data === data)
      return refuse({ code: 'record-exists', name, value: `${type} ${data}` })
    if (other.type === 'CNAME' || type === 'CNAME') return refuse({ code: 'cname-conflict', name })
  }
  return rows.names.recordCount(zone.id) < RECORDS_OF_ZONE_MAX
    ? null
    : refuse({ code: 'too-many-records', name: zone.name, max: RECORDS_OF_ZONE_MAX })
}
