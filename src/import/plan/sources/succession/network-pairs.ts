// Pairs the networks that a listing no longer has with the rows that have them in another size.
import {
  type Cidr,
  cidrContains,
  formatAddress,
  type Network,
  networkRange,
  withoutDhcpFields,
} from '../../../../ledger/index.js'
import { addressFrom } from '../../../address-from.js'
import { keyOfTag } from '../../../cells/field-limits.js'
import type { Compared, Fields, NetworkItem } from '../../../rows.js'
import { gives } from '../../../tables/export-row-fields.js'
import { cidrFrom, mayBeGateway } from '../../networks/networks.js'
import type { PlanningState } from '../../types.js'
import type { ListedNetwork, ListedPlaces } from '../listed-places.js'

export type Predecessor = {
  readonly stored: Network
  /** If false, the row's network is created, and only inherits fields. */
  readonly isResized: boolean
}

/**
 * The rows of new networks that follow `stored`: the one that it has grown or shrunk to, or the parts of a split.
 * A row that has other listed networks in it is a container, and follows none of them.
 */
export function successorsOf(
  state: PlanningState,
  listed: ListedPlaces,
  vrf: string,
  stored: Network,
): ListedNetwork[] {
  const mayFollow = (row: ListedNetwork): boolean =>
    state.network(vrf, row.text) === null && !isOtherCloudNetwork(stored, row)
  const overlapping = listed.networksAt(vrf, stored)
  const parts = outermost(overlapping.filter(({ cidr }) => cidr.prefixLength > stored.prefixLength))
  if (parts.length > 0) {
    const isSplit = parts.length > 1 && !state.hasNetworkInside(vrf, stored)
    return (parts.length === 1 || isSplit) && parts.every(mayFollow) ? parts : []
  }
  const grown = overlapping.at(-1)
  if (grown === undefined || !mayFollow(grown)) return []
  const isContainer = listed
    .networksAt(vrf, grown.cidr)
    .some(({ cidr }) => cidr.prefixLength > grown.cidr.prefixLength)
  return isContainer ? [] : [grown]
}

/** A container that grows keeps its subnets, so those do not count against it. */
export function grownContainerOf(
  state: PlanningState,
  listed: ListedPlaces,
  vrf: string,
  stored: Network,
): ListedNetwork | null {
  const around = listed.networksAt(vrf, stored)
  const grown = around.findLast(({ cidr }) => cidr.prefixLength < stored.prefixLength)
  if (grown === undefined || state.network(vrf, grown.text) !== null) return null
  return state.hasNetworkInside(vrf, stored) && !isOtherCloudNetwork(stored, grown) ? grown : null
}

/** If a row covers several unlisted networks, it follows the outermost, or else the one in which its gateway lies. */
export function isBetterPredecessor(one: Network, other: Network, row: ListedNetwork): boolean {
  if (cidrContains(one, other) || cidrContains(other, one)) {
    const distanceOf = ({ prefixLength }: Cidr) => Math.abs(prefixLength - row.cidr.prefixLength)
    return distanceOf(one) < distanceOf(other)
  }
  return row.gateway !== null && mayBeGateway(addressFrom(row.gateway), one)
}

/** @param rows in address order, each before those inside it */
function outermost(rows: readonly ListedNetwork[]): ListedNetwork[] {
  const outer: ListedNetwork[] = []
  for (const row of rows) {
    const previous = outer.at(-1)
    if (previous === undefined || networkRange(previous.cidr).last < row.cidr.first) outer.push(row)
  }
  return outer
}

export function cloudIdOf(fields: Fields = {}): string | null {
  return String(fields.aws_id ?? fields.azure_id ?? fields.aws_vpc ?? '') || null
}

function isOtherCloudNetwork({ subnet }: Network, { cloudId }: ListedNetwork): boolean {
  return cloudId !== null && (cloudIdOf(subnet?.customFields) ?? cloudId) !== cloudId
}

/** The row, with the predecessor's value in each field that the row does not supply. */
export function inheriting(item: NetworkItem, stored: Network): NetworkItem {
  const { subnet, family } = stored
  const gateway = subnet?.gateway ?? null
  const keepsGateway =
    gateway !== null && mayBeGateway({ family, value: gateway }, cidrFrom(item.cidr))
  return {
    ...item,
    description: item.description ?? stored.description,
    gateway: item.gateway ?? (keepsGateway ? formatAddress(family, gateway) : null),
    vlanId: item.vlanId ?? subnet?.vlanId ?? null,
    location: item.location ?? subnet?.location ?? null,
    holdHours: item.holdHours ?? stored.holdHours,
    tags: withInheritedTags(item, stored.tags),
    customFields: { ...withoutDhcpFields(subnet?.customFields ?? {}), ...item.customFields },
  }
}

/** A row of our own format that has tags has all of them. */
export function withInheritedTags(
  item: Compared & { readonly tags: readonly string[] },
  storedTags: readonly string[],
): readonly string[] {
  if (gives(item, 'tags')) return item.tags
  const keys = new Set(item.tags.map(keyOfTag))
  return [...item.tags, ...storedTags.filter(tag => !keys.has(keyOfTag(tag)))]
}
