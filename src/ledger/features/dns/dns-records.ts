// Adds, edits and deletes the records of a zone that are entered by hand.

import { isFailure } from '../../../lib/index.js'
import { checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { warnOfHostsAt } from '../../core/dns/answer-warnings.js'
import { displaceClientsAt } from '../../core/dns/lease-names.js'
import { noteLostRecord } from '../../core/dns/lost-names.js'
import { drawsTraffic } from '../../core/dns/name-obstacles.js'
import { warnOfHostsBelow } from '../../core/dns/overruled-names.js'
import { advanceSerial, restartGlue, restartSerials } from '../../core/dns/zone-serials.js'
import { RECORD_DIFFERENCE_VERSION } from '../../declarations/command-versions.js'
import { CHANGES_PER_REVISION } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { recordText, stringsOfTexts, textsOfStrings, withFinalDot } from './data/record-data.js'
import { DnsRecord, RECORDS_OF_ZONE_MAX, type RecordBrief, type Zone } from './entities.js'
import { RecordSets } from './record-sets.js'
import { type RecordTerms, readRecord, withTtl } from './record-terms.js'
import { seenZone } from './zones.js'

/** A new TTL goes to this many other records at most. */
const SET_MAX = 500

/** The other records of one name and type. They have one TTL, so a `sample` tells it. */
type RecordSet = { readonly sample: RecordBrief | null; readonly size: number; all(): DnsRecord[] }

/** @param former what a deleted record had, to bring it back */
export function createRecord(
  context: CommandContext,
  command: Command<'record.create'>,
  former?: Pick<DnsRecord, 'id' | 'createdMs' | 'revision'>,
): Decision {
  const { rows, state, timeMs: createdMs, revision, version } = context
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const terms = readRecord(state.zones, zone, command, version)
  if (isFailure(terms)) return terms
  const set = readSet(context, terms, 0)
  if (isFailure(set)) return set
  if (!RecordSets.of(context).hasRoomIn(zone.id, RECORDS_OF_ZONE_MAX))
    return refuse({ code: 'too-many-records', name: zone.name, max: RECORDS_OF_ZONE_MAX })
  const ttl = terms.ttl ?? set.sample?.ttl
  const refused = checkSetSize(context, set, ttl)
  if (refused !== null) return refused
  const { id, ...times } = former ?? { id: rows.nextId('record'), createdMs, revision }
  const record = { id, zoneId: zone.id, ...withTtl(terms, ttl), ...times }
  return store(context, zone, null, record, set)
}

export function updateRecord(context: CommandContext, command: Command<'record.update'>): Decision {
  const found = seenRecord(context, command)
  if (isFailure(found)) return found
  const [zone, old] = found
  const terms =
    checkRevision(command.ifRevision, old.revision) ??
    readRecord(context.state.zones, zone, editedRecord(old, command.set), context.version, old)
  if (isFailure(terms)) return terms
  const set = readSet(context, terms, old.id)
  if (isFailure(set)) return set
  const ttl = command.set.ttl === undefined ? (set.sample ?? old).ttl : terms.ttl
  if (isSame(old, terms) && ttl === old.ttl) return answer({ type: 'record', record: old })
  const { id, zoneId, createdMs } = old
  const record = { id, zoneId, ...withTtl(terms, ttl), createdMs, revision: context.revision }
  return checkSetSize(context, set, ttl) ?? store(context, zone, old, record, set)
}

export function deleteRecord(context: CommandContext, command: Command<'record.delete'>): Decision {
  const found = seenRecord(context, command)
  if (isFailure(found)) return found
  const [zone, record] = found
  RecordSets.of(context).delete(record)
  noteLostRecord(context, record)
  noteChange(context, zone, record)
  context.record('record.deleted', 'record', record.id, imageOf(DnsRecord, record), null)
  return done()
}

function seenRecord(
  context: CommandContext,
  { zone: name, id }: { readonly zone: string; readonly id: number },
): [Zone, DnsRecord] | Refused {
  const zone = seenZone(context, name)
  if (isFailure(zone)) return zone
  const record = context.rows.dnsRecords.byKey(id)
  return record?.zoneId === zone.id
    ? [zone, record]
    : refuse({ code: 'record-not-found', name: zone.name, id })
}

/** What a client sends back as it has read it stays as it is, although the API shows no final dot, and only UTF-8. */
export function editedRecord(
  old: DnsRecord,
  { ttl, ...set }: Command<'record.update'>['set'],
): Parameters<typeof readRecord>[2] {
  const { name = `${old.name}.`, recordType = old.type, data = old.data } = set
  const shown = old.strings && stringsOfTexts(textsOfStrings(old.strings))
  const keepsStrings = set.strings === undefined ? set.data === undefined : set.strings === shown
  const strings = keepsStrings ? old.strings : set.strings
  return {
    ...{ name, recordType, data: data === old.data ? withFinalDot(old.type, data) : data },
    ...(strings !== undefined && { strings }),
    ...(ttl != null && { ttl }),
  }
}

const isSame = (a: RecordTerms, b: RecordTerms): boolean =>
  a.name === b.name && recordText(a) === recordText(b)

/** The other records of that name and type, unless one of any type is in the way. */
function readSet(context: CommandContext, terms: RecordTerms, id: number): RecordSet | Refused {
  const { name, nameKey, type, data } = terms
  const named = RecordSets.of(context).named(nameKey)
  const same = named.same(terms)
  if (same !== null && same.id !== id)
    return refuse({ code: 'record-exists', name, value: `${type} ${data}` })
  // A CNAME is alone under its name, so any one record tells.
  const other = named.other(id)
  if (other !== null && (other.type === 'CNAME' || type === 'CNAME'))
    return refuse({ code: 'cname-conflict', name })
  return {
    sample: named.other(id, type),
    size: named.otherCount(id, type),
    all: () => named.others(id, type).flatMap(one => context.rows.dnsRecords.byKey(one.id) ?? []),
  }
}

function changesTtl({ sample }: RecordSet, ttl: number | undefined): boolean {
  return sample !== null && sample.ttl !== ttl
}

function checkSetSize(
  { changesMade }: CommandContext,
  set: RecordSet,
  ttl: number | undefined,
): Refused | null {
  if (!changesTtl(set, ttl)) return null
  return set.size > SET_MAX || changesMade + set.size > CHANGES_PER_REVISION / 2
    ? invalid('ttl', ttl, `would change ${set.size} other records of the name, which is too many`)
    : null
}

function store(
  context: CommandContext,
  zone: Zone,
  old: DnsRecord | null,
  record: DnsRecord,
  set: RecordSet,
): Decision {
  // RFC 2181, section 5.2.
  const followers = changesTtl(set, record.ttl) ? set.all() : []
  save(context, old, record)
  for (const other of followers) save(context, other, withTtl(other, record.ttl))
  if (old !== null) {
    noteLostRecord(context, old)
    noteChange(context, zone, old)
  }
  noteChange(context, zone, record)
  if (drawsTraffic(record.type) && (old === null || !isSame(old, record))) {
    warnOfHostsAt(context, record)
    displaceClientsAt(context, record.name)
    if (record.type === 'NS') {
      // Whoever has the server's name gets the questions about all that is delegated.
      displaceClientsAt(context, record.data)
      warnOfHostsBelow(context, record)
    }
  }
  return answer({ type: 'record', record })
}

function save(context: CommandContext, old: DnsRecord | null, record: DnsRecord): void {
  RecordSets.of(context).save(old, record)
  const action = old === null ? 'record.created' : 'record.updated'
  const before = old && imageOf(DnsRecord, old)
  context.record(action, 'record', record.id, before, imageOf(DnsRecord, record))
}

function noteChange(context: CommandContext, { name }: Zone, record: DnsRecord): void {
  const { zones } = context.state
  zones.forgetRecords()
  const zone = zones.byName(name) as Zone
  if (context.version < RECORD_DIFFERENCE_VERSION) restartSerials(context, [zone])
  else advanceSerial(context, zone)
  restartGlue(context, record.name)
}
