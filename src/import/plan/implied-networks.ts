// What a file's addresses say about their networks: masks, VLANs and gateways. It is decided from all rows, so that
// their order changes nothing.
import {
  type Address,
  addressBits,
  type Cidr,
  formatCidr,
  isSingleAddress,
  networkRange,
  usableRange,
} from '../../ledger/index.js'
import { OTHER_ROWS_MAX } from '../limits.js'
import type { PackedRows } from '../packed-rows.js'
import { tooLarge } from '../refusal.js'
import type { AddressItem, NamedRangeItem, RangeItem, ReservationItem } from '../rows.js'
import { addressFrom } from './merge-fields.js'
import {
  type EnclosingNetwork,
  type NetworkPlanner,
  type NewNetwork,
  prefixContaining,
} from './networks.js'
import { checkAgainstAllocations } from './overlaps.js'
import type { PlanOptions } from './types.js'
import type { VrfPlanner } from './vrfs.js'

export type PlacedItem = AddressItem | RangeItem | NamedRangeItem | ReservationItem
/** `at` is the index of the first row that needs the network. */
type Need = { readonly at: number; readonly vrf: string } & ReturnType<typeof networkFor>

/** For addresses whose mask the file does not give. */
const GUESSED_PREFIX_LENGTH = { 4: 24, 6: 64 } as const
const NAMED_IN_NOTE_MAX = 5

export class ImpliedNetworks {
  /** By the index of the first row that needs it. */
  readonly made = new Map<number, { readonly network: NewNetwork; readonly isGuess: boolean }>()
  /** How many addresses were left out as they lie in no network. */
  leftOutCount = 0
  /** These two are by VRF and CIDR. Of several gateways, the lowest counts. */
  readonly #gateways = new Map<string, bigint>()
  readonly #vlans = new Map<string, { network: EnclosingNetwork; ids: Set<number> }>()

  constructor(
    readonly networks: NetworkPlanner,
    readonly vrfs: VrfPlanner,
    readonly options: PlanOptions,
  ) {}

