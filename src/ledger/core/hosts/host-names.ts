// The rule for which hosts own a full name, whether or not DNS publishes it, so that one team's address cannot replace,
// join or hide another team's host. The inventories, dual-stack hosts, the check before a name is published in DNS, and
// the record sets for `ipam zone push` all use it.

import type { NameRows } from '../../features/dns/entities.js'
import type { ZoneView } from '../../features/dns/zone-table.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { IdentityView } from '../access/identities.js'
import { rolePermissions } from '../access/identity.js'
import { placeOfContent } from '../access/places.js'
import type { CommandContext } from '../command-context.js'
import { hasClientsName, isClientNamed, isDhcpLease, isImportedLease } from '../dhcp/leases.js'
import { dnsNameOf, keysOf } from '../dns/names.js'
import { fqdnOf, isUnpublished, withBothRecords } from '../dns/published.js'
import type { Allocation, Network } from '../entities.js'
import { ANY_MANAGER, nameAuthorOf, SCOPED_TOKEN } from './name-author.js'

/** The part of the state that the rule reads. */
export type HostReads = {
  readonly names: Pick<NameRows, 'claimsNamed' | 'otherClaimsNamed'>
  zones(): ZoneView
  identities(): IdentityView
  network(id: number): Network | null
}

type RuleTerms = {
  /** Where anybody may write without signing in, roles and grants limit nobody. */
  readonly isOpenToAll?: boolean
  /** Whether the caller passes only the addresses of its own part of the plan. */
  readonly isScoped?: () => boolean
}

/** What the rule needs to know about an address. It is small, because a list holds one for every host. */
export type Namesake = Pick<Allocation, 'id' | 'vrfId' | 'networkId' | 'family' | 'first'> & {
  readonly creatorId: number | null
  /** Whether the name's zone covers the address. Only then has the ledger checked the name against its other owners. */
  readonly isPublished: boolean
}

/** Of our DHCP server, or of one whose leases were imported. */
export function isLease(claim: Allocation): boolean {
  return isDhcpLease(claim) || isImportedLease(claim)
}

/** null unless somebody gave this single, live address a name that may be published. */
export function fullNameOf(claim: Allocation, reads: HostReads): string | null {
  if (claim.hostname === null || claim.kind !== 'address' || claim.status !== 'allocated')
    return null
  if (isUnpublished(claim) || isClientNamed(claim) || isImportedLease(claim)) return null
  return fqdnOf(withBothRecords(claim), reads.zones()) ?? dnsNameOf(claim.hostname)
}

export function asNamesake(address: Allocation, reads: HostReads): Namesake {
  const { id, vrfId, networkId, family, first, creatorId = null } = address
  const isPublished = fqdnOf(withBothRecords(address), reads.zones()) !== null
  return { id, vrfId, networkId, family, first, creatorId, isPublished }
}

export function hostReadsOf(
  context: CommandContext,
  zones: ZoneView = context.state.zones,
): HostReads {
  return {
    names: context.rows.names,
    zones: () => zones,
    identities: () => context.identities,
    network: id => context.space.nodeOfClaims(id)?.network ?? null,
  }
}

export function hostNameRuleIn(context: CommandContext, zones?: ZoneView): HostNameRule {
  const reads = hostReadsOf(context, zones)
  return new HostNameRule(() => reads)
}

/** For one request, as it caches the roles of users. */
export class HostNameRule {
  readonly #trustByUser = new Map<number, boolean>()
  #hasGrants: boolean | undefined

  /** @param currentReads unscoped, because the rule depends on the rights of other users */
  constructor(
    private readonly currentReads: () => HostReads,
    private readonly terms: RuleTerms = {},
  ) {}

  get reads(): HostReads {
    return this.currentReads()
  }

