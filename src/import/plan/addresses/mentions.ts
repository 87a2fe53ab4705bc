// Decides which of the addresses that a file mentions could still be handed out after its import, and names the networks
// and ranges that stand only in its texts.
import {
  type Address,
  type AddressRange,
  type Family,
  formatAddress,
  formatCidr,
  type HostCidr,
  intersectRanges,
  isDhcpField,
  networkRange,
  parseAddress,
  rangeContains,
  rangeSize,
  rangesOverlap,
  usableRange,
} from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import type { Sentence } from '../../clauses/clause.js'
import {
  addressesIn,
  MAY_HAVE_ADDRESS,
  NEVER_INVENTORY,
  networkOfMention,
} from '../../completeness/address-finder.js'
import { isOfDhcp, type Mentioned, stretchesIn } from '../../completeness/mentioned.js'
import { MENTIONED_RANGE_MAX, OTHER_ROWS_MAX } from '../../limits.js'
import { NameList } from '../../name-list.js'
import type { AddressItem, Item, ItemRow, Place } from '../../rows.js'
import { isScopeItem } from '../dhcp.js'
import { EndColumns } from '../networks/end-columns.js'
import type { EnclosingNetwork } from '../networks/networks.js'
import type { PlannedRow } from '../types.js'
import type { AddressPlanner } from './addresses.js'
import { MentionedRanges } from './mentioned-ranges.js'

/** Addresses of different networks that are this far apart do not form a range. */
const UNRELATED_DISTANCE = 65_536n

/** An address to keep, with the cell or line that mentions it. */
export type KeptAddress = Place &
  Pick<Mentioned, 'column' | 'text'> & {
    readonly vrf: string
    readonly ip: string
    /** The mentioned range that the address is part of, as `FIRST-LAST`. */
    readonly range?: string
    /** Only the beginning of that range is reserved. */
    readonly isRangeCut?: true
    /** It comes from a zone, which may name every address of a future DHCP pool. */
    readonly isFromZone?: true
    /** It lies in an existing network in which the file has no row. */
    readonly isElsewhere?: true
  }

type Candidate = Mentioned &
  Pick<KeptAddress, 'range' | 'isFromZone' | 'isElsewhere'> & {
    readonly vrf?: string
    /** The planner has seen a row for it, and has allocated nothing. */
    readonly isRefused?: true
    /** It comes from an export or a copy, which must not change the networks that its texts refer to. */
    readonly isExported?: true
    /** Its row is a named range, so what other ranges cover needs no protection. */
    readonly isNamed?: true
  }

/** Whether a later range or DHCP pool may take the address. */
export function yieldsToRanges(one: Pick<KeptAddress, 'range' | 'isFromZone'>): boolean {
  return one.range !== undefined || one.isFromZone === true
}

export class Mentions {
  /** From the rows' own texts and verdicts. Their VRF is known. */
  readonly #ofRows = new Map<string, Candidate>()
  readonly #networks = new NameList('row-networks-mentioned')
  readonly #ranges: MentionedRanges
  readonly #unprotected = new NameList('row-ranges-mentioned', range => range)
  readonly #endColumns = new EndColumns()
  /** The VRF of the lines that the reader found something in, once a row of theirs has one. */
  readonly #vrfOfLine = new Map<string, string | null>()
  readonly #kept = new Map<string, KeptAddress>()
  #lastGateway = ''
  /** Whether there are more than an import can keep. */
  isCut = false

  /** @param read what the reader found in the whole file */
  constructor(
    readonly addresses: AddressPlanner,
    readonly read: readonly Mentioned[],
  ) {
    this.#ranges = new MentionedRanges(addresses.networks)
    for (const one of read) this.#vrfOfLine.set(lineOf(one), null)
  }

