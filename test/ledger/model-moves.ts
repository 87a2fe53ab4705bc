// A host gets another address. Part of the slow reference model that the ledger is compared with.
import {
  type Allocation,
  type Command,
  formatAddress,
  parseAddress,
} from '../../src/ledger/index.js'
import { tagValue } from '../../src/lib/index.js'
import type { ModelClaims } from './model-claims.js'
import { noDetails } from './model-details.js'
import { checkNamesApart } from './model-names.js'
import { allocated, networkFor } from './model-placement.js'
import { refuse } from './model-refused.js'
import { type Cell, isInside, isLive, single } from './model-space.js'
import { allocate, release } from './world.js'

/** As a user would do it: allocate for the same MAC, release the old address, and copy the rest. */
export function moved(claims: ModelClaims, command: Command<'allocation.move'>): Allocation {
  const { space, now } = claims
  const old = claims.findLive(command)
  const isOverdue = (old.expiresMs ?? Infinity) <= now.timeMs
  if (old.kind !== 'address' || old.details?.dhcp || isOverdue) refuse('not-movable')
  const { ip, networkId, rangeId } = command
  const place = rangeId !== null ? { rangeId } : ip !== null ? { ip } : { count: 1 }
  const request = {
    ...allocate(networkId ?? 0, place),
    facts: { mac: old.details?.mac ?? null, otherMacs: old.details?.otherMacs ?? [] },
  }
  const network = networkFor(claims, request)
  if (network.family !== old.family) refuse('not-movable')
  if (network.id === old.networkId && ip === formatAddress(old.family, old.first)) return old

  const [cell] = ip === null ? [] : space.cells(network, single(parseAddress(ip)?.value ?? 0n))
  const { allocation: made } = allocated(claims, request) as { allocation: Allocation }
  const others = space.allocations.filter(one => isLive(one) && one.networkId === network.id)
  if (cell !== undefined && !command.force) checkUnclaimed(cell)
  checkNamesApart([...others.filter(({ id }) => id !== old.id), old])
  const tags = tagsAfterMove(claims, old, made)
  const details = old.details ?? noDetails()
  const requests = space.requests.leaving(old)
  claims.release(release(old.id), true)
  const { promises: _, promisesAtMs: __, ...kept } = details
  const { promises, promisesAtMs = 0 } = made.details ?? {}
  for (const name of old.holders ?? [])
    space.requests = space.requests.with(made, name, requests.of(old, name))
  const { id, vrfId, first, last, allocatedMs, revision } = made
  return claims.put({
    ...old,
    ...{ id, networkId: network.id, vrfId, first, last, allocatedMs, revision, tags },
    details: {
      ...kept,
      ...(promises && { promises, promisesAtMs }),
      formerMacs: [],
      movedFrom: { id: old.id, vrfId: old.vrfId, ip: formatAddress(old.family, old.first) },
    },
  })
}

function checkUnclaimed({ gateway, reservation }: Cell): void {
  if (reservation !== null && !reservation.discovered && !reservation.isKept)
    refuse('address-reserved')
  if (gateway) refuse('address-is-gateway')
}

function tagsAfterMove(claims: ModelClaims, old: Allocation, made: Allocation): readonly string[] {
  const site = tagValue(old.tags, 'site')
  if (site === null || old.networkId === made.networkId) return old.tags
  const isOwn = (other: string | null) => other?.toLowerCase() === site.toLowerCase()
  const newSite = siteAround(claims, made)
  if (isOwn(newSite)) return old.tags
  if (newSite !== null && isOwn(siteAround(claims, old)))
    return old.tags.map(tag => (tag.startsWith('site=') ? `site=${newSite}` : tag))
  return old.tags
}

function siteAround({ space }: ModelClaims, { networkId }: Allocation): string | null {
  const home = space.network(networkId)
  const sites = space.networks
    .filter(outer => home && (outer === home || isInside(home, outer)))
    .sort((a, b) => b.prefixLength - a.prefixLength)
    .flatMap(({ tags }) => tagValue(tags, 'site') ?? [])
  return sites[0] ?? null
}
