// Makes and deletes the keys for updates, and says whether one may still be used.
import { because, isFailure } from '../../../../lib/index.js'
import type { IdentityView } from '../../../core/access/identities.js'
import { type Loss, lossOf } from '../../../core/access/standing.js'
import { checkBytes } from '../../../core/checks.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Command } from '../../../core/commands.js'
import {
  answer,
  type Decision,
  done,
  invalid,
  type Refused,
  refuse,
} from '../../../core/decision.js'
import { dnsNameOf } from '../../../core/names/names.js'
import { sealedLength } from '../../../core/sealed.js'
import { imageOf } from '../../../records/record.js'
import { recordTypeOf } from '../../../records/record-types.js'
import type { Zone } from '../entities.js'
import { whyNotTaken } from '../record-terms.js'
import { NAME_RULE, TSIG_SECRET_BYTES_MAX } from '../zone-terms.js'
import { seenZone } from '../zones.js'
import { ANY_TYPE, KEY_LIST_MAX, ZONE_KEYS_MAX, ZoneKey } from './entities.js'
import { readNamePattern } from './name-patterns.js'

export function createZoneKey(
  context: CommandContext,
  command: Command<'zone-key.create'>,
): Decision {
  const { state, rows, timeMs: createdMs, revision } = context
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const name = dnsNameOf(command.name)
  if (name === null) return invalid('name', command.name, NAME_RULE)
  const names = readList('names', command.names, text => readPattern(zone, text))
  if (isFailure(names)) return names
  const types = readList('types', command.types, text => readType(zone, text))
  if (isFailure(types)) return types
  const { mayTransfer, secret } = command
  const tooLong = checkBytes('secret', secret, sealedLength(TSIG_SECRET_BYTES_MAX))
  if (tooLong !== null) return tooLong
  if (mayTransfer && context.rights?.permits('read') === false)
    return invalid(
      'transfer',
      true,
      'needs the right to read the whole plan, as a transfer has every host',
    )
  if (state.zones.keyNamed(name) !== null) return refuse({ code: 'zone-key-exists', name })
  if (state.zones.keys().length >= ZONE_KEYS_MAX)
    return refuse({ code: 'too-many-zone-keys', max: ZONE_KEYS_MAX })
  const key = {
    id: rows.nextId('zone-key'),
    name,
    zoneId: zone.id,
    names,
    types,
    mayTransfer,
    userId: ownerIdOf(context, zone),
    createdMs,
    revision,
  }
  const stored = { ...key, secret }
  saveZoneKey(context, stored)
  context.record('zone-key.created', 'zone-key', key.id, null, imageOf(ZoneKey, stored))
  if (zone.ns[0] === 'localhost') context.warn({ code: 'update-server-unnamed', name: zone.name })
  return answer({ type: 'zone-key', key })
}

export function deleteZoneKey(
  context: CommandContext,
  command: Command<'zone-key.delete'>,
): Decision {
  const { zones } = context.state
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const key = zones.keyNamed(dnsNameOf(command.name) ?? '')
  if (key?.zoneId !== zone.id) return refuse({ code: 'zone-key-not-found', name: command.name })
  context.rows.zoneKeys.delete(key.id)
  zones.deleteKey(key)
  context.record('zone-key.deleted', 'zone-key', key.id, imageOf(ZoneKey, key), null)
  return done()
}

export function saveZoneKey({ rows, state }: CommandContext, key: ZoneKey): void {
  rows.zoneKeys.save(key)
  state.zones.putKey(key)
}

/** `isOpen`: the node needs no sign-in. */
type KeyMoment = { readonly timeMs: number; readonly isOpen: boolean }

/** Why the key may not be used now, for updates or for a transfer; null if it may. */
export function lossOfKey(
  identities: Pick<IdentityView, 'user' | 'rightsOf'>,
  { userId, zoneId }: Pick<ZoneKey, 'userId' | 'zoneId'>,
  { timeMs, isOpen }: KeyMoment,
  use: 'update' | 'transfer' = 'update',
): Loss | null {
  // Anybody could have made it, so it may do only what anybody may.
  if (userId === null) return isOpen ? null : 'right-lost'
  const loss = lossOf(identities.user(userId), { timeMs })
  if (loss !== null) return loss
  const rights = identities.rightsOf(userId, null)
  const hasRights =
    rights.allows('manage', { zoneId }) && (use === 'update' || rights.permits('read'))
  return hasRights ? null : 'right-lost'
}

/** Where no sign-in is needed, a user without the right acts as anybody may, and her key would be stopped at once. */
function ownerIdOf({ origin, identities }: CommandContext, { id: zoneId }: Zone): number | null {
  const { userId = null } = origin
  const isManager =
    userId !== null && identities.rightsOf(userId, null).allows('manage', { zoneId })
  return isManager ? userId : null
}

function readList(
  field: string,
  texts: readonly string[],
  read: (text: string) => string | Refused,
): readonly string[] | Refused {
  if (texts.length === 0) return invalid(field, '', 'must have at least one entry')
  if (texts.length > KEY_LIST_MAX)
    return invalid(field, texts.length, because('count-max', { max: KEY_LIST_MAX }))
  const values = texts.map(read)
  return values.find(isFailure) ?? [...new Set(values as string[])]
}

function readPattern(zone: Zone, text: string): string | Refused {
  const rule = `must be a name in ${zone.name}, in which one label may be *, such as _acme-challenge.*`
  return readNamePattern(text, zone.name) ?? invalid('names', text, rule)
}

function readType(zone: Zone, text: string): string | Refused {
  const type = recordTypeOf(text)
  if (type === null)
    return invalid(
      'types',
      text,
      because('record-type', { examples: 'TXT, A, ANY', example: 'TYPE65280' }),
    )
  const why = type === ANY_TYPE ? null : whyNotTaken(zone, type, false)
  return why === null ? type : invalid('types', text, why)
}
