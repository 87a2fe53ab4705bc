// Plans entries found only in our own exports: address pools, regions, allocated blocks and reserved CIDRs.

import { ipPoolEntry, regionEntry } from '../../../export/index.js'
import {
  type AddressRange,
  type Cidr,
  DEFAULT_VRF_NAME,
  formatCidr,
  type Network,
  networkRange,
  rangeContains,
} from '../../../ledger/index.js'
import { clause, uncoded } from '../../clauses/clause.js'
import type { BlockItem, IpPoolItem, RegionItem, ReservedCidrItem } from '../../rows.js'
import { overlapVerdict, reservationVerdict, type Site } from '../addresses/existing.js'
import { PlannedRanges } from '../addresses/ranges.js'
import { entryFields } from '../entry-fields.js'
import type { Merger } from '../merger.js'
import { withRequiredFields } from '../required-fields.js'
import { blockStep, lateHoldStep, reserveStep, type Where } from '../steps.js'
import type { PlanningState } from '../types.js'
import { addVerdict, leftOut, refused, type Verdict } from '../verdict.js'
import { cidrFrom, type EnclosingNetwork, type NetworkPlanner } from './networks.js'

export class PrefixPlanner {
  /** The blocks planned so far, by VRF and network. */
  readonly #blocks = new Map<string, PlannedRanges>()
  /** Pool name → row number. */
  readonly #pools = new Map<string, number>()
  /** The first three octets of the new regions whose status is Reserved. */
  readonly #reservedRegions = new Set<bigint>()

  constructor(
    /** What exists before the import. */
    readonly state: PlanningState,
    /** Finds the networks that the import creates (`findPlanned`) and those that already exist (`known`). */
    readonly networks: NetworkPlanner,
    readonly merger: Merger,
  ) {}

