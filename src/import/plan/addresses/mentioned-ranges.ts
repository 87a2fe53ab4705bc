// Chooses how to protect a range that a file only mentions, or whose row is refused. Import reservations are preferred,
// because they give way to a later DHCP pool. A named range takes their place where there would be too many.
import {
  type AddressRange,
  formatAddress,
  formatCidr,
  isImportedScope,
  networkRange,
  parseAddress,
  parseCidr,
  rangeSize,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import {
  MENTIONED_IN_FILE_MAX,
  MENTIONED_IN_NETWORK_MAX,
  MENTIONED_RANGE_MAX,
} from '../../limits.js'
import type { Place } from '../../rows.js'
import { type EnclosingNetwork, type NetworkPlanner, rangeOfHolder } from '../networks/networks.js'
import { withRequiredFields } from '../required-fields.js'
import type { PlannedRow } from '../types.js'
import { addVerdict, plannedRow } from '../verdict.js'
import { PlannedRanges, withoutRanges } from './ranges.js'

export class MentionedRanges {
  /** By `#keyOf`, the ranges, runs, blocks and DHCP pools that the import adds to a network. */
  readonly #added = new Map<string, PlannedRanges>()
  /** By `#keyOf`, how many of a network's import reservations have been granted to ranges. */
  readonly #granted = new Map<string, number>()
  /** A range may be found both in a cell and in its row's description, and counts only once. */
  readonly #grantedRanges = new Set<string>()
  #grantedInAll = 0

  constructor(readonly networks: NetworkPlanner) {}

  /** Notes a row that adds a range, a block or a pool of one address. */
  noteAdded(vrf: string, { row, value }: Pick<PlannedRow, 'row' | 'value'>): void {
    const [from = '', to = from] = value.split(/-|\/.*/).filter(Boolean)
    const first = parseAddress(from)
    const last = parseAddress(to)
    const network = first && this.networks.at(vrf, first)
    if (first === null || last === null || network === null) return
    const block = value.includes('/') ? parseCidr(value) : null
    const isBlock = block !== null && !isFailure(block)
    const range = isBlock ? networkRange(block) : { first: first.value, last: last.value }
    const key = this.#keyOf(vrf, network)
    const added = this.#added.get(key) ?? new PlannedRanges()
    added.cover({ ...range, row })
    this.#added.set(key, added)
  }

  /** Whether each address of the range may get an import reservation. If so, they count against the limits. */
  mayReserve(vrf: string, network: EnclosingNetwork, range: AddressRange): boolean {
    const key = this.#keyOf(vrf, network)
    const rangeKey = `${key} ${range.first} ${range.last}`
    if (this.#grantedRanges.has(rangeKey)) return true
    const count = Number(rangeSize(range))
    const inNetwork = (this.#granted.get(key) ?? 0) + count
    const fits =
      count <= MENTIONED_RANGE_MAX &&
      inNetwork <= MENTIONED_IN_NETWORK_MAX &&
      this.#grantedInAll + count <= MENTIONED_IN_FILE_MAX
    if (!fits) return false
    this.#granted.set(key, inNetwork)
    this.#grantedRanges.add(rangeKey)
    this.#grantedInAll += count
    return true
  }

  /** The parts of the range that lie in no other range, run, block or DHCP pool, whether existing or planned. */
  *uncovered(
    vrf: string,
    network: EnclosingNetwork,
    range: AddressRange,
  ): Generator<null, AddressRange[]> {
    const { networks } = this
    const { family } = network.cidr
    const around = networks.state.holdingNetwork(vrf, { family, value: range.first })
    const covered = [
      ...(this.#added.get(this.#keyOf(vrf, network))?.overlapping(range) ?? []),
      ...(around === null ? [] : networks.state.ranges(around, range)),
    ]
    for (const holder of networks.holdersIn(vrf, family, range, network)) {
      const held = rangeOfHolder(holder)
      const isPool = holder.kind === 'allocation' && isImportedScope(holder.allocation)
      if (isPool || held.first < held.last) covered.push(held)
      yield null
    }
    return withoutRanges(range, covered)
  }

  /** The row that creates a named range. Everybody who sees the network can read its description, so it quotes no cell. */
  rowFor(place: Place, vrf: string, network: EnclosingNetwork, range: AddressRange): PlannedRow {
    const { row, sheet } = place
    const first = formatAddress(network.cidr.family, range.first)
    const last = formatAddress(network.cidr.family, range.last)
    this.noteAdded(vrf, { row, value: `${first}-${last}` })
    const description = 'An imported file mentions this range'
    const details = { name: null, description, tags: [], customFields: {} }
    const ends = { vrf, first, last }
    const command = {
      type: 'range.create',
      networkId: null,
      outside: false,
      ...ends,
      details,
    } as const
    const item = { type: 'named-range', prefixLength: null, ...ends, ...details } as const
    const verdict = addVerdict({ phase: 'address', command }, clause('row-range-mentioned'))
    return plannedRow(
      { row, sheet, item, notes: [], cells: null },
      withRequiredFields(this.networks.state, verdict),
    )
  }

  #keyOf(vrf: string, { cidr }: EnclosingNetwork): string {
    return `${vrf} ${formatCidr(cidr)}`
  }
}
