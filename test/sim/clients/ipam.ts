// Draws random commands of the /ipam API for the general-purpose clients (roamer.ts): regions and hosts, reserved CIDRs
// and their conversion, bulk tagging, rules and shares.
import { type Command, isSingleAddress, type Network } from '../../../src/ledger/index.js'
import type { World } from '../world/world.js'
import { holderOf, randomCaller } from './callers.js'
import { activeReservations, addressIn, otherLiveClaims, otherNetworks } from './command-targets.js'
import type { ClientRequest } from './retried-request.js'

/**
 * The first contains the general-purpose clients' network. None contains `World.networkId`, the network that is left to
 * the clients that only allocate single addresses. The `other…` helpers list what is outside that network.
 */
const REGIONS = ['10.1.0.0/24', '10.1.1.0/24', '10.1.2.0/24'] as const
/** Reserved before its region exists, so that the region has to adopt it. */
const INSIDE_LAST_REGION = '10.1.2.16/28'
/** With this many regions, clients stop asking for a country's next free region. */
const REGIONS_MAX = 4
const RESERVED_MS_MAX = 3_000
const noDescriptionOrTags = { description: null, tags: [] }

function newRegion(name: string, place: Command<'region.create'>['place']): Command {
  return { type: 'region.create', place, region: { ...noDescriptionOrTags, name, owner: null } }
}

export class IpamRequestGenerator {
  readonly #world: World

  constructor(world: World) {
    this.#world = world
  }

