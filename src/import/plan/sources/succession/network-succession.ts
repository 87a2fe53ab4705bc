// Decides which unlisted networks of a source are resized, and which only pass their fields on.
import {
  formatCidr,
  gatewayOf,
  type Network,
  networkRange,
  type ResizeStep,
  rangeContains,
  usableRange,
} from '../../../../ledger/index.js'
import { clause, isClause } from '../../../clauses/clause.js'
import { withoutRanges } from '../../addresses/ranges.js'
import type { NetworkPlanner, NewNetwork } from '../../networks/networks.js'
import { networkStep } from '../../steps.js'
import type { Step } from '../../types.js'
import type { Verdict } from '../../verdict.js'
import { gatewayRemoval } from '../entry-rows.js'
import type { ListedNetwork, ListedPlaces } from '../listed-places.js'
import type { SourceEntry } from '../types.js'
import type { AddressSuccession } from './address-succession.js'
import {
  grownContainerOf,
  isBetterPredecessor,
  type Predecessor,
  successorsOf,
} from './network-pairs.js'

export class NetworkSuccession {
  /** By the VRF and CIDR of the row. */
  readonly #predecessors = new Map<string, Predecessor>()
  /** The networks that are to be resized, until their rows are planned. */
  readonly #waitingIds = new Set<number>()
  /** The source's networks that the listing no longer has, and that no other source takes over. */
  readonly #unlistedIds = new Set<number>()

  constructor(
    private readonly networks: NetworkPlanner,
    private readonly listed: ListedPlaces,
    private readonly addresses: AddressSuccession,
  ) {}

  /** @param isDue whether an entry may be removed now. Shrinking frees addresses, so it needs the same leave. */
  *pair(entries: readonly SourceEntry[], isDue: (entry: SourceEntry) => boolean): Generator<null> {
    const { state, refused, deleted, resized } = this.networks
    for (const entry of entries) {
      if (entry.kind !== 'network') continue
      const { vrf, stored } = entry
      this.#unlistedIds.add(stored.id)
      const container = grownContainerOf(state, this.listed, vrf, stored)
      const rows = container ? [container] : successorsOf(state, this.listed, vrf, stored)
      for (const row of rows) {
        const grows = row.cidr.prefixLength < stored.prefixLength
        const isResized =
          rows.length === 1 && (grows || isDue(entry)) && refused.mayResize(stored.id)
        this.#offer(vrf, row, { stored, isResized })
      }
      yield null
    }
    for (const { stored, isResized } of this.#predecessors.values())
      for (const ids of isResized ? [deleted, resized, this.#waitingIds] : []) ids.add(stored.id)
  }

  predecessorOf(vrf: string, cidr: string): Predecessor | null {
    return this.#predecessors.get(`${vrf} ${cidr}`) ?? null
  }

  /** A new network cannot enclose a gateway other than its own, so an unlisted network around it gives that up first. */
  freeingGateway(made: NewNetwork, verdict: Verdict): Verdict {
    const { step } = verdict
    if (step === null || this.#unlistedIds.size === 0) return verdict
    const { state, resized } = this.networks
    const outer = state.surroundings(made.command.vrf, made.command.cidr, 0).containing.at(-1)
    if (outer === undefined || !this.#unlistedIds.has(outer.id) || resized.has(outer.id))
      return verdict
    const gateway = gatewayOf(outer)
    const isReplaced =
      gateway !== null &&
      rangeContains(networkRange(made.cidr), { first: gateway, last: gateway }) &&
      gateway !== this.networks.gatewayOf({ cidr: made.cidr, made })
    // The step is not copied, because its command is a getter.
    if (isReplaced)
      Object.assign(step, { first: [gatewayRemoval(outer.id), ...(step.first ?? [])] })
    return verdict
  }

  /** @param edited what the row says about the fields of `stored` */
  resizing(stored: Network, made: NewNetwork, edited: Verdict): Verdict {
    if (edited.result === 'refused') return edited
    this.#waitingIds.delete(stored.id)
    const edit = edited.step?.command.type === 'subnet.update' ? edited.step.command : null
    const { cidr, subnet: planned } = made.command
    const { phase, rank = 0 } = networkStep(made)
    const isLate = this.#awaitsAddresses(stored, made)
    // The addresses are planned for the edited network, so the edit cannot wait with the resize.
    const pending = isLate ? null : edit
    const step: Step = {
      phase: isLate ? 'scope' : phase,
      ...(isLate && edit && { first: [edit] }),
      rank,
      // A getter, because the rows of hosts may still give the network a gateway or a VLAN.
      get command(): ResizeStep {
        const { gateway, vlanId } = made.command.subnet
        const set = {
          ...pending?.set,
          ...(gateway !== planned.gateway && { gateway }),
          ...(vlanId !== planned.vlanId && { vlanId }),
        }
        const link = pending?.vlan && { vlan: pending.vlan }
        return { type: 'source.resize', id: stored.id, cidr, edit: { set, ...link } }
      },
    }
    const notes = edited.reason.filter(one => !isClause(one, 'row-exists'))
    const reason = [clause('row-resized-from', { cidr: formatCidr(stored) }), ...notes]
    return { result: 'change', reason, step, changes: edited.changes ?? [] }
  }

  /** A network whose row was not planned as a resize keeps its size, so the listing is planned again. */
  finish(): void {
    for (const id of this.#waitingIds) this.networks.refused.keepSize(id)
  }

  /** A network can shrink only after its hosts and ranges have left the part that it gives up. */
  #awaitsAddresses(stored: Network, { cidr, command }: NewNetwork): boolean {
    const whole = networkRange(stored)
    const remaining = networkRange(cidr)
    // The first and last address of the smaller network must be free too.
    const usable = rangeContains(remaining, whole) ? whole : usableRange(cidr)
    return withoutRanges(whole, [usable]).some(part =>
      this.addresses.hasEntryIn(command.vrf, { family: stored.family, ...part }),
    )
  }

  #offer(vrf: string, row: ListedNetwork, predecessor: Predecessor): void {
    const other = this.predecessorOf(vrf, row.text)
    if (other === null || isBetterPredecessor(predecessor.stored, other.stored, row))
      this.#predecessors.set(`${vrf} ${row.text}`, predecessor)
  }
}
