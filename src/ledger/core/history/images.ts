// History images (JSON snapshots with `/api/v1` field names), written by hand; other entities get theirs from their
// field declarations. Stored history is kept for years, so fields may be added but never renamed.

import type { Image } from '../../declarations/image.js'
import { isoTime, isoTimeOrNull } from '../../declarations/iso-time.js'
import { imageOf } from '../../declarations/record.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { formatNumber } from '../../space/numbers/number-format.js'
import { Details } from '../catalogue/details.js'
import { fieldsOfHost } from '../dhcp/dhcp-fields.js'
import {
  type Allocation,
  AllocationDetails,
  type Member,
  type NumberClaim,
  type NumberPool,
} from '../entities.js'
import type { ClusterIdentity } from '../ports.js'

/** `end_ip` is null for a single address, and `allocated_cidr` is null except for blocks. */
export function allocationImage(allocation: Allocation): Image {
  const { blockId, owner, details, holders } = allocation
  const image: Record<string, Image[string]> = {
    id: allocation.id,
    vrf_id: allocation.vrfId,
    network_id: allocation.networkId,
    ip: formatAddress(allocation.family, allocation.first),
    end_ip:
      allocation.kind === 'address' ? null : formatAddress(allocation.family, allocation.last),
    allocated_cidr: blockCidr(allocation),
    hostname: allocation.hostname,
    description: allocation.description,
    tags: allocation.tags,
    status: allocation.status,
    allocated_at: isoTime(allocation.allocatedMs),
    // Renewing a DHCP lease writes no audit log entry, so an expiry time recorded here would soon be wrong.
    expires_at: details?.dhcp ? null : isoTimeOrNull(allocation.expiresMs),
    released_at: isoTimeOrNull(allocation.releasedMs),
    held_until: isoTimeOrNull(allocation.heldUntilMs),
    revision: allocation.revision,
  }
  // Optional fields are assigned, because object spreads would copy the image on every allocation.
  if (blockId !== null) image.block_id = blockId
  if (owner !== null) image.owner = owner
  if (details !== null) imageOf(AllocationDetails, details, image)
  if (holders !== undefined) image.holders = holders
  if (allocation.sourceId !== undefined) image.source_id = allocation.sourceId
  if (allocation.missingSinceMs !== undefined)
    image.missing_since = isoTime(allocation.missingSinceMs)
  if (details?.movedFrom) {
    image.moved_from = details.movedFrom.ip
    image.moved_from_vrf_id = details.movedFrom.vrfId
  }
  if (details?.movedTo) {
    image.moved_to = details.movedTo.ip
    image.moved_to_vrf_id = details.movedTo.vrfId
  }
  if (details?.otherMacs) image.other_macs = details.otherMacs
  if (details?.dhcpSettings) Object.assign(image, fieldsOfHost(JSON.parse(details.dhcpSettings)))
  return image
}

/** `value` is in the pool's format, such as `65000:1000`. */
export function numberImage(claim: NumberClaim, pool: NumberPool): Image {
  return {
    id: claim.id,
    pool_id: claim.poolId,
    pool_name: pool.name,
    value: formatNumber(pool, claim.value),
    description: claim.description,
    owner: claim.owner,
    status: claim.status,
    allocated_at: isoTime(claim.allocatedMs),
    released_at: isoTimeOrNull(claim.releasedMs),
    revision: claim.revision,
    // Omitted when null, to match older history.
    ...(claim.name === null ? {} : { name: claim.name }),
    ...(claim.details === null ? {} : imageOf(Details, claim.details)),
    ...(claim.holders && { holders: claim.holders }),
  }
}

/** Lists members as `<node id> <raft address>`. `effects` is present only while background jobs are switched off. */
export function clusterImage(cluster: ClusterIdentity): Image {
  return {
    cluster_id: cluster.clusterId,
    cluster_uuid: cluster.clusterUuid,
    members: cluster.members.map(member => `${member.nodeId} ${member.raftAddress}`),
    ...(cluster.effects === undefined ? {} : { effects: cluster.effects }),
  }
}

export function memberImage(member: Member): Image {
  return {
    node_id: member.nodeId,
    addr: member.raftAddress,
    api_addr: member.apiAddress,
    data_uuid: member.dataUuid,
    leaving: member.leaving === true,
    replaces: member.replaces ?? null,
    ...(member.forced === true ? { forced: true } : {}),
    ...(member.nonVoting === true ? { voting: false } : {}),
    ...(member.forcedDemotion === true ? { forced_demotion: true } : {}),
  }
}

/** An allocation's addresses as a person would write them: `10.0.0.5`, `10.0.0.5-10.0.0.9` or `10.0.0.64/26`. */
export function claimText(claim: Allocation): string {
  const first = formatAddress(claim.family, claim.first)
  const block = blockCidr(claim)
  if (block !== null) return block
  return claim.kind === 'address' ? first : `${first}-${formatAddress(claim.family, claim.last)}`
}

function blockCidr(claim: Allocation): string | null {
  const { family, first, prefixLength } = claim
  return prefixLength === null ? null : formatCidr({ family, first, prefixLength })
}
