// /api/ipam/ip-addresses/: allocations of one address each. An `AddressWithMask` is an address with a prefix length (its
// "mask"), such as 10.20.0.7/24. Tenant, status and role are stored as tags; `shown…` helpers build response values.

import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  addressBits,
  type Command,
  DEFAULT_VRF_ID,
  DEFAULT_VRF_NAME,
  formatAddress,
  formatCidr,
  isDhcpLease,
  macsOf,
  type Network,
  type Refusal,
  rangeText,
} from '../../../../ledger/index.js'
import { searchableValues, tagsAfter, tagValue } from '../../../../lib/index.js'
import { hostname } from '../../../answer/schema-parts.js'
import { expectAllocation } from '../../../commands/submit.js'
import {
  type AddressWithMask,
  addressWithMaskField,
  cidrOf,
  familyField,
  isWithin,
  parseAddressWithMask,
  presentFamily,
} from '../cidr-fields.js'
import { type Context, urlOf } from '../context.js'
import { type FieldErrors, WrongFields, WrongValue } from '../errors.js'
import {
  choice,
  type Field,
  optionsOf,
  presentChoice,
  readOnlyField,
  text,
  wholeNumber,
} from '../fields.js'
import { byChoice, byStatus, familyFilter } from '../lists/field-filters.js'
import { eachValue } from '../lists/filter-values.js'
import {
  absentFilters,
  byFlag,
  byNumber,
  byPredicate,
  byText,
  type Filter,
  type FilterTable,
} from '../lists/filters.js'
import { byQ } from '../lists/q-filter.js'
import { presentVrf, vrfField, vrfFilters, vrfText } from '../networks/vrf-references.js'
import { defineKind, type InputOf } from '../object-kind.js'
import { objectRoutes } from '../object-routes.js'
import { presentReference, referenceField, referenceFilters } from '../tag-references.js'
import { candidateAddresses, inIdOrder, pageFromCounters, prefixIdFilter } from './address-pages.js'
import {
  type AllocationTarget,
  checkVrfStays,
  claimCommonValues,
  claimSortKey,
  createClaimCommand,
  maskOf,
  maskToKeep,
  updateClaimCommands,
} from './claims.js'
import { addressStatusOf, withoutSentBack } from './dhcp-leases.js'
import { displayName, isPopulated, openingOf, rangeAround, whyClosed } from './range-items.js'

const ROLE_KEY = 'ip-role'
const HOSTNAME = new RegExp(hostname.pattern ?? '')
const HOSTNAME_CHARACTERS_MAX = 255
const TYPE_CHARACTERS_MAX = 100
const NAT_OUTSIDE_SHOWN_MAX = 1000
/** NetBox lets several addresses with these roles be the same. */
const sharedRoles = ['anycast', 'vip', 'vrrp', 'hsrp', 'glbp', 'carp']

/** Lowercased as in NetBox, because clients compare the result with what they expect. */
const dnsName: Field<string> = {
  ...text(HOSTNAME_CHARACTERS_MAX),
  read: (value, context) => {
    const name = text(HOSTNAME_CHARACTERS_MAX).read(value, context).toLowerCase()
    if (HOSTNAME.test(name)) return name
    throw new WrongValue(
      `${name} is not a valid host name: use letters, digits, - and _, with dots between labels.`,
    )
  },
}

/** The inside address of a NAT mapping, given by its id. */
const natInside: Field<number | null> = {
  responseSchema: Type.Object({}, { additionalProperties: true, nullable: true }),
  requestSchema: Type.Integer({ nullable: true }),
  isRequired: false,
  read: (value, context) => {
    if (value === null) return null
    const id = Number(typeof value === 'object' ? (value as { readonly id?: unknown }).id : value)
    if (Number.isSafeInteger(id) && findAddress(id, context) !== null) return id
    throw new WrongValue(`Related object not found using id ${id}.`)
  },
}