  /** @param key used as the name of whatever is created @returns null if there is nothing to act on */
  randomRequest(key: string): ClientRequest | null {
    const dice = this.#world.random()
    if (dice < 0.2) return this.#convert(key)
    const command = this.#command(dice, key)
    return command === null ? null : { command, asker: randomCaller(this.#world, command) }
  }

  #command(dice: number, key: string): Command | null {
    const isReservationAwaitingRegion = activeReservations(this.#world).some(
      ({ networkId, prefixLength }) => networkId === null && prefixLength === 28,
    )
    if (isReservationAwaitingRegion && dice < 0.7) return newRegion(key, { cidr: REGIONS[2] })
    if (dice < 0.35) return this.#reserve(key)
    if (dice < 0.5) return this.#createRegion(key)
    if (dice < 0.58) return this.#updateRegion(key)
    if (dice < 0.63) return this.#retireRegion()
    if (dice < 0.78) return this.#createHosts(key)
    if (dice < 0.83) return this.#updateHost(key)
    if (dice < 0.93) return this.#tag()
    if (dice < 0.95) return this.#resizeCountry()
    return this.#shareOrRule(key)
  }

  /** Converts or dismisses a reservation, as its holder or as someone else. */
  #convert(key: string): ClientRequest | null {
    const { random, pick } = this.#world
    const reservation = pick(activeReservations(this.#world))
    if (reservation === undefined) return null
    const { id } = reservation
    const host = { ...noDescriptionOrTags, hostname: key, facts: {} }
    const region = { ...noDescriptionOrTags, name: key, owner: null }
    const to = isSingleAddress(reservation) ? { host } : { region }
    const command: Command =
      random() < 0.8
        ? { type: 'reservation.convert', id, ifRevision: null, to }
        : { type: 'reservation.dismiss', id, ifRevision: null }
    const asker =
      random() < 0.8
        ? holderOf(this.#world, reservation, command)
        : randomCaller(this.#world, command)
    return { command, asker }
  }

  /** Reserves a whole region, part of a network, or one address inside an existing reservation. */
  #reserve(uid: string): Command | null {
    const { random, pick } = this.#world
    const ttlMs = random() < 0.3 ? null : 1 + Math.floor(random() * RESERVED_MS_MAX)
    const dice = random()
    const range = pick(activeReservations(this.#world))
    const network = pick(otherNetworks(this.#world))
    const cidr =
      dice < 0.4
        ? pick([...REGIONS.slice(1), INSIDE_LAST_REGION, INSIDE_LAST_REGION])
        : dice < 0.7 && range !== undefined
          ? `${addressIn(this.#world, range)}/32`
          : network && `${addressIn(this.#world, network)}/${random() < 0.5 ? 29 : 30}`
    if (cidr === undefined) return null
    return { type: 'reservation.place', uid, vrf: 'default', cidr, reason: 'later', ttlMs }
  }

  #createRegion(name: string): Command {
    const { random, pick } = this.#world
    const takesNextFree = random() < 0.4 && this.#regions().length < REGIONS_MAX
    const place = takesNextFree ? { country: 'US' } : { cidr: pick(REGIONS) ?? REGIONS[0] }
    return newRegion(name, place)
  }

  #updateRegion(key: string): Command | null {
    const { random, pick } = this.#world
    const region = pick(this.#regions())
    if (region === undefined) return null
    const status = region.region?.status === 'Reserved' ? 'Active' : 'Reserved'
    const set = random() < 0.6 ? ({ status } as const) : { name: key, tags: ['renamed'] }
    return { type: 'region.update', id: region.id, ifRevision: this.#ifRevision(region), set }
  }

  #retireRegion(): Command | null {
    const { random, pick } = this.#world
    const region = pick(this.#regions())
    if (region === undefined) return null
    const cascade = random() < 0.7
    return { type: 'region.retire', id: region.id, ifRevision: null, cascade, reason: 'moved' }
  }

  /** Creates two hosts. Sometimes one name duplicates an existing host's, ignoring case. */
  #createHosts(key: string): Command | null {
    const { random, pick } = this.#world
    const region = pick(this.#regions())
    if (region === undefined) return null
    const hostnames = [key, random() < 0.2 ? 'Twin' : `${key}-b`]
    return {
      type: 'hosts.create',
      regionId: region.id,
      hostnames,
      ...noDescriptionOrTags,
      facts: {},
    }
  }

  #updateHost(key: string): Command | null {
    const { random, pick } = this.#world
    const claim = pick(otherLiveClaims(this.#world))
    if (claim === undefined) return null
    const set = random() < 0.5 ? { hostname: `${key}-c` } : { host: { osType: 'Linux' } }
    return { type: 'host.update', id: claim.id, ifRevision: this.#ifRevision(claim), set }
  }

  /** Tags several items, immediately or as a job. An item may be gone or of the wrong type. */
  #tag(): Command | null {
    const { random, pick } = this.#world
    const isHost = random() < 0.6
    const candidates: readonly { readonly id: number }[] = isHost
      ? otherLiveClaims(this.#world)
      : this.#regions()
    const pickedIds = [pick(candidates), pick(candidates), pick(candidates)].map(
      one => one?.id ?? 0,
    )
    const items = [...new Set(pickedIds)].map(id => ({ key: `key ${id}`, id }))
    const work = {
      resourceType: isHost ? 'host' : 'region',
      operation: pick(['add', 'remove', 'replace'] as const) ?? 'add',
      tags: [pick(['a', 'a=1', 'b=2']) ?? 'a'],
    } as const
    return { type: random() < 0.5 ? 'tags.apply' : 'job.create', items, ...work }
  }

  /** Shrinks or restores the range of second octets (the X in 10.X.Y.0/24) of the country that has the regions. */
  #resizeCountry(): Command {
    const xLast = this.#world.random() < 0.5 ? 30 : 31
    return { type: 'country.update', code: 'US', ifRevision: null, set: { xLast } }
  }

  #shareOrRule(key: string): Command | null {
    const { random, pick } = this.#world
    const region = pick(this.#regions())
    if (region === undefined) return null
    const { id: resourceId } = region
    if (random() < 0.5) {
      const resource = { resourceType: 'region', resourceId, description: null } as const
      return { type: 'share.create', token: `of-a-share-${key}`, ...resource, ttlMs: 1_000 }
    }
    const watched = { resourceType: 'region', resourceIds: [resourceId] } as const
    const notification = { channels: ['in_app'], severity: 'warning' } as const
    // The threshold is in hundredths of a percent.
    return { type: 'rule.create', name: key, threshold: 300, ...watched, ...notification }
  }

  #ifRevision({ revision }: { readonly revision: number }): number | null {
    return this.#world.random() < 0.2 ? revision : null
  }

  #regions(): readonly Network[] {
    return otherNetworks(this.#world).filter(({ region }) => region !== null)
  }
}
