// Turns one entry of our own export into the item that it asks for.

import { type EntryField, hostDetailNames } from '../../export/index.js'
import {
  addressBits,
  aggregateText,
  checkHolder,
  definedEntities,
  fieldTypes,
  HOLDERS_MAX,
  isLeaseHolder,
  isOldVlanLink,
  parseAggregate,
  regionStatuses,
  strategies,
} from '../../ledger/index.js'
import { IMPORTED_TAG, type Writable } from '../../lib/index.js'
import { addressFrom } from '../address-from.js'
import { excerptOf, isHostname } from '../cells/field-limits.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { AddressItem, Held, Item, OwnRow } from '../rows.js'
import { dhcpHostIn } from './ipam-export-hosts.js'
import {
  addressIn,
  choiceIn,
  cidrIn,
  expiryIn,
  type FieldGetter,
  fieldsIn,
  flagIn,
  InvalidValue,
  kindIn,
  listIn,
  macIn,
  numberIn,
  tagListIn,
  throwInvalid,
  throwQuoting,
} from './ipam-export-values.js'

/** @throws InvalidValue */
export function itemOf(entry: string, get: FieldGetter): Item {
  const [vrf, description] = [get('vrf'), get('description')]
  const common = () => ({
    vrf,
    description,
    // Leases, scopes and their settings arrive as from any other server: ready for a take-over, and not served.
    tags: tagsIn(get),
    customFields: { ...fieldsIn(get('custom_fields')), ...fieldsIn(get('dhcp_settings')) },
  })
  switch (entry) {
    case 'vrf':
      return { type: 'vrf', name: vrf ?? '', description, ...detailsIn(get) }
    case 'network': {
      const [gateway, pool, vlanId] = [get('gateway'), get('vlan_pool'), numberIn(get, 'vlan')]
      const { vlan, ...customFields } = common().customFields
      return {
        ...{ type: 'network', ...common(), cidr: cidrIn(get), location: get('location') },
        ...(isOldVlanLink(vlan, vlanId) && { customFields }),
        ...(pool !== null && { vlan: { pool, name: null } }),
        ...(flagIn(get, 'all_usable') && { allUsable: true }),
        ...aggregateIn(get),
        gateway: gateway === null ? null : addressIn(gateway),
        vlanId,
        holdHours: numberIn(get, 'hold_hours'),
        ...holdersIn(get),
      }
    }
    case 'address':
      return {
        type: 'address',
        ip: addressIn(get('address')),
        isGateway: false,
        isHost: true,
        knownOnly: false, // Import it even if it lies in no known network.
        vlanId: null,
        ...common(),
        ...allocationFieldsIn(get),
        ...(hasGuessedKey(get) ? {} : holdersIn(get, true)),
        ...natIn(get),
        ...dhcpHostIn(get),
        ...(flagIn(get, 'unpublished') && { unpublished: true }),
        ...(flagIn(get, 'ttl_capped') && { ttlCapped: true }),
        ...(flagIn(get, 'outside') && { outside: true }),
      }
    case 'named-range':
      return {
        ...{ type: 'named-range', ...common(), name: get('name') },
        ...endsIn(get),
        prefixLength: allocationFieldsIn(get).prefixLength,
        ...(flagIn(get, 'outside') && { outside: true }),
      }
    case 'range':
      return {
        type: 'range',
        ...common(),
        ...allocationFieldsIn(get),
        ...holdersIn(get),
        ...endsIn(get),
      }
    case 'block':
      return {
        type: 'block',
        ...common(),
        ...allocationFieldsIn(get),
        ...holdersIn(get),
        network: cidrIn(get),
        cidr: cidrIn(get, 'block'),
      }
    case 'region':
      return {
        ...{
          type: 'region',
          vrf,
          network: cidrIn(get),
          name: get('name') ?? '',
          owner: get('owner'),
        },
        status: choiceIn(get('status') ?? 'Active', regionStatuses.names),
      }
    case 'hold':
      return holdIn(get)
    case 'tag':
      return {
        type: 'tag',
        name: get('name') ?? '',
        color: colorIn(get),
        description,
        ...detailsIn(get),
      }
    case 'field':
      return fieldIn(get)
    case 'reservation':
      return reservationIn(get)
    case 'pool':
      if (get('kind') === 'ip') return ipPoolIn(get)
      return {
        ...{ type: 'pool', kind: kindIn(get), name: get('pool') ?? '', description },
        ...{ administrator: get('administrator'), format: numberIn(get, 'format') },
        ...{ first: numberIn(get, 'number') ?? 0, last: numberIn(get, 'last_number') ?? 0 },
        ...detailsIn(get),
      }
    case 'number':
      return {
        ...{ type: 'number', kind: kindIn(get), pool: get('pool'), value: get('number') ?? '' },
        ...{ name: get('name'), description, owner: get('owner') },
        ...holdersIn(get),
        ...detailsIn(get),
      }
    case 'zone': {
      const list = (field: string) => listIn(get(field), field)
      return {
        ...{ type: 'zone', zone: get('zone') ?? '', vrf, networks: list('networks') },
        ...{ ttl: numberIn(get, 'ttl'), ns: list('ns'), contact: get('contact') },
        ...{ secondaries: list('secondaries'), tsigKey: get('tsig_key') },
        nsTtl: numberIn(get, 'ns_ttl'),
      }
    }
    case 'record':
      return {
        ...{ type: 'record', zone: get('zone') ?? '', fullName: get('name') ?? '' },
        ...{ recordType: get('type')?.toUpperCase() ?? '', data: get('data') ?? '' },
        ttl: numberIn(get, 'ttl'),
        ...(get('strings') !== null && { strings: get('strings') ?? '' }),
      }
    default:
      throw new InvalidValue(uncoded(`'${excerptOf(entry)}' is not a known kind of entry`))
  }
}

