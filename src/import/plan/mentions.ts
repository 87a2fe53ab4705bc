// Decides which of the addresses that a file mentions could still be handed out after its import, and names the networks
// that stand only in its texts.
import {
  type Address,
  type AddressRange,
  formatAddress,
  isDhcpField,
  parseAddress,
  rangeContains,
  usableRange,
} from '../../ledger/index.js'
import { addressesIn, NEVER_INVENTORY, networkOfMention } from '../address-finder.js'
import type { Sentence } from '../clauses/clause.js'
import { excerptOf } from '../fitting.js'
import { MENTIONED_RANGE_MAX, OTHER_ROWS_MAX } from '../limits.js'
import { isOfDhcp, type Mentioned, stretchesIn } from '../mentioned.js'
import { NameList } from '../name-list.js'
import type { AddressItem, Item, ItemRow, Place } from '../rows.js'
import type { AddressPlanner } from './addresses.js'
import { nearlyFills } from './ranges.js'
import type { PlannedRow } from './types.js'

/** An address to keep, with the cell or line that mentions it. */
export type KeptAddress = Place &
  Pick<Mentioned, 'column' | 'text'> & { readonly vrf: string; readonly ip: string }

/** `isRefused`: the planner has seen a row for it, and has allocated nothing. */
type Candidate = Mentioned & { readonly vrf?: string; readonly isRefused?: true }

export class Mentions {
  /** From the rows' own texts and verdicts. Their VRF is known. */
  readonly #ofRows = new Map<string, Candidate>()
  readonly #networks = new NameList('row-networks-mentioned')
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
        this.#addOfRow(refusedRow(vrf, row))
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
    for (const one of [...this.read, ...this.#ofRows.values()] as Candidate[]) {
      const first = parseAddress(one.first)
      if (first === null) continue
      for (const vrf of this.#vrfsOf(one, first, defaultVrf))
        for (const value of this.#valuesOf(vrf, one, first)) {
          this.#consider(vrf, { family: first.family, value }, one)
          yield null
        }
      yield null
    }
    return [...this.#kept.values()]
  }

  get notes(): Sentence[] {
    return this.#networks.notes
  }

  #addText({ row, sheet, item }: ItemRow, vrf: string, text: string): void {
    const { networks, state } = this.addresses
    const mentions = [...addressesIn(text)]
    if (mentions.length === 0) return
    for (const { at: _, ...stretch } of stretchesIn(text)) {
      const address = parseAddress(stretch.first)
      if (address !== null && (stretch.last !== undefined || this.addresses.isFree(vrf, address)))
        this.#addOfRow({ row, sheet, vrf, ...stretch, column: null, text: excerptOf(text) })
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

  /** Of a long range, only the ends. None of one that stands for its whole network. */
  #valuesOf(vrf: string, one: Candidate, first: Address): bigint[] {
    const last = one.last === undefined ? null : parseAddress(one.last)
    if (last === null) return [first.value]
    if (last.family !== first.family) return [first.value]
    const range = { first: first.value, last: last.value }
    const network = this.addresses.networks.at(vrf, first)
    if (network !== null && !one.isRefused && nearlyFills(range, network.cidr)) return []
    const count = Number(last.value - first.value) + 1
    if (count < 1 || count > MENTIONED_RANGE_MAX) return [first.value, last.value]
    return Array.from({ length: count }, (_, at) => first.value + BigInt(at))
  }

  #consider(vrf: string, address: Address, from: Candidate): void {
    const ip = formatAddress(address.family, address.value)
    const key = `${vrf} ${ip}`
    const isFree = from.isRefused
      ? this.#staysFree(vrf, address)
      : this.addresses.isFree(vrf, address)
    if (!isFree || this.#kept.has(key) || this.addresses.state.isUnheld(vrf, address)) return
    const { row, sheet, column, text } = from
    if (this.#kept.size >= OTHER_ROWS_MAX) this.isCut = true
    else this.#kept.set(key, { row, sheet, column, text, vrf, ip })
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