export const addressFields = {
  family: familyField,
  address: addressWithMaskField,
  vrf: vrfField,
  tenant: referenceField('tenant'),
  status: choice(['active', 'reserved', 'deprecated', 'dhcp', 'slaac']),
  role: choice(['loopback', 'secondary', 'anycast', 'vip', 'vrrp', 'hsrp', 'glbp', 'carp']),
  assigned_object_type: {
    ...text(TYPE_CHARACTERS_MAX),
    responseSchema: Type.String({ nullable: true }),
  },
  assigned_object_id: wholeNumber({ minimum: 1 }),
  assigned_object: readOnlyField(Type.Null()),
  nat_inside: natInside,
  nat_outside: readOnlyField(Type.Array(Type.Object({}, { additionalProperties: true }))),
  dns_name: dnsName,
}
type Input = Partial<InputOf<typeof addressFields>>

export const addressFilter: Filter<Allocation> = byPredicate((wanted, context) => {
  const { family, value, prefixLength } = parseAddressWithMask(wanted)
  const hasMask = wanted.includes('/')
  return allocation =>
    allocation.first === value &&
    allocation.family === family &&
    (!hasMask || maskOf(allocation, context) === prefixLength)
}, claimSortKey)

export const parentFilter: Filter<Allocation> = byPredicate(wanted => {
  const outer = cidrOf(wanted)
  return ({ family, first }) =>
    isWithin({ family, first, prefixLength: addressBits(family) }, outer)
})

const filters: FilterTable<Allocation> = {
  ...vrfFilters,
  ...referenceFilters(['tenant']),
  q: byQ((allocation, context) => {
    const { family, first, last, description, hostname: name, details } = allocation
    const values = searchableValues(details?.customFields)
    const texts = [description, name, ...macsOf(allocation).flatMap(macSpellings), ...values]
    return { family, first, last, label: addressWithMask(allocation, context), texts }
  }),
  address: addressFilter,
  parent: parentFilter,
  prefix_id: prefixIdFilter,
  family: familyFilter,
  mask_length: byNumber(maskOf),
  dns_name: {
    ...byText(({ hostname: name }) => name?.toLowerCase() ?? ''),
    parse: eachValue(name => name.toLowerCase()),
  },
  status: byStatus(addressStatusOf, addressFields.status),
  role: byChoice(
    ({ tags }) => tagValue(tags, ROLE_KEY),
    optionsOf(addressFields.role) ?? [],
    ROLE_KEY,
  ),
  nat_inside_id: byNumber((allocation, context) => insideOf(allocation, context)?.id ?? null),
  assigned: byFlag(allocation => assignedTo(allocation, /./) !== null),
  assigned_object_type: byText(({ details }) =>
    String(details?.customFields.assigned_object_type ?? ''),
  ),
  assigned_object_id: byNumber(allocation => assignedTo(allocation, /./)),
  assigned_to_interface: byFlag(allocation => assignedTo(allocation, /interface$/) !== null),
  interface_id: byNumber(allocation => assignedTo(allocation, /^dcim\.interface$/)),
  vminterface_id: byNumber(allocation => assignedTo(allocation, /^virtualization\.vminterface$/)),
  // We do not store devices or virtual machines, so no address has one.
  ...absentFilters(['device', 'virtual_machine']),
}

