// Plans a static address's own DHCP settings and further MACs. Where they cannot be applied, the rest of its row still is.
import type { Entry } from '../../export/index.js'
import {
  type Allocation,
  type AllocationFacts,
  type Cidr,
  type CustomFieldChanges,
  DEFAULT_VRF_NAME,
  fieldsOfHost,
  hasHostTerms,
  hostOfFields,
  hostSettingsOf,
  isDhcpLease,
  macsOf,
  readHostTerms,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { addressFrom } from '../address-from.js'
import { type Clause, clause } from '../clauses/clause.js'
import type { AddressItem, Fields } from '../rows.js'
import { gives } from '../tables/export-row-fields.js'
import { SERVED } from './entry-fields.js'
import type { Merger, Obstacles } from './merger.js'
import type { PlanningState } from './types.js'

type Site = { readonly vrf: string; readonly network: Cidr | undefined }

/** The row of a new address as it can be applied, and what that leaves out. @returns null if all of it can */
export function asNewHost(
  state: PlanningState,
  site: Site,
  item: AddressItem,
): { readonly item: AddressItem; readonly lost: readonly Clause[] } | null {
  const fields = fieldNamesOf(item).join(', ')
  const obstacle = fields === '' ? null : obstacleOf(state, site, item, null)
  if (obstacle === null) return null
  const { dhcpSettings: _, otherMacs: __, ...plain } = item
  return { item: plain, lost: [clause('row-added-without', { fields }), obstacle] }
}

/** For the row of an address that exists. @returns null if neither of them has settings or further MACs */
export function asKnownHost(
  { state, mode }: Merger,
  site: Site,
  stored: Allocation,
  row: AddressItem,
): { readonly item: AddressItem; readonly obstacles: Obstacles } | null {
  if (!hasHostTerms(stored) && fieldNamesOf(row).length === 0) return null
  const item = row.own ? row : inStoredSpelling(row, stored)
  const { mac = null, otherMacs } = stored.details ?? {}
  const isServed = isDhcpLease(stored) || (mac !== null && state.isUnderScope(stored))
  const obstacle = isServed ? SERVED : obstacleOf(state, site, item, stored)
  const keepsOtherMac = mode === 'fill' && mac !== null && (item.mac ?? mac) !== mac
  const namesAllMacs = gives(item, 'other_macs') || Boolean(item.otherMacs?.length)
  const obstacles = {
    dhcp_host_settings: obstacle,
    other_macs: obstacle ?? (keepsOtherMac && clause('row-other-device')),
    ...(otherMacs && { mac: obstacle ?? (!namesAllMacs && clause('row-has-other-macs')) }),
  }
  return { item, obstacles }
}

/** A server's configuration says all about its host, but only our own export clears anything. */
export function onlyHere(entry: Entry, { own, dhcpSettings, otherMacs }: AddressItem): Clause[] {
  if (own || dhcpSettings === undefined) return []
  const here = {
    ...(entry.dhcp_host_settings as Fields | undefined),
    ...(entry.other_macs && !otherMacs?.length && { other_macs: entry.other_macs }),
  }
  return Object.entries(here)
    .filter(([field]) => !Object.hasOwn(dhcpSettings, field))
    .map(([field, value]) =>
      clause('row-empty-in-file', { field, stored: [value].flat().join(', ') || 'none' }),
    )
}

/** The ledger replaces settings as a whole, and takes a new MAC only together with the further ones. */
export function hostEdits(
  stored: Allocation,
  set: AllocationFacts,
  changes: CustomFieldChanges | undefined,
): AllocationFacts {
  const otherMacs = set.mac === undefined ? undefined : (set.otherMacs ?? stored.details?.otherMacs)
  if (changes === undefined) return otherMacs ? { otherMacs } : {}
  const fields = Object.entries({ ...fieldsOfHost(hostSettingsOf(stored) ?? {}), ...changes })
  const kept = Object.fromEntries(fields.filter(([, value]) => value !== null)) as Fields
  return { dhcpSettings: JSON.stringify(hostOfFields(kept)), ...(otherMacs && { otherMacs }) }
}

function fieldNamesOf({ dhcpSettings, otherMacs }: AddressItem): string[] {
  const names = dhcpSettings === undefined ? [] : Object.keys(dhcpSettings)
  return otherMacs?.length ? [...names, 'other_macs'] : names
}

function obstacleOf(
  state: PlanningState,
  { vrf, network }: Site,
  { own, ip }: AddressItem,
  stored: Allocation | null,
): Clause | null {
  // Our own export brings back whatever was stored.
  if (vrf !== DEFAULT_VRF_NAME && !own) return clause('row-vrf-not-served')
  const { family, value: first } = addressFrom(ip)
  const place = network ?? { family, first, prefixLength: 32 }
  return state.mayManage(vrf, place, stored) ? null : clause('row-needs-manage')
}

/** Neither the case of a name nor the order of a device's MACs is a difference. */
function inStoredSpelling(item: AddressItem, stored: Allocation): AddressItem {
  const settings = item.dhcpSettings && readHostTerms(hostOfFields(item.dhcpSettings))
  const inFile = macsOf({ details: { mac: item.mac, otherMacs: item.otherMacs ?? [] } })
  const [mac = null, ...otherMacs] = new Set([
    ...macsOf(stored).filter(one => inFile.includes(one)),
    ...inFile,
  ])
  const spelled = settings && !isFailure(settings) && { dhcpSettings: fieldsOfHost(settings) }
  return { ...item, ...spelled, mac, otherMacs }
}