  /** Those of the addresses with this full name that may represent it, in the given order. */
  representatives<Address extends Namesake>(
    name: string,
    namesakes: readonly Address[],
  ): Address[] {
    const all = [...namesakes, ...this.#hiddenPublishers(name, namesakes)]
    if (all.length <= 1) return [...namesakes]
    const owner = this.ownerAmong(all)
    const publishedFamilies = new Set(all.filter(one => one.isPublished).map(one => one.family))
    return namesakes.filter(({ isPublished, family, creatorId }) => {
      if (isPublished || publishedFamilies.has(family)) return isPublished
      return creatorId === owner.creatorId || this.mayEdit(creatorId, owner)
    })
  }

  /**
   * A name belongs to its oldest published address, else to the oldest that an admin or manager created, else to the
   * oldest. @param namesakes at least one
   */
  ownerAmong(namesakes: readonly Namesake[]): Namesake {
    return namesakes.reduce((best, next) => {
      const order = this.#rankOf(next) - this.#rankOf(best) || next.id - best.id
      return order < 0 ? next : best
    })
  }

  /**
   * The hosts outside the zone's networks that would lose the name, or have to share it, if the claimant published it.
   * In another VRF, only a manager's host counts, because a tenant could otherwise block names in every zone.
   * @param hosts those with this full name, published or not
   */
  uncoveredOwners(
    name: string,
    claimant: Pick<Allocation, 'vrfId' | 'family'>,
    hosts: readonly Allocation[],
  ): Allocation[] {
    const namesakes = hosts.map(host => ({ host, ...asNamesake(host, this.reads) }))
    const published = namesakes.filter(one => one.isPublished)
    if (published.some(one => one.family === claimant.family)) return []
    const inVrf = namesakes.filter(one => one.vrfId === claimant.vrfId)
    const owners = this.representatives(name, inVrf).filter(one => !one.isPublished)
    const elsewhere = published.length > 0 ? [] : hosts.filter(one => one.vrfId !== claimant.vrfId)
    return [
      ...owners.map(({ host }) => host),
      ...elsewhere.filter(host => this.isChosenByManager(name, host)),
    ]
  }

  /** Whether the host's name was chosen by somebody who manages its zone, and who may therefore always publish it. */
  isChosenByManager(name: string, host: Allocation): boolean {
    const author = nameAuthorOf(host)
    if (hasClientsName(host) || author === SCOPED_TOKEN) return false
    if (author === ANY_MANAGER || this.#isTrusted(author)) return true
    const zone = this.reads.zones().longestFor(name)
    const rights = this.reads.identities().rightsOf(author, null)
    return zone !== null && rights.allows('manage', { zoneId: zone.id })
  }

  /** Whether the other address is in the hands of whoever chose the host's name, so that the two may share it. */
  belongsToAuthor(host: Allocation, other: Allocation): boolean {
    const author = nameAuthorOf(host)
    const hasSameAuthor = author === nameAuthorOf(other)
    if (author === SCOPED_TOKEN) return hasSameAuthor && host.creatorId === other.creatorId
    const userId = author === ANY_MANAGER ? null : author
    return hasSameAuthor || this.mayEdit(userId, asNamesake(other, this.reads))
  }

  /** The users whose role lets them publish any name. */
  trustedUserIds(): number[] {
    const ids = this.reads
      .identities()
      .users()
      .map(({ id }) => id)
    return ids.filter(id => this.#isTrusted(id))
  }

  /**
   * Whether a client may connect to the name instead of the address. Nothing has checked an unpublished name, so a
   * member could choose one that resolves to another team's host, even for an address that an admin created.
   */
  isSafeToResolve(name: string, { isPublished, vrfId, creatorId }: Namesake): boolean {
    if (isPublished) return true
    if (vrfId !== DEFAULT_VRF_ID || this.reads.zones().longestFor(name) !== null) return false
    this.#hasGrants ??= this.reads.identities().grants().length > 0
    return !this.#hasGrants && (creatorId === null || this.#isTrusted(creatorId))
  }

  mayEdit(userId: number | null, address: Namesake): boolean {
    if (userId === null || this.#isTrusted(userId)) return true
    const { vrfId, networkId, family, first, creatorId } = address
    const span = { family, first, last: first }
    return this.reads
      .identities()
      .rightsOf(userId, null)
      .allowances('allocate', placeOfContent(this.reads.network(networkId), vrfId, span))
      .some(({ grant }) => !grant?.ownOnly || creatorId === userId)
  }

  #rankOf({ isPublished, creatorId }: Namesake): number {
    if (isPublished) return 0
    return creatorId === null || this.#isTrusted(creatorId) ? 1 : 2
  }

  #isTrusted(userId: number): boolean {
    if (this.terms.isOpenToAll) return true
    const known = this.#trustByUser.get(userId)
    if (known !== undefined) return known
    const identities = this.reads.identities()
    const role = identities.user(userId)?.role ?? 'user'
    // In a cluster without grants, a creator who is now deleted or read-only was an admin or manager.
    const wasManager = role === 'user' && identities.grants().length === 0
    const isTrusted = wasManager || rolePermissions[role].has('update')
    this.#trustByUser.set(userId, isTrusted)
    return isTrusted
  }

  /** A narrowed token must not get an impostor just because the published host is outside its scope. */
  #hiddenPublishers(name: string, namesakes: readonly Namesake[]): Namesake[] {
    const reads = this.reads
    const stray = namesakes.find(one => !one.isPublished)
    if (stray === undefined || reads.zones().longestFor(name) === null) return []
    if (!this.terms.isScoped?.()) return []
    return reads.names
      .otherClaimsNamed(keysOf(name), stray.id)
      .filter(other => other.vrfId === stray.vrfId && !isLease(other))
      .filter(other => fullNameOf(other, reads) === name)
      .map(other => asNamesake(other, reads))
      .filter(other => other.isPublished)
  }
}
