// Creates, shares and deletes the keys for updates, and says whether one may still be used.
import { because, isFailure } from '../../../../lib/index.js'
import type { IdentityView } from '../../../core/access/identities.js'
import { type Loss, lossOf } from '../../../core/access/lost-access.js'
import { isSignedInAdmin } from '../../../core/access/token-limits.js'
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
import { dnsNameOf } from '../../../core/dns/names.js'
import { sealedLength } from '../../../core/sealed.js'
import { imageOf } from '../../../declarations/record.js'
import { recordTypeOf } from '../../../declarations/record-types.js'
import type { Zone } from '../entities.js'
import { whyNotTaken } from '../record-terms.js'
import { NAME_RULE, TSIG_SECRET_BYTES_MAX } from '../zone-terms.js'
import { seenZone } from '../zones.js'
import { ANY_TYPE, KEY_LIST_MAX, ZONE_KEYS_MAX, ZoneKey } from './entities.js'
import { readNamePattern } from './name-patterns.js'

type KeyTerms = Pick<ZoneKey, 'name' | 'zoneId' | 'names' | 'types' | 'mayTransfer'>

export function createZoneKey(
  context: CommandContext,
  command: Command<'zone-key.create'>,
): Decision {
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const terms = readTerms(zone, command)
  if (isFailure(terms)) return terms
  const { name, mayTransfer } = terms
  const { secret } = command
  const tooLong = checkBytes('secret', secret, sealedLength(TSIG_SECRET_BYTES_MAX))
  if (tooLong !== null) return tooLong
  if (mayTransfer && context.rights?.permits('read') === false)
    return invalid(
      'transfer',
      true,
      'needs the right to read the whole plan, as a transfer has every host',
    )
  if (context.state.zones.keysNamed(name).length > 0)
    return refuse({ code: 'zone-key-exists', name })
  return addRow(context, zone, terms, { secret, userId: ownerIdOf(context, zone) })
}

/** The new row copies the secret and the owner, so adding a zone can change neither. */
export function shareZoneKey(
  context: CommandContext,
  command: Command<'zone-key.share'>,
): Decision {
  const { identities, principal, timeMs } = context
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const terms = readTerms(zone, command)
  if (isFailure(terms)) return terms
  const { name, zoneId, mayTransfer } = terms
  const { matchedId } = command
  const keys = context.state.zones.keysNamed(name)
  const source = keys.find(({ id }) => matchedId === null || id === matchedId)
  const isOpen = principal === null || principal.permission === 'open'
  const mayShare = (key: ZoneKey): boolean =>
    isOwner(context, key) ||
    isSignedInAdmin(identities, principal) ||
    (key.userId === null && isOpen)
  // Other users get the same refusal for the right secret as for a wrong one, so they cannot test guesses here.
  if (source === undefined || !mayShare(source))
    return refuse({ code: matchedId === null ? 'zone-key-not-owned' : 'zone-key-exists', name })
  if (keys.some(key => key.zoneId === zoneId)) return refuse({ code: 'zone-key-exists', name })
  const use = mayTransfer ? 'transfer' : 'update'
  const loss = lossOfKey(identities, { userId: source.userId, zoneId }, { timeMs, isOpen }, use)
  if (loss !== null) return refuse({ code: 'zone-key-owner-lacks-right', name })
  return addRow(context, zone, terms, source)
}

export function deleteZoneKey(
  context: CommandContext,
  command: Command<'zone-key.delete'>,
): Decision {
  const key = seenKey(context, command)
  if (isFailure(key)) return key
  deleteRow(context, key)
  return done()
}

/**
 * The owner also revokes the key in zones that they no longer manage, because a later grant would otherwise revive a
 * leaked secret. Other members are refused whatever zones the key has, which reveals no hidden zone.
 */
function keyToRevoke(
  context: CommandContext,
  command: Command<'zone-key.revoke'>,
): ZoneKey | Refused {
  const { rights } = context
  const key = seenKey(context, command)
  if (isFailure(key)) return key
  const mayRevoke = rights === null || (rights.narrowing === null && isOwner(context, key))
  return mayRevoke ? key : refuse({ code: 'zone-key-not-owned', name: key.name })
}

export function revokeZoneKey(
  context: CommandContext,
  command: Command<'zone-key.revoke'>,
): Decision {
  const key = keyToRevoke(context, command)
  if (isFailure(key)) return key
  for (const row of context.state.zones.keysNamed(key.name)) deleteRow(context, row)
  return done()
}

function isOwner({ origin }: CommandContext, { userId }: ZoneKey): boolean {
  return userId !== null && userId === origin.userId
}

function readTerms(
  zone: Zone,
  command: Command<'zone-key.create' | 'zone-key.share'>,
): KeyTerms | Refused {
  const name = dnsNameOf(command.name)
  if (name === null) return invalid('name', command.name, NAME_RULE)
  const names = readList('names', command.names, text => readPattern(zone, text))
  if (isFailure(names)) return names
  const types = readList('types', command.types, text => readType(zone, text))
  if (isFailure(types)) return types
  return { name, zoneId: zone.id, names, types, mayTransfer: command.mayTransfer }
}

function addRow(
  context: CommandContext,
  zone: Zone,
  terms: KeyTerms,
  { secret, userId }: Pick<ZoneKey, 'secret' | 'userId'>,
): Decision {
  const { state, rows, timeMs: createdMs, revision } = context
  if (state.zones.keys().length >= ZONE_KEYS_MAX)
    return refuse({ code: 'too-many-zone-keys', max: ZONE_KEYS_MAX })
  const key = { id: rows.nextId('zone-key'), ...terms, userId, createdMs, revision }
  const stored = { ...key, secret }
  saveZoneKey(context, stored)
  context.record('zone-key.created', 'zone-key', key.id, null, imageOf(ZoneKey, stored))
  if (zone.ns[0] === 'localhost') context.warn({ code: 'update-server-unnamed', name: zone.name })
  return answer({ type: 'zone-key', key })
}

function seenKey(
  context: CommandContext,
  command: Command<'zone-key.delete' | 'zone-key.revoke'>,
): ZoneKey | Refused {
  const zone = seenZone(context, command.zone)
  if (isFailure(zone)) return zone
  const keys = context.state.zones.keysNamed(dnsNameOf(command.name) ?? '')
  const key = keys.find(({ zoneId }) => zoneId === zone.id)
  return key ?? refuse({ code: 'zone-key-not-found', name: command.name })
}

function deleteRow(context: CommandContext, key: ZoneKey): void {
  context.rows.zoneKeys.delete(key.id)
  context.state.zones.deleteKey(key)
  context.record('zone-key.deleted', 'zone-key', key.id, imageOf(ZoneKey, key), null)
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
