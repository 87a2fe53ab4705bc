// /api/ipam/prefixes/: NetBox's name for networks. A network's `subnet` part holds its gateway, VLAN, location and
// custom fields. A `referenceField` is a reference to a tenant, site or role, stored as a tag; `shown…` helpers build response
// values.

import { Type } from '@sinclair/typebox'
import {
  ANY_NETWORK,
  aggregateOf,
  aggregateText,
  type Cidr,
  type Command,
  type CustomFieldChanges,
  DEFAULT_VRF_ID,
  DEFAULT_VRF_NAME,
  formatAddress,
  formatCidr,
  hasOnlyAggregate,
  isAggregate,
  type Network,
  parseCidr,
} from '../../../../ledger/index.js'
import {
  aggregateMarkerRemoval,
  isFailure,
  isMadeAsAggregate,
  networkStatuses,
  statusOf,
  tagsAfter,
} from '../../../../lib/index.js'
import { hasGroups, networksOverlapping } from '../../../../service/index.js'
import { newCustomFields } from '../../../commands/address-facts.js'
import { expectNetwork } from '../../../commands/submit.js'
import { requestedLabels } from '../addresses/address-search.js'
import { mergeBuiltInFields } from '../built-in-fields.js'
import {
  cidrField,
  cidrOf,
  cidrOrAddressOf,
  cidrSortKey,
  familyField,
  inTreeOrder,
  isWithin,
  prefixFilter,
  presentFamily,
} from '../cidr-fields.js'
import type { Context } from '../context.js'
import { WrongFields } from '../errors.js'
import { choice, flag, presentChoice, readOnlyField } from '../fields.js'
import { byStatus, familyFilter } from '../lists/field-filters.js'
import { byFlag, byNumber, byPredicate, type FilterTable } from '../lists/filters.js'
import { networkQ } from '../lists/q-filter.js'
import { type ListQuery, requestedNumbers } from '../lists/query.js'
import { defineKind, type InputOf } from '../object-kind.js'
import { objectRoutes } from '../object-routes.js'
import { byVlanGroup, groupOfVlan, presentVlan, vlanField } from '../pools/vlans.js'
import {
  presentReference,
  presentScope,
  referenceField,
  referenceFilters,
  scopeFields,
  scopeFilters,
} from '../tag-references.js'
import { impliedScope, scopeSiteAfter } from './prefix-scope.js'
import { presentVrf, requestedVrfIds, vrfField, vrfFilters } from './vrf-references.js'

export const prefixFields = {
  family: familyField,
  prefix: cidrField,
  vrf: vrfField,
  ...scopeFields,
  /** Clients for NetBox before 4.2 send this instead of the scope. */
  site: referenceField('site'),
  tenant: referenceField('tenant'),
  vlan: vlanField,
  status: choice(networkStatuses),
  role: referenceField('role'),
  is_pool: flag(),
  mark_utilized: flag(),
  children: readOnlyField(Type.Integer()),
  _depth: readOnlyField(Type.Integer()),
}
type Input = Partial<InputOf<typeof prefixFields>>

const filters: FilterTable<Network> = {
  ...vrfFilters,
  ...referenceFilters(['tenant', 'site', 'role']),
  ...scopeFilters<Network>(({ tags }) => tags),
  q: networkQ,
  prefix: prefixFilter,
  within: byPredicate(wanted => {
    const outer = cidrOf(wanted)
    return network => isWithin(network, outer) && network.prefixLength > outer.prefixLength
  }),
  within_include: byPredicate(wanted => {
    const outer = cidrOf(wanted)
    return network => isWithin(network, outer)
  }),
  contains: byPredicate(wanted => {
    const inner = cidrOrAddressOf(wanted)
    return network => isWithin(inner, network)
  }),
  family: familyFilter,
  mask_length: byNumber(({ prefixLength }) => prefixLength),
  status: byStatus(({ tags }) => statusOf(tags), prefixFields.status),
  is_pool: byFlag(isPool),
  mark_utilized: byFlag(({ subnet }) => subnet?.customFields.mark_utilized === true),
  vlan_id: byNumber((network, context) => presentVlan(network, context)?.id ?? null),
  vlan_group: byVlanGroup((network, context) => groupOfVlan(network, context)?.slug ?? null),
  vlan_group_id: byNumber((network, context) => groupOfVlan(network, context)?.id ?? null),
  depth: byNumber(({ id }, { reads }) => reads.nesting(id)?.above ?? 0),
  children: byNumber(({ id }, { reads }) => reads.nesting(id)?.below ?? 0),
  vlan_vid: byNumber(({ subnet }) => subnet?.vlanId ?? null),
}

