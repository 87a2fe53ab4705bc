// Creates, edits and deletes DNS zones. Each may take names from other zones or leave them some, whose serials then restart.

import { because, isFailure, omitUndefined } from '../../../lib/index.js'
import { sees } from '../../core/access/touch.js'
import { checkRevision } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import {
  cidrOfReverseName,
  isClasslessName,
  isReverseName,
  keyOfName,
  zoneNameOf,
} from '../../core/dns/names.js'
import { restartSerials, saveZone } from '../../core/dns/zone-serials.js'
import { changesNothing } from '../../core/no-change.js'
import { MANY_ZONES_VERSION, RECORD_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { zonesAffectedBy } from './affected-zones.js'
import { checkArrivingNames, withholdNames } from './arriving-names.js'
import { Zone, zonesMaxOf } from './entities.js'
import { warnOfLeavingNames } from './leaving-names.js'
import { SERIAL_MAX, serialOffsetOf } from './serial-arithmetic.js'
import { changedZone, NAME_RULE, type ZoneContext } from './zone-terms.js'

const DEFAULT_TTL = 60

export function createZone(context: CommandContext, command: Command<'zone.create'>): Decision {
  const name = readNewZoneName(context, command.name)
  if (isFailure(name)) return name
  const max = zonesMaxOf(context.version)
  if (context.state.zones.size >= max) return refuse({ code: 'too-many-zones', max })
  const zone = withChanges(context, freshZone(context, name), command.set)
  return isFailure(zone) ? zone : storeWithNames(context, null, zone)
}

export function freshZone({ state, timeMs, revision }: CommandContext, name: string): Zone {
  const serialOffset = state.cluster?.serialOffset
  return { ...newZone(name, timeMs, revision), ...omitUndefined({ serialOffset }) }
}

/** With the defaults, and no id yet. */
export function newZone(name: string, timeMs: number, revision: number): Zone {
  return {
    ...{ id: 0, name, vrfId: DEFAULT_VRF_ID, networks: [], ttl: DEFAULT_TTL, ns: ['localhost'] },
    ...{
      contact: `hostmaster.${name.replaceAll('/', '-')}`,
      secondaries: [],
      tsigKey: null,
      tsig: null,
    },
    ...{ changed: revision, floor: revision, createdMs: timeMs, updatedMs: timeMs, revision },
  }
}

export function updateZone(context: CommandContext, command: Command<'zone.update'>): Decision {
  const old = seenZone(context, command.name)
  if (isFailure(old)) return old
  const zone =
    checkRevision(command.ifRevision, old.revision) ?? withChanges(context, old, command.set)
  if (isFailure(zone)) return zone
  return changesNothing(context, old, zone) ? answerWith(old) : storeWithNames(context, old, zone)
}

function storeWithNames(context: CommandContext, old: Zone | null, zone: Zone): Decision {
  const withheldIds = checkArrivingNames(context, [{ before: old, after: zone }])
  if (isFailure(withheldIds)) return withheldIds
  if (old !== null) warnOfLeavingNames(context, old, zone)
  withholdNames(context, withheldIds)
  return answerWith(storeZone(context, old, zone))
}

function withChanges(
  context: CommandContext,
  old: Zone,
  set: Command<'zone.update'>['set'],
): Zone | Refused {
  const { serial } = set
  const zone = changedZone(context, old, set)
  if (isFailure(zone) || serial === undefined) return zone
  if (!Number.isInteger(serial) || serial < 0 || serial > SERIAL_MAX)
    return invalid('serial', serial, because('whole-number-between', { min: 0, max: SERIAL_MAX }))
  const { revision } = context
  return { ...zone, changed: revision, serialOffset: serialOffsetOf(serial, revision) }
}

export function deleteZone(context: CommandContext, command: Command<'zone.delete'>): Decision {
  const { rows, state } = context
  const old = seenZone(context, command.name)
  if (isFailure(old)) return old
  const refused = checkRevision(command.ifRevision, old.revision)
  if (refused !== null) return refused
  if (rows.names.recordCount(old.id) > 0)
    return refuse({ code: 'zone-has-records', name: old.name })
  if (state.zones.keys().some(({ zoneId }) => zoneId === old.id))
    return refuse({ code: 'zone-has-keys', name: old.name })
  const withheldIds = checkArrivingNames(context, [{ before: old, after: null }])
  if (isFailure(withheldIds)) return withheldIds
  withholdNames(context, withheldIds)
  context.identities.access.deleteGrantsOn('zone', old.id)
  rows.zones.delete(old.id)
  state.zones.delete(old)
  restartOtherSerials(context, old, null)
  context.record('zone.deleted', 'zone', old.id, imageOf(Zone, old), null)
  return done()
}

/** What is missing and what is hidden get the same refusal. */
export function seenZone(context: CommandContext, name: string): Zone | Refused {
  const zone = context.state.zones.byName(zoneNameOf(name) ?? '')
  if (zone !== null && sees(context, { zoneId: zone.id })) return zone
  return refuse({ code: 'zone-not-found', name })
}

export function readNewZoneName(context: ZoneContext, text: string): string | Refused {
  const { rows, state, version = RECORD_VERSION } = context
  const isOld = version < RECORD_VERSION
  const name = zoneNameOf(text)
  if (name === null || (isOld && name.includes('/'))) {
    const cidrRule = 'must be a CIDR whose length is a multiple of 8, or of 4 for IPv6'
    return invalid('name', text, text.includes('/') ? cidrRule : NAME_RULE)
  }
  if (isReverseName(name) && cidrOfReverseName(name) === null && (isOld || !isClasslessName(name)))
    return invalid(
      'name',
      text,
      'must be the reverse name of a network, such as 2.0.10.in-addr.arpa',
    )
  const parent = state.zones.longestFor(name)
  if (parent === null) return name
  if (parent.name === name) return refuse({ code: 'zone-exists', name })
  const key = keyOfName(name)
  for (const records of [rows.names.recordsNamed(key), rows.names.recordsBelow(key)])
    for (const record of records)
      if (record.zoneId === parent.id)
        return invalid(
          'name',
          text,
          `would hide the record ${record.name} of the zone ${parent.name}; delete that first`,
        )
  return name
}

/** Saves a new or changed zone, and records it. */
export function storeZone(context: CommandContext, old: Zone | null, fields: Zone): Zone {
  const { timeMs: updatedMs, revision } = context
  const id = old?.id ?? context.rows.nextId('zone')
  const zone = { ...fields, id, changed: revision, floor: revision, updatedMs, revision }
  saveZone(context, zone)
  restartOtherSerials(context, zone, old)
  const action = old === null ? 'zone.created' : 'zone.updated'
  context.record(action, 'zone', zone.id, old && imageOf(Zone, old), imageOf(Zone, zone))
  return zone
}

function restartOtherSerials(context: CommandContext, zone: Zone, old: Zone | null): void {
  const restartsAll = context.version < MANY_ZONES_VERSION
  restartSerials(
    context,
    restartsAll ? context.state.zones.all() : zonesAffectedBy(context, zone, old),
  )
}

function answerWith({ tsig: _, ...zone }: Zone): Decision {
  return answer({ type: 'zone', zone })
}