  /** An address pool is created, and undone, in the same step as its network, so this row has no step of its own. */
  pool(row: number, vrf: string, item: IpPoolItem): Verdict {
    const { name, network, strategy, description } = item
    const known = this.state.network(vrf, network)
    if (known?.pool) {
      const table = entryFields['ip-pool']
      const target = { type: 'pool.update', name: known.pool.name, ifRevision: null } as const
      return (
        this.merger.repeated(table, `ip-pool ${known.id}`, item) ??
        // Before any edit of its network, whose undo compares the revision that they share.
        this.#mergerOf(vrf, known).verdict(table, ipPoolEntry(vrf, known) ?? {}, item, {
          step: set => ({ phase: 'vrf', command: { ...target, set } }),
        })
      )
    }
    if (vrf !== DEFAULT_VRF_NAME)
      return refused(uncoded('pools of addresses lie in the default VRF'))
    const whyNot = this.#refusalOf('pool', vrf, network)
    if (whyNot !== null) return whyNot
    const otherRow = this.#pools.get(name)
    if (otherRow !== undefined)
      return refused(uncoded(`row ${otherRow} has a pool of the same name`))
    const newNetwork = this.networks.findPlanned(vrf, network)
    if (newNetwork === null)
      return leftOut(
        uncoded('the network already exists'),
        uncoded(`ipam pool create gives it the pool ${name}`),
      )
    if (newNetwork.command.pool !== undefined)
      return refused(uncoded(`it has the pool ${newNetwork.command.pool.name}`))
    this.#pools.set(name, row)
    newNetwork.command = { ...newNetwork.command, pool: { name, strategy, description } }
    return { result: 'add', reason: [uncoded(`its pool ${name}`)], step: null }
  }

  /** Like a pool, it comes with its network. */
  region(vrf: string, item: RegionItem): Verdict {
    const { network, name, owner, status } = item
    const repeated = this.merger.repeated(entryFields.region, `region ${vrf} ${network}`, item)
    if (repeated !== null) return repeated
    const known = this.state.network(vrf, network)
    if (known?.region) {
      const target = { type: 'region.update', id: known.id, ifRevision: null } as const
      return this.#mergerOf(vrf, known).verdict(
        entryFields.region,
        regionEntry(vrf, known) ?? {},
        item,
        {
          step: set => ({ phase: 'vrf', command: { ...target, set } }),
        },
      )
    }
    if (name === '') return refused(uncoded('it has no name'))
    const whyNot = this.#refusalOf('region', vrf, network)
    if (whyNot !== null) return whyNot
    const made = this.networks.findPlanned(vrf, network)
    if (made === null) return leftOut(clause('row-region-alone'))
    made.command = { ...made.command, region: { name, owner, status } }
    if (status === 'Reserved') this.#reservedRegions.add(made.cidr.first >> 8n)
    return { result: 'add', reason: [uncoded(`its region ${name}`)], step: null }
  }

  /** A pool or region belongs to the source that owns its network. */
  #mergerOf(vrf: string, stored: Network): Merger {
    if (!this.merger.source?.owns(stored)) return this.merger
    return this.merger.forEntry({ kind: 'network', vrf, stored })
  }

  #refusalOf(facet: 'pool' | 'region', vrf: string, network: string): Verdict | null {
    const whyNot = this.networks.refused.whyNotMade(vrf, network, facet)
    return whyNot === null ? this.networks.verdictWithout(vrf, network) : refused(whyNot)
  }

  /** Lets a new region that is reserved have the hosts that it had before. */
  regionMark({ vrf, network }: Site): Where {
    const mayBeIn =
      this.#reservedRegions.size > 0 && vrf === DEFAULT_VRF_NAME && network?.family === 4
    return mayBeIn && this.#reservedRegions.has(network.first >> 8n)
      ? { inReservedRegion: true }
      : {}
  }

  /** Keeps a run or block of our own export whole, although the gateway of its new network lies in it. */
  gatewayMark(network: EnclosingNetwork, { first, last }: AddressRange): Where {
    const gateway = 'made' in network ? this.networks.gatewayOf(network) : null
    return gateway !== null && first <= gateway && gateway <= last ? { overGateway: true } : {}
  }

  /** New networks inside the block do not conflict, as they are created after it. */
  block(row: number, vrf: string, item: BlockItem): Verdict {
    const [cidr, parent] = [cidrFrom(item.cidr), cidrFrom(item.network)]
    const range = networkRange(cidr)
    if (cidr.family !== parent.family || !rangeContains(networkRange(parent), range))
      return refused(uncoded(`it does not lie in ${item.network}`))
    const known = this.state.network(vrf, item.network)
    // A holder is whatever already occupies an address in the range.
    const [holder] = known === null ? [] : this.state.holders(known, range, 1)
    const site = { vrf, network: parent }
    if (holder !== undefined)
      return overlapVerdict(this.merger, site, holder, { ...cidr, ...range }, item)
    const made = this.networks.findPlanned(vrf, item.network)
    const key = `${vrf} ${item.network}`
    const blocks = this.#blocks.get(key) ?? new PlannedRanges()
    this.#blocks.set(key, blocks)
    const overlappingRow = blocks.take({ row, ...range })
    if (overlappingRow !== null)
      return refused(uncoded(`some of it is in the block of row ${overlappingRow}`))
    const where = {
      ...this.regionMark(site),
      ...(made && this.gatewayMark({ cidr: parent, made }, range)),
    }
    const isAround = item.isHold && this.networks.inside(vrf, parent, range)
    const step = isAround ? lateHoldStep(vrf, item, where) : blockStep(vrf, item, parent, where)
    return withRequiredFields(this.state, addVerdict(step))
  }

  /** @returns the row of a new block in this network that overlaps the range, or null */
  blockAt(vrf: string, network: Cidr, range: AddressRange): number | null {
    if (this.#blocks.size === 0) return null
    return this.#blocks.get(`${vrf} ${formatCidr(network)}`)?.rowAt(range) ?? null
  }

  /** A reserved CIDR needs no enclosing network, and may contain addresses that are already reserved. */
  reservation(vrf: string, item: ReservedCidrItem): Verdict {
    const cidr = cidrFrom(item.cidr)
    const enclosing = this.networks.at(vrf, { family: cidr.family, value: cidr.first })
    const known = this.state.reservation(vrf, cidr)
    if (known !== null)
      return reservationVerdict(this.merger, { vrf, network: enclosing?.cidr }, known, item)
    return withRequiredFields(this.state, addVerdict(reserveStep(vrf, item)))
  }
}
