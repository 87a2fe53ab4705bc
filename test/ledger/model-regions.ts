// Regions. A region is a 10.X.Y.0/24 network; X identifies its country. Part of the slow reference model that the
// ledger is compared with. The tests send only valid names and owners.

import {
  type Command,
  DEFAULT_VRF_ID,
  formatCidr,
  type Network,
  networkRange,
  parseAddress,
  type RegionFacts,
  type Reservation,
  type Result,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import type { ModelCountries } from './model-countries.js'
import { edited } from './model-edits.js'
import { setAsideWithin } from './model-grant-cuts.js'
import { passHolds } from './model-holds.js'
import { hostsIn, type ModelHosts } from './model-hosts.js'
import { giveWay, reservedFirmly } from './model-kept.js'
import { tagsAfterEdit, unnamedLabels, withKeptSites } from './model-labels.js'
import { checkRevision, type Now, refuse } from './model-refused.js'
import { contains, isLive, rangeOf, touches } from './model-space.js'
import { unusedAmong } from './model-unused.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

export class ModelRegions {
  constructor(
    private readonly claims: ModelClaims,
    private readonly parts: { readonly countries: ModelCountries; readonly hosts: ModelHosts },
    /** The log index, time and user of the command being applied. */
    private readonly now: Now,
  ) {}

  create({ place, region }: Of<'region.create'>): Result {
    const cidr = 'cidr' in place ? place.cidr : this.next(place.country)
    return { type: 'network', network: this.make(cidr, region) }
  }

  /** @param converting the reservation that is being converted into this region */
  make(cidr: string, facts: RegionFacts, converting: Reservation | null = null): Network {
    const { name, owner, description, tags } = facts
    if (!/^10\.\d+\.\d+\.0\/24$/.test(cidr)) refuse('invalid')
    // An existing network with this CIDR becomes the region; a given description or tags replace its own.
    const there = this.claims.space.inTreeOrder(1).find(network => formatCidr(network) === cidr)
    if (there?.region) refuse('region-exists')
    this.checkName(name, xOf(cidr), null)
    const { timeMs: createdMs, userId, actor } = this.now
    const made = { createdBy: null, createdByName: null, createdMs }
    const region = {
      name,
      owner: owner ?? (userId === null ? null : actor),
      status: 'Active',
      ...made,
    } as const
    if (there !== undefined) {
      const said = { description: description ?? there.description }
      const tagged = {
        tags: tags.length > 0 ? [...tags, ...unnamedLabels(there.tags, tags)] : there.tags,
      }
      return this.replace(there, { ...there, ...said, ...tagged, region })
    }
    const at = { vrf: 'default', place: { cidr }, holdHours: 0, description, tags }
    const bare = this.claims.createNetwork({ type: 'network.create', ...at }, null, converting)
    return this.replace(bare, { ...bare, region })
  }

  update({ id, ifRevision, set }: Of<'region.update'>): Result {
    const network = this.parts.hosts.region(id)
    checkRevision(ifRevision, network)
    const { description, tags, ...facts } = set
    if (facts.name !== undefined) this.checkName(facts.name, xOf(formatCidr(network)), id)
    const changed = {
      ...network,
      description: description === undefined ? network.description : description,
      tags: tagsAfterEdit(network.tags, tags),
      region: { ...(network.region as NonNullable<Network['region']>), ...facts },
    }
    return { type: 'network', network: this.replace(network, changed) }
  }

  retire({ id, ifRevision, cascade }: Of<'region.retire'>): Result {
    const network = this.parts.hosts.region(id)
    checkRevision(ifRevision, network)
    const { space } = this.claims
    const hosts = hostsIn(space, network)
    const live = space.claims(id, rangeOf(network)).filter(isLive)
    const reserved = reservedFirmly(space, network)
    const isEmpty = [hosts, reserved, space.rangesIn(network)].every(list => list.length === 0)
    if (live.some(({ kind }) => kind === 'block') || !(cascade || isEmpty)) refuse('network-in-use')
    if (!cascade) passHolds(this.claims, network)
    for (const host of hosts) this.claims.end(host, 'released')
    giveWay(this.claims, space.reserved(id))
    space.ranges = space.ranges.filter(({ networkId }) => networkId !== id)
    space.networks = withKeptSites(
      this.claims,
      space.networks.filter(other => other !== network),
    )
    return { type: 'region-retired', hosts: hosts.length }
  }

  /** The country's lowest /24 with no network, allocation, reservation, range, gateway or other user's grant in it. */
  private next(codeOrName: string): string {
    const { xFirst, xLast } = this.parts.countries.named(codeOrName)
    const { space } = this.claims
    const where = { vrfId: DEFAULT_VRF_ID, family: 4 } as const
    for (let at = xFirst * 256; at < (xLast + 1) * 256; at += 1) {
      const cidr = `10.${at >> 8}.${at & 255}.0`
      const first = parseAddress(cidr)?.value ?? 0n
      if (!this.isFree(first) || this.isSetAside(first)) continue
      const addresses = Array.from({ length: 256 }, (_, offset) => first + BigInt(offset))
      if (unusedAmong(space, where, addresses).length === 256) return `${cidr}/24`
    }
    return refuse('country-exhausted')
  }

  /** The tests' grants are too small to cover a whole country, which would be an exception. */
  private isSetAside(first: bigint): boolean {
    const range = { first, last: first + 255n }
    const [parent] = this.claims.space.around(DEFAULT_VRF_ID, 4, range, 24)
    const around = parent ?? { vrfId: DEFAULT_VRF_ID, family: 4, prefixLength: 0 }
    return setAsideWithin(this.claims, around).some(scope => touches(scope, range))
  }

  private isFree(first: bigint): boolean {
    const { space } = this.claims
    const range = { first, last: first + 255n }
    const isThere = (one: Network) => one.family === 4 && contains(range, rangeOf(one))
    if (space.inTreeOrder(1).some(isThere)) return false
    // The most specific IPv4 network around the /24 in VRF 1. `waiting` lists the reservations outside all networks.
    const around = space.around(1, 4, range, 24)[0]
    const reserved = around === undefined ? space.waiting(1, 4) : space.reserved(around.id)
    if (reserved.some(one => touches(range, networkRange(one)))) return false
    const home = around ?? space.outside(1, 4)
    if (home === undefined) return true
    const gateway = home.subnet?.gateway ?? -1n
    const isGateway = contains(range, { first: gateway, last: gateway })
    return (
      !isGateway && [...space.claims(home.id, range), ...space.rangesIn(home, range)].length === 0
    )
  }

  /** Region names are unique per country; regions without a country form one group. `own` is the id being renamed. */
  private checkName(name: string, x: number, own: number | null): void {
    const { countries } = this.parts
    const country = countries.ofX(x)
    const namesakes = this.claims.space.networks
      .filter(one => one.region?.name === name && one.id !== own)
      .filter(one => countries.ofX(xOf(formatCidr(one))) === country)
    if (namesakes.length > 0) refuse('region-name-taken')
  }

  private replace(before: Network, set: Network): Network {
    const after = edited(this.now, before, set)
    this.claims.space.replaceNetwork(after)
    return after
  }
}

/** Returns the X of 10.X.Y.0/24. */
function xOf(cidr: string): number {
  return Number(cidr.split('.')[1])
}
