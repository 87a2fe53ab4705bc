// The networks that a file's addresses need, or name by their masks. They are decided from all rows, so that their order
// changes nothing.
import {
  type Address,
  addressBits,
  type Cidr,
  dhcpOf,
  formatAddress,
  formatCidr,
  isSingleAddress,
  networkRange,
  rangeContains,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause, type Sentence } from '../../clauses/clause.js'
import { OTHER_ROWS_MAX } from '../../limits.js'
import type { PackedRows } from '../../packed-rows.js'
import { tooLarge } from '../../refusal.js'
import type { AddressItem, NamedRangeItem, RangeItem, ReservationItem } from '../../rows.js'
import type { PlanOptions } from '../types.js'
import {
  type EnclosingNetwork,
  isContainerSized,
  mayBeGateway,
  type NetworkPlanner,
  type NewNetwork,
  prefixContaining,
} from './networks.js'
import type { VrfPlanner } from './vrfs.js'

export type PlacedItem = AddressItem | RangeItem | NamedRangeItem | ReservationItem
export const placedTypes = ['address', 'reservation', 'range', 'named-range'] as const
type Made = { readonly network: NewNetwork; readonly isGuess: boolean; readonly reason: Sentence }
/** `at` is the index of the first row that needs the network. */
type Need = { readonly at: number; readonly vrf: string } & ReturnType<typeof networkFor>

/** For addresses whose mask the file does not give. */
const GUESSED_PREFIX_LENGTH = { 4: 24, 6: 64 } as const
const NAMED_IN_NOTE_MAX = 5

export class ImpliedNetworks {
  /** By the index of the first row that needs it. */
  readonly made = new Map<number, Made>()
  /** Likewise, the subnets whose addresses stay in the network around them. */
  readonly notMade = new Map<number, { readonly cidr: string; readonly reason: Clause }>()
  /** How many addresses were left out as they lie in no network. */
  leftOutCount = 0
  /** Whether any row names a gateway or a VLAN. */
  hasFacts = false
  /** Whether any row names a site. */
  hasSites = false

  constructor(
    readonly networks: NetworkPlanner,
    readonly vrfs: VrfPlanner,
    readonly options: PlanOptions,
  ) {}

  /** Plans the networks that the file's masks give, and then guesses for what is left. @throws FileRefused */
  *plan(rows: PackedRows): Generator<null> {
    let needs = yield* this.#survey(rows)
    const stated = needs.filter(need => !need.isGuess && !isSingleAddress(need.cidr))
    for (const need of stated) yield this.#make(need)
    if (stated.length > 0 && stated.length < needs.length) needs = yield* this.#survey(rows)
    for (const need of needs) {
      const { family, first: value, prefixLength } = need.cidr
      const around = this.networks.at(need.vrf, { family, value })
      yield around !== null && around.cidr.prefixLength <= prefixLength ? null : this.#make(need)
    }
  }

  /** Whether the item is imported without a network, if none contains it. */
  staysOutside(vrf: string, item: PlacedItem, { family, value }: Address): boolean {
    if ('outside' in item) return true
    if (item.type === 'named-range') {
      const { state } = this.networks
      const around = state.holdingNetwork(vrf, { family, value })
      return around !== null && state.ranges(around, { first: value, last: value }).length > 0
    }
    if (item.type !== 'address') return false
    const isLone = item.prefixLength === addressBits(family)
    if (isLone || (item.prefixLength === null && this.options.outside)) return true
    // Its network is about to be deleted, so it needs another.
    if (this.networks.state.networkAt(vrf, { family, value }) !== null) return false
    // It is there already.
    const holder = this.networks.holderAt(vrf, family, { first: value, last: value }, null)
    return holder?.kind === 'allocation' || holder?.kind === 'hold'
  }

  /** After the last row. @returns notes on the file */
  finish(): Clause[] {
    const guessed = [...this.made.values()].filter(one => one.isGuess).map(one => one.network.cidr)
    return [
      guessed.length > 0 && clause('row-networks-guessed', { cidrs: listOf(guessed) }),
      this.leftOutCount > 0 && clause('row-no-known-network', { n: this.leftOutCount }),
    ].filter(note => note !== false)
  }

