// Works one change of an update into the draft of its name (RFC 2136, section 3.4.2). As the RFC wants, a duplicate, a
// missing record and a clash with a CNAME are ignored. So is the deletion of a host's record. An addition that would
// change a host's answer is refused.
import { isFailure } from '../../../../lib/index.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Refused } from '../../../core/decision.js'
import { isClientNamed } from '../../../core/dhcp/leases.js'
import { type HostsAt, hostsBelow } from '../../../core/dns/hosts-at.js'
import { HOST_RECORD_DELETION_VERSION } from '../../../declarations/command-versions.js'
import { type RecordData, recordText } from '../data/record-data.js'
import { readRecord } from '../record-terms.js'
import { ANY_TYPE, type RecordChange, type ZoneKey } from './entities.js'
import type { NameDraft } from './name-draft.js'
import { givenData, HOST_TYPES, refuseUpdate, storedData } from './update-data.js'

type HostRecord = HostsAt['records'][number]

/** Beside a host's record, these would be answered with it or in its place. */
const RIVAL_TYPES: readonly string[] = [...HOST_TYPES, 'CNAME', 'NS']

export function allowsType({ types }: ZoneKey, type: string): boolean {
  return types.includes(ANY_TYPE) || types.includes(type)
}

export function draftChange(
  context: CommandContext,
  key: ZoneKey,
  draft: NameDraft,
  change: RecordChange,
): Refused | null {
  const { kind, recordType } = change
  if (kind === 'add') return draftAddition(context, draft, change)
  const record = kind === 'delete' ? storedData(draft.zone, change) : null
  const isOfType = (type: string) =>
    kind === 'delete-name' ? allowsType(key, type) : type === recordType
  const isMeant = (other: RecordData) =>
    kind === 'delete'
      ? record !== null && recordText(record) === recordText(other)
      : isOfType(other.type)
  // The RFC ignores the deletion of these as a whole.
  if (kind === 'delete' && draft.topRecords.some(isMeant)) return refuseUpdate('zone-top', change)
  // Adding a host's own record succeeds without storing anything, so a client must also be able to delete it again.
  const sparesHosts = context.version >= HOST_RECORD_DELETION_VERSION
  const isAffected = (host: HostRecord) => isMeant(host) && (!sparesHosts || yieldsToUpdates(host))
  const refused = HOST_TYPES.some(isOfType) ? checkHosts(draft, change, isAffected) : null
  if (refused !== null) return refused
  if (record !== null) draft.delete(record)
  if (kind === 'delete') return null
  for (const type of [...draft.sets.keys()].filter(isOfType)) draft.sets.delete(type)
  return null
}

function draftAddition(
  context: CommandContext,
  draft: NameDraft,
  change: RecordChange,
): Refused | null {
  const { zone, name, sets, topRecords } = draft
  const { recordType: type, ttl } = change
  if (type === 'SOA' || (type === 'NS' && name === zone.name))
    return refuseUpdate('zone-top', change)
  const hasOthers = topRecords.length > 0 || sets.size > Number(sets.has('CNAME'))
  if (type === 'CNAME' ? hasOthers : sets.has('CNAME')) return null
  const given = { name: `${name}.`, recordType: type, ttl, ...givenData(change) }
  const record = readRecord(context.state.zones, zone, given, context.version)
  if (isFailure(record)) return record
  if (RIVAL_TYPES.includes(type) && !draft.has(record)) {
    if (draft.answeringHosts.some(host => recordText(host) === recordText(record))) return null
    const refused =
      checkHosts(draft, change, host => type !== 'PTR' || host.type === 'PTR') ??
      (type === 'NS' ? checkNoHostBelow(context, draft, change) : null)
    if (refused !== null) return refused
  }
  if (type === 'CNAME') sets.delete(type)
  draft.add(record, ttl)
  return null
}

/** A DHCP client only borrows its name, so it yields. Its PTR does not, as that would take the name from another zone. */
function yieldsToUpdates({ type, host }: HostRecord): boolean {
  return type !== 'PTR' && isClientNamed(host)
}

function checkHosts(
  draft: NameDraft,
  change: RecordChange,
  isMet: (host: HostRecord) => boolean,
): Refused | null {
  if (!draft.hosts.isComplete) return refuseUpdate('crowded', change)
  const met = draft.answeringHosts.filter(isMet)
  if (!met.every(yieldsToUpdates)) return refuseUpdate('host-has-name', change)
  if (met.length > 0) draft.displaceClients()
  return null
}

/** A delegation would hide them. */
function checkNoHostBelow(
  context: CommandContext,
  draft: NameDraft,
  change: RecordChange,
): Refused | null {
  if (draft.sets.has('NS')) return null
  const below = hostsBelow(context, draft.zone, draft.name)
  return below === 'none'
    ? null
    : refuseUpdate(below === 'some' ? 'host-has-name' : 'crowded', change)
}
