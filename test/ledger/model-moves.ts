// A host gets another address. Part of the slow reference model that the ledger is compared with.
import {
  type Allocation,
  type Command,
  dhcpOf,
  formatAddress,
  parseAddress,
} from '../../src/ledger/index.js'
import { tagValue } from '../../src/lib/index.js'
import type { ModelClaims } from './model-claims.js'
import { noDetails } from './model-details.js'
import { textOf } from './model-holders.js'
import { checkNamesApart } from './model-names.js'
import { allocated, networkFor } from './model-placement.js'
import { refuse } from './model-refused.js'
import { type Cell, isInside, isLive, single } from './model-space.js'
import { allocate, release } from './world.js'

/** As a user would do it: allocate for the same MAC, release the old address, and copy the rest. */
export function moved(claims: ModelClaims, command: Command<'allocation.move'>): Allocation {
  const { space, now } = claims
  const old = claims.findLive(command)
  const fixed = { code: 'not-movable', ip: textOf(old) } as const
  if (old.kind !== 'address') refuse({ ...fixed, obstacle: 'several' })
  if (old.details?.dhcp) refuse({ ...fixed, obstacle: 'lease' })
  if ((old.expiresMs ?? Infinity) <= now.timeMs) refuse({ ...fixed, obstacle: 'overdue' })
  const { ip, networkId, rangeId } = command
  const place = rangeId !== null ? { rangeId } : ip !== null ? { ip } : { count: 1 }
  const request = {
    ...allocate(networkId ?? 0, place),
    facts: { mac: old.details?.mac ?? null, otherMacs: old.details?.otherMacs ?? [] },
  }
  const network = networkFor(claims, request)
  if (network.family !== old.family) refuse({ ...fixed, obstacle: 'family' })
  if (network.id === old.networkId && ip === formatAddress(old.family, old.first)) return old

  const goBack = claims.save()
  const earlierCount = claims.warnings.length
  const [cell] = ip === null ? [] : space.cells(network, single(parseAddress(ip)?.value ?? 0n))
  const { allocation: made } = allocated(claims, request) as { allocation: Allocation }
  const others = space.allocations.filter(one => isLive(one) && one.networkId === network.id)
  try {
    if (cell !== undefined && !command.force) checkUnclaimed(cell, textOf(made))
    checkNamesApart([...others.filter(({ id }) => id !== old.id), old])
  } catch (error) {
    goBack()
    throw error
  }
  const ofArrival = claims.warnings.splice(earlierCount)
  const what = settingAt(claims, old)
  if (what !== null) claims.warnings.push({ code: 'setting-stays-behind', ip: textOf(old), what })
  const tags = tagsAfterMove(claims, old, made)
  const details = old.details ?? noDetails(null)
  const requests = space.requests.leaving(old)
  claims.put({ ...old, details: { ...details, movedTo: pointerTo(made) } })
  claims.release(release(old.id), true)
  claims.warnings.push(...ofArrival)
  const { promises: _, promisesAtMs: __, keptMask: ___, ...kept } = details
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
      movedFrom: pointerTo(old),
    },
  })
}

function checkUnclaimed({ gateway, reservation }: Cell, ip: string): void {
  if (reservation !== null && !reservation.discovered && !reservation.isKept)
    refuse({ code: 'address-reserved', ip, holder: reservation.holder })
  if (gateway) refuse({ code: 'address-is-gateway', ip })
}

function tagsAfterMove(claims: ModelClaims, old: Allocation, made: Allocation): readonly string[] {
  const site = tagValue(old.tags, 'site')
  if (site === null || old.networkId === made.networkId) return old.tags
  const isOwn = (other: string | null) => other?.toLowerCase() === site.toLowerCase()
  const newSite = siteAround(claims, made)
  if (isOwn(newSite)) return old.tags
  if (newSite !== null && isOwn(siteAround(claims, old)))
    return old.tags.map(tag => (tag.startsWith('site=') ? `site=${newSite}` : tag))
  claims.warnings.push({ code: 'host-keeps-site', ip: textOf(made), site })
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

function settingAt({ space }: ModelClaims, old: Allocation) {
  const home = space.network(old.networkId)
  if (home?.subnet?.gateway === old.first) return 'gateway'
  const scope = home && dhcpOf(home)
  return scope && [...space.wires.values()].flat().includes(textOf(old)) ? 'node' : null
}

function pointerTo(other: Allocation) {
  return { id: other.id, vrfId: other.vrfId, ip: textOf(other) }
}
