// Rebuilds deleted networks, ranges and VLAN pools from their images in the history, since their rows are gone.

import { assert, isFailure } from '../../../lib/index.js'
import type { Range } from '../../core/claims/range.js'
import type { SourceMarks } from '../../core/claims/source-marks.js'
import { dhcpOfImage } from '../../core/dhcp/scope.js'
import type { Network, NumberPool, PoolFacet, SubnetFacet } from '../../core/entities.js'
import type { CustomFields, Image } from '../../declarations/image.js'
import { parseIsoTime } from '../../declarations/iso-time.js'
import { type Address, parseAddress } from '../../space/address/address-text.js'
import { parseCidr } from '../../space/address/cidr-text.js'

type CommonFields = Pick<Network, 'id' | 'description' | 'createdMs' | 'updatedMs' | 'revision'>

/** @param image not that of a region */
export function networkFromImage(
  image: Image,
  revision: number,
  creatorId: number | null,
): Network {
  const cidr = parseCidr(String(image.cidr))
  assert(!isFailure(cidr), 'the image of a network has a CIDR')
  const scope = dhcpOfImage(image)
  return {
    ...commonFields(image, revision),
    vrfId: Number(image.vrf_id),
    family: cidr.family,
    first: cidr.first,
    prefixLength: cidr.prefixLength,
    tags: image.tags as readonly string[],
    holdHours: Number(image.hold_hours),
    pool: image.pool_id === undefined ? null : poolFacetOf(image, revision),
    subnet: image.gateway === undefined ? null : subnetFacetOf(image),
    region: null,
    allUsable: image.all_usable === true,
    creatorId,
    ...(image.holders !== undefined && { holders: image.holders as readonly string[] }),
    ...(scope !== null && { dhcp: JSON.stringify(scope) }),
    ...marksFromImage(image),
    ...(image.aggregate !== undefined && { aggregate: String(image.aggregate) }),
    ...(image.scope_site !== undefined && { scopeSite: String(image.scope_site) }),
  }
}

export function marksFromImage(image: Image): SourceMarks {
  return {
    ...(image.source_id !== undefined && { sourceId: Number(image.source_id) }),
    ...(image.missing_since !== undefined && {
      missingSinceMs: parseIsoTime(String(image.missing_since)),
    }),
  }
}

export function rangeFromImage(image: Image, revision: number): Range {
  const { family, value: first } = addressOf(image.first)
  return {
    ...commonFields(image, revision),
    networkId: Number(image.network_id),
    vrfId: Number(image.vrf_id),
    family,
    first,
    last: addressOf(image.last).value,
    name: image.name as string | null,
    tags: image.tags as readonly string[],
    customFields: image.custom_fields as CustomFields,
    ...(image.kept_mask !== undefined && { keptMask: Number(image.kept_mask) }),
  }
}

/** For a pool of VLAN ids, VNIs or AS numbers, which have no format. */
export function numberPoolFromImage(image: Image, revision: number): NumberPool {
  const details = {
    title: image.title as string | null,
    tags: image.tags as readonly string[],
    customFields: image.custom_fields as CustomFields,
  }
  return {
    ...commonFields(image, revision),
    name: String(image.name),
    kind: image.kind as NumberPool['kind'],
    format: null,
    administrator: image.admin_value as string | null,
    rangeStart: Number(image.range_start),
    rangeEnd: Number(image.range_end),
    details: image.tags === undefined ? null : details,
  }
}

function commonFields(image: Image, revision: number): CommonFields {
  return {
    id: Number(image.id),
    description: image.description as string | null,
    createdMs: parseIsoTime(String(image.created_at)),
    updatedMs: parseIsoTime(String(image.updated_at)),
    revision,
  }
}

/** The order of earlier releases may have been pruned, so `least_recently_released` starts afresh. */
function poolFacetOf(image: Image, revision: number): PoolFacet {
  return {
    id: Number(image.pool_id),
    name: String(image.pool_name),
    description: image.pool_description as string | null,
    strategy: image.pool_strategy as PoolFacet['strategy'],
    strategyRevision: revision,
    createdMs: parseIsoTime(String(image.pool_created_at)),
  }
}

function subnetFacetOf(image: Image): SubnetFacet {
  return {
    gateway: image.gateway === null ? null : addressOf(image.gateway).value,
    vlanId: image.vlan_id as number | null,
    location: image.location as string | null,
    customFields: image.custom_fields as CustomFields,
    createdBy: image.created_by as number | null,
    vlanClaimId: (image.vlan_claim_id ?? null) as number | null,
  }
}

function addressOf(text: unknown): Address {
  const address = parseAddress(String(text))
  assert(address !== null, 'an image has valid addresses')
  return address
}
