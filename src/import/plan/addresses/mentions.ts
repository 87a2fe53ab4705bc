// Decides which of the addresses that a file mentions could still be handed out after its import, and names the networks
// and ranges that stand only in its texts.
import {
  type Address,
  type AddressRange,
  formatAddress,
  type HostCidr,
  isDhcpField,
  networkRange,
  parseAddress,
  rangeContains,
  usableRange,
} from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import type { Sentence } from '../../clauses/clause.js'
import {
  addressesIn,
  NEVER_INVENTORY,
  networkOfMention,
} from '../../completeness/address-finder.js'
import { isOfDhcp, type Mentioned, stretchesIn } from '../../completeness/mentioned.js'
import { MENTIONED_RANGE_MAX, OTHER_ROWS_MAX } from '../../limits.js'
import { NameList } from '../../name-list.js'
import type { AddressItem, Item, ItemRow, Place } from '../../rows.js'
import { EndColumns } from '../networks/end-columns.js'
import type { PlannedRow } from '../types.js'
import type { AddressPlanner } from './addresses.js'
import { nearlyFills } from './ranges.js'

/** Addresses of different networks that are this far apart do not form a range. */
const UNRELATED_DISTANCE = 65_536n

/** An address to keep, with the cell or line that mentions it. */
export type KeptAddress = Place &
  Pick<Mentioned, 'column' | 'text'> & {
    readonly vrf: string
    readonly ip: string
    /** The mentioned range that the address is part of, as `FIRST-LAST`. */
    readonly range?: string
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
  }

/** Whether a later range or DHCP pool may take the address. */
export function yieldsToRanges(one: Pick<KeptAddress, 'range' | 'isFromZone'>): boolean {
  return one.range !== undefined || one.isFromZone === true
}

export class Mentions {
  /** From the rows' own texts and verdicts. Their VRF is known. */
  readonly #ofRows = new Map<string, Candidate>()
  readonly #networks = new NameList('row-networks-mentioned')
  readonly #ranges = new NameList('row-ranges-mentioned', range => range)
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
      if (mayBeKept && takesAddresses && (row.result === 'refused' || row.result === 'left-out'))
        this.#addOfRow({ ...refusedRow(vrf, row), ...sourceOf(item) })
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

  /** After the last row. @param defaultVrf that of the rows without one @returns in the order of the file's sheets */
  *finish(defaultVrf: string): Generator<null, KeptAddress[]> {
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
    return [...this.#networks.notes, ...this.#ranges.notes, ...this.#endColumns.notes]
  }

  #addText({ row, sheet, item }: ItemRow, vrf: string, text: string): void {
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

  *#protect(vrf: string, one: Candidate, first: Address): Generator<null> {
    const { family } = first
    const last = one.last === undefined ? null : parseAddress(one.last)
    const network = this.addresses.networks.at(vrf, first)?.cidr ?? null
    if (last?.family === family && isRange({ first: first.value, last: last.value }, network)) {
      const from = { ...one, range: `${one.first}-${one.last}` }
      for (const value of this.#valuesOf(from, { first: first.value, last: last.value }, network)) {
        this.#consider(vrf, { family, value }, from)
        yield null
      }
    } else {
      this.#consider(vrf, first, one)
      if (last?.family === family) this.#consider(vrf, last, one)
    }
    const isKept = this.#kept.get(`${vrf} ${one.first}`)?.column === one.column
    if (network !== null) this.#endColumns.add(one, first.value, usableRange(network), isKept)
  }

  /** The addresses of a range to reserve. A range that is not reserved in full is named in a note. */
  #valuesOf(
    one: Candidate & { readonly range: string },
    range: AddressRange,
    network: HostCidr | null,
  ): bigint[] {
    if (network === null && one.isElsewhere) return []
    const fillsNetwork = network !== null && !one.isRefused && nearlyFills(range, network)
    // Such a range only describes the network.
    if (fillsNetwork && rangeContains(range, usableRange(network))) return []
    const count = Number(range.last - range.first) + 1
    const isOnlyNamed = fillsNetwork || one.isElsewhere
    if (!isOnlyNamed && count <= MENTIONED_RANGE_MAX)
      return Array.from({ length: count }, (_, at) => range.first + BigInt(at))
    this.#ranges.add(one.range)
    return isOnlyNamed ? [] : [range.first, range.last]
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

/** A text such as "NAT from 10.1.1.3 to 192.0.2.1" looks like a range, but mentions two single addresses. */
function isRange(range: AddressRange, network: HostCidr | null): boolean {
  const distance = range.last - range.first
  const isInOneNetwork = network !== null && rangeContains(networkRange(network), range)
  return distance > 0n && (isInOneNetwork || distance < UNRELATED_DISTANCE)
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