  /** Passes on what the planner made of a row. */
  *watch(parsed: ItemRow, vrf: string, planned: Iterable<PlannedRow>): Generator<PlannedRow> {
    const { item } = parsed
    if (this.read.length > 0 && this.#vrfOfLine.get(lineOf(parsed)) === null)
      this.#vrfOfLine.set(lineOf(parsed), vrf)
    const mayBeKept = !isOfDhcp(item) && !('isHold' in item) && item.type !== 'named-range'
    let isNew = false
    let hasOwnRow = false
    for (const row of planned) {
      const takesAddresses = ['address', 'range', 'reservation'].includes(row.type)
      hasOwnRow ||= takesAddresses
      isNew ||= row.step !== null
      const isSkipped = row.result === 'refused' || (mayBeKept && row.result === 'left-out')
      if (takesAddresses && isSkipped)
        this.#addOfRow({
          ...refusedRow(vrf, row),
          ...sourceOf(item),
          ...(item.type === 'named-range' && { isNamed: true }),
        })
      const isPool = row.type === 'address' && item.type === 'address' && isScopeItem(item)
      if (row.result === 'add' && (row.type === 'range' || isPool)) this.#ranges.noteAdded(vrf, row)
      yield row
    }
    if (!mayBeKept) return
    // A zone's name that has become a record.
    if (item.type === 'address' && item.dns !== undefined && !hasOwnRow)
      this.#addText(parsed, vrf, item.ip)
    // The reader takes a gateway as read, though its network may be refused. Most rows repeat that of the one before.
    const gateway = 'gateway' in item && item.gateway
    if (gateway && this.#lastGateway !== `${vrf} ${gateway}`) {
      this.#lastGateway = `${vrf} ${gateway}`
      this.#addText(parsed, vrf, gateway)
    }
    // Our own export says nothing new about what is here already.
    if ('own' in item && !isNew) return
    for (const text of textsOf(item)) if (typeof text === 'string') this.#addText(parsed, vrf, text)
  }

  /**
   * Call it after the last row. It yields the rows of the named ranges that protect long mentioned ranges.
   * @param defaultVrf that of the rows without one @returns in the order of the file's sheets
   */
  *finish(defaultVrf: string): Generator<PlannedRow | null, KeptAddress[]> {
    const candidates: Candidate[] = [...this.read, ...this.#ofRows.values()]
    for (const one of candidates) {
      const first = parseAddress(one.first)
      if (first === null) continue
      for (const vrf of this.#vrfsOf(one, first, defaultVrf)) yield* this.#protect(vrf, one, first)
      yield null
    }
    // Other networks come last, so that they cannot use up the limit before the file's own.
    for (const one of candidates) {
      const first = parseAddress(one.first)
      if (first === null || one.isExported || one.isFromZone) continue
      const vrf = this.#otherVrfOf(one, first, defaultVrf)
      if (vrf !== null) yield* this.#protect(vrf, { ...one, isElsewhere: true }, first)
      yield null
    }
    return [...this.#kept.values()]
  }

  get notes(): Sentence[] {
    return [...this.#networks.notes, ...this.#unprotected.notes, ...this.#endColumns.notes]
  }

  #addText({ row, sheet, item }: ItemRow, vrf: string, text: string): void {
    if (!MAY_HAVE_ADDRESS.test(text)) return
    const { networks, state } = this.addresses
    const mentions = [...addressesIn(text)]
    if (mentions.length === 0) return
    const source = { row, sheet, vrf, column: null, ...sourceOf(item) }
    for (const { at: _, ...stretch } of stretchesIn(text)) {
      const address = parseAddress(stretch.first)
      if (address !== null && (stretch.last !== undefined || this.addresses.isFree(vrf, address)))
        this.#addOfRow({ ...source, ...stretch, text: excerptOf(text) })
    }
    for (const mention of 'own' in item ? [] : mentions) {
      const cidr = NEVER_INVENTORY.test(mention.ip) ? null : networkOfMention(mention)
      if (cidr === null) continue
      if ((networks.findPlanned(vrf, cidr) ?? state.network(vrf, cidr)) === null)
        this.#networks.add(cidr)
    }
  }

  #addOfRow(candidate: Candidate): void {
    const key = `${candidate.vrf} ${candidate.first} ${candidate.last}`
    if (this.#ofRows.size >= OTHER_ROWS_MAX) this.isCut = true
    else if (candidate.isRefused || !this.#ofRows.has(key)) this.#ofRows.set(key, candidate)
  }

  #vrfsOf(one: Candidate, address: Address, defaultVrf: string): Iterable<string> {
    const vrfs = this.addresses.fileNetworks.vrfsAt(address)
    const ofLine = one.vrf ?? (one.isRepeated ? null : this.#vrfOfLine.get(lineOf(one)))
    if (ofLine && (vrfs.has(ofLine) || one.isRefused)) return [ofLine]
    if (one.vrf !== undefined) return []
    return vrfs.size === 0 && one.hasRow ? [defaultVrf] : vrfs
  }

  /** The VRF to look in if the address lies in none of the file's networks there; otherwise null. */
  #otherVrfOf(one: Candidate, address: Address, defaultVrf: string): string | null {
    const covered = [...this.#vrfsOf(one, address, defaultVrf)]
    const ofLine = one.vrf ?? this.#vrfOfLine.get(lineOf(one))
    if (ofLine) return covered.includes(ofLine) ? null : ofLine
    return covered.length === 0 ? defaultVrf : null
  }

  *#protect(vrf: string, one: Candidate, first: Address): Generator<PlannedRow | null> {
    const { family } = first
    const last = one.last === undefined ? null : parseAddress(one.last)
    const network = this.addresses.networks.at(vrf, first)?.cidr ?? null
    const range = last?.family === family ? rangeOf(one, first.value, last.value, network) : null
    if (range !== null) {
      const text = `${formatAddress(family, range.first)}-${formatAddress(family, range.last)}`
      yield* this.#protectRange(vrf, { ...one, range: text }, family, range)
    } else {
      this.#consider(vrf, first, one)
      if (last?.family === family) this.#consider(vrf, last, one)
    }
    const isKept = this.#kept.get(`${vrf} ${one.first}`)?.column === one.column
    if (network !== null) this.#endColumns.add(one, first.value, usableRange(network), isKept)
  }

  /** A long range that leaves its network or contains subnets is not protected in full, and is named in a note. */
  *#protectRange(
    vrf: string,
    one: Candidate & { readonly range: string },
    family: Family,
    range: AddressRange,
  ): Generator<PlannedRow | null> {
    const { networks } = this.addresses
    const network = networks.at(vrf, { family, value: range.first })
    if (network === null && one.isElsewhere) return
    const usable = network && usableRange(network.cidr)
    const isInside = network !== null && rangeContains(networkRange(network.cidr), range)
    // Such a range only describes the network.
    if (usable !== null && !one.isRefused && rangeContains(range, usable)) return
    if (!isInside && rangeSize(range) <= MENTIONED_RANGE_MAX)
      return yield* this.#reserve(vrf, one, family, range)
    if (!isInside) this.#unprotected.add(one.range)
    if (network === null || usable === null) return
    const part = intersectRanges(range, usable)
    if (part === null) return
    if (!one.isNamed && this.#ranges.mayReserve(vrf, network, part))
      return yield* this.#reserve(vrf, one, family, part)
    if (this.#hasSubnetIn(vrf, network, part)) return this.#unprotected.add(one.range)
    for (const piece of yield* this.#ranges.uncovered(vrf, network, part)) {
      if (piece.first === piece.last || this.#ranges.mayReserve(vrf, network, piece))
        yield* this.#reserve(vrf, one, family, piece)
      else if (!(yield* this.#hasFree(vrf, family, piece))) continue
      // An export or a copy has all the ranges of its original.
      else if (one.isExported && !one.isRefused) this.#unprotected.add(one.range)
      else yield this.#ranges.rowFor(one, vrf, network, piece)
    }
  }

  /** A named range cannot contain a network. */
  #hasSubnetIn(vrf: string, { cidr }: EnclosingNetwork, range: AddressRange): boolean {
    const { networks, state } = this.addresses
    if (networks.inside(vrf, cidr, range) !== null) return true
    const { inside } = state.surroundings(vrf, formatCidr(cidr), Infinity)
    return inside.some(subnet => rangesOverlap(networkRange(subnet), range))
  }

  *#hasFree(vrf: string, family: Family, range: AddressRange): Generator<null, boolean> {
    for (let value = range.first; value <= range.last; value++) {
      if (this.#staysFree(vrf, { family, value })) return true
      yield null
    }
    return false
  }

  *#reserve(vrf: string, one: Candidate, family: Family, range: AddressRange): Generator<null> {
    for (let value = range.first; value <= range.last; value++) {
      this.#consider(vrf, { family, value }, one)
      yield null
    }
  }

  #consider(vrf: string, address: Address, from: Candidate): void {
    const ip = formatAddress(address.family, address.value)
    const key = `${vrf} ${ip}`
    const isFree = from.isRefused
      ? this.#staysFree(vrf, address)
      : this.addresses.isFree(vrf, address)
    const earlier = this.#kept.get(key)
    // A mention of the address alone replaces one in a range, as it protects the address for longer.
    const addsNothing = earlier !== undefined && (!yieldsToRanges(earlier) || yieldsToRanges(from))
    if (!isFree || addsNothing || this.addresses.state.isUnheld(vrf, address)) return
    const { row, sheet, column, text, range, isFromZone, isElsewhere } = from
    const origin = {
      ...(range && { range }),
      ...(isFromZone && { isFromZone }),
      ...(isElsewhere && { isElsewhere }),
    }
    if (earlier === undefined && this.#kept.size >= OTHER_ROWS_MAX) this.isCut = true
    else this.#kept.set(key, { row, sheet, column, text, vrf, ip, ...origin })
  }

  /** As `isFree`, but for an address that has a row. The rehearsal finds what other rows take of a range. */
  #staysFree(vrf: string, address: Address): boolean {
    const { networks } = this.addresses
    const range: AddressRange = { first: address.value, last: address.value }
    const network = this.addresses.willAllocate(vrf, address) ? null : networks.at(vrf, address)
    return (
      network !== null &&
      rangeContains(usableRange(network.cidr), range) &&
      networks.gatewayOf(network) !== address.value &&
      networks.holderAt(vrf, address.family, range, network) === undefined
    )
  }
}

const lineOf = ({ sheet, row }: Place): string => `${row} ${sheet}`

/**
 * A text such as "NAT from 10.1.1.3 to 192.0.2.1" looks like a range, but mentions two single addresses. A row's own
 * range is one even if it is mistyped, so that it is very long or runs backwards.
 * @returns null if the ends form no range
 */
function rangeOf(
  one: Candidate,
  first: bigint,
  last: bigint,
  network: HostCidr | null,
): AddressRange | null {
  const range = first < last ? { first, last } : { first: last, last: first }
  const isInOneNetwork = network !== null && rangeContains(networkRange(network), range)
  if (first >= last) return first > last && one.hasRow && isInOneNetwork ? range : null
  return isInOneNetwork || one.isRefused || last - first < UNRELATED_DISTANCE ? range : null
}

function sourceOf(item: Item): Pick<Candidate, 'isFromZone' | 'isExported'> {
  if ('own' in item) return { isExported: true }
  return item.type === 'address' && item.dns !== undefined ? { isFromZone: true } : {}
}

function refusedRow(vrf: string, { row, sheet, value, cells }: PlannedRow): Candidate {
  const [first = '', last] = value.split('-')
  const text = excerptOf(cells?.filter(Boolean).join(' | ') || value)
  return { row, sheet, vrf, first, ...(last && { last }), column: null, text, isRefused: true }
}

function textsOf(item: Item): unknown[] {
  const fields = (
    item.type === 'reservation' ? { ...item.details, description: item.description } : item
  ) as Partial<AddressItem>
  const { description, hostname, owner, location, deviceType, tags = [], customFields } = fields
  const texts: unknown[] = [description, hostname, owner, location, deviceType, ...tags]
  if (item.type === 'number') texts.push(item.name)
  for (const name in customFields) if (!isDhcpField(name)) texts.push(customFields[name])
  return texts
}