export const addressKind = defineKind({
  path: 'ipam/ip-addresses',
  noun: 'IP address',
  nouns: 'IP addresses',
  customFieldsOf: 'ip',
  fields: addressFields,
  brief: ['family', 'address'],
  filters,
  permissions: { create: 'allocate', remove: 'release' },
  find: findAddress,
  defaultSortKey: claimSortKey,
  // The addresses that may match a list's filters; `page` is a fast path for filters that need no scan.
  all: candidateAddresses,
  inIdOrder,
  page: pageFromCounters,
  common: (allocation, context) =>
    claimCommonValues(allocation, addressWithMask(allocation, context), context),
  show: (allocation, context) => {
    const { family, vrfId, tags, hostname: name, details } = allocation
    const { assigned_object_type: type, assigned_object_id: id } = details?.customFields ?? {}
    const inside = insideOf(allocation, context)
    return {
      family: presentFamily(family),
      address: addressWithMask(allocation, context),
      vrf: presentVrf(vrfId, context),
      tenant: presentReference('tenant', tags, context),
      status: presentChoice(addressStatusOf(allocation)),
      role: presentChoice(tagValue(tags, ROLE_KEY)),
      assigned_object_type: type ?? null,
      assigned_object_id: id ?? null,
      assigned_object: null,
      nat_inside: inside && nestedAddress(inside, context),
      nat_outside: context.reads
        .natOutside(allocation.id, NAT_OUTSIDE_SHOWN_MAX)
        .map(outside => nestedAddress(outside, context)),
      dns_name: name ?? '',
    }
  },
  create: createCommands,
  update: updateCommands,
  remove: (id, ifRevision) => ({ type: 'allocation.release', id, ifRevision }),
  fromResult: result => (result.type === 'range' ? null : expectAllocation(result)),
  refusalErrors: addressRefusalErrors,
})

/** The MAC with colons, with dashes, without separators, and in Cisco's dotted form. */
export function macSpellings(mac: string | null): readonly string[] {
  if (mac === null) return []
  const digits = mac.replaceAll(':', '')
  return [mac, mac.replaceAll(':', '-'), digits, digits.replace(/(.{4})(.{4})/, '$1.$2.')]
}

function findAddress(id: number, { reads }: Context): Allocation | null {
  const found = reads.allocation(id)
  return found?.status === 'allocated' && found.kind === 'address' ? found : null
}

/** The inside address of a NAT mapping; null also if it was deleted. */
function insideOf({ details }: Allocation, context: Context): Allocation | null {
  const id = details?.customFields.nat_inside
  return typeof id === 'number' ? findAddress(id, context) : null
}

/** The form that is nested in other addresses. Its `family` is a bare number, as go-netbox requires. */
export function nestedAddress(allocation: Allocation, context: Context): object {
  const { id, family } = allocation
  const address = addressWithMask(allocation, context)
  const url = urlOf(context, 'ipam/ip-addresses', id)
  return { id, url, display_url: url, display: address, family, address }
}

/** @throws WrongFields */
export function createAddressCommand(
  input: Input,
  place: AllocationTarget,
  context: Context,
): Command {
  return createClaimCommand(
    input,
    place,
    tagsAfter([], input, { [ROLE_KEY]: input.role }),
    storedFieldsOf(input),
    context,
  )
}

/** Opens the IP range around the address, if that is still a run. @throws WrongFields */
function createCommands(input: Input, context: Context): readonly Command[] {
  const address = input.address as AddressWithMask
  const { id: vrfId = DEFAULT_VRF_ID, name: vrf = DEFAULT_VRF_NAME } = input.vrf ?? {}
  const ip = formatAddress(address.family, address.value)
  const range = rangeAround(vrfId, address, context)
  if (range !== null) {
    const reason = isPopulated(range)
      ? `Cannot create IP address ${ip}/${address.prefixLength} inside range ${displayName(range, context)}.`
      : whyClosed(range, context)
    if (reason !== null) throw new WrongFields({ address: [reason] })
  }
  const network = context.reads.networkAt(vrfId, address)
  const place = network === null ? { vrf, address: ip, outside: true } : { ip }
  const mask = maskToKeep(address.prefixLength, network)
  const create = createAddressCommand(input, { networkId: network?.id ?? 0, place, mask }, context)
  return range === null ? [create] : [...openingOf(range), create]
}