export const prefixKind = defineKind({
  path: 'ipam/prefixes',
  noun: 'Prefix',
  nouns: 'Prefixes',
  customFieldsOf: 'subnet',
  fields: prefixFields,
  brief: ['family', 'prefix', '_depth'],
  filters,
  impliedChanges: impliedScope,
  find: (id, { reads }) => {
    const network = reads.network(id)
    return network?.isOutside ? null : asPrefix(network)
  },
  defaultSortKey: network => cidrSortKey(network.vrfId, network),
  all: async (context, listFilters) => prefixesAmong(await candidates(context, listFilters)),
  count: context => (hasGroups(context.call.access) ? prefixCount(context) : null),
  common: network => ({
    display: formatCidr(network),
    description: network.description,
    tags: network.tags,
    customFields: customFieldValuesOf(network),
    createdMs: network.createdMs,
    updatedMs: () => network.updatedMs,
  }),
  show: (network, context) => {
    const { id, tags, subnet, vrfId } = network
    const scope = presentScope(tags, context)
    const nesting = context.reads.nesting(id)
    return {
      family: presentFamily(network.family),
      prefix: formatCidr(network),
      vrf: presentVrf(vrfId, context),
      ...scope,
      site: scope.scope,
      tenant: presentReference('tenant', tags, context),
      vlan: presentVlan(network, context),
      status: presentChoice(statusOf(tags)),
      role: presentReference('role', tags, context),
      is_pool: isPool(network),
      mark_utilized: subnet?.customFields.mark_utilized === true,
      // The number of descendants, and of ancestors.
      children: nesting?.below ?? 0,
      _depth: nesting?.above ?? 0,
    }
  },
  create: createCommand,
  update: updateCommands,
  remove: (id, ifRevision) => ({ type: 'network.delete', id, ifRevision, keepsAggregate: true }),
  fromResult: expectNetwork,
  refusalErrors: refusal => {
    if (refusal.code === 'network-exists' || refusal.code === 'subnet-exists')
      return { prefix: [`Duplicate prefix found: ${refusal.cidr}`] }
    return null
  },
})

function asPrefix(network: Network | null): Network | null {
  return network !== null && hasOnlyAggregate(network) ? null : network
}

/** An array stays one, because a list expects any other iterable to be sorted. */
function prefixesAmong(networks: Iterable<Network | null>): Iterable<Network | null> {
  function* lazily(): Generator<Network | null> {
    for (const network of networks) yield asPrefix(network)
  }
  return Array.isArray(networks) ? networks.map(asPrefix) : lazily()
}

function prefixCount({ reads }: Context): number {
  const networks = reads.vrfs().reduce((sum, { id }) => sum + reads.plan.networkCount(id), 0)
  const aggregates = reads.plan.networksMatching({ ...ANY_NETWORK, tags: ['rir=*'] })
  return networks - aggregates.filter(hasOnlyAggregate).length
}

