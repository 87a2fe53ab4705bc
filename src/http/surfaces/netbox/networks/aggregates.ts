// /api/ipam/aggregates/: networks in the default VRF that have an RIR, stored as the tag `rir=…`. A network that was
// created as an aggregate is also listed as a prefix, with the same fields. Once it is written as a prefix, or if it was
// one before, the aggregate's fields are kept apart.

import {
  type AggregateFields,
  ANY_NETWORK,
  aggregateOf,
  aggregateText,
  type Cidr,
  type Command,
  DEFAULT_VRF_ID,
  formatCidr,
  isAggregate,
  type Network,
  NO_AGGREGATE_FIELDS,
} from '../../../../ledger/index.js'
import {
  aggregateMarker,
  isLabelRemoval,
  isMadeAsAggregate,
  tagsAfter,
} from '../../../../lib/index.js'
import { newCustomFields } from '../../../commands/address-facts.js'
import { expectNetwork } from '../../../commands/submit.js'
import { mergeBuiltInFields } from '../built-in-fields.js'
import { cidrField, cidrSortKey, familyField, prefixFilter, presentFamily } from '../cidr-fields.js'
import type { Context } from '../context.js'
import { notFound, WrongFields, WrongValue } from '../errors.js'
import { familyFilter } from '../lists/field-filters.js'
import { eachValue } from '../lists/filter-values.js'
import { byText } from '../lists/filters.js'
import { networkQ } from '../lists/q-filter.js'
import { defineKind, type InputOf } from '../object-kind.js'
import { objectRoutes } from '../object-routes.js'
import { presentReference, referenceField, referenceFilters } from '../tag-references.js'
import { dayField, dayText } from '../times.js'

const NOUN = 'Aggregate'

const rirField = referenceField('rir')
/** A network is an aggregate only while it has an RIR, so removing the RIR would delete the aggregate. */
const requiredRirField: typeof rirField = {
  ...rirField,
  isRequired: true,
  read: (value, context) => {
    const rir = rirField.read(value, context)
    if (rir === null) throw new WrongValue('This field may not be null.')
    return rir
  },
}

const fields = {
  family: familyField,
  prefix: cidrField,
  rir: requiredRirField,
  tenant: referenceField('tenant'),
  date_added: dayField,
}
type Input = InputOf<typeof fields>

export const aggregateKind = defineKind({
  path: 'ipam/aggregates',
  noun: NOUN,
  nouns: 'Aggregates',
  customFieldsOf: 'aggregate',
  fields,
  unique: ['prefix'],
  brief: ['family', 'prefix'],
  filters: {
    q: networkQ,
    prefix: prefixFilter,
    family: familyFilter,
    date_added: {
      ...byText(({ subnet }: Network) => String(subnet?.customFields.date_added ?? '') || null),
      parse: eachValue(dayText),
    },
    ...referenceFilters<Network>(['rir', 'tenant']),
  },
  find: findAggregate,
  defaultSortKey: network => cidrSortKey(network.vrfId, network),
  all: ({ reads }) =>
    reads.plan
      .networksMatching({ ...ANY_NETWORK, tags: ['rir=*'] })
      .filter(isAggregate)
      .map(asAggregate),
  common: ({ description, tags, subnet, createdMs, updatedMs, ...cidr }) => ({
    display: formatCidr(cidr),
    description,
    tags,
    customFields: subnet?.customFields ?? {},
    createdMs,
    updatedMs: () => updatedMs,
  }),
  show: (network, context) => ({
    family: presentFamily(network.family),
    prefix: formatCidr(network),
    rir: presentReference('rir', network.tags, context),
    tenant: presentReference('tenant', network.tags, context),
    date_added: network.subnet?.customFields.date_added ?? null,
  }),
  create: (input, context) => {
    const prefix = input.prefix as Cidr
    const cidr = formatCidr(prefix)
    // The network with exactly this CIDR, if there is one.
    const { exact } = context.reads.surroundings(DEFAULT_VRF_ID, prefix, 0)
    if (exact !== null && isAggregate(exact))
      throw new WrongFields({ prefix: [`Duplicate aggregate: ${cidr}`] })
    if (exact !== null) return updateCommand(exact, input)
    const customFields = { ...newCustomFields(customFieldsFromInput(input)), ...aggregateMarker }
    const fields = { vrf: 'default', cidr, description: input.description || null }
    const subnet = { gateway: null, vlanId: null, location: null, customFields }
    return { type: 'subnet.create', ...fields, tags: tagsFromInput(input) ?? [], subnet }
  },
  update: (network, input, context) => {
    const { prefix } = input
    if (prefix !== undefined && formatCidr(prefix) !== formatCidr(network))
      throw new WrongFields({
        prefix: ['The prefix cannot be changed; delete this aggregate and create another.'],
      })
    return [updateCommand(context.reads.network(network.id) as Network, input)]
  },
  remove: (id, ifRevision, context) => {
    const network = context.reads.network(id)
    if (network === null || !isAggregate(network)) throw notFound(NOUN)
    const wasCreatedAsAggregate = isMadeAsAggregate(network.subnet?.customFields)
    if (wasCreatedAsAggregate && context.reads.figures(id)?.allocated === 0n)
      return { type: 'network.delete', id, ifRevision }
    const tags = tagsAfter(network.tags, {}, { rir: null }) ?? []
    return { type: 'network.update', id, ifRevision: ifRevision ?? network.revision, set: { tags } }
  },
  fromResult: result => asAggregate(expectNetwork(result)),
  // Another request has just created the network.
  outdatedIf: 'subnet-exists',
})