/** Earlier releases exported the id of the inside address, which would name another host here. */
export function hasNatId(get: FieldGetter): boolean {
  const text = get('custom_fields')
  return text?.includes('nat_inside') === true && typeof fieldsIn(text).nat_inside === 'number'
}

function natIn(get: FieldGetter): Partial<Pick<AddressItem, 'natInside' | 'customFields'>> {
  const [, ip, vrf = get('vrf')] = /^([^@]*)(?:@(.+))?$/s.exec(get('nat_inside') ?? '') ?? []
  const nat =
    get('nat_inside') === null ? {} : { natInside: { vrf, ip: addressIn(ip ?? get('nat_inside')) } }
  if (!hasNatId(get)) return nat
  const { nat_inside: _, ...customFields } = fieldsIn(get('custom_fields'))
  return { ...nat, customFields }
}

function endsIn(get: FieldGetter): { readonly first: string; readonly last: string } {
  const [first, last] = [addressIn(get('address')), addressIn(get('last_address'))]
  const [from, to] = [addressFrom(first), addressFrom(last)]
  if (from.family === to.family && from.value <= to.value) return { first, last }
  throw new InvalidValue(uncoded(`${last} does not come after ${first}`))
}

function aggregateIn(get: FieldGetter): { readonly aggregate?: string } {
  const text = get('aggregate')
  if (text === null) return {}
  const fields = parseAggregate(text)
  if (fields !== null) return { aggregate: aggregateText(fields) }
  throw new InvalidValue(
    uncoded('aggregate must be a JSON object with description, tags and custom_fields'),
  )
}

function hostDetailsIn(get: FieldGetter): Pick<AddressItem, 'hostDetails'> {
  if (get('host_details') === null) return {}
  const keys = Object.keys(hostDetailNames)
  const details = Object.entries(fieldsIn(get('host_details')))
    .filter(([, value]) => value !== '')
    .map(([key, value]) => [choiceIn(key, keys), String(value)])
  return { hostDetails: Object.fromEntries(details) }
}

function holdIn(get: FieldGetter): Item {
  if (get('expires_at') === null) throw new InvalidValue(uncoded('a hold needs expires_at'))
  if (get('block') !== null && (get('address') ?? get('last_address')) !== null)
    throw new InvalidValue(uncoded('a hold has either a block or addresses'))
  const shape = get('block') !== null ? 'block' : get('last_address') !== null ? 'range' : 'address'
  if (shape !== 'address' && flagIn(get, 'outside'))
    throw new InvalidValue(uncoded('only a single address can be on hold outside every network'))
  return { ...(itemOf(shape, get) as AddressItem), isHold: true }
}

function colorIn(get: FieldGetter): string | null {
  const text = get('color')?.toLowerCase() ?? null
  return text === null || /^#[\da-f]{6}$/.test(text)
    ? text
    : throwInvalid(text, 'a colour like #ff0000')
}

function fieldIn(get: FieldGetter): Item {
  const options = listIn(get('options'), 'options')
  return {
    type: 'field',
    entityType: choiceIn(get('applies_to'), definedEntities.names),
    fieldName: get('name') ?? '',
    fieldType: choiceIn(get('type') ?? 'text', fieldTypes.names),
    isRequired: flagIn(get, 'required'),
    fieldOptions: options.length === 0 ? null : options,
    ...detailsIn(get),
  }
}

