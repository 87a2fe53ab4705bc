// Plans named ranges. They occupy nothing, so only networks and other named ranges can be in their way.

import { type Entry, rangeEntry } from '../../../export/index.js'
import {
  dhcpOf,
  formatCidr,
  type KeptInRange,
  keptAddressesText,
  type Range,
} from '../../../ledger/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause, uncoded } from '../../clauses/clause.js'
import type { NamedRangeItem } from '../../rows.js'
import { inStoredForm } from '../dhcp.js'
import { entryFields } from '../entry-fields.js'
import type { Merger } from '../merger.js'
import type { EnclosingNetwork, NetworkPlanner } from '../networks/networks.js'
import { withRequiredFields } from '../required-fields.js'
import { addVerdict, refused, type Verdict } from '../verdict.js'
import { PlannedRanges } from './ranges.js'

export class NamedRangePlanner {
  /** By VRF and family. */
  readonly #planned = new Map<string, PlannedRanges>()

  constructor(
    readonly networks: NetworkPlanner,
    readonly merger: Merger,
  ) {}

  /** @param known has the item's ends, or is a scope of which the item is a part */
  existing(
    vrf: string,
    row: NamedRangeItem,
    network: EnclosingNetwork | null,
    known: Range,
  ): Verdict {
    const { merger } = this
    const scope = network !== null && 'known' in network ? dhcpOf(network.known) : null
    const dhcp = scope?.rangeIds.includes(known.id) || undefined
    const entry: Entry = {
      ...rangeEntry(vrf, network ? formatCidr(network.cidr) : undefined, known),
      dhcp,
    }
    const [table, item] = [entryFields['named-range'], inStoredForm(row, dhcp === true, known.tags)]
    if (entry.address !== item.first || entry.last_address !== item.last)
      return merger.verdict(table, entry, item)
    const target = { type: 'range.update', id: known.id, ifRevision: null } as const
    const verdict =
      merger.repeated(table, `range ${known.id}`, item) ??
      merger.verdict(table, entry, item, {
        step: set => ({ phase: 'address', command: { ...target, set } }),
      })
    return withRequiredFields(merger.state, verdict, known.customFields)
  }

  /** @param network contains the first address; null outside every network */
  plan(row: number, vrf: string, item: NamedRangeItem, network: EnclosingNetwork | null): Verdict {
    const { state } = this.networks
    const [from, to] = [addressFrom(item.first), addressFrom(item.last)]
    if (from.family !== to.family || to.value < from.value)
      return refused(uncoded(`${item.last} does not come after ${item.first}`))
    const range = { first: from.value, last: to.value }
    const around = state.holdingNetwork(vrf, from)
    const [known] = around === null ? [] : state.ranges(around, range)
    if (known?.first === range.first && known.last === range.last)
      return this.existing(vrf, item, network, known)
    const planned = this.#planned.get(`${vrf} ${from.family}`) ?? new PlannedRanges()
    this.#planned.set(`${vrf} ${from.family}`, planned)
    const otherRow = planned.take({ ...range, row })
    if (otherRow !== null) return refused(clause('row-overlaps-row', { row: otherRow }))
    const { first, last, name, description, tags, customFields } = item
    const place = { networkId: null, vrf, outside: network === null, first, last }
    const details = { name, description, tags, customFields }
    const command = { type: 'range.create', ...place, details } as const
    const notes = keptNotes(state.keptInRange(vrf, from, to.value))
    return withRequiredFields(state, addVerdict({ phase: 'address', command }, ...notes))
  }

  /** Whether earlier imports have reserved addresses in it. A run would take them all; a named range skips single ones. */
  coversKept(vrf: string, { first, last }: NamedRangeItem): boolean {
    const kept = this.networks.state.keptInRange(vrf, addressFrom(first), addressFrom(last).value)
    return kept.staying.length + kept.ending.length > 0
  }
}

function keptNotes({ staying, ending }: KeptInRange): Clause[] {
  const notes: Clause[] = []
  if (staying.length > 0)
    notes.push(clause('row-range-skips-kept', { addresses: keptAddressesText(staying) }))
  if (ending.length > 0)
    notes.push(clause('row-range-ends-kept', { addresses: keptAddressesText(ending) }))
  return notes
}
