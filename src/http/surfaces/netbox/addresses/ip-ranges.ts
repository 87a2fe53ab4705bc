// /api/ipam/ip-ranges/: consecutive addresses, from which single ones are handed out.

import { formatAddress, lastAddress } from '../../../../ledger/index.js'
import { searchableValues, statusOf } from '../../../../lib/index.js'
import { largeCount } from '../../../answer/large-counts.js'
import { expectAllocation } from '../../../commands/submit.js'
import {
  addressWithMaskField,
  cidrOf,
  cidrSortKey,
  familyField,
  parseAddressWithMask,
  presentFamily,
  singleAddressOf,
} from '../cidr-fields.js'
import { choice, flag, presentChoice, readOnlyField } from '../fields.js'
import { byStatus, familyFilter } from '../lists/field-filters.js'
import { byFlag, byNumber, byPredicate, type Filter, type FilterTable } from '../lists/filters.js'
import { byQ } from '../lists/q-filter.js'
import type { ListQuery } from '../lists/query.js'
import { presentVrf, requestedVrfIds, vrfField, vrfFilters } from '../networks/vrf-references.js'
import { defineKind } from '../object-kind.js'
import { objectRoutes } from '../object-routes.js'
import { presentReference, referenceField, referenceFilters } from '../tag-references.js'
import { claimCommonValues, claimSortKey, maskOf, storedFieldsIn } from './claims.js'
import { createRangeCommand, rangeRefusalErrors, updateRangeCommands } from './range-commands.js'
import {
  displayName,
  findRange,
  type IpRange,
  isPopulated,
  isRun,
  rangesIn,
} from './range-items.js'

const fields = {
  family: familyField,
  start_address: addressWithMaskField,
  end_address: addressWithMaskField,
  size: readOnlyField(largeCount()),
  vrf: vrfField,
  tenant: referenceField('tenant'),
  status: choice(['active', 'reserved', 'deprecated']),
  role: referenceField('role'),
  mark_populated: flag(),
  mark_utilized: flag(),
}

/** The filter value may include a mask, which is ignored. */
const byAddress = (addressOf: (range: IpRange) => bigint): Filter<IpRange> =>
  byPredicate(
    wanted => {
      const { family, value } = parseAddressWithMask(wanted)
      return range => range.family === family && addressOf(range) === value
    },
    range =>
      cidrSortKey(range.vrfId, { family: range.family, first: addressOf(range), prefixLength: 0 }),
  )

const filters: FilterTable<IpRange> = {
  ...vrfFilters,
  ...referenceFilters(['tenant', 'role']),
  q: byQ((range, context) => {
    const { family, first, last, description } = range
    const name = isRun(range) ? range.hostname : range.name
    const texts = [description, name, ...searchableValues(storedFieldsIn(range))]
    return { family, first, last, label: displayName(range, context), texts }
  }),
  start_address: byAddress(({ first }) => first),
  end_address: byAddress(({ last }) => last),
  contains: byPredicate(wanted => {
    const { family, value } = parseAddressWithMask(wanted)
    return range => range.family === family && range.first <= value && value <= range.last
  }),
  parent: byPredicate(wanted => {
    const outer = cidrOf(wanted)
    return ({ family, first, last }) =>
      family === outer.family && outer.first <= first && last <= lastAddress(outer)
  }),
  mark_populated: byFlag(isPopulated),
  mark_utilized: byFlag(range => storedFieldsIn(range).mark_utilized === true),
  size: byNumber(({ first, last }) => Number(last - first) + 1),
  family: familyFilter,
  status: byStatus(({ tags }) => statusOf(tags), fields.status),
}

/** Defines IP ranges as a NetBox object type. Status, tenant and role are stored as tags. */
export const rangeKind = defineKind({
  path: 'ipam/ip-ranges',
  noun: 'IP range',
  nouns: 'IP ranges',
  customFieldsOf: 'range',
  fields,
  brief: ['family', 'start_address', 'end_address'],
  filters,
  permissions: { create: 'allocate', remove: 'release' },
  find: findRange,
  defaultSortKey: claimSortKey,
  all: (context, listFilters) =>
    rangesIn(context, requestedVrfIds(context, listFilters), requestedCidrs(listFilters)),
  common: (range, context) => {
    const display = displayName(range, context)
    if (isRun(range)) return claimCommonValues(range, display, context)
    return { ...range, display, updatedMs: () => range.updatedMs }
  },
  show: (range, context) => {
    const { family, first, last, vrfId, tags } = range
    const mask = maskOf(range, context)
    return {
      family: presentFamily(family),
      start_address: `${formatAddress(family, first)}/${mask}`,
      end_address: `${formatAddress(family, last)}/${mask}`,
      size: Number(last - first) + 1,
      vrf: presentVrf(vrfId, context),
      tenant: presentReference('tenant', tags, context),
      status: presentChoice(statusOf(tags)),
      role: presentReference('role', tags, context),
      mark_populated: isPopulated(range),
      mark_utilized: storedFieldsIn(range).mark_utilized === true,
    }
  },
  create: createRangeCommand,
  update: updateRangeCommands,
  remove: (id, ifRevision, { reads }) => {
    const type = reads.plan.range(id) === null ? 'allocation.release' : 'range.delete'
    return { type, id, ifRevision }
  },
  fromResult: result => (result.type === 'range' ? result.range : expectAllocation(result)),
  refusalErrors: rangeRefusalErrors,
})

/** The CIDRs to which the filters limit the search; null if they set no limit. */
function requestedCidrs(filters: ListQuery['filters']) {
  const addresses = filters.get('start_address') ?? filters.get('end_address')
  const addressValues = addresses ?? filters.get('contains')
  return addressValues?.map(singleAddressOf) ?? filters.get('parent')?.map(cidrOf) ?? null
}

export const rangeRoutes = () =>
  objectRoutes(rangeKind, {
    start_address: '10.20.0.100/24',
    end_address: '10.20.0.199/24',
  })
