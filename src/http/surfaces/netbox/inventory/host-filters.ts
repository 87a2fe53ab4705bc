// The filters of the host list: NetBox's filters for virtual machines, and a few of its filters for addresses.

import { type Allocation, macsOf } from '../../../../ledger/index.js'
import { foldCase, statusOf } from '../../../../lib/index.js'
import { addressFilter, macSpellings, parentFilter } from '../addresses/ip-addresses.js'
import { byChoice } from '../lists/field-filters.js'
import { eachValue, macText } from '../lists/filter-values.js'
import {
  absentFilters,
  byFlag,
  byNumber,
  byText,
  type Filter,
  type FilterTable,
} from '../lists/filters.js'
import { referenceFilters } from '../tag-references.js'

/** The statuses of an address, and those that NetBox has for a virtual machine. */
const STATUSES = [
  ...['active', 'reserved', 'deprecated', 'dhcp', 'slaac'],
  ...['offline', 'planned', 'staged', 'failed', 'decommissioning', 'paused'],
]

type NamedAddress = Allocation & { readonly name: string }

const sameFilter = (filter: Filter<unknown>, names: readonly string[]): FilterTable<unknown> =>
  Object.fromEntries(names.map(name => [name, filter]))

/** NetBox's request ids are not stored. */
export const requestFilters = sameFilter(
  byText(() => null),
  ['created_by_request', 'updated_by_request', 'modified_by_request'],
)

/** No host has a value for these. */
const unsetFilters: FilterTable<unknown> = {
  ...absentFilters([
    'cluster',
    'cluster_group',
    'cluster_type',
    'config_template',
    'device',
    'platform',
    'virtual_machine_type',
  ]),
  ...sameFilter(
    byNumber(() => null),
    ['vcpus', 'memory', 'disk', 'interface_count', 'virtual_disk_count'],
  ),
  ...sameFilter(
    byText(() => null),
    ['serial', 'start_on_boot'],
  ),
  ...requestFilters,
  local_context_data: byFlag(() => false),
}

export const hostFilters: FilterTable<NamedAddress> = {
  // The VRF after the `@` keeps its case.
  name: {
    ...byText(({ name }) => name),
    parse: eachValue(name => name.replace(/^[^@]*/, host => host.toLowerCase())),
  },
  status: byChoice(({ tags }) => statusOf(tags), STATUSES, 'status'),
  has_primary_ip: byFlag(() => true),
  ...referenceFilters<NamedAddress>(['site', 'tenant', 'role']),
  parent: parentFilter,
  vrf: {
    ...byText(({ vrfId }, { reads }) => reads.vrf(vrfId)?.name ?? null),
    parse: (names, { reads }) => {
      const byFoldedName = new Map(reads.vrfs().map(({ name }) => [foldCase(name), name]))
      return names.map(
        name => reads.vrfNamed(name)?.name ?? byFoldedName.get(foldCase(name.trim())) ?? name,
      )
    },
  },
  mac_address: {
    ...byText(host =>
      macsOf(host)
        .flatMap(macSpellings)
        .flatMap(mac => [mac.toLowerCase(), mac.toUpperCase()]),
    ),
    parse: eachValue(macText),
  },
  primary_ip4: addressFilter,
  primary_ip4_id: byNumber(({ family, id }) => (family === 4 ? id : null)),
  primary_ip6: addressFilter,
  primary_ip6_id: byNumber(({ family, id }) => (family === 6 ? id : null)),
  ...unsetFilters,
}
