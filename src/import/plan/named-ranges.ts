// Plans named ranges. They occupy nothing, so only networks and other named ranges can be in their way.

import { type Entry, rangeEntry } from '../../export/index.js'
import {
  dhcpOf,
  formatCidr,
  networkRange,
  RANGES_MAX,
  type Range,
  rangeContains,
  rangeText,
} from '../../ledger/index.js'
import { addressFrom } from '../address-from.js'
import type { NamedRangeItem } from '../rows.js'
import { inStoredForm } from './dhcp.js'
import { entryFields } from './entry-fields.js'
import type { Merger } from './merger.js'
import type { EnclosingNetwork, NetworkPlanner } from './networks.js'
import { PlannedRanges } from './ranges.js'
import { withRequiredFields } from './required-fields.js'
import { addVerdict, refused, type Verdict } from './verdict.js'

export class NamedRangePlanner {
  /** By VRF and family. */
  readonly #planned = new Map<string, PlannedRanges>()
  /** VRF and CIDR → how many ranges the network will have. */
  readonly #counts = new Map<string, number>()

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
      return refused(`${item.last} does not come after ${item.first}`)
    const range = { first: from.value, last: to.value }
    const around = state.holdingNetwork(vrf, from)
    const [known] = around === null ? [] : state.ranges(around, range)
    if (known?.first === range.first && known.last === range.last)
      return this.existing(vrf, item, network, known)
    if (known !== undefined) return refused(`some of it is in the range ${rangeText(known)}`)
    const whole = network?.cidr ?? { family: from.family, first: 0n, prefixLength: 0 }
    if (!rangeContains(networkRange(whole), range))
      return refused(`it leaves ${formatCidr(whole)}, in which it begins`)
    const inner =
      this.networks.inside(vrf, whole, range)?.cidr ?? state.networkIn(vrf, from.family, range)
    if (inner !== null) return refused(`it reaches into the network ${formatCidr(inner)}`)
    if (network !== null && ('known' in network ? network.known : network.made.command).pool)
      return refused(`${formatCidr(whole)} is a pool, and pools have no ranges`)
    const key = `${vrf} ${formatCidr(whole)}`
    const count =
      this.#counts.get(key) ??
      (around === null ? 0 : state.ranges(around, networkRange(whole)).length)
    if (network !== null && count >= RANGES_MAX)
      return refused(`${formatCidr(whole)} has ${RANGES_MAX} ranges already`)
    const planned = this.#planned.get(`${vrf} ${from.family}`) ?? new PlannedRanges()
    this.#planned.set(`${vrf} ${from.family}`, planned)
    const otherRow = planned.take({ ...range, row })
    if (otherRow !== null) return refused(`some of it is in the range of row ${otherRow}`)
    this.#counts.set(key, count + 1)
    const { first, last, name, description, tags, customFields } = item
    const place = { networkId: null, vrf, outside: network === null, first, last }
    const details = { name, description, tags, customFields }
    const command = { type: 'range.create', ...place, details } as const
    return withRequiredFields(state, addVerdict({ phase: 'address', command }))
  }
}