function findAggregate(id: number, { reads }: Context): Network | null {
  const network = reads.network(id)
  return network !== null && isAggregate(network) ? asAggregate(network) : null
}

/** The network with the aggregate's fields in place of the prefix's. It is only for showing and filtering. */
function asAggregate(network: Network): Network {
  if (network.aggregate === undefined) return network
  const { description, tags, customFields } = aggregateOf(network)
  const rir = network.tags.filter(tag => tag.startsWith('rir='))
  const unset = { gateway: null, vlanId: null, vlanClaimId: null, location: null, createdBy: null }
  return { ...network, description, tags: [...tags, ...rir], subnet: { ...unset, customFields } }
}

function updateCommand(network: Network, input: Input): Command {
  const { id, revision: ifRevision } = network
  const hasPrefixFields =
    network.aggregate !== undefined || !isMadeAsAggregate(network.subnet?.customFields)
  if (!hasPrefixFields) return sharedUpdateCommand(network, input)
  const old = isAggregate(network) ? aggregateOf(network) : NO_AGGREGATE_FIELDS
  const tags = tagsAfter(network.tags, {}, { rir: input.rir })
  const set = { aggregate: aggregateText(fieldsAfter(old, input)), ...(tags && { tags }) }
  return { type: 'subnet.update', id, ifRevision, set }
}

function fieldsAfter(old: AggregateFields, input: Input): AggregateFields {
  const { description = old.description } = input
  return {
    description: description || null,
    tags: tagsAfter(old.tags, input)?.filter(tag => !isLabelRemoval(tag)) ?? old.tags,
    customFields: newCustomFields({ ...old.customFields, ...customFieldsFromInput(input) }),
  }
}

function sharedUpdateCommand(
  { id, revision: ifRevision, tags: oldTags }: Network,
  input: Input,
): Command {
  const { description } = input
  const [tags, customFields] = [tagsFromInput(input, oldTags), customFieldsFromInput(input)]
  const set = {
    ...(description === undefined ? {} : { description: description || null }),
    ...(tags === undefined ? {} : { tags }),
    ...(customFields === undefined ? {} : { customFields }),
  }
  return { type: 'subnet.update', id, ifRevision, set }
}

function tagsFromInput(input: Input, oldTags: readonly string[] = []) {
  return tagsAfter(oldTags, input, { rir: input.rir })
}

function customFieldsFromInput({ custom_fields: others, comments, date_added }: Input) {
  return mergeBuiltInFields(others, { comments, date_added })
}

export const aggregateRoutes = () =>
  objectRoutes(aggregateKind, {
    prefix: '10.0.0.0/8',
    rir: { slug: 'rfc-1918' },
  })
