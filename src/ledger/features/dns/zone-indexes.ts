// Indexes that find zones by their CIDRs and by their name servers. Adding or removing a zone visits no other zone.

import { assert, isFailure, valueAt } from '../../../lib/index.js'
import { cidrOfReverseName, isReverseName } from '../../core/dns/names.js'
import type { Allocation } from '../../core/entities.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { type Cidr, hostBits } from '../../space/address/range.js'
import type { Zone } from './entities.js'
import { NameTree } from './name-tree.js'

export type VrfAddress = Pick<Allocation, 'vrfId' | 'family' | 'first'>
/** One CIDR of a forward zone. `id` and `name` are those of the zone. */
export type ZoneNetwork = Pick<Zone, 'id' | 'name'> & Pick<Cidr, 'prefixLength'>

/** The CIDRs of a forward zone, or the CIDR that the name of a reverse zone stands for. */
export function cidrsOfZone({ name, networks }: Pick<Zone, 'name' | 'networks'>): Cidr[] {
  const reversed = isReverseName(name) ? cidrOfReverseName(name) : null
  return reversed === null ? networks.map(storedCidr) : [reversed]
}

export function storedCidr(text: string): Cidr {
  const cidr = parseCidr(text)
  assert(!isFailure(cidr), 'the networks of a zone are checked before they are stored')
  return cidr
}

/**
 * The CIDRs of one prefix length, by their network bits. The ledger gives a CIDR to one zone only, but a preview may
 * give it to several. The zone with the highest id then comes first.
 */
type Level = { readonly hostBits: bigint; readonly byPrefix: Map<bigint, ZoneNetwork[]> }

/** One number for a VRF and an address family, because a text key would be built and hashed for every allocation. */
function spaceKeyOf(vrfId: number, family: VrfAddress['family']): number {
  return 2 * vrfId + (family === 4 ? 0 : 1)
}

export class ZonesByNetwork {
  /** By VRF and address family, the longest prefix first. */
  readonly #levels = new Map<number, Level[]>()

  constructor(zones: Iterable<Zone>) {
    for (const zone of zones) this.add(zone)
  }

  add({ id, name, vrfId, networks }: Zone): void {
    for (const cidr of networks.map(storedCidr)) {
      const level = this.#levelOf(vrfId, cidr)
      const owners = valueAt(level.byPrefix, cidr.first >> level.hostBits, [])
      owners.push({ id, name, prefixLength: cidr.prefixLength })
      owners.sort((a, b) => b.id - a.id)
    }
  }

  delete({ name, vrfId, networks }: Zone): void {
    for (const cidr of networks.map(storedCidr)) {
      const level = this.#levelOf(vrfId, cidr)
      const prefix = cidr.first >> level.hostBits
      const others = level.byPrefix.get(prefix)?.filter(owner => owner.name !== name) ?? []
      if (others.length > 0) level.byPrefix.set(prefix, others)
      else level.byPrefix.delete(prefix)
    }
  }

  /** The CIDRs that contain the address, the most specific first. */
  around({ vrfId, family, first }: VrfAddress): ZoneNetwork[] {
    const found: ZoneNetwork[] = []
    for (const level of this.#levels.get(spaceKeyOf(vrfId, family)) ?? []) {
      const owner = level.byPrefix.get(first >> level.hostBits)?.[0]
      if (owner !== undefined) found.push(owner)
    }
    return found
  }

  #levelOf(vrfId: number, { family, prefixLength }: Cidr): Level {
    const bits = BigInt(hostBits(family, prefixLength))
    const levels = valueAt(this.#levels, spaceKeyOf(vrfId, family), [])
    const known = levels.find(level => level.hostBits === bits)
    if (known !== undefined) return known
    const level: Level = { hostBits: bits, byPrefix: new Map() }
    levels.push(level)
    levels.sort((a, b) => Number(a.hostBits - b.hostBits))
    return level
  }
}

export class ZonesByServer {
  readonly servers = new NameTree()
  /** For each name server, the names of the zones that list it. */
  readonly zoneNames = new Map<string, Set<string>>()

  constructor(zones: Iterable<Zone>) {
    for (const zone of zones) this.add(zone)
  }

  add({ name, ns }: Zone): void {
    for (const server of ns) {
      if (!this.zoneNames.has(server)) this.servers.add(server)
      valueAt(this.zoneNames, server, new Set<string>()).add(name)
    }
  }

  delete({ name, ns }: Zone): void {
    for (const server of ns) {
      const names = this.zoneNames.get(server)
      names?.delete(name)
      if (names?.size !== 0) continue
      this.zoneNames.delete(server)
      this.servers.delete(server)
    }
  }
}
