// Gives networks the gateway and VLAN that the rows of their hosts name. It is decided from all rows, so that their
// order changes nothing.
import { type Address, type Cidr, formatCidr, isLinkLocalGateway } from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { OTHER_ROWS_MAX } from '../../limits.js'
import type { PackedRows } from '../../packed-rows.js'
import { tooLarge } from '../../refusal.js'
import { emptyNetwork, type NetworkItem } from '../../rows.js'
import { firstAddressOf, listOf, type PlacedItem, placedTypes } from './implied-networks.js'
import {
  type EnclosingNetwork,
  isContainerSized,
  mayBeGateway,
  type NetworkPlanner,
} from './networks.js'
import type { VrfPlanner } from './vrfs.js'

/** What the rows say about one network. `at` is the index of the first of them. */
type Facts = {
  readonly at: number
  readonly vrf: string
  readonly network: EnclosingNetwork
  /** How many rows name each. */
  readonly gateways: Map<string, number>
  readonly vlans: Set<number>
}
export type NamedGateway = { readonly at: number; readonly vrf: string; readonly ip: string }

export class NetworkFacts {
  /** What existing networks lack or have differently, by the index of the first row that says so. */
  readonly updates = new Map<number, NetworkItem & { readonly vrf: string }>()
  /** Each address that a row names as its gateway, by VRF and address. */
  readonly named = new Map<string, NamedGateway>()
  readonly #disputedVlans: Cidr[] = []

  /** @param ownRows by VRF and CIDR, what the networks' own rows say, which counts more */
  constructor(
    readonly networks: NetworkPlanner,
    readonly vrfs: VrfPlanner,
    readonly ownRows: ReadonlyMap<string, NetworkItem>,
  ) {}

  /** Call it once all networks are planned. @throws FileRefused */
  *plan(rows: PackedRows): Generator<null> {
    const all = new Map<unknown, Facts>()
    for (const [at, row] of rows.ofType(...placedTypes)) {
      yield null
      const item = row.item as PlacedItem
      const gateway = item.type === 'address' && item.isGateway ? item.ip : item.gateway
      if (gateway === undefined && !item.vlanId) continue
      const vrf = this.vrfs.nameHere(item.vrf)
      if (item.gateway !== undefined) this.noteGateway({ at, vrf, ip: item.gateway })
      const network = this.networks.at(vrf, firstAddressOf(item))
      if (network === null || !isAbout(item, network.cidr)) continue
      const key = 'made' in network ? network.made : network.known.id
      const facts = all.get(key) ?? { at, vrf, network, gateways: new Map(), vlans: new Set() }
      all.set(key, facts)
      if (gateway !== undefined) facts.gateways.set(gateway, (facts.gateways.get(gateway) ?? 0) + 1)
      if (item.vlanId) facts.vlans.add(item.vlanId)
    }
    for (const facts of all.values()) yield this.#decide(facts)
  }

  /** @throws FileRefused */
  noteGateway(gateway: NamedGateway): void {
    const key = `${gateway.vrf} ${gateway.ip}`
    if (!this.named.has(key) && this.named.set(key, gateway).size > OTHER_ROWS_MAX)
      throw tooLarge(`has more than ${OTHER_ROWS_MAX} gateways`)
  }

  /** Names the row's gateway and VLAN if its network does not get them. */
  notesOn(vrf: string, item: PlacedItem): Clause[] {
    const gateway = item.gateway ?? (item.type === 'address' && item.isGateway ? item.ip : null)
    if (gateway === null && !item.vlanId) return []
    const network = this.networks.at(vrf, firstAddressOf(item))
    const notes: Clause[] = []
    if (
      gateway !== null &&
      (network && this.networks.gatewayOf(network)) !== addressFrom(gateway).value
    )
      notes.push(clause('row-gateway-unused', { ip: gateway }))
    if (
      item.vlanId &&
      (network === null || (!isAbout(item, network.cidr) && vlanOf(network) !== item.vlanId))
    )
      notes.push(clause('row-vlan-unused', { vlan: item.vlanId }))
    return notes
  }

  /** On the file as a whole. */
  get notes(): Clause[] {
    if (this.#disputedVlans.length === 0) return []
    return [clause('row-vlans-differ', { cidrs: listOf(this.#disputedVlans) })]
  }

  #decide(facts: Facts): null {
    const { at, vrf, network, vlans } = facts
    const cidr = formatCidr(network.cidr)
    const own = this.ownRows.get(`${vrf} ${cidr}`)
    const [named = null] = vlans
    const given = own?.vlanId ?? vlanOf(network)
    if (vlans.size > 1 || (named !== null && (given ?? named) !== named))
      this.#disputedVlans.push(network.cidr)
    const vlanId = vlans.size === 1 && given === null ? named : null
    const gateway = this.#newGateway(facts)
    if ('made' in network) {
      const { command } = network.made
      const subnet = { ...command.subnet, vlanId: given ?? vlanId }
      subnet.gateway ??= gateway
      network.made.command = { ...command, subnet }
    } else if (vlanId !== null || (gateway !== null && !own?.gateway))
      this.updates.set(at, {
        ...emptyNetwork,
        vrf,
        cidr,
        vlanId,
        gateway: own?.gateway ? null : gateway,
      })
    return null
  }

  /** The one that most rows name, and of those the lowest. @returns null if the network has one of them already */
  #newGateway({ vrf, network, gateways }: Facts): string | null {
    const usable = [...gateways]
      .map(([ip, count]) => ({ ip, count, ...addressFrom(ip) }))
      .filter(address => this.#mayServe(vrf, network, address))
      .sort((one, other) => other.count - one.count || Number(one.value - other.value))
    const current = this.networks.gatewayOf(network)
    return usable.some(({ value }) => value === current) ? null : (usable[0]?.ip ?? null)
  }

  #mayServe(vrf: string, network: EnclosingNetwork, address: Address): boolean {
    const { family, value } = address
    if (!mayBeGateway(address, network.cidr)) return false
    if (isLinkLocalGateway(network.cidr, value)) return true
    if (this.networks.liesInDeletedSubnet(vrf, network.cidr, address)) return false
    const holder = this.networks.holderAt(vrf, family, { first: value, last: value }, network)
    const isInChild =
      this.networks.at(vrf, address)?.cidr.prefixLength !== network.cidr.prefixLength
    return !isInChild && holder?.kind !== 'reservation'
  }
}

/** A host that merely lies in a /8 says nothing about the /8. */
export function isAbout({ prefixLength }: PlacedItem, network: Cidr): boolean {
  return prefixLength === network.prefixLength || !isContainerSized(network)
}

function vlanOf(network: EnclosingNetwork): number | null {
  return ('made' in network ? network.made.command : network.known).subnet?.vlanId ?? null
}
