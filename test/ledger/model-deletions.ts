// Deleting networks with their contents, and undoing that. Part of the slow reference model that the ledger is compared
// with. It has no rules for VLANs, grants or the names of leases, and the only obstacle to its undo is an allocation.
import {
  type Command,
  dhcpOf,
  formatCidr,
  type Network,
  type Result,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { noDetails } from './model-details.js'
import { textOf } from './model-holders.js'
import { promised, promising } from './model-promises.js'
import { refuse } from './model-refused.js'
import { contains, isInside, isLive, type ModelSpace, rangeOf } from './model-space.js'

type Removed = Pick<ModelSpace, 'networks' | 'allocations' | 'reservations' | 'ranges'>

const REASON = 'Its network was deleted.'

export class ModelDeletions {
  /** By the revision of the deletion, the objects as they were before it. */
  private readonly removed = new Map<number, Removed>()

  constructor(private readonly claims: ModelClaims) {}

  deleteSite({ name, force }: Command<'site.delete'>): Result {
    const { space } = this.claims
    const all = space.vrfs.flatMap((_, index) => space.inTreeOrder(index + 1))
    const networks = all.filter(network => this.siteOf(network) === `site=${name}`)
    return networks.length === 0
      ? refuse({ code: 'site-not-found', name })
      : this.remove(networks, force)
  }

  deleteNetwork({ id, force }: Command<'network.delete-with-contents'>): Result {
    const root = this.claims.findNetwork(id)
    const inner = this.claims.space.inTreeOrder(root.vrfId).filter(one => isInside(one, root))
    const others = inner.filter(one => this.siteOf(one) !== this.siteOf(root))
    const own = inner.filter(one => !others.some(other => one === other || isInside(one, other)))
    const { space, warnings } = this.claims
    const foreign = [root, ...own]
      .flatMap(one => space.claims(one.id, rangeOf(one)))
      .filter(isLive)
      .flatMap(host => {
        const tag = host.tags.find(one => one.startsWith('site='))
        const isOwn = tag === undefined || tag.toLowerCase() === this.siteOf(root)
        return isOwn ? [] : { site: tag.slice('site='.length), ip: textOf(host) }
      })
    for (const host of foreign) {
      const ofSite = foreign.filter(({ site }) => site === host.site)
      if (ofSite[0] === host)
        warnings.push({ code: 'other-site-loses-hosts', ...host, count: ofSite.length })
    }
    return this.remove([root, ...own], force)
  }

  undo(command: Command<'deletion.undo'>): Result {
    const { claims } = this
    const { space, now } = claims
    const { revision } = now
    const removed = this.removed.get(command.revision)
    if (removed === undefined) throw new Error(`${command.revision} is not a deletion`)
    for (const network of removed.networks.toReversed()) {
      const [taken] = space.claims(space.parent(network)?.id ?? 0, rangeOf(network))
      if (taken !== undefined && taken.revision > command.revision)
        refuse({ code: 'taken-since-deletion', cidr: formatCidr(network), taken: textOf(taken) })
    }
    const networks = removed.networks.map(network => ({
      ...network,
      pool: network.pool && { ...network.pool, strategyRevision: revision },
      revision,
    }))
    space.networks = [...space.networks, ...networks].sort((a, b) => a.id - b.id)
    for (const one of removed.allocations) claims.put({ ...one, revision })
    for (const one of removed.reservations) claims.putReservation({ ...one, revision })
    for (const one of removed.ranges) claims.putRange({ ...one, revision })
    return { type: 'transaction', results: networks.map(network => ({ type: 'network', network })) }
  }

  private remove(networks: Network[], force = false): Result {
    const { claims } = this
    const { space, now } = claims
    const { revision, timeMs } = now
    const enabled = networks.filter(one => dhcpOf(one) !== null && dhcpOf(one)?.enabled !== false)
    const scopes = { count: enabled.length, first: enabled.map(formatCidr) }
    if (force && scopes.count > 0) refuse({ code: 'scope-enabled', scopes })
    const used = networks.flatMap(network => this.usedByClients(network))
    const first = used.map(({ lease }) => lease)
    const until =
      first
        .map(lease => lease.until)
        .sort()
        .at(-1) ?? ''
    const leases = { count: used.length, first, until }
    for (const network of networks) {
      this.checkRestorable(network, networks)
      const own = used.filter(one => one.network === network)
      const named = (own.find(({ isDynamic }) => isDynamic) ?? own[0])?.lease
      const cidr = formatCidr(network)
      if (named && !force)
        refuse({ code: 'lease-in-the-way', cidr, ip: named.ip, until: named.until, leases, scopes })
    }
    const addresses = first.map(({ ip }) => ip).join(', ')
    if (used.length > 0)
      claims.warnings.unshift({ code: 'leases-ended', count: used.length, addresses, until })
    const allocations = networks.flatMap(one => space.claims(one.id, rangeOf(one))).filter(isLive)
    const reservations = networks.flatMap(({ id }) => space.reserved(id))
    const ranges = networks.flatMap(one => space.rangesIn(one))
    this.removed.set(revision, { networks, allocations, reservations, ranges })
    for (const one of allocations) {
      const kept = one.details?.dhcp ? promising(now, one, promised(now, one)) : one
      const details = { ...(kept.details ?? noDetails(null)), releaseReason: REASON }
      claims.put({ ...one, details, status: 'released', releasedMs: timeMs, revision })
    }
    const cancelled = { status: 'cancelled', cancelReason: REASON, endedMs: timeMs } as const
    for (const one of reservations) claims.putReservation({ ...one, ...cancelled, revision })
    space.ranges = space.ranges.filter(one => !ranges.includes(one))
    space.networks = space.networks.filter(one => !networks.includes(one))
    return { type: 'none' }
  }

  /** The tests have fewer clients and scopes than a refusal names. */
  private usedByClients(network: Network) {
    const { space, now } = this.claims
    const all = space
      .claims(network.id, rangeOf(network))
      .toSorted((a, b) => Number(a.first - b.first))
    return all.flatMap(claim => {
      const { details, hostname, heldUntilMs, expiresMs } = claim
      const isDynamic = details?.dhcp === true
      const ofLease = isDynamic ? { mac: details.mac, untilMs: heldUntilMs ?? expiresMs } : null
      const told = promised(now, claim)[0] ?? ofLease
      if (told === null) return []
      const until = new Date(Number(told.untilMs)).toISOString()
      return { network, isDynamic, lease: { ip: textOf(claim), mac: told.mac, hostname, until } }
    })
  }

  private checkRestorable(network: Network, deleted: readonly Network[]): void {
    const { space } = this.claims
    const refuseBecause = (reason: string): never =>
      refuse({ code: 'invalid', field: 'network', value: formatCidr(network), reason })
    if (network.region !== null)
      refuseBecause('is a region, which an undo cannot restore; retire it first')
    const parent = space.parent(network)
    if (parent === undefined || deleted.includes(parent)) return
    const range = rangeOf(network)
    if (space.claims(parent.id, range).some(claim => !isLive(claim) && contains(claim, range)))
      refuseBecause('lies in a block on hold, where an undo cannot restore it')
  }

  private siteOf(network: Network | undefined): string | undefined {
    if (network === undefined) return undefined
    const own = network.tags.find(tag => tag.startsWith('site='))
    return own?.toLowerCase() ?? this.siteOf(this.claims.space.parent(network))
  }
}