/** A network that is only an aggregate so far becomes the prefix too. @throws WrongFields */
function createCommand(input: Input, { reads }: Context): Command | readonly Command[] {
  const prefix = input.prefix as Cidr
  const { exact } = reads.surroundings(input.vrf?.id ?? DEFAULT_VRF_ID, prefix, 0)
  const old = exact?.subnet?.customFields
  if (exact === null || !isMadeAsAggregate(old) || !isAggregate(exact))
    return createPrefixCommand(input, { cidr: formatCidr(prefix) })
  const inherited = Object.keys(aggregateOf(exact).customFields).map(name => [name, null])
  // What lies in the network inherits its tenant, and keeps it unless the request names another.
  const hasContents = Boolean(reads.nesting(exact.id)?.below || reads.figures(exact.id)?.allocated)
  const empty = { description: '', tags: [], ...(!hasContents && { tenant: null }) }
  const custom_fields = { ...Object.fromEntries(inherited), ...input.custom_fields }
  return updateCommands(exact, { ...empty, ...input, custom_fields })
}

/** @param place a CIDR, or a parent and prefix length @throws WrongFields */
export function createPrefixCommand(
  input: Input,
  place: Extract<Command, { type: 'network.create' }>['place'],
): Command {
  const create = {
    type: 'network.create',
    vrf: input.vrf?.name ?? DEFAULT_VRF_NAME,
    place,
    description: input.description || null,
    tags: tagsAfter([], tagFieldsOf(input), { role: input.role }) ?? [],
    holdHours: 0,
  } as const
  const { customFields, ...builtIn } = subnetChangesOf(null, input)
  const set = { ...builtIn, customFields: newCustomFields(customFields) }
  const { allUsable = false, vlanClaimId, ...facts } = set
  const subnet = { gateway: null, vlanId: null, location: null, ...facts }
  const scopeSite = scopeSiteAfter(null, input)
  const optional = { ...(vlanClaimId ? { vlanClaimId } : {}), ...(scopeSite ? { scopeSite } : {}) }
  return { ...create, allUsable, subnet, ...optional }
}

/** @throws WrongFields */
function updateCommands(network: Network, input: Input): readonly Command[] {
  const { id, revision: ifRevision, tags } = network
  const { prefix, vrf, description } = input
  // Only the first command checks the revision, because it changes that revision.
  const commands: Command[] = []
  if (prefix !== undefined && formatCidr(prefix) !== formatCidr(network))
    commands.push({ type: 'network.resize', id, ifRevision, cidr: formatCidr(prefix) })
  if (vrf !== undefined && vrf.id !== network.vrfId)
    commands.push({
      type: 'network.move',
      id,
      ifRevision: commands.length > 0 ? null : ifRevision,
      vrf: vrf.name,
    })
  const isShared = isAggregate(network)
  const isOnlyAggregate = isMadeAsAggregate(network.subnet?.customFields)
  if (isShared && !isOnlyAggregate && commands.length > 0)
    throw new WrongFields({
      __all__: [
        'Unlike in NetBox, a prefix cannot leave the aggregate with its CIDR: delete the aggregate first.',
      ],
    })
  const scopeSite = scopeSiteAfter(network, input)
  const newTags = tagsAfter(tags, tagFieldsOf(input), { role: input.role })
  const set = {
    ...subnetChangesOf(network, input),
    ...(description === undefined ? {} : { description: description || null }),
    ...(newTags === undefined ? {} : { tags: newTags }),
    ...(scopeSite === undefined ? {} : { scopeSite }),
  }
  if (Object.keys(set).length > 0)
    commands.push({
      type: 'subnet.update',
      id,
      ifRevision: commands.length > 0 ? null : ifRevision,
      set: isShared ? apartFromAggregate(network, set) : set,
    })
  return commands
}

/** The aggregate keeps the fields that it shows now, and the network no longer exists only for it. */
function apartFromAggregate(
  network: Network,
  set: Command<'subnet.update'>['set'],
): Command<'subnet.update'>['set'] {
  const customFields = { ...set.customFields, ...aggregateMarkerRemoval }
  return { ...set, customFields, aggregate: aggregateText(aggregateOf(network)) }
}

/** The fields stored as tags. The site comes from `scope_id`, or from `site` for older clients. */
function tagFieldsOf({ scope_id: scope, site, tags, status, tenant }: Input) {
  return { tags, status, tenant, site: scope ?? (site === undefined ? scope : site) }
}