/** @throws WrongFields */
function updateCommands(
  allocation: Allocation,
  request: Input,
  context: Context,
): readonly Command[] {
  const { tags } = allocation
  const input = withoutSentBack(allocation, request, context)
  const mask = changedMask(allocation, input, context)
  checkVrfStays(allocation, input.vrf, context)
  const newTags = tagsAfter(tags, input, { [ROLE_KEY]: input.role })
  const commands = updateClaimCommands(
    allocation,
    input,
    newTags,
    { ...storedFieldsOf(input), mask_length: mask },
    context,
  )
  // Another status makes a DHCP lease static, as a new expiry does.
  const isMadeStatic = isDhcpLease(allocation) && input.status !== undefined
  if (!isMadeStatic || commands.some(({ type }) => type === 'allocation.renew')) return commands
  return [
    ...commands,
    { type: 'allocation.renew', id: allocation.id, ifRevision: null, ttlMs: null },
  ]
}

/** @returns the mask to store, or undefined to leave it unchanged @throws WrongFields */
function changedMask(
  { networkId, family, first }: Allocation,
  { address }: Input,
  { reads }: Context,
): number | null | undefined {
  if (address === undefined) return undefined
  if (address.family === family && address.value === first)
    return maskToKeep(address.prefixLength, reads.network(networkId))
  throw new WrongFields({
    address: ['Unlike in NetBox, only its mask can change: delete this one and create another.'],
  })
}

/** NetBox's built-in fields that are stored as custom fields. */
function storedFieldsOf({ comments, assigned_object_type, assigned_object_id, nat_inside }: Input) {
  return { comments, assigned_object_type, assigned_object_id, nat_inside }
}

/** The assigned object's id, if its type matches. */
function assignedTo({ details }: Allocation, type: RegExp): number | null {
  const { assigned_object_type: assignedType, assigned_object_id: id } = details?.customFields ?? {}
  return typeof id === 'number' && type.test(String(assignedType)) ? id : null
}

function addressWithMask(allocation: Allocation, context: Context): string {
  const { family, first } = allocation
  return `${formatAddress(family, first)}/${maskOf(allocation, context)}`
}

function addressRefusalErrors(refusal: Refusal, context: Context): FieldErrors | null {
  if (refusal.code === 'address-taken') return { address: whyTaken(refusal, context) }
  if (refusal.code !== 'address-not-usable') return null
  const { ip, reason } = refusal
  return {
    address: [`${ip} cannot be used: ${reason}. Unlike in NetBox, its prefix needs is_pool.`],
  }
}

function whyTaken(
  { ip, holder }: Extract<Refusal, { code: 'address-taken' }>,
  context: Context,
): readonly string[] {
  const unlike = (fact: string) => [`${ip} ${fact}. Unlike in NetBox, it is not free.`]
  if (holder.kind === 'gateway')
    return unlike(`is the gateway of ${formatCidr(context.reads.network(holder.id) as Network)}`)
  if (holder.kind === 'reservation')
    return unlike(`is reserved by ${holder.hostname ?? 'somebody'}`)
  if (holder.kind === 'hold') return unlike(`was released and is on hold until ${holder.until}`)
  const found = context.reads.allocation(holder.id)
  // The holder was an earlier item of the same list, and was rolled back with it.
  if (found === null) return [`Duplicate IP address found: ${ip}`]
  if (found.kind !== 'address')
    return unlike(`lies in the allocated ${found.kind} ${rangeText(found)}`)
  const [where, text] = [vrfText(found.vrfId, context), addressWithMask(found, context)]
  const duplicate = `Duplicate IP address found in ${where}: ${text}`
  if (!sharedRoles.includes(tagValue(found.tags, ROLE_KEY) ?? '')) return [duplicate]
  return [duplicate, 'Unlike in NetBox, an address exists only once, whatever its role.']
}

export const addressRoutes = () =>
  objectRoutes(addressKind, {
    address: '10.20.0.7/24',
    dns_name: 'db-1.example.com',
  })
