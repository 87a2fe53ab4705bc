// Deleting networks with their contents, and undoing that. Part of the slow reference model that the ledger is compared
// with. It has no rules for VLANs, grants or the names of leases, and the only obstacle to its undo is an allocation.
import { type Command, dhcpOf, type Network, type Result } from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { promised, promising } from './model-promises.js'
import { refuse } from './model-refused.js'
import { contains, isInside, isLive, type ModelSpace, rangeOf } from './model-space.js'

type Removed = Pick<ModelSpace, 'networks' | 'allocations' | 'reservations' | 'ranges'>

export class ModelDeletions {
  /** By the revision of the deletion, the objects as they were before it. */
  private readonly removed = new Map<number, Removed>()

  constructor(private readonly claims: ModelClaims) {}

  deleteSite({ name, force }: Command<'site.delete'>): Result {
    const { space } = this.claims
    const all = space.vrfs.flatMap((_, index) => space.inTreeOrder(index + 1))
    const networks = all.filter(network => this.siteOf(network) === `site=${name}`)
    return networks.length === 0 ? refuse('site-not-found') : this.remove(networks, force)
  }

  deleteNetwork({ id, force }: Command<'network.delete-with-contents'>): Result {
    const root = this.claims.findNetwork(id)
    const inner = this.claims.space.inTreeOrder(root.vrfId).filter(one => isInside(one, root))
    const others = inner.filter(one => this.siteOf(one) !== this.siteOf(root))
    const own = inner.filter(one => !others.some(other => one === other || isInside(one, other)))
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
      if (taken !== undefined && taken.revision > command.revision) refuse('taken-since-deletion')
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
    for (const network of networks) {
      this.checkRestorable(network, networks)
      const scope = dhcpOf(network)
      if (force && scope !== null && scope.enabled !== false) refuse('scope-enabled')
      if (!force && this.isUsedByClients(network)) refuse('lease-in-the-way')
    }
    const allocations = networks.flatMap(one => space.claims(one.id, rangeOf(one))).filter(isLive)
    const reservations = networks.flatMap(({ id }) => space.reserved(id))
    const ranges = networks.flatMap(one => space.rangesIn(one))
    this.removed.set(revision, { networks, allocations, reservations, ranges })
    for (const one of allocations) {
      const { details } = one.details?.dhcp ? promising(now, one, promised(now, one)) : one
      claims.put({ ...one, details, status: 'released', releasedMs: timeMs, revision })
    }
    const cancelled = { status: 'cancelled', endedMs: timeMs } as const
    for (const one of reservations) claims.putReservation({ ...one, ...cancelled, revision })
    space.ranges = space.ranges.filter(one => !ranges.includes(one))
    space.networks = space.networks.filter(one => !networks.includes(one))
    return { type: 'none' }
  }

  private isUsedByClients(network: Network): boolean {
    const { space, now } = this.claims
    return space
      .claims(network.id, rangeOf(network))
      .some(claim => claim.details?.dhcp || promised(now, claim).length > 0)
  }

  private checkRestorable(network: Network, deleted: readonly Network[]): void {
    const { space } = this.claims
    // An undo can restore no region, and no network that lies in a block on hold.
    if (network.region !== null) refuse('invalid')
    const parent = space.parent(network)
    if (parent === undefined || deleted.includes(parent)) return
    const range = rangeOf(network)
    if (space.claims(parent.id, range).some(claim => !isLive(claim) && contains(claim, range)))
      refuse('invalid')
  }

  private siteOf(network: Network | undefined): string | undefined {
    if (network === undefined) return undefined
    const own = network.tags.find(tag => tag.startsWith('site='))
    return own?.toLowerCase() ?? this.siteOf(this.claims.space.parent(network))
  }
}