/** Earlier releases stored `is_pool` as a custom field, where it has no effect. */
function isPool({ allUsable, subnet }: Network): boolean {
  return allUsable || subnet?.customFields.is_pool === true
}

/** The changes for `is_pool` and `vlan`. */
function poolAndVlanChanges(old: Network | null, { is_pool, vlan }: Input) {
  const isStored = old?.subnet?.customFields.is_pool === true
  return {
    stored: isStored && is_pool !== undefined ? { is_pool: null } : {},
    ...(is_pool === undefined || is_pool === old?.allUsable ? {} : { allUsable: is_pool }),
    ...(vlan ? { vlanClaimId: vlan.id } : vlan === null && { vlanId: null }),
  }
}

/** NetBox clients send gateway and location as custom fields. */
function subnetChangesOf(old: Network | null, input: Input): Command<'subnet.update'>['set'] {
  const { custom_fields = {}, comments, mark_utilized } = input
  const { gateway, location, ...others } = custom_fields
  const hasOthers = Object.keys(others).length > 0
  const { stored, ...poolAndVlan } = poolAndVlanChanges(old, input)
  const customFields = mergeBuiltInFields(hasOthers ? others : undefined, {
    comments,
    mark_utilized,
    ...stored,
  })
  return {
    ...poolAndVlan,
    ...(gateway === undefined ? {} : { gateway: stringOrNull(gateway) }),
    ...(location === undefined ? {} : { location: stringOrNull(location) }),
    ...(customFields === undefined ? {} : { customFields }),
  }
}

function stringOrNull(value: CustomFieldChanges[string]): string | null {
  return value === null || value === '' ? null : String(value)
}

function customFieldValuesOf({ family, subnet }: Network) {
  if (subnet === null) return {}
  const { gateway, location, customFields } = subnet
  return {
    ...(gateway === null ? {} : { gateway: formatAddress(family, gateway) }),
    ...(location === null ? {} : { location }),
    ...customFields,
  }
}

/** @throws WrongValue */
/** Filters by CIDR use the tree of networks, and those by tenant, site or role use the index of labels. */
async function candidates(
  context: Context,
  listFilters: ListQuery['filters'],
): Promise<Iterable<Network | null>> {
  const vlanIds = requestedNumbers(listFilters, 'vlan_id')
  if (vlanIds !== null)
    return vlanIds
      .flatMap(id => context.reads.number(id) ?? [])
      .flatMap(claim => context.reads.plan.networksInVlan(claim))
  const isLookup = listFilters.has('prefix') || listFilters.has('contains')
  const groups = isLookup ? [] : await requestedLabels(listFilters, context)
  const [rarest] = groups
    .map(labels => labels.flatMap(label => context.reads.plan.networksLabelled(label)))
    .sort((a, b) => a.length - b.length)
  return rarest ?? networksInTree(context, listFilters)
}

/** Yields networks by VRF and address. */
function* networksInTree(
  context: Context,
  listFilters: ListQuery['filters'],
): Generator<Network | null> {
  const { reads } = context
  const parsed = listFilters.get('prefix')?.map(text => parseCidr(text))
  const wantedCidrs = parsed && inTreeOrder(parsed.flatMap(cidr => (isFailure(cidr) ? [] : [cidr])))
  const [overlapped] = ['contains', 'within', 'within_include'].flatMap(name => {
    const values = listFilters.get(name)
    return values?.length === 1 ? values.map(name === 'contains' ? cidrOrAddressOf : cidrOf) : []
  })
  for (const vrfId of requestedVrfIds(context, listFilters)) {
    // `surroundings(…).exact` is the network with exactly that CIDR, or null.
    if (wantedCidrs !== undefined)
      for (const cidr of wantedCidrs) yield reads.surroundings(vrfId, cidr, 0).exact
    else if (overlapped !== undefined) yield* networksOverlapping(reads, vrfId, overlapped)
    else yield* reads.networksInTreeOrder(vrfId)
  }
}

export const prefixRoutes = () =>
  objectRoutes(prefixKind, {
    prefix: '10.20.0.0/24',
    description: 'Web servers',
  })