function tagsIn(get: FieldGetter): readonly string[] {
  const tags = tagListIn(get)
  if (!flagIn(get, 'dhcp')) return tags
  return [...tags.filter(tag => !tag.startsWith('status=')), IMPORTED_TAG]
}

/** A lease that is still tagged knows only its MAC, from which a take-over makes its holder again. */
function hasGuessedKey(get: FieldGetter): boolean {
  return flagIn(get, 'dhcp') && tagListIn(get).includes(IMPORTED_TAG)
}

function detailsIn(get: FieldGetter) {
  const [tags, customFields] = [tagListIn(get), fieldsIn(get('custom_fields'))]
  return { title: get('title'), tags, customFields }
}

function allocationFieldsIn(get: FieldGetter) {
  const network = get('network')
  return {
    hostname: get('hostname'),
    mac: macIn(get),
    ...hostDetailsIn(get),
    owner: get('owner'),
    deviceType: get('device_type'),
    location: get('location'),
    expiresMs: expiryIn(get),
    prefixLength: network === null ? null : Number(cidrIn(get).split('/')[1]),
  }
}

function holdersIn(get: FieldGetter, isAddress = false): Held {
  const holders = [...new Set(listIn(get('holders'), 'holders'))]
  const isShared = isAddress && flagIn(get, 'shared')
  const invalid = holders.find(
    name => checkHolder(name) !== null && !(isAddress && isLeaseHolder(name)),
  )
  if (invalid !== undefined) throwQuoting('row-not-holder', invalid)
  if (holders.length > (isShared ? HOLDERS_MAX : 1))
    throw new InvalidValue(clause('row-too-many-holders', { max: HOLDERS_MAX }))
  return { ...(holders.length > 0 && { holders }), ...(isShared && { shared: true }) }
}

function reservationIn(get: FieldGetter): Item {
  const { prefixLength, expiresMs, owner: holder, hostname, mac } = allocationFieldsIn(get)
  const { tags, customFields } = detailsIn(get)
  const texts = { hostname, mac, owner: get('host_owner'), description: get('host_description') }
  const hasDetails =
    Object.values(texts).some(text => text !== null) ||
    tags.length + Object.keys(customFields).length > 0
  const common = {
    ...{ vrf: get('vrf'), description: get('description'), expiresMs, holder },
    ...(hasDetails && { details: { ...texts, tags, customFields } }),
  }
  const ip = addressIn(get('address'))
  const last = addressIn(get('last_address') ?? ip)
  if (last === ip && prefixLength !== null)
    return { type: 'reservation', ...common, ip, prefixLength }
  return { type: 'reserved-cidr', ...common, cidr: cidrBetween(ip, last) }
}

function cidrBetween(first: string, last: string): string {
  const [from, to] = [addressFrom(first), addressFrom(last)]
  const size = to.value - from.value + 1n
  const bits = size.toString(2).length - 1
  const isCidr =
    from.family === to.family && size === 1n << BigInt(bits) && from.value % size === 0n
  if (!isCidr) return throwInvalid(`${first}-${last}`, 'a CIDR; write range instead of reservation')
  return `${first}/${addressBits(from.family) - bits}`
}

function ipPoolIn(get: FieldGetter): Item {
  const strategy = choiceIn(get('strategy') ?? 'first', strategies.names, 'a strategy')
  const [vrf, name, description] = [get('vrf'), get('pool') ?? '', get('description')]
  return { type: 'ip-pool', vrf, network: cidrIn(get), name, strategy, description }
}

/** See `OwnRow.written`. @throws InvalidValue */
export function writtenOf({ type }: Item, get: FieldGetter): OwnRow['written'] {
  const written: Writable<OwnRow['written']> = {}
  for (const field of unusedFields[type] ?? []) written[field] = get(field) ?? undefined
  if (get('network') !== null) written.network = cidrIn(get)
  if (get('outside') !== null) written.outside = String(flagIn(get, 'outside'))
  if (flagIn(get, 'dhcp'))
    Object.assign(written, {
      dhcp: true,
      tags: tagListIn(get),
      holders: listIn(get('holders'), 'holders'),
    })
  // Such a name is moved into the description, which must not happen to a host that exists.
  const hostname = get('hostname')?.trim()
  if (hostname && !isHostname(hostname)) {
    const description = type.startsWith('reserv') ? 'host_description' : 'description'
    Object.assign(written, { hostname, [description]: get(description) ?? '' })
  }
  return written
}

const unusedFields: { readonly [Type in Item['type']]?: readonly EntryField[] } = {
  pool: ['vrf', 'strategy'],
  'ip-pool': ['administrator', 'format', 'number', 'last_number', 'title', 'tags', 'custom_fields'],
  record: ['vrf'],
}
