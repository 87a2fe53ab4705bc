// Which other scopes a take-over puts on a network's wire. An older release stored the places without asking for their
// author's rights, and a place may have changed hands since. So a scope that is served already is joined only if it
// was prepared together with that network.
import {
  DEFAULT_DHCP_SCOPE,
  DEFAULT_VRF_ID,
  dhcpOf,
  type Network,
  readDhcpTerms,
  SharedWires,
  wirePlacesIn,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import type { Access } from '../../access.js'
import { visitInSlices } from '../../time-slicer.js'
import { SettingAuthors } from './setting-authors.js'

export type TakenWire = {
  readonly network: Network
  /** The imported places that its scope gets. */
  readonly places: readonly string[]
  /** The other scopes whose clients it then answers. */
  readonly joined: readonly Network[]
  /** The imported places that it does not get. */
  readonly leftOut: readonly string[]
  /** The served scopes whose clients those would have it answer. */
  readonly spared: readonly Network[]
}

type Sharer = { readonly network: Network; readonly places: readonly string[] }
type Judged = Omit<TakenWire, 'joined'>

/**
 * Among the visible scopes. The ledger refuses a caller who names a hidden one.
 * @param networks all that are taken over together
 * @returns one for each of them that gets its scope now, and names a place or is named
 */
export async function wiresToTakeOver(
  access: Access,
  networks: readonly Network[],
): Promise<TakenWire[]> {
  const arriving = networks
    .filter(network => network.family === 4 && network.vrfId === DEFAULT_VRF_ID)
    .filter(network => dhcpOf(network) === null)
    .map(network => ({ network, places: importedPlaces(network) }))
  if (arriving.length === 0) return []
  const namesPlace = (scope: Network): boolean => Boolean(dhcpOf(scope)?.sharesWireWith?.length)
  const isAnyWireShared =
    arriving.some(({ places }) => places.length > 0) ||
    access.view.reads.plan.scopes().some(namesPlace)
  if (!isAnyWireShared) return []
  const site = new Site(access, arriving)
  // First each by itself, so that a place which another does not get is not held against it.
  const direct = await site.judge(arriving, [])
  const judged = await site.judge(arriving, direct)
  const wires = site.wiresWith(judged)
  return judged.flatMap(one => {
    const wire = wires.of(one.network.id)
    if (wire === null && one.leftOut.length === 0) return []
    return { ...one, joined: wire?.networks.filter(({ id }) => id !== one.network.id) ?? [] }
  })
}

/** A field may have been edited; the take-over refuses what is wrong in it. */
function importedPlaces({ subnet }: Network): readonly string[] {
  const sharesWireWith = wirePlacesIn(subnet?.customFields)
  if (sharesWireWith.length === 0) return []
  const terms = readDhcpTerms({ ...DEFAULT_DHCP_SCOPE, sharesWireWith })
  return isFailure(terms) ? [] : (terms.sharesWireWith ?? [])
}

const placesById = (sharers: readonly Sharer[]): Map<number, readonly string[]> =>
  new Map(sharers.map(({ network, places }) => [network.id, places]))

/** The scopes that there are, and those that arrive. */
class Site {
  readonly #served: readonly Sharer[]
  readonly #ids: ReadonlySet<number>
  /** If all got what they name. */
  readonly #widest: SharedWires
  readonly #authors: SettingAuthors

  constructor(
    private readonly access: Access,
    arriving: readonly Sharer[],
  ) {
    this.#served = access.view.reads.plan
      .scopes()
      .map(network => ({ network, places: dhcpOf(network)?.sharesWireWith ?? [] }))
    this.#ids = new Set([...this.#served, ...arriving].map(({ network }) => network.id))
    this.#widest = this.wiresWith(arriving)
    this.#authors = new SettingAuthors(access.service)
  }

  wiresWith(arriving: readonly Sharer[]): SharedWires {
    return this.#wiresOf([...this.#served, ...arriving])
  }

  /** @param others what the other arriving scopes are taken to name */
  async judge(arriving: readonly Sharer[], others: readonly Sharer[]): Promise<Judged[]> {
    const named = placesById([...this.#served, ...others])
    const judged: Judged[] = []
    await visitInSlices(this.access, arriving, ({ network, places }) => {
      const spared = new Set<Network>()
      const leftOut = places.filter(place => {
        const foreign = this.#servedThrough(network, place, named).filter(
          other => !this.#authors.preparedTogether(network, other),
        )
        for (const other of foreign) spared.add(other)
        return foreign.length > 0
      })
      const kept = places.filter(place => !leftOut.includes(place))
      judged.push({ network, places: kept, leftOut, spared: [...spared] })
    })
    return judged
  }

  /** Without the scopes that are on its wire anyway, since they name it. */
  #servedThrough(
    network: Network,
    place: string,
    named: ReadonlyMap<number, readonly string[]>,
  ): Network[] {
    const near = this.#widest.of(network.id)?.networks ?? []
    if (near.every(other => dhcpOf(other) === null)) return []
    const others = near
      .filter(({ id }) => id !== network.id)
      .map(other => ({ network: other, places: named.get(other.id) ?? [] }))
    const idsOnWire = (places: readonly string[]) => {
      const wire = this.#wiresOf([...others, { network, places }]).of(network.id)
      return new Set(wire?.networks.map(({ id }) => id))
    }
    const before = idsOnWire([])
    const after = idsOnWire([place])
    return near.filter(one => dhcpOf(one) !== null && after.has(one.id) && !before.has(one.id))
  }

  #wiresOf(sharers: readonly Sharer[]): SharedWires {
    return new SharedWires(sharers, address => this.#servingAt(address))
  }

  #servingAt(address: number): Network | null {
    const { reads } = this.access.view
    const network = reads.networkAt(DEFAULT_VRF_ID, { family: 4, value: BigInt(address) })
    if (network === null) return null
    const { containing } = reads.surroundings(DEFAULT_VRF_ID, network, 0)
    return [...containing, network].findLast(({ id }) => this.#ids.has(id)) ?? null
  }
}
