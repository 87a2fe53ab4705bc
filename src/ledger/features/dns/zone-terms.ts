// Reads what a command sets in a zone, and writes it the one way in which it is stored.

import { isFailure } from '../../../lib/index.js'
import { checkBytes, readAddress } from '../../core/checks.js'
import type { Command } from '../../core/commands.js'
import { invalid, type Refused, refuse } from '../../core/decision.js'
import { TTL_MAX } from '../../core/dns/name-fields.js'
import { dnsNameOf, isReverseName } from '../../core/dns/names.js'
import { sealedLength } from '../../core/sealed.js'
import { RECORD_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr, parseCidr } from '../../space/address/cidr-text.js'
import { formatSecondary, type NameRows, type Secondary, type Zone } from './entities.js'
import { storedCidr } from './zone-indexes.js'
import type { ZoneView } from './zone-table.js'

type ZoneChanges = Command<'zone.update'>['set']
/** The part of a command's context that the preview of an import can give too. */
export type ZoneContext = {
  readonly state: { readonly zones: ZoneView }
  readonly rows: { readonly names: Pick<NameRows, 'recordsNamed' | 'recordsBelow'> }
  /** The newest, if absent. */
  readonly version?: number
  readonly vrfs: { named(name: string): { readonly id: number } | null }
}

export const NAME_RULE =
  'must be a DNS name: labels of 1 to 63 letters, digits, - and _, and at most 253 characters in all'
const UINT16_MAX = 65_535
export const ZONE_LIST_LIMITS = { networks: 100, ns: 8, secondaries: 16 }
/** A week, before `RECORD_VERSION`. */
const FIRST_TTL_MAX = 604_800
/** As base64 text. */
export const TSIG_SECRET_BYTES_MAX = 1024

export function changedZone(context: ZoneContext, old: Zone, set: ZoneChanges): Zone | Refused {
  const { vrf, ttl = old.ttl, contact: mailbox = old.contact } = set
  const vrfId = vrf === undefined ? old.vrfId : context.vrfs.named(vrf)?.id
  if (vrfId === undefined) return refuse({ code: 'vrf-not-found', vrf: vrf ?? '' })
  const { nsTtl: oldNsTtl, ...kept } = old
  const { nsTtl = oldNsTtl } = set
  const ttlMax = (context.version ?? RECORD_VERSION) < RECORD_VERSION ? FIRST_TTL_MAX : TTL_MAX
  const badTtl = checkTtl('ttl', ttl, ttlMax) ?? checkTtl('ns_ttl', nsTtl)
  if (badTtl !== null) return badTtl
  const contact = dnsNameOf(mailbox.replace(/^([^.@]+)@/, '$1.'))
  if (contact === null)
    return invalid(
      'contact',
      mailbox,
      'must be a DNS name, or a mail address with only letters, digits, - and _ before the @',
    )
  const networks = readList('networks', set.networks ?? old.networks, readNetwork)
  if (isFailure(networks)) return networks
  const ns = readList(
    'ns',
    set.ns ?? old.ns,
    text => dnsNameOf(text) ?? invalid('ns', text, NAME_RULE),
  )
  if (isFailure(ns)) return ns
  if (ns.length === 0) return invalid('ns', '', 'must name at least one server')
  const addresses = set.secondaries ?? old.secondaries.map(formatSecondary)
  const secondaries = readList('secondaries', addresses, readSecondary)
  if (isFailure(secondaries)) return secondaries
  const tsig = readTsig(old, set)
  if (isFailure(tsig)) return tsig
  const tsigKey = tsig?.name ?? null
  const terms = { vrfId, networks, ttl, ns, contact, secondaries, tsigKey, tsig }
  const zone = { ...kept, ...terms, ...(nsTtl != null && { nsTtl }) }
  return checkNetworks(context, zone) ?? zone
}

export function checkTtl(
  field: string,
  ttl: number | null | undefined,
  max = TTL_MAX,
): Refused | null {
  return ttl == null || (Number.isInteger(ttl) && ttl >= 0 && ttl <= max)
    ? null
    : invalid(field, ttl, `must be a whole number of seconds from 0 to ${max}`)
}

/** Drops repetitions. */
function readList<Value>(
  field: keyof typeof ZONE_LIST_LIMITS,
  texts: readonly string[],
  read: (text: string) => Value | Refused,
): readonly Value[] | Refused {
  const max = ZONE_LIST_LIMITS[field]
  if (texts.length > max) return invalid(field, texts.length, `must have at most ${max} entries`)
  const values = new Map<string, Value>()
  for (const text of texts) {
    const value = read(text)
    if (isFailure(value)) return value as Refused
    values.set(JSON.stringify(value), value as Value)
  }
  return [...values.values()]
}

function readNetwork(text: string): string | Refused {
  const cidr = parseCidr(text)
  return isFailure(cidr) ? invalid('networks', text, cidr.reason) : formatCidr(cidr)
}

/** Splits `10.0.0.5:53` or `[fd00::5]:53`, in which the port is optional. Neither part is validated. */
export function splitSecondary(text: string): { readonly host: string; readonly digits: string } {
  const [, host = text, digits = '53'] =
    /^\[(.*)\](?::(\d+))?$/.exec(text) ?? /^([^:]*):(\d+)$/.exec(text) ?? []
  return { host, digits }
}

function readSecondary(text: string): Secondary | Refused {
  const { host, digits } = splitSecondary(text)
  const address = readAddress('secondaries', host)
  if (isFailure(address)) return address
  const port = Number(digits)
  return port >= 1 && port <= UINT16_MAX
    ? { address: formatAddress(address.family, address.value), port }
    : invalid('secondaries', text, `must have a port from 1 to ${UINT16_MAX}`)
}

function readTsig(old: Zone, { tsigKey, tsigSecret: secret }: ZoneChanges): Zone['tsig'] | Refused {
  if (tsigKey == null && secret === undefined) return tsigKey === null ? null : old.tsig
  if (!tsigKey || !secret) return invalid('tsig', tsigKey ?? '', 'needs both a name and a secret')
  const name = dnsNameOf(tsigKey)
  if (name === null) return invalid('tsig', tsigKey, NAME_RULE)
  return checkBytes('tsig', secret, sealedLength(TSIG_SECRET_BYTES_MAX)) ?? { name, secret }
}

function checkNetworks({ state }: ZoneContext, zone: Zone): Refused | null {
  if (isReverseName(zone.name) && zone.networks.length > 0)
    return invalid(
      'networks',
      zone.networks[0],
      'are not for a reverse zone, whose name says which addresses it has',
    )
  const [rival] = zone.networks
    .map(storedCidr)
    .flatMap(cidr =>
      state.zones
        .networksAround({ vrfId: zone.vrfId, ...cidr })
        .filter(({ id, prefixLength }) => id !== zone.id && prefixLength === cidr.prefixLength),
    )
    .sort((a, b) => a.id - b.id)
  if (rival === undefined) return null
  const { name, networks } = state.zones.byName(rival.name) as Zone
  const cidr = networks.find(text => zone.networks.includes(text)) as string
  return refuse({ code: 'zone-network-taken', name, cidr })
}