  /** Finds the networks needed by rows that lie in none so far, or in a larger one. The largest come first. */
  *#survey(rows: PackedRows): Generator<null, Need[]> {
    const needs = new Map<string, Need>()
    /** Spares the neighbours of a row their look-up. */
    let coveredKey = ''
    for (const [at, row] of rows.ofType(...placedTypes)) {
      yield null
      const item = row.item as PlacedItem
      const [vrf, address] = [this.vrfs.nameHere(item.vrf), firstAddressOf(item)]
      this.hasFacts ||= Boolean(
        item.gateway ?? item.vlanId ?? ('isGateway' in item && item.isGateway),
      )
      this.hasSites ||= 'labels' in item && item.labels?.site !== undefined
      if (item.type === 'address' && item.knownOnly) continue
      const { cidr, isGuess } = networkFor(item, address)
      const key = `${vrf} ${cidr.family} ${cidr.first}/${cidr.prefixLength} ${isGuess}`
      if (key === coveredKey || needs.has(key)) continue
      const around = this.networks.at(vrf, address)
      const length = around?.cidr.prefixLength ?? Number.POSITIVE_INFINITY
      if (length === cidr.prefixLength || (isGuess && length < cidr.prefixLength)) coveredKey = key
      const isNeeded =
        around === null
          ? !this.staysOutside(vrf, item, address)
          : !isGuess && this.#namesSubnet(item, cidr, around)
      if (!isNeeded) continue
      if (needs.set(key, { at, vrf, cidr, isGuess }).size > OTHER_ROWS_MAX)
        throw tooLarge(`needs more than ${OTHER_ROWS_MAX} networks`)
    }
    return [...needs.values()].sort((one, other) => one.cidr.prefixLength - other.cidr.prefixLength)
  }

  /** Whether the item's mask names a network inside the one that it would otherwise join. */
  #namesSubnet(item: PlacedItem, cidr: Cidr, around: EnclosingNetwork): boolean {
    if (cidr.prefixLength <= around.cidr.prefixLength || isSingleAddress(cidr)) return false
    if ('outside' in item || 'hasZoneMask' in item) return false
    if ('customFields' in item && 'mask_length' in item.customFields) return false
    if (!('hasOwnMask' in item && item.hasOwnMask) || isContainerSized(around.cidr)) return true
    // On a wire that exists, `10.0.0.5/28` is how that one host is set up.
    return (
      'made' in around ||
      (around.known.subnet?.gateway ?? around.known.subnet?.vlanId ?? null) === null
    )
  }

  #make({ at, vrf, cidr, isGuess }: Need): null {
    const around = this.networks.enclosing(vrf, cidr)
    const outer = around && this.networks.gatewayOf(around)
    // The ledger moves a gateway into the new network, if that names it too.
    const isInside =
      outer !== null && rangeContains(networkRange(cidr), { first: outer, last: outer })
    const gateway = isInside ? formatAddress(cidr.family, outer) : null
    const obstacle =
      this.networks.refused.whyNotMade(vrf, formatCidr(cidr)) ??
      (around && whyNotDivided(around, cidr, gateway))
    if (obstacle !== null) {
      if (around !== null) this.notMade.set(at, { cidr: formatCidr(cidr), reason: obstacle })
      return null
    }
    const subnet = { gateway, vlanId: null, location: null, customFields: {} }
    const fields = { vrf, cidr: formatCidr(cidr), description: null, tags: [], subnet }
    const network = { cidr, command: { type: 'subnet.create', ...fields } as const }
    this.networks.add(vrf, network)
    this.made.set(at, { network, isGuess, reason: reasonFor(isGuess, around, gateway) })
    return null
  }
}

/** A wrong mask in a sheet must not take a living network apart. @param gateway that of `around`, if it lies in `cidr` */
function whyNotDivided(
  around: EnclosingNetwork,
  cidr: Cidr,
  gateway: string | null,
): Clause | null {
  const name = formatCidr(around.cidr)
  if ('known' in around && dhcpOf(around.known) !== null)
    return clause('row-in-served', { cidr: name })
  if (gateway === null) return null
  const mayMove = 'made' in around && mayBeGateway(addressFrom(gateway), cidr)
  return mayMove ? null : clause('row-would-take-gateway', { cidr: name })
}

function reasonFor(
  isGuess: boolean,
  around: EnclosingNetwork | null,
  gateway: string | null,
): Sentence {
  if (around === null)
    return [clause('row-new-network'), ...(isGuess ? [clause('row-size-guessed')] : [])]
  const cidr = formatCidr(around.cidr)
  return [
    clause('row-subnet', { cidr }),
    ...(gateway === null ? [] : [clause('row-takes-gateway', { cidr })]),
  ]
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

export function listOf(cidrs: Cidr[]): string {
  cidrs.sort((one, other) => Number(one.first - other.first))
  const named = cidrs.slice(0, NAMED_IN_NOTE_MAX).map(formatCidr).join(', ')
  return cidrs.length > NAMED_IN_NOTE_MAX ? `${named} … (${cidrs.length})` : named
}