  /** Plans the networks that the file's masks give, and then guesses for what is left. @throws FileRefused */
  *plan(rows: PackedRows): Generator<null> {
    let { needs, gateways } = yield* this.#survey(rows)
    const stated = needs.filter(need => !need.isGuess && !isSingleAddress(need.cidr))
    for (const need of stated) yield this.#make(need)
    if (stated.length > 0 && stated.length < needs.length) ({ needs } = yield* this.#survey(rows))
    for (const need of needs.sort(
      (one, other) => one.cidr.prefixLength - other.cidr.prefixLength,
    )) {
      const { family, first: value, prefixLength } = need.cidr
      const around = this.networks.at(need.vrf, { family, value })
      yield around !== null && around.cidr.prefixLength <= prefixLength ? null : this.#make(need)
    }
    for (const { vrf, address } of gateways) {
      const network = this.networks.at(vrf, address)
      yield null
      if (network === null || address.value < usableRange(network.cidr).first) continue
      const key = keyOf(vrf, network)
      if (address.value <= (this.#gateways.get(key) ?? address.value))
        this.#gateways.set(key, address.value)
    }
  }

  /** Whether the item is imported without a network, if none contains it. */
  staysOutside(vrf: string, item: PlacedItem, { family, value }: Address): boolean {
    if ('outside' in item) return true
    if (item.type !== 'address') return false
    const isLone = item.prefixLength === addressBits(family) && this.networks.state.hasModelVersion
    if (isLone || (item.prefixLength === null && this.options.outside)) return true
    // It is there already.
    const holder = this.networks.holderAt(vrf, family, { first: value, last: value }, null)
    return holder?.kind === 'allocation'
  }

  isGateway(vrf: string, network: EnclosingNetwork, { value }: Address): boolean {
    return this.#gateways.get(keyOf(vrf, network)) === value
  }

  addVlan(vrf: string, network: EnclosingNetwork, id: number): void {
    const key = keyOf(vrf, network)
    this.#vlans.set(key, { network, ids: (this.#vlans.get(key)?.ids ?? new Set<number>()).add(id) })
  }

  /** After the last row: gives each new network the VLAN on which its addresses agree. @returns notes on the file */
  finish(): string[] {
    const disputed: Cidr[] = []
    for (const { network, ids } of this.#vlans.values()) {
      const [vlanId = null] = ids
      const { subnet } = 'made' in network ? network.made.command : network.known
      if (ids.size === 1 && 'made' in network && subnet?.vlanId === null) {
        const { command } = network.made
        network.made.command = { ...command, subnet: { ...command.subnet, vlanId } }
      } else if (ids.size > 1 || subnet?.vlanId !== vlanId) disputed.push(network.cidr)
    }
    const guessed = [...this.made.values()].filter(one => one.isGuess).map(one => one.network.cidr)
    return [
      guessed.length > 0 &&
        `Networks that are guessed, as the file gives no mask for them: ${listOf(guessed)}. If they are wrong, create the right ones first, or import the addresses without a network (--outside).`,
      this.leftOutCount > 0 &&
        `Addresses that are left out, as they lie in no known network: ${this.leftOutCount}. Create their networks first, or import them without a network (--outside).`,
      disputed.length > 0 &&
        `The VLANs of the addresses in ${listOf(disputed)} are left out, as they differ from each other or from the network's.`,
    ].filter(note => note !== false)
  }

  /** Finds the networks needed by rows that lie in none so far, and the addresses that are marked as gateways. */
  *#survey(rows: PackedRows) {
    const needs = new Map<string, Need>()
    const gateways: { readonly vrf: string; readonly address: Address }[] = []
    /** Spares the neighbours of a row their look-up. */
    let coveredKey = ''
    for (const [at, row] of rows.ofType('address', 'reservation', 'range', 'named-range')) {
      yield null
      const item = row.item as PlacedItem
      const [vrf, address] = [this.vrfs.nameHere(item.vrf), firstAddressOf(item)]
      if (item.type === 'address' && item.isGateway) gateways.push({ vrf, address })
      if (item.type === 'address' && item.knownOnly) continue
      const { cidr, isGuess } = networkFor(item, address)
      const key = `${vrf} ${cidr.family} ${cidr.first}/${cidr.prefixLength} ${isGuess}`
      if (key === coveredKey || needs.has(key)) continue
      const around = this.networks.at(vrf, address)
      if (around !== null && around.cidr.prefixLength <= cidr.prefixLength) coveredKey = key
      if (around !== null || this.staysOutside(vrf, item, address)) continue
      if (needs.set(key, { at, vrf, cidr, isGuess }).size > OTHER_ROWS_MAX)
        throw tooLarge(`needs more than ${OTHER_ROWS_MAX} networks`)
    }
    return { needs: [...needs.values()], gateways }
  }

  #make({ at, vrf, cidr, isGuess }: Need): null {
    if (checkAgainstAllocations(this.networks.state, vrf, cidr)?.result === 'refused') return null
    const subnet = { gateway: null, vlanId: null, location: null, customFields: {} }
    const fields = { vrf, cidr: formatCidr(cidr), description: null, tags: [], subnet }
    const network = { cidr, command: { type: 'subnet.create', ...fields } as const }
    this.networks.add(vrf, network)
    this.made.set(at, { network, isGuess })
    return null
  }
}

export function firstAddressOf(item: PlacedItem): Address {
  return addressFrom('first' in item ? item.first : item.ip)
}

/** The network to create for an item that has none. It is widened if necessary to fit a range. */
export function networkFor(item: PlacedItem, first: Address) {
  const last = 'last' in item ? addressFrom(item.last).value : first.value
  const stated =
    last > first.value && item.prefixLength === addressBits(first.family) ? null : item.prefixLength
  let cidr = prefixContaining(first, stated ?? GUESSED_PREFIX_LENGTH[first.family])
  while (networkRange(cidr).last < last && cidr.prefixLength > 0)
    cidr = prefixContaining(first, cidr.prefixLength - 1)
  return { cidr, isGuess: cidr.prefixLength !== stated }
}

const keyOf = (vrf: string, { cidr }: EnclosingNetwork) => `${vrf} ${formatCidr(cidr)}`

function listOf(cidrs: Cidr[]): string {
  cidrs.sort((one, other) => Number(one.first - other.first))
  const named = cidrs.slice(0, NAMED_IN_NOTE_MAX).map(formatCidr).join(', ')
  return cidrs.length > NAMED_IN_NOTE_MAX ? `${named} … (${cidrs.length})` : named
}
